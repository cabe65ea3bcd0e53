import { ChangeSet, EditorState, Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { synchronization } from '../../../renderer/editor/synchronization.ts';
import { carryOver, unreceivedEdits, textAfter } from '../../../renderer/session/carry-over.ts';
import { SyncedText } from '../../../renderer/session/synced-text.ts';

it('reopening a note keeps the cursor after the last typed character, even if someone else typed the same one there', () => {
  const synced = Text.of(['# Camp ']);
  const local = { synced, unconfirmed: [], reversals: [], held: 0, endOfOwnText: 7 };
  const cursorAfter = (end: number): number => carryOver(local, Text.of(['# Camp  ']), end).difference.mapPos(7, -1);
  expect([cursorAfter(7), cursorAfter(8)]).toEqual([7, 8]);
});

it.each(['', 'Shop: '])(
  'an in-flight keystroke stays with its word, even if a more recently typed word has the same ending (others add %j)',
  (added) => {
    const synced = Text.of(['tea and soda']);
    const keystroke = { changes: ChangeSet.of({ from: 3, insert: 's' }, synced.length), continues: true };
    const current = Text.of([`${added}tea and soda`]);
    const local = { synced, unconfirmed: [keystroke], reversals: [], held: 0, endOfOwnText: 4 };
    const { difference } = carryOver(local, current, current.length);
    expect(keystroke.changes.map(difference, true).apply(current).toString()).toBe(`${added}teas and soda`);
  },
);

it('an edit in flight follows its sentence when someone else has split the paragraph', () => {
  const synced = Text.of(['Doors open at five. Dinner is at seven. Bring tea.']);
  const deletion = { changes: ChangeSet.of({ from: 39, to: synced.length }, synced.length), continues: false };
  const current = Text.of(['Doors open at five.', '', 'Dinner is at seven. Bring tea.']);
  const local = { synced, unconfirmed: [deletion], reversals: [], held: 0, endOfOwnText: null };
  const { difference } = carryOver(local, current, 0);
  expect(deletion.changes.map(difference).apply(current).toString()).toBe('Doors open at five.\n\nDinner is at seven.');
});

it('keystrokes that a crashed member has lost are replayed exactly, even if they undo each other', () => {
  const synced = new SyncedText(Text.of(['axe peg']), 0);
  const receive = (isOwn: boolean, from: number, to: number, insert: string): void => {
    const changes = ChangeSet.of({ from, to, insert }, synced.text.length);
    const after = EditorState.create({ doc: changes.apply(synced.text), extensions: synchronization(0) });
    synced.received([{ changes, continues: false }], isOwn, after);
  };
  receive(true, 3, 3, 's');
  receive(true, 3, 4, '');
  receive(false, 0, 0, 'One ');
  receive(true, 6, 7, '');
  receive(true, 4, 10, 'map');
  const { text, unconfirmed } = unreceivedEdits({
    synced: synced.text,
    unconfirmed: [],
    reversals: synced.reversals(),
    held: -4,
  });
  expect([text.toString(), textAfter(unconfirmed, text).toString()]).toEqual(['One axe peg', 'One map']);
});
