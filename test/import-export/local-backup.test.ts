import { expect, it } from 'vitest';
import { withLocalChanges } from '../../src/import-export/local-backup.ts';
import { systemClock } from '../../src/system/clock.ts';
import { walkRevisions } from '../../src/notes/revisions/versions.ts';
import { NotesState } from '../../src/notes/state/state-machine.ts';
import { asLogIndex, asMemberId } from '../../src/raft/types.ts';
import { testDocuments } from '../support/members/documents.ts';

it('at feature level 1, a local backup includes pending edits and new notes, without modifying the notes', async () => {
  const self = asMemberId('Ana');
  const plan = 'a'.repeat(32);
  const book = 'b'.repeat(32);
  const notes = new NotesState();
  notes.apply({ type: 'create-note', note: plan, title: 'Plan' }, { index: 1, member: self });
  const ignore = (): void => undefined;
  const { documents, noteSync } = testDocuments({
    editor: self,
    notes,
    outbox: new Map(),
    propose: ignore,
    notice: ignore,
  });
  noteSync.restore();
  const long = 'A line that is longer than one edit, when it is repeated.\n'.repeat(5_000);
  await documents.edit(plan, [{ from: 0, to: 0, insert: 'Monday\n' }], null);
  await documents.create(book, 'Book', 1);
  await documents.edit(book, [{ from: 0, to: 0, insert: long }], null);

  const source = await withLocalChanges(
    {
      notes,
      attachments: { read: () => Promise.resolve(null), holds: () => Promise.resolve(false) },
      capture: () => ({ index: asLogIndex(1), state: notes.capture() }),
      cluster: { id: '', name: 'Camp', members: ['Ana'] },
      waiting: 2,
      missing: null,
    },
    { clock: systemClock, self, notes, documents, noteList: { lines: () => [] }, newcomers: { all: () => [] } },
  );
  noteSync.stop();
  expect(source.waiting).toBe(0);
  expect(source.notes.note(plan)?.text).toBe('Monday\n');
  expect(source.notes.note(book)).toMatchObject({ title: 'Book', text: long });
  expect([...walkRevisions(source.notes.find(plan)!.past())]).toHaveLength(1);
  expect(notes.texts().map(({ text }) => text.length)).toEqual([0]);
});
