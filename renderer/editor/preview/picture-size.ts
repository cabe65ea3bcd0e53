/** Enlarges and resizes images. The width is stored in the note as `![plan|300](…)`, so it applies to exports too. */
import { Facet, Prec } from '@codemirror/state';
import type { ChangeSpec, EditorState, Extension } from '@codemirror/state';
import { Direction, EditorView, keymap } from '@codemirror/view';
import type { Command } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { isInTable } from '../../../src/markdown/hidden-marks.ts';
import { imageNodes } from '../../../src/markdown/node-kinds.ts';
import { nodeAround } from '../../../src/markdown/typing/nodes.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { isPrimaryClick } from '../../ui/input/shortcuts.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { attachmentHost, attachmentOf, type AttachmentRange } from './attachments.ts';

/** In pixels. */
const leastWidth = 48;
const step = 40;

/** Enlarges an image to fill the window. */
type Enlarge = (name: string, label: string) => void;
const enlargers = Facet.define<Enlarge>();

export function pictureSizes(enlarge: Enlarge): Extension {
  const keys = [
    { key: editorKeys.enlarge, run: enlargePicture },
    { key: editorKeys.smaller, run: stepPictureSize(-1) },
    { key: editorKeys.larger, run: stepPictureSize(1) },
  ];
  return [enlargers.of(enlarge), Prec.high(keymap.of(keys)), pointerEvents];
}

type NotePicture = AttachmentRange & { readonly node: SyntaxNode };

function pictureAt(state: EditorState, position: number, side: -1 | 1): NotePicture | null {
  const node = nodeAround(state, position, side, imageNodes);
  const attachment = node === null ? null : attachmentOf(node, parsedNoteOf(state));
  return node !== null && attachment?.isPicture === true ? { ...attachment, node } : null;
}

/** Returns the picture that is selected, or that has the cursor in its caption or beside it. */
function currentPicture(state: EditorState): NotePicture | null {
  const { from, to } = state.selection.main;
  const picture = pictureAt(state, from, 1) ?? pictureAt(state, from, -1);
  return picture !== null && to <= picture.to ? picture : null;
}

/** Returns null unless the selection is one picture and nothing else. */
export function selectedPicture(state: EditorState): AttachmentRange | null {
  const { from, to } = state.selection.main;
  const picture = currentPicture(state);
  return picture?.from === from && picture.to === to ? picture : null;
}

export const isPictureSelected = (state: EditorState): boolean => selectedPicture(state) !== null;

export const actOnPicture =
  (action: 'copy' | 'save'): Command =>
  ({ state }) => {
    const picture = currentPicture(state);
    if (picture !== null) state.facet(attachmentHost)?.act(action, picture.name, picture.label);
    return picture !== null;
  };

export const enlargePicture: Command = ({ state }) => showEnlarged(state, currentPicture(state));

function showEnlarged(state: EditorState, picture: NotePicture | null): boolean {
  if (picture !== null) for (const enlarge of state.facet(enlargers)) enlarge(picture.name, picture.label);
  return picture !== null;
}

export const stepPictureSize =
  (direction: 1 | -1): Command =>
  (view) => {
    const picture = currentPicture(view.state);
    const widgets = view.contentDOM.querySelectorAll<HTMLElement>('.cm-attachment-picture');
    const widget = [...widgets].find((each) => view.posAtDOM(each) === picture?.from);
    if (picture === null || widget === undefined) return false;
    return setWidth(view, picture, fitting(widget, shownWidth(widget) + direction * step));
  };

export const resetPictureSize: Command = (view) => {
  const picture = currentPicture(view.state);
  return picture !== null && setWidth(view, picture, null);
};

/** A null `width` restores the default size. */
function setWidth(view: EditorView, picture: NotePicture, width: number | null): boolean {
  const { state } = view;
  if (state.readOnly) return false;
  const changes = state.changes(widthChange(state, picture, width));
  view.dispatch({ changes, selection: state.selection.map(changes, -1), userEvent: 'input.format' });
  return true;
}

function widthChange(state: EditorState, { node, labelFrom, labelTo }: NotePicture, width: number | null): ChangeSpec {
  const size = width === null ? '' : `${isInTable(node) ? '\\|' : '|'}${width}`;
  const end = node.getChild('ImageSize')?.to ?? labelTo;
  // In `![plan]`, the caption is also the reference label.
  const namesDefinition = /^\](?:\[\])?$/.test(state.sliceDoc(end, node.to));
  if (!namesDefinition) return { from: labelTo, to: end, insert: size };
  return { from: labelTo, to: node.to, insert: `${size}][${state.sliceDoc(labelFrom, end)}]` };
}

/** The widget is as wide as its line, and the frame within it as wide as the picture. */
const shownWidth = (widget: HTMLElement): number => widget.firstElementChild?.clientWidth ?? 0;
const fitting = (widget: HTMLElement, width: number): number =>
  Math.round(Math.max(leastWidth, Math.min(widget.clientWidth, width)));

const widgetOf = ({ target }: Event, part: string): HTMLElement | null =>
  target instanceof Element && target.matches(part) ? target.closest<HTMLElement>('.cm-attachment-picture') : null;

const pointerEvents = EditorView.domEventHandlers({
  click(event, view) {
    const widget = widgetOf(event, 'img');
    // With a modifier, a click extends the selection or opens a link instead.
    if (widget === null || event.shiftKey || event.ctrlKey || event.metaKey) return false;
    return showEnlarged(view.state, pictureAt(view.state, view.posAtDOM(widget), 1));
  },
  dblclick(event, view) {
    const widget = widgetOf(event, '.cm-picture-handle');
    const picture = widget === null ? null : pictureAt(view.state, view.posAtDOM(widget), 1);
    return picture !== null && setWidth(view, picture, null);
  },
  pointerdown(event, view) {
    const widget = widgetOf(event, '.cm-picture-handle');
    if (widget === null || !isPrimaryClick(event) || !(event.target instanceof HTMLElement)) return false;
    dragHandle(view, widget, event.target, event);
    return true;
  },
});

/** Resizes the image live, but only edits the note on release, so a drag is one undo step. */
function dragHandle(view: EditorView, widget: HTMLElement, handle: HTMLElement, start: PointerEvent): void {
  const startWidth = shownWidth(widget);
  const direction = view.textDirectionAt(view.posAtDOM(widget)) === Direction.LTR ? 1 : -1;
  const widthAt = ({ clientX }: PointerEvent): number =>
    fitting(widget, startWidth + direction * (clientX - start.clientX));
  const listening = new AbortController();
  const listen = (type: 'pointermove' | 'pointerup' | 'lostpointercapture', run: (event: PointerEvent) => void): void =>
    handle.addEventListener(type, run, { signal: listening.signal });
  listen('pointermove', (event) => {
    widget.classList.add('cm-image-dragged');
    widget.style.setProperty('--dragged-width', `${widthAt(event)}px`);
  });
  listen('pointerup', (event) => {
    // Others may have written above the picture meanwhile.
    const picture = pictureAt(view.state, view.posAtDOM(widget), 1);
    if (picture !== null && widthAt(event) !== startWidth) setWidth(view, picture, widthAt(event));
    view.focus();
  });
  listen('lostpointercapture', () => {
    widget.classList.remove('cm-image-dragged');
    listening.abort();
  });
  handle.setPointerCapture(start.pointerId);
}
