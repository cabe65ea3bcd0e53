import { redo } from '@codemirror/commands';
import { expect, it } from 'vitest';
import { acceptableKeys, decideSuggestionByKey } from '../../../renderer/editor/comments/decisions.ts';
import { sendPendingReplies } from '../../../renderer/editor/comments/send-pending-replies.ts';
import {
  confirmLocalEdit,
  syncProgressOf,
  receive,
  synchronization,
} from '../../../renderer/editor/synchronization.ts';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { cardTexts, remove, time, write } from './support/commenting.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

const thread = 'k3f9x2';
const words = '"nine" → "ten"';
const editor = (): Keyboard =>
  Keyboard.at(`We meet ‸at {==nine==}${writeComment({ name: 'Bo', time, thread }, words)} sharp‸.`, synchronization(0));

it.each<[string, (keys: Keyboard) => unknown]>([
  ['decide', (keys) => decideSuggestionByKey(keys.view, thread, 'rejected')],
  ['retract', (keys) => remove(keys, thread, words)],
  ['edit', (keys) => keys.press('Cut')],
])('redo repeats the intent %j of the step that was undone', (intent, act) => {
  const keys = editor();
  act(keys);
  redo(keys.press('Mod-z'));
  expect(syncProgressOf(keys.state).unconfirmed.map(({ comments }) => comments)).toEqual([intent, 'undo', intent]);
});

it('a reason typed on a suggestion is sent as a reply before the decision, and leaves no draft', () => {
  const keys = editor();
  write(keys, thread, 'Ten is too late.');
  sendPendingReplies(keys.view, acceptableKeys(keys.state), { sign: () => ({ name: 'Ana', time }) });
  expect(cardTexts(keys)).toEqual([['nine', words, 'Ten is too late.']]);
  decideSuggestionByKey(keys.view, thread, 'rejected');
  expect(cardTexts(keys)).toEqual([]);
});

it('undoing the insertion of a commented passage keeps a colleague’s reply in the note', () => {
  const keys = new Keyboard('', 0, 0, synchronization(0));
  const passage = editor().state.doc.toString();
  const reply = writeComment({ name: 'Chen', time, thread }, 'Agreed.');
  keys.dispatch({ changes: { from: 0, insert: passage } });
  keys.dispatch(confirmLocalEdit(keys.state));
  const changes = keys.state.changes({ from: passage.indexOf(' sharp'), insert: reply });
  keys.dispatch(receive(keys.state, { changes, continues: false }));
  expect(keys.press('Mod-z').state.doc.toString()).toBe(reply);
});
