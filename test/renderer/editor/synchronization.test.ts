import { history, undo } from '@codemirror/commands';
import { ChangeSet, EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { syncProgressOf, receive, resync, synchronization } from '../../../renderer/editor/synchronization.ts';

const open = (doc: string): EditorState =>
  EditorState.create({ doc, selection: { anchor: doc.length }, extensions: [synchronization(0), history()] });
const type = (state: EditorState, text: string): EditorState => state.update(state.replaceSelection(text)).state;
const fromOthers = (state: EditorState, from: number, insert: string, continues = false): EditorState =>
  receive(state, { changes: ChangeSet.of({ from, insert }, state.doc.length), continues }).state;

test('the cursor stays after the last typed character when others type at the same position', () => {
  const typed = resync(type(open('- '), 'mi'), { version: 1, unconfirmed: [], difference: ChangeSet.empty(4) }).state;
  expect(type(fromOthers(typed, 4, '\n- tea'), 'lk').doc.toString()).toBe('- milk\n- tea');
});

test('a cursor after a word that someone else is typing does not split the word, and stays on its line', () => {
  expect(type(fromOthers(open('- mi'), 4, 'lk\n- tea', true), '!').doc.toString()).toBe('- milk!\n- tea');
});

test('a cursor follows its line when a merge moves the line', () => {
  const state = open('- milk\n- tea\n- bread').update({ selection: { anchor: 4 } }).state;
  const move = [
    { from: 0, to: 7 },
    { from: 13, insert: '- milk and eggs\n- milk\n' },
  ];
  const moved = receive(state, { changes: ChangeSet.of(move, state.doc.length), continues: false }).state;
  expect(type(moved, '!').doc.toString()).toBe('- tea\n- milk and eggs\n- mi!lk\n- bread');
});

test("undo reverts only the user's own text, even after the member restarts", () => {
  const typed = type(open('base'), ' mine');
  const { unconfirmed } = syncProgressOf(typed);
  let state = resync(typed, {
    version: 9,
    unconfirmed,
    difference: ChangeSet.of({ from: 4, insert: ' theirs' }, 4),
  }).state;
  expect(state.doc.toString()).toBe('base theirs mine');
  undo({ state, dispatch: (transaction) => (state = transaction.state) });
  expect(state.doc.toString()).toBe('base theirs');
});
