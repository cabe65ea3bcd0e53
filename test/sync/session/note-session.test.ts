import { ChangeSet, Text } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import type { DocumentChange } from '../../../src/sync/session/document-change.ts';
import { NoteSession } from '../../../src/sync/session/note-session.ts';
import { limits } from '../../../src/notes/types.ts';
import type { Command, NotesEvent } from '../../../src/notes/types.ts';
import { maxCommandLength, maxEditPlaces } from '../../../src/sync/session/listed-commands.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { PendingCommands } from '../../../src/sync/session/pending-commands.ts';
import type { Machine } from '../../notes/support/commands.ts';
import { machineWithNote, note } from '../../notes/support/commands.ts';

type Edited = Extract<NotesEvent, { type: 'note-edited' }>;

function open(machine: Machine, kept: unknown = null, editor = 'me'): NoteSession {
  const result = NoteSession.open(machine, { note, editor, epoch: 'e1', saved: kept });
  if (result.type !== 'open' || result.lost !== null) throw new Error(`not opened: ${JSON.stringify(result)}`);
  return result.session;
}

function type(session: NoteSession, at: number, insert: string): DocumentChange {
  const result = session.edit([{ from: at, to: at, insert }], 1);
  if (result.type !== 'accepted') throw new Error(result.message);
  return result.change;
}

/** Applies a command and informs the session. */
function commit(machine: Machine, session: NoteSession | null, command: Command | null, member = 'me') {
  const { outcome, events } = machine.run(command!, member);
  for (const event of events) session?.log.applied(event as Edited);
  return outcome;
}

function others(machine: Machine, session: NoteSession | null, at: number, insert: string) {
  const version = machine.note(note)!.version;
  const changes = ChangeSet.of({ from: at, insert }, machine.text.length).toJSON();
  const sequence = machine.lastSequence(note, 'other') + 1;
  return commit(machine, session, { type: 'edit-note', note, base: version, sequence, changes }, 'other');
}

