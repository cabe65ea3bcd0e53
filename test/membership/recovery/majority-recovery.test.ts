import { afterEach, expect, it } from 'vitest';
import { changeDataFile } from '../../support/members/data-files.ts';
import { everyoneVotes, idOf, Laptops, leaderOf, type MemberProcess } from '../../support/members/harness.ts';
import { localNotesOf, notesOf, writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

const clusterName = 'Field team';
type Three = [MemberProcess, MemberProcess, MemberProcess];

const untilMajorityLost = (member: MemberProcess) =>
  member.until('its majority is lost', ({ cluster }) => (cluster?.lostMajority ?? null) !== null);

/** Recovers the cluster on Ana, the only member that is left. */
async function recoverOn(ana: MemberProcess): Promise<void> {
  await untilMajorityLost(ana);
  await ana.call('recover', { clusterName, lost: [] });
  await ana.until('it leads alone', ({ cluster }) => cluster?.writable === true && cluster.members.length === 1);
}

async function rejoin(member: MemberProcess, epoch: number): Promise<void> {
  const begun = member.until('it rejoins', ({ phase }) => phase.type === 'rejoining');
  await member.call('rejoin', { epoch });
  await begun;
}

const insert = (text: string, at = 0) => [{ from: at, to: at, insert: text }];

it('a laptop without a majority lists the missing members, and continues alone once the user confirms', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as Three;
  const note = await writeNote(ana, 'Camp', 'shared; ');
  expect(ana.status.cluster).toMatchObject({ lostMajority: null, recovery: null, elsewhere: [] });
  await expect(ana.call('recover', { clusterName, lost: [] })).rejects.toMatchObject({ code: 'refused' });
  const before = laptops.dateMs;
  await bo.end('SIGKILL');
  await chen.end('SIGKILL');
  const { cluster } = await untilMajorityLost(ana);
  expect(cluster?.lostMajority?.missing.map(({ name }) => name).sort()).toEqual(['Bo', 'Chen']);
  for (const { sinceMs } of cluster?.lostMajority?.missing ?? []) expect(sinceMs).toBeGreaterThanOrEqual(before);
  await ana.call('notes.edit', { note, splices: insert('kept meanwhile', 8) });
  expect(await localNotesOf(ana)).toEqual([['Camp', 'shared; ']]);
  await expect(ana.call('recover', { clusterName: 'Field tea', lost: [] })).rejects.toMatchObject({ code: 'refused' });

  await recoverOn(ana);

  await ana.until('nothing waits', ({ waitingEdits }) => waitingEdits === 0);
  expect(await notesOf(ana)).toEqual([['Camp', 'shared; kept meanwhile']]);
  const { recovery } = (
    await ana.until('the recovery is in the log', ({ cluster: now }) => (now?.recovery ?? null) !== null)
  ).cluster!;
  expect(recovery).toMatchObject({ by: 'Ana', bySelf: true });
  expect(recovery?.former.map(({ name }) => name).sort()).toEqual(['Bo', 'Chen']);

  await ana.end('SIGKILL');
  const again = await laptops.restart(ana);
  await again.until('it leads again', ({ cluster: now }) => now?.writable === true);
  expect(await notesOf(again)).toEqual([['Camp', 'shared; kept meanwhile']]);
  expect((await again.now()).cluster?.recovery).toMatchObject({ by: 'Ana' });
});

/** Bo and Chen write without Ana, partly with a majority. Then all members are stopped. */
async function writeWithoutAna([ana, bo, chen]: Three): Promise<{ camp: string; list: string }> {
  const camp = await writeNote(ana, 'Camp', 'shared; ');
  const list = await writeNote(ana, 'List', 'tent');
  for (const member of [bo, chen]) await notesOf(member);
  await ana.end('SIGKILL');
  await leaderOf([bo, chen]);
  await bo.call('notes.edit', { note: camp, splices: insert('on a majority; ', 8), committed: true });
  await writeNote(chen, 'New', 'by Chen, on a majority');
  await notesOf(bo);
  await chen.end('SIGKILL');
  await untilMajorityLost(bo);
  await bo.call('notes.edit', { note: camp, splices: insert('waiting on Bo; ', 23) });
  await bo.call('notes.edit', { note: list, splices: insert(', stove', 4) });
  await bo.end('SIGKILL');
  return { camp, list };
}

