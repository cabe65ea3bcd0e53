/** Shows ISO dates as chips, and in a task any other date that counts. A click or Alt+Enter changes the date. */
import { syntaxTree } from '@codemirror/language';
import type { EditorState, Extension } from '@codemirror/state';
import { Decoration, EditorView, keymap } from '@codemirror/view';
import { writtenDatesIn, type WrittenDate } from '../../../src/markdown/agenda/written-dates.ts';
import { allows } from '../../../src/markdown/node-kinds.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { delayedMarks } from '../preview/delayed-marks.ts';
import { nodesAt } from '../preview/links.ts';
import { datePicker, pickDate } from './date-picker.ts';

export const dateChips: Extension = [
  datePicker,
  delayedMarks((state, range) => datesWithin(state, range).map(({ from, to, day }) => chipOf(day).range(from, to))),
  keymap.of([{ key: editorKeys.openLink, run: (view) => changeDateAt(view, view.state.selection.main.head) }]),
  EditorView.domEventHandlers({
    click({ target }, view) {
      const chip = target instanceof Element ? target.closest('.cm-date') : null;
      // Dragging over a date selects it.
      return chip !== null && view.state.selection.main.empty && changeDateAt(view, view.posAtDOM(chip));
    },
  }),
  EditorView.theme({
    '.cm-date': {
      borderRadius: '4px',
      background: 'var(--paper-3)',
      boxShadow: '0 0 0 1.5px var(--paper-3)',
    },
    '[contenteditable=true] .cm-date': { cursor: 'pointer' },
  }),
];

export function isInTask(state: EditorState, position: number): boolean {
  return nodesAt(state, position).some(({ name }) => name === 'Task');
}

/** What follows the date in the heading of a conflict, `**Bo · 2027-01-20 09:30**`. */
const restOfSignature = /^ \d\d:\d\d\*\*/;

/** A date in a link's label is left out, because a click there opens the link. */
function datesWithin(state: EditorState, range: TextRange): WrittenDate[] {
  return writtenDatesIn(state.sliceDoc(range.from, range.to))
    .map((date) => ({ ...date, from: range.from + date.from, to: range.from + date.to }))
    .filter(({ from, isIso }) => isIso || isInTask(state, from))
    .filter(({ to }) => !restOfSignature.test(state.sliceDoc(to, to + ' 09:30**'.length)))
    .filter(({ from }) => allows(syntaxTree(state).resolveInner(from, 1), 'mentions'))
    .filter(({ from }) => !nodesAt(state, from + 1).some(({ name }) => name === 'Link'));
}

function changeDateAt(view: EditorView, position: number): boolean {
  const { state } = view;
  const date = datesWithin(state, state.doc.lineAt(position)).find(
    ({ from, to }) => from <= position && position <= to,
  );
  if (date === undefined || state.readOnly) return false;
  pickDate(view, date, date.day);
  return true;
}

const chipOf = (day: string): Decoration =>
  Decoration.mark({ class: 'cm-date', attributes: { title: i18n.calendarDay(day, 'full') } });