describe('pending edits', () => {
  it('are sent one at a time, with later ones coalesced into the next', () => {
    const machine = machineWithNote();
    const session = open(machine);
    type(session, 0, 'a');
    const first = session.log.takeForSending();
    const edit = { type: 'edit-note', note, atMs: 1 };
    expect(first).toEqual({ ...edit, base: 0, sequence: 1, changes: [[0, 'a']], continues: false, guardsWords: true });
    type(session, 1, 'b');
    type(session, 2, 'c');
    expect(session.log.takeForSending()).toBeNull();
    session.log.sendAgain();
    expect(session.log.takeForSending()).toEqual(first);
    commit(machine, session, first);
    const next = session.log.takeForSending();
    expect(next).toEqual({ ...edit, base: 1, sequence: 2, changes: [1, [0, 'bc']], continues: true });
  });

  it('are sent back once, and only once, if they miss an edit of the same word', () => {
    const machine = machineWithNote();
    const session = open(machine);
    type(session, 0, 'O');
    const first = session.log.takeForSending();
    others(machine, session, 0, 'I');
    expect(commit(machine, session, first)).toEqual({ type: 'no-effect', reason: 'base-too-old' });
    session.log.refused(1, 'base-too-old');
    const second = session.log.takeForSending();
    others(machine, session, 1, 'n');
    expect([commit(machine, session, second).type, machine.text]).toEqual(['edited', 'InO']);
  });

  it('are marked in the local text until they are confirmed', () => {
    const machine = machineWithNote();
    const session = open(machine);
    expect(type(session, 0, 'mine').pending).toEqual([[0, 4]]);
    others(machine, session, 0, 'theirs ');
    expect(session.state()).toMatchObject({ text: 'theirs mine', pending: [[7, 11]], confirmedVersion: 1 });
    commit(machine, session, session.log.takeForSending());
    expect(session.state()).toMatchObject({ text: 'theirs mine', pending: [], confirmedVersion: 2 });
    expect(machine.text).toBe('theirs mine');
    expect(session.isWaiting).toBe(false);
  });

  it('are applied once after a restart, whether or not the edit in flight was committed', () => {
    for (const committed of [true, false]) {
      const machine = machineWithNote();
      others(machine, null, 0, '- ');
      const before = open(machine);
      type(before, 2, 'abc');
      const sent = before.log.takeForSending();
      type(before, 5, 'def');
      const kept: unknown = JSON.parse(JSON.stringify(before.toSave()));
      others(machine, null, 0, 'zero ');
      if (committed) commit(machine, null, sent);

      const after = open(machine, kept);
      expect(after.text.toString()).toBe('zero - abcdef');
      const resent = after.log.takeForSending();
      if (!committed) expect(resent).toEqual(sent);
      commit(machine, after, resent);
      if (!committed) commit(machine, after, after.log.takeForSending());
      expect(machine.text).toBe('zero - abcdef');
    }
  });

  it('keep their note from opening after a restart until the log reaches their base version', () => {
    const machine = machineWithNote();
    const session = open(machine);
    others(machine, session, 0, 'x');
    type(session, 1, 'y');
    expect(NoteSession.open(machineWithNote(), { note, editor: 'me', epoch: '', saved: session.toSave() })).toEqual({
      type: 'behind',
      version: 1,
    });
  });

  it('become recovered text if they come from a stale outbox, because they may already be in the note', () => {
    const machine = machineWithNote();
    const session = open(machine);
    type(session, 0, 'one');
    const first = session.log.takeForSending();
    type(session, 3, ' two');
    const old: unknown = JSON.parse(JSON.stringify(session.toSave()));
    commit(machine, session, first);
    commit(machine, session, session.log.takeForSending());
    expect(machine.note(note)!.text).toBe('one two');
    const result = NoteSession.open(machine, { note, editor: 'me', epoch: '', saved: old });
    expect(result).toMatchObject({ type: 'open', lost: { reason: 'damaged', text: 'one two' } });
    expect(result.type === 'open' && result.session.isWaiting).toBe(false);
  });

  it('become recovered text if neither the history nor the outbox contains their base', () => {
    const machine = machineWithNote();
    const session = open(machine);
    type(session, 0, 'precious');
    const kept = session.toSave();
    for (let n = 0; n <= limits.historyLength; n += 1) others(machine, null, 0, 'x');
    const result = NoteSession.open(machine, { note, editor: 'me', epoch: '', saved: kept });
    expect(result).toMatchObject({ type: 'open', lost: { reason: 'base-too-old', text: 'precious' } });
  });

  it('do not discard a pending rename or pin when they become recovered text', () => {
    const machine = machineWithNote();
    const session = open(machine);
    type(session, 0, 'precious');
    session.rename('Trip', 1);
    session.pin(true, 1);
    const saved = session.toSave();
    for (let n = 0; n <= limits.historyLength; n += 1) others(machine, null, 0, 'x');
    const result = NoteSession.open(machine, { note, editor: 'me', epoch: '', saved });
    expect(result.type === 'open' && [result.session.title, result.session.pinned]).toEqual(['Trip', true]);
  });

  it('do not block the next edit after becoming recovered text', () => {
    const machine = machineWithNote();
    const session = open(machine);
    type(session, 0, 'precious');
    session.log.takeForSending(); // the laptop stops before the command is sent
    const kept = session.toSave();
    for (let n = 0; n <= limits.historyLength; n += 1) others(machine, null, 0, 'x');
    const result = NoteSession.open(machine, { note, editor: 'me', epoch: '', saved: kept });
    if (result.type !== 'open') throw new Error(result.type);
    type(result.session, 0, 'again');
    expect(commit(machine, result.session, result.session.log.takeForSending()).type).toBe('edited');
  });

  it.each([
    7,
    'x',
    {},
    { note, editor: 'me', version: 0, sequence: 0, inFlight: null, commands: ['?'] },
    {
      note,
      editor: 'me',
      version: 0,
      sequence: 0,
      inFlight: null,
      commands: [{ type: 'edit-note', changes: [9, [0, 'x']], continues: true }],
    },
  ])('do not stop a note from opening if they are corrupt (%#)', (kept) => {
    const result = NoteSession.open(machineWithNote(), { note, editor: 'me', epoch: '', saved: kept });
    expect(result).toMatchObject({ type: 'open', lost: { reason: 'damaged' } });
  });

  it('are rebased and resent with a new sequence number if their base is too old', () => {
    const machine = machineWithNote();
    const session = open(machine);
    type(session, 0, 'late');
    const sent = session.log.takeForSending();
    for (let n = 0; n <= limits.historyLength; n += 1) others(machine, session, 0, 'x');
    expect(commit(machine, session, sent)).toEqual({ type: 'no-effect', reason: 'base-too-old' });
    expect(session.log.refused(1, 'base-too-old')).toMatchObject({ lost: null });
    const again = session.log.takeForSending();
    expect(again).toMatchObject({ sequence: 2, base: limits.historyLength + 1 });
    expect(commit(machine, session, sent)).toEqual({ type: 'no-effect', reason: 'duplicate-edit' });
    expect(session.log.refused(1, 'duplicate-edit')).toMatchObject({ lost: null });
    commit(machine, session, again);
    expect(machine.text.endsWith('late')).toBe(true);
    expect(session.isWaiting).toBe(false);
  });

  it('become recovered text if permanently rejected, without affecting later edits', () => {
    const machine = machineWithNote();
    others(machine, null, 0, 'kept');
    const session = open(machine);
    type(session, 4, ' lost');
    session.log.takeForSending();
    type(session, 0, 'also ');
    type(session, 10, '!');
    const { change, lost } = session.log.refused(1, 'too-large');
    expect(lost).toEqual({ reason: 'too-large', text: ' lost' });
    expect(session.text.toString()).toBe('also kept!');
    expect(change).toMatchObject({
      updates: [{ clientId: 'cluster' }],
      pending: [
        [0, 5],
        [9, 10],
      ],
    });
    machine.run({ type: 'edit-note', note, base: 1, sequence: 1, changes: ['refused'] } as never, 'me');
    while (session.isWaiting) commit(machine, session, session.log.takeForSending());
    expect(machine.text).toBe('also kept!');
  });

  it('get a new sequence number if the log has an unknown edit from this laptop with the same one', () => {
    const machine = machineWithNote();
    const session = open(machine);
    type(session, 0, 'new');
    const collided = session.log.takeForSending();
    const { events } = machine.edit('me', 1, 0, [[0, 'old ']]);
    session.log.applied(events[0] as Edited);
    expect(session.text.toString()).toBe('old new');
    expect(commit(machine, session, collided)).toEqual({ type: 'no-effect', reason: 'duplicate-edit' });
    expect(session.log.refused(1, 'duplicate-edit').lost).toBeNull();
    commit(machine, session, session.log.takeForSending());
    expect(machine.text).toBe('old new');
  });

  it.each<[string, Splice[]]>([
    ['long', [{ from: 0, to: 0, insert: 'x'.repeat(maxCommandLength + 1) }]],
    ['scattered', Array.from({ length: maxEditPlaces + 1 }, (_, n) => ({ from: 2 * n, to: 2 * n + 1, insert: '!' }))],
  ])('wait for a draft if they are too %s for one command', (_kind, splices) => {
    const machine = machineWithNote();
    others(machine, null, 0, '. '.repeat(1_000));
    const session = open(machine);
    session.edit(splices, 1);
    expect([session.log.takeForSending(), session.log.startsWithLargeEdit]).toEqual([null, true]);
  });

  it('do not mask an incorrect local text, which is detected and repaired', () => {
    const machine = machineWithNote();
    others(machine, null, 0, 'abcdef');
    const session = open(machine);
    type(session, 6, '!');
    expect(session.log.verify(machine.document(note)!.text)).toBeNull();
    const repair = session.log.verify(Text.of(['abXdef']));
    expect(repair!.updates[0]!.changes).toEqual([2, [1, 'X'], 4]);
    expect(session.text.toString()).toBe('abXdef!');
  });

  it('require that accepted edits are processed in order', () => {
    const waiting = new PendingCommands(note, 'me', 3, 0);
    expect(() =>
      waiting.applied({ version: 5, editor: 'x', sequence: 1, changes: [], continues: false }, ChangeSet.empty(0)),
    ).toThrow(/version 3/);
  });
});