it('a laptop that rejoins a recovered cluster merges all text that only it has, whether acknowledged or pending', async () => {
  const three = (await realLaptops.cluster('Ana', 'Bo', 'Chen')) as Three;
  const { camp, list } = await writeWithoutAna(three);
  const ana = await realLaptops.restart(three[0]);
  await recoverOn(ana);
  await ana.call('notes.edit', { note: camp, splices: insert('after the recovery; ', 8), committed: true });

  const bo = await realLaptops.restart(three[1]);
  const { cluster } = await bo.until('it hears of the recovery', (status) => status.cluster?.elsewhere.length === 1);
  expect(cluster).toMatchObject({
    leader: null,
    elsewhere: [{ type: 'behind', by: 'Ana', laptops: [{ name: 'Ana' }] }],
  });
  await ana.until('Ana sees Bo', (status) => status.cluster?.recovery?.former.some(({ seen }) => seen) === true);
  expect(ana.status.cluster?.members).toHaveLength(1);
  await rejoin(bo, cluster!.elsewhere[0]!.epoch);
  await bo.until('it is back', ({ phase }) => phase.type === 'member');
  await bo.until('nothing waits', ({ waitingEdits }) => waitingEdits === 0);
  const merged = await notesOf(ana);
  expect(merged).toEqual([
    ['Camp', expect.stringMatching(/^(?=.*after the recovery; )(?=.*on a majority; waiting on Bo; )/s)],
    ['List', 'tent, stove'],
    ['New', 'by Chen, on a majority'],
  ]);
  expect(bo.notices).toContainEqual(expect.objectContaining({ type: 'rejoined', found: 0, isArchived: false }));
  expect(await bo.call('copies.list', {})).toEqual({ copies: [] });

  await ana.until('only Chen is missing', ({ cluster: now }) => now?.recovery?.former.length === 1);

  // Chen rejoins later, through Ana or Bo. Bo has already brought all of his text.
  const chen = await realLaptops.restart(three[2]);
  const seen = await chen.until(
    'it hears of the recovery',
    (status) => status.cluster?.elsewhere[0]?.laptops.length === 2,
  );
  await rejoin(chen, seen.cluster!.elsewhere[0]!.epoch);
  await chen.until('it is back', ({ phase }) => phase.type === 'member');
  await everyoneVotes([ana, bo, chen]);
  expect([await notesOf(chen), (await chen.now()).foundTexts]).toEqual([merged, 0]);
  expect((await chen.call('notes.list', {})).notes.find(({ note }) => note === list)?.title).toBe('List');
  expect(idOf(chen)).toBe(idOf(three[2]));
});

it('a laptop can cancel its rejoin, and continue with the remaining members of the old cluster', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as Three;
  await writeNote(ana, 'Camp', 'shared');
  for (const member of [bo, chen]) await notesOf(member);
  await bo.end('SIGKILL');
  await chen.end('SIGKILL');
  await recoverOn(ana);

  const back = await laptops.restart(bo);
  const { cluster } = await back.until('it hears of the recovery', (status) => status.cluster?.elsewhere.length === 1);
  await ana.end('SIGKILL');
  const notesBefore = await localNotesOf(back);
  await rejoin(back, cluster!.elsewhere[0]!.epoch);
  await back.call('cancelRejoin', {});
  await back.until('it is a member again', ({ phase }) => phase.type === 'member');
  expect(await localNotesOf(back)).toEqual(notesBefore);

  // Bo and Chen are a majority of the old cluster, so they continue it. The two clusters stay separate.
  const third = await laptops.restart(chen);
  await leaderOf([back, third]);
  await writeNote(back, 'Old', 'goes on');
  const recovered = await laptops.restart(ana);
  await recovered.until('it leads', (status) => status.cluster?.writable === true);
  await back.until('it hears of the recovery', (status) => status.cluster?.elsewhere.length === 1);
  await writeNote(recovered, 'New', 'alone');
  expect(await notesOf(third)).toEqual([
    ['Camp', 'shared'],
    ['Old', 'goes on'],
  ]);
  expect(await notesOf(recovered)).toEqual([
    ['Camp', 'shared'],
    ['New', 'alone'],
  ]);
  expect(recovered.status.cluster?.members).toHaveLength(1);
});

it('in a cluster of two, a damaged laptop can rejoin after the other has recovered the cluster', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const note = await writeNote(ana, 'Camp', 'shared');
  await notesOf(bo);
  await ana.end('SIGKILL');
  await bo.call('notes.edit', { note, splices: insert('typed on Bo; ') });
  await bo.end('SIGKILL');
  await changeDataFile(bo, 'log/seal', (bytes) => bytes.fill(bytes[20]! ^ 4, 20, 21));
  const healthy = await laptops.restart(ana);
  const damaged = await laptops.restart(bo);
  await damaged.until(
    'two are not enough',
    ({ phase }) => phase.type === 'repairing' && phase.step.type === 'no-majority',
  );
  await recoverOn(healthy);
  const { phase } = await damaged.until(
    'a person can decide',
    (status) =>
      status.phase.type === 'repairing' &&
      status.phase.step.type === 'recovered' &&
      status.phase.step.elsewhere.length > 0,
  );
  if (phase.type !== 'repairing' || phase.step.type !== 'recovered') throw new Error('the phase has changed');
  await rejoin(damaged, phase.step.elsewhere[0]!.epoch);
  await damaged.until('it is back', (status) => status.phase.type === 'member');
  expect(await notesOf(damaged)).toEqual([['Camp', 'shared']]);
  const { texts } = await damaged.call('found.list', {});
  expect(texts).toMatchObject([{ title: 'Camp', excerpt: 'typed on Bo; shared' }]);
  await everyoneVotes([healthy, damaged]);
});
