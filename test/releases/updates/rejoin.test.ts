/** A group in which only some laptops are updated splits and comes together again. */
import { afterEach, beforeAll, expect, it } from 'vitest';
import { everyoneVotes, Laptops, leaderOf, type MemberProcess } from '../../member/support/harness.ts';
import { notesOf, writeNote } from '../../member/support/notes.ts';
import { describeReleases } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup, type Version } from './updating-group.ts';

const laptops = new Laptops();
let bundle: string;

afterEach(() => laptops.close());

/** Ana edits offline while Bo recovers the group. Then she rejoins. */
async function splitAndRejoin(versions: Record<'Ana' | 'Bo', Version>): Promise<[MemberProcess, MemberProcess]> {
  const group = new UpdatingGroup<'Ana' | 'Bo'>(laptops, bundle);
  await group.create(['Ana', 'Bo']);
  const note = await writeNote(group.on('Ana'), 'Plan', 'Tent');
  await notesOf(group.on('Bo'));
  await group.on('Bo').end('SIGKILL');
  await group.on('Ana').call('notes.edit', { note, splices: [{ from: 4, to: 4, insert: ' and rope' }] });
  await group.on('Ana').end('SIGKILL');

  await group.start('Bo', versions.Bo);
  const bo = group.on('Bo');
  await bo.call('recover', { clusterName: 'Field team' });
  await leaderOf([bo]);
  await group.start('Ana', versions.Ana);
  const ana = group.on('Ana');
  const { cluster } = await ana.until('it hears of the recovery', (status) => status.cluster?.elsewhere.length === 1);
  await ana.call('rejoin', { epoch: cluster!.elsewhere[0]!.epoch, ...(versions.Ana === 'present' && { merge: true }) });
  await ana.until('it is back', ({ phase, waitingEdits }) => phase.type === 'member' && waitingEdits === 0);
  await everyoneVotes([ana, bo]);
  return [ana, bo];
}

describeReleases(['0.6'], 'Rejoining with a laptop of %s', (release) => {
  beforeAll(async () => void (bundle = await memberOfRelease(release)), buildTimeoutMs);

  it('an updated laptop merges its work into the old laptop’s epoch', async () => {
    const [, bo] = await splitAndRejoin({ Ana: 'present', Bo: 'released' });
    expect(await notesOf(bo)).toEqual([['Plan', 'Tent and rope']]);
  });

  it('the old laptop can rejoin an updated one, and gets its found text', async () => {
    const [ana] = await splitAndRejoin({ Ana: 'released', Bo: 'present' });
    expect((await ana.call('found.list', {})).texts).toMatchObject([{ excerpt: 'Tent and rope' }]);
  });
});
