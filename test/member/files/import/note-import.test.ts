import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ApiError } from '../../../../src/member/errors.ts';
import { importFolder, importNotes } from '../../../../src/member/files/import/note-import.ts';
import { NotesState } from '../../../../src/notes/state/state-machine.ts';
import { limits, type Command } from '../../../../src/notes/types.ts';
import { writeFolder } from '../../support/folders.ts';

type Target = Parameters<typeof importFolder>[0];

/** A cluster of one that applies a command immediately, or rejects it if `refuse` returns an error. */
function cluster(notes: NotesState, refuse: (command: Command) => ApiError | null = () => null): Target {
  let index = 1_000;
  const apply = (command: Command) => {
    const refusal = refuse(command);
    if (refusal !== null) throw refusal;
    index += 1;
    return { index, outcome: notes.apply(command, { index, member: 'bo' }).outcome };
  };
  return {
    run: async (command: Command) => apply(command),
    parts: {
      notes,
      consensus: { read: () => Promise.resolve() },
      documents: {
        isWaiting: () => false,
        edit: async (note: string, [splice]: readonly [{ insert: string }]) => {
          const lines = splice.insert.split('\n') as [string, ...string[]];
          return apply({ type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, ...lines]] }).index;
        },
      },
    },
  } as unknown as Target;
}

function notesOf(...notes: readonly (readonly [title: string, text: string])[]): NotesState {
  const state = new NotesState();
  for (const [n, [title, text]] of notes.entries()) {
    const note = String(n).padStart(32, '0');
    state.apply({ type: 'create-note', note, title }, { index: 2 * n + 1, member: 'ana' });
    const changes = [[0, text]] as const;
    const edit = { type: 'edit-note', note, base: 0, sequence: 1, changes } as const;
    if (text !== '') state.apply(edit, { index: 2 * n + 2, member: 'ana' });
  }
  return state;
}

const listed = (state: NotesState): [string, string][] =>
  state.notes().map(({ note, title }): [string, string] => [title, state.note(note)?.text ?? '']);
const options = { mark: ' (imported)', timeoutMs: 1_000, progress: () => undefined };

