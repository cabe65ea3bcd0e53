import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { limits } from '../../../src/notes/types.ts';
import type { Command } from '../../../src/notes/types.ts';
import { ApiError } from '../../../src/rpc/errors.ts';
import { Machine, machineWithNote, note } from '../../notes/support/commands.ts';
import { testDocuments } from '../../support/members/documents.ts';

function documentsOf(notes: Machine, propose: (command: Command) => void, keepRejected = () => Promise.resolve()) {
  const notices: unknown[] = [];
  const outbox = new Map<string, Uint8Array>();
  const notice = (each: unknown): void => void notices.push(each);
  const { documents, noteSync } = testDocuments({ editor: 'me', notes, outbox, propose, keepRejected, notice });
  onTestFinished(() => noteSync.stop());
  noteSync.restore();
  const context = { index: 1, member: 'me' };
  return {
    documents,
    noteSync,
    notices,
    saved: (): string => Buffer.concat([...outbox.values()]).toString(),
    apply: (command: Command): void => noteSync.applied(command, context, notes.run(command, 'me')),
    rejectAsTooMany: (command: Command): void =>
      noteSync.applied(command, context, { outcome: { type: 'no-effect', reason: 'too-many' }, events: [] }),
  };
}

it.each(['edit', 'rename'] as const)(
  'a pending edit survives a snapshot that lacks its base version, and the next %s is accepted',
  async (next) => {
    const machine = machineWithNote();
    let hasRoom = false;
    const { documents, noteSync, notices, apply } = documentsOf(machine, (command) => {
      if (!hasRoom) throw new ApiError('too-many-waiting', '');
      queueMicrotask(() => apply(command));
    });
    await documents.edit(note, [{ from: 0, to: 0, insert: 'kept' }], null);
    for (let n = 0; n <= limits.historyLength; n += 1)
      machine.edit('other', n + 1, n, [[0, 'x'], ...(n > 0 ? [n] : [])]);
    noteSync.snapshotInstalled(1);

    hasRoom = true;
    if (next === 'edit') await documents.edit(note, [{ from: 0, to: 0, insert: 'new ' }], null);
    else await documents.rename(note, 'new', 1_000);
    await expect.poll(() => documents.waitingCount(), { timeout: 30_000 }).toBe(0);

    expect(next === 'edit' ? machine.text : machine.note(note)!.title).toContain('new');
    // New lines at one place are ordered by their IDs, which depend on the time of the edit.
    const ownLine = next === 'edit' ? 'new kept' : 'kept';
    expect(machine.text.split('\n').sort()).toEqual([ownLine, 'x'.repeat(limits.historyLength + 1)]);
    expect(notices).toEqual([]);
  },
);

it('the title of a new note is returned to its author if the cluster has too many notes', async () => {
  const sent: Command[] = [];
  const { documents, notices, rejectAsTooMany } = documentsOf(new Machine(), (command) => sent.push(command));
  await documents.create(note, 'Camp', 1_000);
  await expect.poll(() => sent).toHaveLength(1);
  rejectAsTooMany(sent[0]!);
  expect(notices).toEqual([{ type: 'edit-lost', note, title: 'Camp', reason: 'too-many', text: 'Camp' }]);
});

it.each(['an edit', 'a new note'])(
  'the text of %s that is rejected stays in the outbox until it has been saved as recovered text',
  async (what) => {
    const sent: Command[] = [];
    let finishKeeping = (): void => undefined;
    const kept = new Promise<void>((resolve) => (finishKeeping = resolve));
    const machine = what === 'an edit' ? machineWithNote() : new Machine();
    const { documents, saved, rejectAsTooMany } = documentsOf(
      machine,
      (command) => sent.push(command),
      () => kept,
    );
    if (what === 'a new note') await documents.create(note, 'Camp', 1_000);
    await documents.edit(note, [{ from: 0, to: 0, insert: 'an otter' }], null);
    await expect.poll(() => sent).toHaveLength(1);
    rejectAsTooMany(sent[0]!);
    await setImmediate();
    expect(saved()).toContain('an otter');
    finishKeeping();
    await expect.poll(saved).not.toContain('an otter');
  },
);

it('after a restart, no sequence number is used while an edit from the previous run could still commit', async () => {
  const notes = machineWithNote();
  const sent = new Array<Command>();
  let introduced = (): void => undefined;
  const introduction = new Promise<void>((resolve) => (introduced = resolve));
  const propose = (command: Command): void => void sent.push(command);
  const { documents, noteSync } = testDocuments({
    editor: 'me',
    notes,
    outbox: new Map(),
    introduction,
    propose,
    notice() {},
  });
  onTestFinished(() => noteSync.stop());
  noteSync.restore();
  await documents.rename(note, 'Camp', 1_000);
  await setImmediate();
  expect(sent).toEqual([]);

  const forgotten: Command = { type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, 'Tents']] };
  noteSync.applied(forgotten, { index: 1, member: 'me' }, notes.run(forgotten, 'me'));
  introduced();
  await expect.poll(() => sent).toMatchObject([{ type: 'rename-note', sequence: 2 }]);
});

it('an edit is in the outbox before its caller gets a commit timeout', async () => {
  const { documents, saved } = documentsOf(machineWithNote(), () => undefined);
  await setImmediate();
  await expect(documents.edit(note, [{ from: 0, to: 0, insert: 'an otter' }], 1)).rejects.toThrow(ApiError);
  expect(saved()).toContain('an otter');
});

it('any number of notes can have pending edits', async () => {
  const machine = new Machine();
  const { documents } = documentsOf(machine, () => undefined);
  for (let n = 0; n < 50; n += 1) {
    const id = String(n).padStart(32, '0');
    machine.run({ type: 'create-note', note: id, title: '' });
    await documents.edit(id, [{ from: 0, to: 0, insert: 'x' }], null);
  }
  expect(documents.waitingCount()).toBe(50);
});

it('creating a note beyond the limit fails immediately, stating the limit and what to do', () => {
  const machine = new Machine();
  for (let number = 1; number <= limits.notes; number += 1)
    machine.run({ type: 'create-note', note: number.toString(16).padStart(32, '0'), title: '', atMs: 0 }, 'me');
  const { documents } = documentsOf(machine, () => undefined);
  expect(() => documents.create('f'.repeat(32), 'One more', 1)).toThrow(/10,000 notes.*Delete some/);
});
