import type { EditorView } from '@codemirror/view';
import { Decoration, WidgetType } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { hiddenMarksOf } from '../../../src/markdown/hidden-marks.ts';
import type { Nesting } from './nesting.ts';
import type { Preview } from './preview.ts';
import { replacementText } from './replacement-text.ts';

const done = Decoration.line({ class: 'cm-done' });
const marker = Decoration.mark({ class: 'cm-marker' });
const bullet = replacementText('•', 'cm-marker');

/** Renders an item's bullet, number or checkbox with a hanging indent. */
export function decorateListItem(item: SyntaxNode, preview: Preview, nesting: Nesting): undefined {
  const { doc, note } = preview;
  nesting.addItem(item);
  const listMark = item.getChild('ListMark');
  const [mark] = listMark === null ? [] : hiddenMarksOf(listMark, note);
  if (listMark === null || mark === undefined) return;
  const task = listMark.nextSibling;
  const line = doc.lineAt(mark.from);
  const [box] = task?.name === 'Task' ? hiddenMarksOf(task, note) : [];
  const isNumbered = mark.shown !== '';
  const replacesBullet = box !== undefined && !isNumbered && box.to <= line.to;
  if (box !== undefined) {
    const boxLine = doc.lineAt(box.from);
    const isDone = note.slice(box.from + 1, box.from + 2) !== ' ';
    if (isDone) preview.add(done, boxLine.from);
    const widget = new TaskBox(isDone, note.slice(box.to, boxLine.to));
    preview.hide(replacesBullet ? mark.from : box.from, box.to, Decoration.replace({ widget }));
  }
  if (replacesBullet) return;
  const shown = mark.shown.replace(/^\d+/, (number) => String(preview.shiftedNumbers.get(item.from) ?? number));
  if (preview.isTouched(listMark.from, listMark.to) || shown === note.textOf(mark))
    preview.add(marker, mark.from, mark.to);
  else preview.hide(mark.from, mark.to, isNumbered ? replacementText(shown, 'cm-marker') : bullet);
}

class TaskBox extends WidgetType {
  readonly #isDone: boolean;
  readonly #label: string;

  constructor(isDone: boolean, label: string) {
    super();
    this.#isDone = isDone;
    this.#label = label;
  }

  override eq(other: TaskBox): boolean {
    return other.#isDone === this.#isDone && other.#label === this.#label;
  }

  toDOM(view: EditorView): HTMLElement {
    const element = document.createElement('span');
    element.className = 'cm-marker';
    const box = document.createElement('input');
    box.type = 'checkbox';
    box.tabIndex = -1;
    element.append(box);
    this.updateDOM(element);
    box.addEventListener('mousedown', (event) => event.preventDefault());
    // Look up the position at click time, because remote edits may have moved the task.
    box.addEventListener('click', (event) => {
      // `preventDefault` reverts the checkbox after this listener returns, even if the text has changed.
      if (!toggleTask(view, view.posAtDOM(element))) event.preventDefault();
    });
    return element;
  }

  override updateDOM(element: HTMLElement): boolean {
    const box = element.querySelector('input');
    if (box === null) return false;
    box.checked = this.#isDone;
    box.setAttribute('aria-label', this.#label);
    return true;
  }

  override ignoreEvent(): boolean {
    return true;
  }
}

/** Toggles the task on the line at `position`. Returns false if there is none. */
export function toggleTask(view: EditorView, position: number): boolean {
  const line = view.state.doc.lineAt(position);
  const match = /^(?:[\s>]*(?:[-+*]|\d+[.)])\s)+\s*\[([ xX])\]/.exec(line.text);
  if (match === null || view.state.readOnly) return false;
  const at = line.from + match[0].length - 2;
  view.dispatch({ changes: { from: at, to: at + 1, insert: match[1] === ' ' ? 'x' : ' ' }, userEvent: 'input.toggle' });
  return true;
}