describe('a session after a snapshot was installed', () => {
  it('keeps its pending edits, and detects that the in-flight edit was accepted', () => {
    const machine = machineWithNote();
    others(machine, null, 0, '- ');
    const session = open(machine);
    type(session, 2, 'mine');
    const sent = session.log.takeForSending();
    type(session, 6, ' more');
    others(machine, null, 0, 'theirs ');
    commit(machine, null, sent);
    others(machine, null, 0, '> ');

    const changes = session.log.caughtUp(machine);

    expect(changes.flatMap(({ updates }) => updates)).toHaveLength(2); // the local text already contains its own edit
    expect(session.text.toString()).toBe('> theirs - mine more');
    commit(machine, session, session.log.takeForSending());
    expect(machine.text).toBe('> theirs - mine more');
    expect(session.isWaiting).toBe(false);
  });

  it('resends an edit with a new sequence number if it was rejected in the meantime', () => {
    const machine = machineWithNote();
    const session = open(machine);
    type(session, 0, 'mine');
    const sent = session.log.takeForSending();
    const refused = machine.run({ ...sent!, changes: [[0, 'x'], 99] } as Command, 'me'); // this uses its number
    expect(refused.outcome.type).toBe('no-effect');
    session.log.caughtUp(machine);
    const again = machine.run(session.log.takeForSending()!, 'me');
    expect(again.outcome).toMatchObject({ reason: 'duplicate-edit' });
    expect(session.log.refused(1, 'duplicate-edit').lost).toBeNull();
    commit(machine, session, session.log.takeForSending());
    expect(machine.text).toBe('mine');
  });

  it.each(['accepted', 'rejected'])(
    'merges a sent edit exactly once if it was %s before the start of the history',
    (result) => {
      const machine = machineWithNote();
      const session = open(machine);
      others(machine, session, 0, 'top\nold');
      type(session, 7, ' sent');
      const sent = session.log.takeForSending();
      type(session, 12, ' more');
      if (result === 'accepted') commit(machine, null, sent);
      for (let n = 0; n <= limits.historyLength; n += 1) others(machine, null, 0, 'x');
      if (result === 'rejected') commit(machine, null, sent);

      session.log.caughtUp(machine);
      expect(session.needsLineMerge).toBe(true);
      session.lineMerge.merge(machine, { name: 'Ana', time: '' }, 1);
      commit(machine, session, session.log.takeForSending());

      expect(machine.text).toMatch(/^x+top\nold sent more$/);
      expect(session.text.toString()).toBe(machine.text);
    },
  );
});
