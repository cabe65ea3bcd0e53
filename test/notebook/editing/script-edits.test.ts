import { ChangeSet, Text } from '@codemirror/state';
import { afterEach, expect, it } from 'vitest';
import { appendingSplice } from '../../../src/notebook/editing/script-edits.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { longTimeout, readText, writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
afterEach(() => laptops.close());

it.each([
  ['Mon|', 'Tue', 'Mon|\nTue\n'],
  ['Mon|\n', 'Tue\n', 'Mon|\nTue\n'],
  ['Mon\n|', 'Tue\nWed\r\n', 'Mon\nTue\nWed\n|'],
  ['Mon\n|\n', 'Tue', 'Mon\n|\nTue\n'],
  ['Mon\n|', '', 'Mon\n\n|'],
])('appending to %j leaves the cursor outside of the new lines', (before, added, after) => {
  const text = Text.of(before.replace('|', '').split('\n'));
  const changes = ChangeSet.of(appendingSplice(text, added), text.length);
  const cursor = changes.mapPos(before.indexOf('|'));
  const result = changes.apply(text).toString();
  expect(`${result.slice(0, cursor)}|${result.slice(cursor)}`).toBe(after);
});

it('an edit based on outdated text is rejected even without a majority, and an appended line lands at the end', async () => {
  const members = await laptops.clusterOf(['Shelf', 'Ana'].map((name) => ({ name, votes: 'keep' })));
  const [shelf, ana] = members as [MemberProcess, MemberProcess];
  const note = await writeNote(shelf, 'Log', 'Fridges\nMonday\n');
  const read = () => shelf.call('notes.read', { note, local: true });
  const addTo = ({ text, textHash }: { text: string; textHash: string }, insert: string) =>
    shelf.call('notes.edit', { note, splices: [{ from: text.length, to: text.length, insert }], ifTextHash: textHash });

  const first = await read();
  await readText(ana, note);
  await ana.call('notes.edit', {
    note,
    splices: [{ from: 0, to: 0, insert: 'Lab ' }],
    committed: true,
    ...longTimeout,
  });
  await readText(shelf, note);
  await expect(addTo(first, 'Tuesday\n')).rejects.toMatchObject({ code: 'text-changed' });
  await shelf.call('notes.append', { note, text: 'Tuesday', committed: true, ...longTimeout });

  await ana.end('SIGKILL');
  const second = await read();
  await addTo(second, 'Wednesday\n');
  await expect(addTo(second, 'Thursday\n')).rejects.toMatchObject({ code: 'text-changed' });
  expect(await read()).toMatchObject({ version: second.version, text: 'Lab Fridges\nMonday\nTuesday\nWednesday\n' });
});
