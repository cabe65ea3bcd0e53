/**
 * Keeps the keyboard focus from falling to the body of the page when its control is moved, disabled, hidden or removed. The first
 * of these that exists gets the focus:
 *
 * | element                                         | example                                                            |
 * | ----------------------------------------------- | ------------------------------------------------------------------ |
 * | the same control, or a new one with its `id`    | a colleague's edit moves the focused note to the top of the list   |
 * | the same control in the row that took its place | the person ticks the focused task, which leaves its list           |
 * | the nearest element that was around the control | a button is disabled while its action runs. It gets the focus back |
 *
 * A dialog, a menu or a message (`data-popup`) that is gone passes the focus back to where it came from, by the same rules.
 *
 * No other control gets the focus, because the person may be about to press Enter: it would approve the next request to join, or
 * type into the note. For the same reason, rows count only in lists in which the arrow keys move, and only if the person has
 * used the control. If a colleague ticks the focused task, Space must not tick the next one, and an arrow key leads there.
 */
export function keepFocus(root: HTMLElement): void {
  const keeper = new FocusKeeper();
  addEventListener('focusin', ({ target }) => target instanceof HTMLElement && keeper.focused(target));
  // A style can hide a control, and no observer reports that. The next focus is known only after the event.
  addEventListener('focusout', () => setTimeout(() => keeper.check([])));
  for (const type of ['contextmenu', 'click']) addEventListener(type, () => keeper.used(), { capture: true });
  addEventListener('keydown', (event) => keeper.pressed(event), { capture: true });
  // A page may begin without a text that takes the focus.
  tryHolding(root);
}

/** True unless the person is at a control. Something that appears may then take the focus. */
export function isFocusFree(): boolean {
  const focused = document.activeElement;
  return focused === null || focused === document.body || focused.hasAttribute(holderMark) || !isUsable(focused);
}

/** Marks an element that holds the focus in place of a control. */
const holderMark = 'data-holds-focus';
const movingKey = /^(?:Arrow|Page|Home$|End$|Tab$|Shift$)/;

interface FocusPlace {
  readonly control: HTMLElement;
  /** The innermost comes first. */
  readonly ancestors: readonly HTMLElement[];
  readonly cell: ListCell | null;
  /** The dialog or menu around the control, and the place from which the focus entered it. */
  readonly popup: { readonly element: Element; readonly opener: FocusPlace | null } | null;
}

interface ListCell {
  readonly list: Element;
  readonly row: number;
  readonly column: number;
}

class FocusKeeper {
  /** Watches only the control and its ancestors, so that typing and animations cost nothing. */
  readonly #observer = new MutationObserver((records) => this.check(records));
  #place: FocusPlace | null = null;
  /** The control has lost the focus although the person did not leave it. */
  #isDisplaced = false;
  /** The controls that the person has pressed since the focus came to them. */
  readonly #usedControls = new WeakSet<Element>();

  used(): void {
    if (document.activeElement !== null) this.#usedControls.add(document.activeElement);
  }

