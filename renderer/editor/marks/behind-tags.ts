/**
 * A user who clicks below the text or presses Ctrl+End wants to keep writing, so after a final line of tags, typing starts
 * a new line. The same goes after a tag that a colleague adds at the cursor. `keep-marks.ts` explains the examples.
 *
 *     '‸a⏎⏎#trip' Mod-End "b" → 'a⏎⏎#trip⏎b‸'
 *     '‸a⏎⏎#trip' Mod-End Compose:"好" → 'a⏎⏎#trip⏎好‸'
 *     '‸a⏎⏎#trip' Mod-End " #b" → 'a⏎⏎#trip #b‸'
 *     '#trip‸' "s" → '#trips‸'
 *     '‸' "#tr" Mod-End "ip" → '#trip‸'
 */
import { EditorState, StateEffect, StateField, Transaction, type Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { isTagLine } from '../../../src/markdown/tags/lines-of-tags.ts';
import { isInCode, isTextKey } from '../../../src/markdown/typing/nodes.ts';

const jump = StateEffect.define<'key' | 'click'>();

/** How the cursor reached the end of the note. */
const arrival = StateField.define<'typed' | 'jumped' | 'other'>({
  create: () => 'other',
  update(before, transaction) {
    const { effects, docChanged, selection, newDoc, newSelection } = transaction;
    for (const effect of effects)
      if (effect.is(jump)) return effect.value === 'key' && before === 'typed' ? before : 'jumped';
    if (transaction.annotation(Transaction.remote) === true) return isPushedOn(transaction) ? 'jumped' : before;
    if (!docChanged && selection === undefined) return before;
    if (newSelection.main.from < newDoc.length) return 'other';
    if (!docChanged) return before;
    return transaction.isUserEvent('input.type') ? 'typed' : 'other';
  },
});

/** Whether a remote insertion at the end of the line, such as another tag, pushed the cursor along. */
function isPushedOn({ startState, changes, newSelection }: Transaction): boolean {
  return newSelection.main.head > changes.mapPos(startState.selection.main.head, -1);
}

const newLine = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, newDoc } = transaction;
  const { from, to: end, text } = state.doc.lineAt(state.selection.main.from);
  if (state.field(arrival) !== 'jumped' || !isTextKey(transaction) || state.selection.main.from < end)
    return transaction;
  const isGlued = newDoc.sliceString(from, end) === text && /\S/.test(newDoc.sliceString(end, end + 1));
  if (!isGlued || !/\S$/.test(text) || !isTagLine(text) || isInCode(state, end)) return transaction;
  return [transaction, { changes: { from: end, insert: '\n' }, sequential: true }];
});

/** Returns false, so that the default handlers move the cursor. */
function noteJump(view: EditorView, way: 'key' | 'click'): false {
  view.dispatch({ effects: jump.of(way) });
  return false;
}

export const afterTags: Extension = [
  arrival,
  newLine,
  keymap.of(
    [{ key: 'Mod-End' }, { mac: 'Cmd-ArrowDown' }].map((key) => ({ ...key, run: (view) => noteJump(view, 'key') })),
  ),
  EditorView.domEventHandlers({
    mousedown: ({ clientY }, view) =>
      clientY > view.documentTop + view.lineBlockAt(view.state.doc.length).bottom && noteJump(view, 'click'),
  }),
];
