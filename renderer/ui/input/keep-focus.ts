/**
 * Stops keyboard focus from falling back to `<body>` when the focused control is moved, disabled, hidden or removed.
 * Focus goes to the first of these that exists:
 *
 * - The same control, or a new one with its `id`: a colleague's edit moves the focused note to the top of the list.
 * - The same control in the row that took its place: the user ticks the focused task, which leaves its list.
 * - The control's nearest ancestor: a button is disabled while its action runs, and regains focus afterwards.
 *
 * When a dialog, menu or toast (`data-popup`) closes, focus returns to where it came from, by the same rules.
 *
 * No other control is ever focused, because the user may be about to press Enter, which could approve the next join
 * request or type into the note. For the same reason, the second rule only applies to lists with arrow key navigation,
 * and only if the user activated the control. If a colleague ticks the focused task, Space must not tick the next one,
 * but an arrow key moves there.
 */
export function keepFocus(root: HTMLElement): void {
  // Svelte would move a focused field with this method. In Chromium 146, the field then loses its cursor and ignores typing.
  Reflect.deleteProperty(Element.prototype, 'moveBefore');
  const keeper = new FocusKeeper();
  addEventListener('focusin', ({ target }) => target instanceof HTMLElement && keeper.focused(target));
  // CSS can hide a control without triggering an observer. The newly focused element is only known after the event.
  addEventListener('focusout', () => setTimeout(() => keeper.check([])));
  for (const type of ['contextmenu', 'click']) addEventListener(type, () => keeper.used(), { capture: true });
  addEventListener('keydown', (event) => keeper.pressed(event), { capture: true });
  // A page may load without an editor to take focus.
  tryHolding(root);
}

/** Whether no control has focus, so that something that has just appeared may take it. */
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
  /** Whether the control lost focus without the user leaving it. */
  #isDisplaced = false;
  /** The controls that the user has activated since they received focus. */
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

/** Falls back to the last row if the list has become too short. */
function controlAt({ list, row, column }: ListCell): HTMLElement | undefined {
  const element = list.children[row] ?? list.lastElementChild;
  return element === null ? undefined : controlsIn(element)[column];
}

/** Only lists with arrow key navigation give their controls a `tabindex`. */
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