  pressed(event: KeyboardEvent): void {
    if (!movingKey.test(event.key)) return this.used();
    const cell = this.#isDisplaced && event.key.startsWith('Arrow') ? (this.#place?.cell ?? null) : null;
    const next = cell === null ? undefined : controlAt(cell);
    if (next === undefined || !tryFocus(next)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  focused(control: HTMLElement): void {
    if (control.hasAttribute(holderMark)) return;
    // A command from the control's menu may remove it after the focus has returned.
    const comesFromElsewhere = this.#place?.control !== control && this.#place?.popup === null;
    if (comesFromElsewhere) this.#usedControls.delete(control);
    this.#watch(placeOf(control, this.#place));
    this.#isDisplaced = false;
  }

  check(records: readonly MutationRecord[]): void {
    if (this.#place === null) return;
    const { control } = this.#place;
    if (!isFocusFree()) {
      // Rows may have come or gone above the control.
      if (document.activeElement === control) this.focused(control);
      return;
    }
    const wasTakenOut = records.some(({ removedNodes }) => [...removedNodes].some((node) => node.contains(control)));
    this.#isDisplaced ||= wasTakenOut || !isUsable(control);
    if (this.#isDisplaced) this.#restore(outsideOfClosedPopups(this.#place));
  }

  #restore(place: FocusPlace): void {
    this.#watch(place);
    const { control, cell, ancestors } = place;
    const inNextRow = cell !== null && this.#usedControls.has(control) ? controlAt(cell) : undefined;
    const successors = [control, document.getElementById(control.id), inNextRow];
    if (successors.some((each) => each instanceof HTMLElement && tryFocus(each))) return;
    // The elements inside an editor belong to CodeMirror.
    ancestors.filter((each) => !each.matches('[contenteditable=true] *')).some(tryHolding);
  }

  #watch(place: FocusPlace): void {
    this.#place = place;
    this.#observer.disconnect();
    this.#observer.observe(place.control, { attributeFilter: ['disabled', 'hidden'] });
    for (const ancestor of place.ancestors)
      this.#observer.observe(ancestor, { childList: true, attributeFilter: ['hidden', 'inert', 'open'] });
  }
}

function placeOf(control: HTMLElement, before: FocusPlace | null): FocusPlace {
  const ancestors: HTMLElement[] = [];
  for (let each = control.parentElement; each !== null && each !== document.body; each = each.parentElement)
    ancestors.push(each);
  return { control, ancestors, cell: cellOf(control), popup: popupAround(control, before) };
}

function popupAround(control: HTMLElement, before: FocusPlace | null): FocusPlace['popup'] {
  const element = control.closest('dialog, [popover], [data-popup]');
  if (element === null) return null;
  // The focus may return from a second dialog.
  for (let place = before; place !== null; place = place.popup?.opener ?? null)
    if (place.popup?.element === element) return place.popup;
  return { element, opener: before };
}

function cellOf(control: HTMLElement): ListCell | null {
  const row = control.closest('li, [role=treeitem]');
  const list = row?.parentElement ?? null;
  if (row === null || list === null) return null;
  const column = controlsIn(row).indexOf(control);
  return column === -1 ? null : { list, row: [...list.children].indexOf(row), column };
}

/** A list that has become too short has the control in its last row. */
function controlAt({ list, row, column }: ListCell): HTMLElement | undefined {
  const element = list.children[row] ?? list.lastElementChild;
  return element === null ? undefined : controlsIn(element)[column];
}

/** Only the lists in which the arrow keys move give their controls a `tabindex`. */
function controlsIn(row: Element): HTMLElement[] {
  return [row, ...row.querySelectorAll('*')].filter(
    (each): each is HTMLElement => each instanceof HTMLElement && each.hasAttribute('tabindex'),
  );
}

function outsideOfClosedPopups(place: FocusPlace): FocusPlace {
  const { popup } = place;
  return popup === null || popup.opener === null || isUsable(popup.element)
    ? place
    : outsideOfClosedPopups(popup.opener);
}

function isUsable(element: Element): boolean {
  const isShown = element.getClientRects().length > 0 && getComputedStyle(element).visibility === 'visible';
  return isShown && !element.matches(':disabled, [inert], [inert] *');
}

function tryFocus(element: HTMLElement): boolean {
  if (!isUsable(element)) return false;
  element.focus({ preventScroll: true });
  return document.activeElement === element;
}

/** Lets any element hold the focus, until the focus moves on. Tab then continues from there. */
function tryHolding(element: HTMLElement): boolean {
  if (element.isContentEditable || element.hasAttribute(holderMark)) return tryFocus(element);
  const wasFocusable = element.hasAttribute('tabindex');
  const release = (): void => {
    // The element keeps the focus while another window is in front.
    if (document.activeElement === element) return;
    element.removeEventListener('blur', release);
    element.removeAttribute(holderMark);
    if (!wasFocusable) element.removeAttribute('tabindex');
  };
  element.setAttribute(holderMark, '');
  if (!wasFocusable) element.tabIndex = -1;
  element.addEventListener('blur', release);
  if (tryFocus(element)) return true;
  release();
  return false;
}
