/** The selection toolbar, the format picker and the link URL field. */
import { StateEffect, StateField } from '@codemirror/state';
import type { EditorState, Extension, Transaction } from '@codemirror/state';
import { Decoration, EditorView, keymap, showTooltip } from '@codemirror/view';
import type { Command, Tooltip, TooltipView } from '@codemirror/view';
import { addUrlScheme } from '../../../src/markdown/addresses.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { refuseFormat } from '../marks/refusal.ts';
import { isPictureSelected } from '../preview/picture-size.ts';
import { formatBar, type BarContents } from './format-bar.ts';
import { FormatPicker, type FormatChoice } from './format-picker.ts';
import { selectedUrl, canLink, linkTo } from './link-commands.ts';

const show = StateEffect.define<Tooltip | null>();
const showPicker = StateEffect.define();
const linkTarget = Decoration.mark({ class: 'cm-link-target' });

interface Bars {
  readonly text: BarContents;
  readonly picture: BarContents;
  readonly formats: FormatChoice;
}

/** If `bars` is null, only the URL field is available. `addressLabel` labels that field. */
export function selectionToolbar(bars: Bars | null, addressLabel: string): Extension {
  // CodeMirror reuses a tooltip's DOM as long as its `create` function is the same.
  const textBar = bars && ((view: EditorView): TooltipView => formatBar(view, emptyBar(view), bars.text));
  const pictureBar = bars && ((view: EditorView): TooltipView => formatBar(view, emptyBar(view), bars.picture));
  const isBar = (shown: Tooltip): boolean => shown.create === textBar || shown.create === pictureBar;

  const buttonsFor = (state: EditorState): Tooltip | null => {
    const { empty, from } = state.selection.main;
    if (empty || state.readOnly) return null;
    const create = isPictureSelected(state) ? pictureBar : textBar;
    return create && { pos: from, above: true, create };
  };
  const picker =
    bars &&
    ((view: EditorView): TooltipView =>
      new FormatPicker(view, emptyBar(view), bars.formats, (entry) => {
        view.focus();
        view.dispatch({ effects: show.of(buttonsFor(view.state)) });
        entry?.run(view);
      }));
  const focusBar: Command = (view) => {
    view.dispatch({ effects: show.of(buttonsFor(view.state)) });
    // The tooltip isn't positioned until the next measure cycle.
    requestAnimationFrame(() => view.dom.querySelector<HTMLElement>('.cm-toolbar > button:enabled')?.focus());
    return true;
  };
  /** Clicking an image selects and enlarges it, which moves the focus away. Show its toolbar when the focus returns. */
  const offerPictureBar = (view: EditorView): void =>
    void setTimeout(() => {
      if (view.hasFocus && isPictureSelected(view.state)) view.dispatch({ effects: show.of(buttonsFor(view.state)) });
    });
  const update = (shown: Tooltip | null, transaction: Transaction): Tooltip | null => {
    const { changes, docChanged, effects, selection, state } = transaction;
    const effect = effects.find((each) => each.is(show));
    if (effect !== undefined) return effect.value;
    if (effects.some((each) => each.is(showPicker)))
      return picker && { pos: state.selection.main.head, create: picker };
    // Ignore selections that the app makes, such as search matches.
    if (transaction.isUserEvent('select') && !transaction.isUserEvent('select.search')) return buttonsFor(state);
    if (shown === null || (!docChanged && selection === undefined)) return shown;
    return isBar(shown) ? buttonsFor(state) : { ...shown, pos: changes.mapPos(shown.pos) };
  };
  const tooltip = StateField.define<Tooltip | null>({ create: () => null, update });
  return [
    tooltip,
    showTooltip.from(tooltip),
    // The browser hides the selection while the field has the focus.
    EditorView.decorations.compute([tooltip, 'selection'], (state) => {
      const { from, to } = state.selection.main;
      const shown = state.field(tooltip);
      const isMarked = shown !== null && !isBar(shown) && from < to;
      return isMarked ? Decoration.set(linkTarget.range(from, to)) : Decoration.none;
    }),
    EditorView.domEventHandlers({
      focus: (_event, view) => offerPictureBar(view),
      blur: (_event, view) => hideWithoutFocus(view),
    }),
    keymap.of([
      { key: editorKeys.link, run: promptForUrl(addressLabel) },
      { key: editorKeys.toolbar, run: focusBar },
    ]),
  ];
}

export const promptForUrl =
  (label: string): Command =>
  (view) => {
    const { selection, readOnly } = view.state;
    if (readOnly) return false;
    if (!canLink(view.state)) return refuseFormat(view);
    const create = (): TooltipView => addressField(view, label);
    view.dispatch({ effects: show.of({ pos: selection.main.from, above: true, create }) });
    return true;
  };

/** Opens the list of all formats at the cursor. */
export const chooseFormat: Command = (view) => {
  if (!view.state.readOnly) view.dispatch({ effects: showPicker.of(null), scrollIntoView: true });
  return true;
};

export function hideToolbar(view: EditorView): void {
  view.dispatch({ effects: show.of(null) });
}

/** `activeElement` is only updated after the event. It doesn't change if the whole window loses focus. */
function hideWithoutFocus(view: EditorView): void {
  setTimeout(() => {
    const isInUse = document.activeElement?.matches('.cm-content, .cm-toolbar *') === true;
    if (!isInUse) hideToolbar(view);
  });
}

function emptyBar(view: EditorView): HTMLElement {
  const bar = document.createElement('div');
  bar.className = 'cm-toolbar';
  bar.addEventListener('focusout', () => hideWithoutFocus(view));
  return bar;
}

function addressField(view: EditorView, label: string): TooltipView {
  const dom = emptyBar(view);
  const field = document.createElement('input');
  field.type = 'text';
  field.spellcheck = false;
  field.placeholder = label;
  field.setAttribute('aria-label', label);
  field.value = selectedUrl(view.state);
  field.addEventListener('keydown', (event) => {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    event.stopPropagation();
    const address = event.key === 'Enter' ? addUrlScheme(field.value) : '';
    hideToolbar(view);
    view.focus();
    if (address !== '') linkTo(view, address);
  });
  dom.append(field);
  const mount = (): void => {
    field.focus({ preventScroll: true });
    field.select();
  };
  return { dom, mount };
}
