import { afterEach, expect, it } from 'vitest';
import { supportedFeatureLevel } from '../../../src/notes/supported-level.ts';
import type { Command } from '../../../src/notes/types.ts';
import { fill } from '../../support/members/filled-log.ts';
import { filesOf, pathIn } from '../../support/members/data-files.ts';
import { joinAt, everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';
import { appendText, readText } from '../../support/members/notes.ts';

const laptops = new VirtualLaptops();
afterEach(() => laptops.close());

const note = 'a'.repeat(32);
const versionsOf = async (member: MemberProcess) => (await member.call('history.list', { note })).versions;

async function textsOf(member: MemberProcess): Promise<string[]> {
  const versions = await versionsOf(member);
  return Promise.all(versions.map(async ({ index }) => (await member.call('history.read', { note, index })).text));
}

/** Starts a member whose note has one history version, written by a laptop whose clock is years ahead. */
async function startWithVersion(): Promise<MemberProcess> {
  const ana = await laptops.start({ name: 'Ana', snapshotEntries: 4, trailingEntries: 0 });
  await ana.call('create', { clusterName: 'Field team' });
  await ana.end('SIGTERM');
  const commands: Command[] = [
    { type: 'create-note', note, title: 'Plan' },
    { type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, 'Tents', 'Boats']], atMs: 2 * laptops.dateMs },
  ];
  await fill({ dataDirectory: pathIn(ana, '.') }, commands, { files: filesOf(ana) });
  return laptops.restart(ana);
}

it('restoring a version and pinning a note work without a majority, and a concurrent edit is merged', async () => {
  let ana = await startWithVersion();
  await appendText(ana, note, ' and ropes');
  await ana.until('the log is compacted', ({ cluster }) => (cluster?.snapshotIndex ?? 0) > 0);
  let bo = await laptops.start({ name: 'Bo' });
  await joinAt(ana, bo);
  await everyoneVotes([ana, bo]);
  await readText(bo, note);
  const [newest, first] = await versionsOf(bo);
  expect(first).toMatchObject({ authors: [{ name: 'Ana' }], atMs: newest?.atMs, what: { type: 'began' } });

  await ana.end('SIGKILL');
  expect(await bo.call('notes.pin', { note, pinned: true, timeoutMs: 1 })).toEqual({ index: null });
  expect((await bo.call('notes.list', {})).notes).toMatchObject([{ pinned: true, changedBy: 'Ana' }]);
  expect(await bo.call('history.restore', { note, index: first!.index, timeoutMs: 1 })).toEqual({ index: null });
  const again = bo.call('history.restore', { note, index: newest!.index, timeoutMs: 1 });
  await expect(again).rejects.toMatchObject({ code: 'no-majority' });
  await bo.end('SIGKILL');
  ana = await laptops.restart(ana);
  await ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: '2 ' }] });
  bo = await laptops.restart(bo);
  for (const member of [ana, bo]) await member.until('nothing waits', ({ waitingEdits }) => waitingEdits === 0);

  expect(await readText(ana, note)).toBe('2 Tents\nBoats');
  expect((await ana.call('notes.list', {})).notes).toMatchObject([{ pinned: true }]);
  await ana.call('notes.delete', { note });
  // If Ana's edit reaches the log before the restore, it may become a separate version.
  const texts = await textsOf(ana);
  expect([texts[0], texts.at(-1)]).toEqual(['2 Tents\nBoats', 'Tents\nBoats']);
  expect(texts).toContainEqual(expect.stringContaining('Boats and ropes'));
});

it('a new group reaches feature level 2 immediately, so wiped text is kept in the history', async () => {
  const ana = await laptops.start({ name: 'Ana' });
  await ana.call('create', { clusterName: 'Field team' });
  await ana.call('notes.create', { note, title: 'Plan' });
  await appendText(ana, note, 'Tents');
  await ana.call('notes.edit', { note, splices: [{ from: 0, to: 5, insert: 'a' }], committed: true });
  expect(await textsOf(ana)).toEqual(['a', 'Tents']);
  expect((await ana.now()).cluster?.featureLevel).toEqual({
    current: supportedFeatureLevel,
    supported: supportedFeatureLevel,
    heldBackBy: [],
  });
});

it('a large text replaced by a restore can itself be restored, and an unknown version is rejected', async () => {
  const ana = await startWithVersion();
  await appendText(ana, note, '\n帐篷'.repeat(40_000));
  const { index } = (await versionsOf(ana)).at(-1)!;
  await ana.call('history.restore', { note, index });
  expect(await readText(ana, note)).toBe('Tents\nBoats');
  await ana.call('history.restore', { note, index: (await versionsOf(ana))[1]!.index });
  await expect(ana.call('history.restore', { note, index: 0 })).rejects.toMatchObject({ code: 'unknown-version' });
  expect(await readText(ana, note)).toHaveLength(120_011);
});

it('each line is attributed to its last author, even after a snapshot or with a pending edit', async () => {
  const ana = await startWithVersion();
  const bo = await laptops.start({ name: 'Bo' });
  await joinAt(ana, bo);
  await everyoneVotes([ana, bo]);
  await readText(bo, note);
  await appendText(bo, note, '\nMap');
  await ana.end('SIGKILL');
  await bo.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Two ' }] });
  const authorsOf = async (range: { from?: number; to?: number }): Promise<string[]> =>
    (await bo.call('history.authors', { note, ...range })).ranges.map(
      ({ from, to, by }) => `${from}-${to} ${by?.name}`,
    );
  expect(await authorsOf({})).toEqual(['0-9 Bo', '10-15 Ana', '16-19 Bo']);
  expect(await authorsOf({ from: 12, to: 13 })).toEqual(['10-15 Ana']);
  expect(await authorsOf({ from: 999 })).toEqual(['16-19 Bo']);
  await expect(bo.call('history.authors', { note: 'b'.repeat(32) })).rejects.toMatchObject({ code: 'unknown-note' });
});