describe('Imported notes', () => {
  it('are created in the order of their last change', async () => {
    const source = notesOf(['a', '1'], ['b', '2'], ['c', '3']);
    const here = new NotesState();
    await importNotes(cluster(here), source, options);
    expect(listed(here)).toEqual(listed(source));
  });

  it('are all created even if two have the same title, and are all found by the next import', async () => {
    const source = notesOf(['Camp', '1'], ['Camp', '2'], ['', '3'], ['', '4'], ['Camp', '1']);
    const here = new NotesState();
    expect(await importNotes(cluster(here), source, options)).toEqual({ imported: 5, skipped: 0 });
    expect(await importNotes(cluster(here), source, options)).toEqual({ imported: 0, skipped: 5 });
    expect(listed(here).sort()).toEqual(listed(source).sort());
  });

  it('fill the empty note that an interrupted import left behind', async () => {
    const here = notesOf(['Camp', '']);
    await importNotes(cluster(here), notesOf(['Camp', '1']), options);
    expect(listed(here)).toEqual([['Camp', '1']]);
  });

  it('are skipped if the note itself still has the same text, under any title', async () => {
    const source = notesOf(['Camp', '1']);
    const here = notesOf(['Renamed since', '1']);
    expect(await importNotes(cluster(here), source, options)).toEqual({ imported: 0, skipped: 1 });
  });

  it('get a mark in their title if another note has the same one, even if the title is long', async () => {
    const long = '😀'.repeat(limits.titleLength / 2);
    const here = notesOf(['x', ''], [long, 'mine'], ['', 'mine']);
    expect(await importNotes(cluster(here), notesOf([long, 'yours'], ['', 'yours']), options)).toEqual({
      imported: 2,
      skipped: 0,
    });
    const titles = listed(here).filter(([, text]) => text === 'yours');
    expect(titles.map(([title]) => title).sort()).toEqual(['', `${'😀'.repeat(94)} (imported)`]);
  });

  it('link to each other after a title got a mark, and are all found by the next import', async () => {
    const path = await mkdtemp(join(tmpdir(), 'raftpad-import-'));
    onTestFinished(() => rm(path, { recursive: true }));
    const head = '---\nup: "[[Plan]]"\n---\n';
    await writeFolder(path, { 'Plan.md': 'yours', 'Home.md': `${head}[[plan#Day 1|first]] [[Home]]` });
    const here = notesOf(['Plan', 'mine']);
    expect((await importFolder(cluster(here), path, options)).remarks).toEqual(
      expect.arrayContaining([{ kind: 'converted', file: 'Home.md' }]),
    );
    expect(await importFolder(cluster(here), path, options)).toMatchObject({ imported: [], skipped: 2 });
    expect(listed(here).sort()).toEqual([
      ['Home', `${head.replace('Plan', 'Plan (imported)')}[[Plan (imported)#Day 1|first]] [[Home]]`],
      ['Plan (imported)', 'yours'],
      ['Plan', 'mine'],
    ]);
  });

  it('take over no links, whatever the case of their title is and however often it was marked', async () => {
    const here = notesOf(['Plan', 'mine']);
    for (const text of ['first', 'second', 'second'])
      await importNotes(cluster(here), notesOf(['plan', text]), options);
    const titles = listed(here).map(([title]) => title);
    expect(titles.sort()).toEqual(['Plan', 'plan (imported)', 'plan (imported) 2']);
  });

  it('are not repeated because a note that they link to has changed', async () => {
    const here = notesOf(['Plan', 'changed'], ['Home', '[[Plan]]']);
    const source = notesOf(['Plan', 'first'], ['Home', '[[Plan]]']);
    expect(await importNotes(cluster(here), source, options)).toEqual({ imported: 1, skipped: 1 });
  });

  it('can be imported again after a failure, which states the number of imported notes', async () => {
    const source = notesOf(...Array.from({ length: 50 }, (_, n): [string, string] => [`note ${n}`, `text ${n}`]));
    const here = new NotesState();
    const refuse = (command: Command): ApiError | null =>
      command.type === 'create-note' && command.title === 'note 30' ? new ApiError('timeout', 'No answer.') : null;
    const stopped = importNotes(cluster(here, refuse), source, options);
    await expect(stopped).rejects.toMatchObject({
      code: 'timeout',
      message: expect.stringMatching(/^\d+ of 50 notes/),
    });
    const arrived = here.notes().length;
    expect(arrived).toBeGreaterThan(0);
    expect(arrived).toBeLessThan(50);
    expect(await importNotes(cluster(here), source, options)).toEqual({ imported: 50 - arrived, skipped: arrived });
    expect(listed(here).sort()).toEqual(listed(source).sort());
  });

  it('stop at a cancellation, and the same import continues without doubles', async () => {
    const path = await mkdtemp(join(tmpdir(), 'raftpad-import-'));
    onTestFinished(() => rm(path, { recursive: true }));
    await writeFolder(path, Object.fromEntries(Array.from({ length: 50 }, (_, n) => [`Work/${n}.md`, `text ${n}`])));
    const here = new NotesState();
    const cancellation = new AbortController();
    const { signal } = cancellation;
    const first = await importFolder(cluster(here), path, { ...options, signal, progress: () => cancellation.abort() });
    expect(first.cancelled).toBe(true);
    expect(first.imported.length).toBeLessThan(50);
    expect(listed(here).sort()).toEqual(first.imported.map((title) => [title, `text ${title}`]).sort());
    const second = await importFolder(cluster(here), path, { ...options, folderTags: true });
    expect([second.cancelled, second.skipped, here.notes().length]).toEqual([undefined, first.imported.length, 50]);
  });

  it('are reported as progress', async () => {
    const seen: [number, number][] = [];
    const progress = (done: number, total: number): void => void seen.push([done, total]);
    await importNotes(cluster(new NotesState()), notesOf(['a', '1'], ['b', '2']), { ...options, progress });
    expect(seen).toEqual([
      [1, 2],
      [2, 2],
    ]);
  });
});
