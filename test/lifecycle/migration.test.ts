import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { readMemberFile, writeMemberFile } from '../../src/storage/identity/member-file.ts';
import { markAsCopy, restartAsCopy } from '../support/members/copied-directory.ts';
import { idOf, joinAt, Laptops, type MemberProcess } from '../support/members/harness.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

const merged = { Interviews: 'A week of answers.', Plan: 'We meet on Friday in the large garden.' };

it('a data directory copied to a new laptop shows its notes, merges unsent edits once approved, and identifies the old laptop', async () => {
  const { ana, old, moved } = await moveAfterJourney();
  const { copies } = await moved.call('copies.list', {});
  expect(copies).toMatchObject([{ copied: true, clusterId: ana.status.cluster?.id }]);
  const { notes } = await moved.call('copies.open', { copy: copies[0]!.copy });
  expect(notes).toContainEqual(expect.objectContaining({ title: 'Interviews', waiting: true }));

  await joinAt(ana, moved);
  await moved.until('it names the old laptop', ({ previousLaptop }) => previousLaptop === idOf(old));
  expect([await textsOn(ana), moved.status.foundTexts]).toEqual([merged, 0]);
  expect(moved.status.cluster?.namesakes).toMatchObject([{ member: idOf(old), state: 'own' }]);
  await moved.call('remove', { members: [idOf(old)] });
  expect(await moved.call('status', {})).not.toHaveProperty('previousLaptop');
});

it('moving to a new laptop duplicates nothing that the old one has already sent', async () => {
  const { ana, old, moved } = await moveAfterJourney();
  await laptops.restart(old);
  await expect.poll(() => textsOn(ana)).toEqual(merged);

  await joinAt(ana, moved);
  await moved.until('it names the old laptop', ({ previousLaptop }) => previousLaptop === idOf(old));
  expect([await textsOn(ana), moved.status.foundTexts]).toEqual([merged, 0]);
  await moved.call('dismiss', {});
  expect(await moved.call('status', {})).not.toHaveProperty('previousLaptop');
});

it('moving to a new laptop keeps unsent edits as recovered text if the old one was removed first', async () => {
  const { ana, old, moved } = await moveAfterJourney();
  await ana.call('remove', { members: [idOf(old)] });
  await joinAt(ana, moved);
  await moved.until('it has both texts', ({ foundTexts }) => foundTexts === 2);
});

it('moving to a new laptop merges unsent edits into a group that had to recover without the old one', async () => {
  const { ana, chen, moved } = await moveAfterJourney();
  await chen.end('SIGKILL');
  await ana.until('the majority is lost', ({ cluster }) => cluster?.lostMajority !== null);
  await ana.call('recover', { clusterName: 'Field team', lost: [] });
  await joinAt(ana, moved);
  await expect.poll(() => textsOn(ana)).toEqual(merged);
});

it("a new laptop lists the old one's archived copies, even if its first startup did not record them", async () => {
  const [ana] = await laptops.cluster('Ana');
  await ana!.call('leave', {});
  await ana!.call('create', { clusterName: 'Second' });
  const moved = await restartAsCopy(laptops, ana!);
  await moved.end('SIGTERM');
  const path = join(moved.dataDirectory, 'member.json');
  await writeMemberFile(path, { ...(await readMemberFile(path))!, kept: undefined });
  const { copies } = await (await laptops.restart(moved)).call('copies.list', {});
  expect(copies.map(({ clusterName }) => clusterName)).toEqual(['Second', 'Field team']);
});

/** Bo edits, creates and deletes notes offline while Ana edits the same line. His folder is then copied to a new laptop. */
async function moveAfterJourney() {
  const members = await laptops.clusterOf(['Ana', 'Bo', 'Chen'].map((name) => ({ name, votes: 'keep' })));
  const [ana, old, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  const { note: scratch } = await ana.call('notes.create', { title: 'Scratch' });
  const { note } = await ana.call('notes.create', { title: 'Plan' });
  await ana.call('notes.edit', {
    note,
    splices: [{ from: 0, to: 0, insert: 'We meet on Monday in the large hall.' }],
    committed: true,
  });
  await textsOn(old);
  await old.call('unplug', {});
  await old.call('notes.edit', { note, splices: [{ from: 11, to: 17, insert: 'Friday' }] });
  const created = await old.call('notes.create', { title: 'Interviews', timeoutMs: 100 });
  await old.call('notes.edit', { note: created.note, splices: [{ from: 0, to: 0, insert: merged.Interviews }] });
  await old.call('notes.delete', { note: scratch, timeoutMs: 100 });
  await old.end('SIGTERM');
  await ana.call('notes.edit', { note, splices: [{ from: 31, to: 35, insert: 'garden' }], committed: true });

  const folder = await laptops.folder();
  await cp(old.dataDirectory, folder, { recursive: true, filter: (path) => !path.endsWith('.sock') });
  await markAsCopy(folder);
  return { ana, old, chen, moved: await laptops.startIn(folder, { name: 'Bo' }) };
}

async function textsOn(member: MemberProcess): Promise<Record<string, string>> {
  const { notes } = await member.call('notes.list', { linearizable: true });
  const read = await Promise.all(notes.map(({ note }) => member.call('notes.read', { note })));
  return Object.fromEntries(read.map(({ title, text }) => [title, text]));
}
