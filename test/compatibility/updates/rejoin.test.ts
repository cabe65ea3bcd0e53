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

describeReleases(['0.6'], 'Rejoining with a laptop running %s', (release) => {
  beforeAll(async () => void (bundle = await memberOfRelease(release)), buildTimeoutMs);

  it('an updated laptop merges its work into the old laptop’s epoch', async () => {
    const [, bo] = await splitAndRejoin({ Ana: 'present', Bo: 'released' });
    expect(await notesOf(bo)).toEqual([['Plan', 'Tent and rope']]);
  });

  it('the old laptop can rejoin an updated one, and gets its recovered text', async () => {
    const [ana] = await splitAndRejoin({ Ana: 'released', Bo: 'present' });
    expect((await ana.call('found.list', {})).texts).toMatchObject([{ excerpt: 'Tent and rope' }]);
  });
});

describeReleases(['0.7'], 'A group that split on %s', (release) => {
  beforeAll(async () => void (bundle = await memberOfRelease(release)), buildTimeoutMs);

  it.each([
    { rejoins: 'Chen', Ana: 'released', Chen: 'present' },
    { rejoins: 'Ana', Ana: 'present', Chen: 'present' },
    { rejoins: 'Ana', Ana: 'present', Chen: 'released' },
  ] as const)(
    'two edits to one line are merged when $rejoins rejoins after purges (versions: Ana $Ana, Chen $Chen)',
    async (story) => {
      const group = new UpdatingGroup<'Ana' | 'Bo' | 'Chen'>(laptops, bundle);
      await group.create(['Ana', 'Bo', 'Chen']);
      const note = await writeNote(group.on('Ana'), 'Plan', 'We leave on Monday.');
      const edit = (member: MemberProcess, from: number, to: number, insert: string) =>
        member.call('notes.edit', { note, splices: [{ from, to, insert }], committed: true, timeoutMs: 60_000 });
      await notesOf(group.on('Chen'));
      await Promise.all([group.on('Ana').end('SIGKILL'), group.on('Bo').end('SIGKILL')]);
      await group.on('Chen').until('it has no majority', ({ cluster }) => Boolean(cluster?.lostMajority));
      await group.on('Chen').call('recover', { clusterName: 'Field team' });
      await edit(group.on('Chen'), 0, 2, 'They');
      await group.stop('Chen');

      await Promise.all([
        group.start('Chen', story.Chen),
        group.start('Ana', story.Ana),
        group.start('Bo', 'released'),
      ]);
      const [ana, chen] = [group.on('Ana'), group.on('Chen')];
      await notesOf(ana);
      await edit(ana, 12, 18, 'Friday');
      // The earlier release saves no merge base, so Ana then needs her log.
      await Promise.all((story.Chen === 'present' ? [ana, chen] : [chen]).map(compact));
      const leaver = group.on(story.rejoins);
      const { cluster } = await leaver.until(
        'it sees the other side',
        (status) => status.cluster?.elsewhere.length === 1,
      );
      await leaver.call('rejoin', { epoch: cluster!.elsewhere[0]!.epoch, merge: true });
      await expect.poll(() => leaver.notices.some(({ type }) => type === 'rejoined')).toBe(true);
      for (const member of [ana, chen])
        await expect.poll(() => notesOf(member)).toEqual([['Plan', 'They leave on Friday.']]);
    },
  );
});

async function compact(member: MemberProcess): Promise<void> {
  await member.call('notes.delete', { note: await writeNote(member, 'Scrap', 'Scrap') });
  await member.call('bin.empty', {});
  await expect.poll(async () => (await member.call('status', {})).cluster?.purge).toBeFalsy();
}
