import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { encodeCommand } from '../../../src/replica/raft/command-codec.ts';
import { systemStorage } from '../../../src/storage/data-directory.ts';
import { readNotes, type ReadableNotes } from '../../../src/replica/disk/salvage-notes.ts';
import { newNote } from '../../../src/notes/stamps/stamped-note.ts';
import { mergeCommands } from '../../../src/notes/state/merge-commands.ts';
import { emptyConfiguration } from '../../../src/raft/configuration.ts';
import type { Command } from '../../../src/notes/types.ts';
import { asLogIndex, asMemberId, asSequence, asTerm, type LogEntry } from '../../../src/raft/types.ts';
import { raftpad } from '../../../src/wire/generated/raftpad.js';
import { Laptop } from '../../notes/support/stamps.ts';

const ana = asMemberId('12D3KooWAnaAnaAna');
const camp = 'a'.repeat(32);
const late = 'b'.repeat(32);
const create = (note: string, title: string): Command => ({ type: 'create-note', note, title });
const insert = (note: string, base: number, sequence: number, text: string): Command => ({
  type: 'edit-note',
  note,
  base,
  sequence,
  changes: [[0, text]],
});
const at = (index: number, command: Command | Uint8Array, number = index): LogEntry => ({
  kind: 'command',
  index: asLogIndex(index),
  term: asTerm(1),
  member: ana,
  sequence: asSequence(2 ** 32 + number),
  payload: command instanceof Uint8Array ? command : encodeCommand(command),
});

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raftpad-readable-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

const read = (entries: LogEntry[], reached = 0): Promise<ReadableNotes> =>
  readNotes(
    join(folder, 'snapshots'),
    { entries, hardState: null, reachedIndex: asLogIndex(reached), problems: [] },
    Infinity,
    systemStorage,
  );

describe('Notes salvaged from a corrupt log', () => {
  it('are complete if no entry is missing', async () => {
    const entries = [at(1, create(camp, 'Camp')), at(2, insert(camp, 0, 1, 'tents'))];
    const { notes, index, completeUpTo, reached, missing } = await read(entries);
    expect(notes.note(camp)).toMatchObject({ title: 'Camp', text: 'tents' });
    expect({ index, completeUpTo, reached, missing }).toEqual({ index: 2, completeUpTo: 2, reached: 2, missing: [] });
  });

  it('are read without creating a missing snapshot folder', async () => {
    await read([at(1, create(camp, 'Camp'))]);
    expect(await readdir(folder)).toEqual([]);
  });

  it('reflect a duplicated command only once', async () => {
    const set = at(1, { type: 'set-register', name: 'x', value: Uint8Array.of(1) });
    const entries = [set, at(2, { type: 'set-register', name: 'x', value: Uint8Array.of(2) }, 2)];
    const { notes } = await read([...entries, { ...set, index: asLogIndex(3) }]);
    expect(notes.register('x')).toEqual(Uint8Array.of(2));
  });

  it('include new notes after a gap, but not later edits of older notes', async () => {
    const { notes, index, completeUpTo, reached, missing } = await read(
      [
        at(1, create(camp, 'Camp')),
        at(2, insert(camp, 0, 1, 'tents')),
        // Entry 3 is missing, and may be an edit of the note.
        at(4, insert(camp, 1, 3, 'does not fit ')),
        at(5, create(late, 'Late')),
        at(6, insert(late, 0, 1, 'pegs')),
        at(7, { type: 'rename-note', note: camp, title: 'Camp 2', sequence: 4 }),
        at(8, { type: 'compare-and-set-register', name: 'x', expected: null, value: Uint8Array.of(1) }),
        at(9, { type: 'set-register', name: 'y', value: Uint8Array.of(1) }),
      ],
      12,
    );
    expect(notes.note(camp)).toMatchObject({ title: 'Camp 2', text: 'tents' });
    expect(notes.note(late)).toMatchObject({ text: 'pegs' });
    expect([notes.register('x'), notes.register('y')]).toEqual([null, Uint8Array.of(1)]);
    expect({ index, completeUpTo, reached }).toEqual({ index: 9, completeUpTo: 2, reached: 12 });
    expect(missing.join()).toMatch(/entries 3 to 12 .* 2 later changes/);
  });

  it('exclude edits after a second gap, even to notes created after the first gap', async () => {
    const entries = [at(2, create(late, 'Late')), at(4, insert(late, 0, 1, 'pegs'))];
    const { notes, completeUpTo } = await read(entries);
    expect(notes.note(late)).toMatchObject({ title: 'Late', text: '' });
    expect(completeUpTo).toBe(0);
  });

  it('exclude a command above the feature level, as on every member', async () => {
    const newer = raftpad.CommandEnvelope.encode({ featureLevel: 2, body: Uint8Array.of(1) });
    const entries = [at(1, create(camp, 'Camp')), at(2, newer), at(3, insert(camp, 0, 1, 'tents'))];
    const { notes, completeUpTo, missing } = await read([...entries, at(4, create(late, 'Late'))]);
    expect(notes.notes().map(({ title }) => title)).toEqual(['Late', 'Camp']);
    expect(notes.note(camp)?.text).toBe('tents');
    expect(completeUpTo).toBe(4);
    expect(missing).toEqual([]);
  });

  it('include drafts after a gap, under a new writer for each gap and each recovery', async () => {
    const configured = (index: number, type: 'create' | 'recover'): LogEntry => ({
      kind: 'configuration',
      index: asLogIndex(index),
      term: asTerm(1),
      configuration: { ...emptyConfiguration, voters: [ana] },
      changes: [{ type, member: ana }],
      requestedBy: ana,
    });
    const start = [
      configured(1, 'create'),
      at(2, { type: 'introduce-member', member: ana, name: 'Ana', addresses: [], featureLevel: 2 }, 1),
      at(3, { type: 'raise-feature-level', level: 2 }, 2),
    ];
    const draft = new Laptop('bo').append(newNote('Late', null), 'pegs');
    const [merge] = mergeCommands(late, draft, null, { onlyIfCovers: true, atMs: 0 });
    const { notes } = await read([
      ...start,
      at(5, merge!),
      at(6, { ...insert(late, 1, 1, ''), changes: [4, [0, '!']] } as Command),
    ]);
    expect(notes.note(late)).toMatchObject({ title: 'Late', text: 'pegs!' });
    const others = [await read(start), await read([...start, configured(4, 'recover')])];
    expect(new Set([notes.logWriter, ...others.map((each) => each.notes.logWriter)]).size).toBe(3);
  });

  it('may be empty, which is reported', async () => {
    const { notes, index, completeUpTo, missing } = await read([], 7);
    expect(notes.notes()).toEqual([]);
    expect({ index, completeUpTo }).toEqual({ index: 1, completeUpTo: 0 });
    expect(missing).toHaveLength(1);
  });
});
