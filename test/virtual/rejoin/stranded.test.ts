import { describe, expect, it } from 'vitest';
import type { Laptop } from '../support/laptop.ts';
import { clusterOf, phaseOf, SplitGroup, textsOn } from './split-group.ts';

const epochOf = (laptop: Laptop) => laptop.member.lifecycle.cluster?.parts.recovery.epoch;

/** Every laptop recovers alone and writes its name into a note of its own. */
async function allAlone(laptops: number) {
  const group = await SplitGroup.open({ laptops });
  await group.arrange();
  for (const laptop of group.laptops) {
    await group.recover(laptop);
    await group.create(laptop, 'Diary', laptop.name);
  }
  await group.arrange('ABC');
  return group;
}

it.each([0, 30, 60])('two laptops that rejoin each other %i ms apart end up in one group', async (gapMs) => {
  const group = await allAlone(2);
  const [ana, bo] = group.laptops;
  const anasEpoch = epochOf(ana)!;
  const bosEpoch = epochOf(bo)!;
  const first = ana.call('rejoin', { epoch: bosEpoch });
  await group.office.time.pass(gapMs);
  await group.call(bo, 'rejoin', { epoch: anasEpoch });
  await group.office.time.finish(first);
  for (const laptop of [ana, bo]) await group.rejoined(laptop);
  expect((await group.office.gather()).map(({ text }) => text).sort()).toEqual(['Ana', 'Bo']);
});

it('three laptops that rejoin each other in a cycle all get their notes back', async () => {
  const group = await allAlone(3);
  const epochs = group.laptops.map(epochOf);
  const clicks = group.laptops.map((laptop, i) => laptop.call('rejoin', { epoch: epochs[(i + 1) % 3]! }));
  await group.office.time.finish(Promise.all(clicks));
  await group.until('nobody waits', () => group.laptops.every((laptop) => phaseOf(laptop) === 'member'));
  for (const laptop of group.laptops) expect(textsOn(laptop)).toContain(laptop.name);
});

it('a laptop goes back to its own notes if the side it tries to rejoin has lost its majority', async () => {
  const group = await allAlone(3);
  const [ana, bo, chen] = group.laptops;
  await group.arrange('AC');
  await group.rejoin(ana);
  await group.arrange('BC');
  await group.call(bo, 'rejoin', { epoch: epochOf(chen)! });
  await group.until('Bo gives up', () => phaseOf(bo) === 'member');
  expect(textsOn(bo)).toEqual(['Bo']);
});

describe('A newcomer that is cut off before it has received any notes', () => {
  async function joinAndLoseContact(group: SplitGroup, inviter: Laptop): Promise<Laptop> {
    const newcomer = await group.addLaptop();
    group.office.arrange('ABCD');
    const { link } = await group.call(inviter, 'createInvite', {});
    await group.call(newcomer, 'joinByInvite', { link });
    await group.arrange();
    expect(clusterOf(newcomer).lastIndex).toBe(0);
    return newcomer;
  }

  it('can rejoin after the group has continued without it', async () => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana] = group.laptops;
    await group.office.createNote('Plan');
    const dee = await joinAndLoseContact(group, ana);
    await group.recover(ana);
    await group.arrange('AD');
    await group.rejoin(dee);
    expect(textsOn(dee)).toEqual(['Plan']);
  });

  it('can follow its inviter back to the original epoch, with an approval', async () => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, , chen] = group.laptops;
    await group.office.createNote('Plan');
    await group.arrange('AB');
    await group.recover(chen);
    const dee = await joinAndLoseContact(group, chen);
    await group.arrange('ABC');
    await group.rejoin(chen);
    await group.arrange('ABCD');
    await group.beginRejoin(dee);
    await group.until('Ana is asked', () => ana.member.status().joinRequests.length > 0);
    await group.call(ana, 'approve', { members: [dee.member.self] });
    await group.rejoined(dee);
    expect(textsOn(dee)).toEqual(['Plan']);
  });
});

describe("When Ana loses the connection while joining Eva's epoch", () => {
  async function interrupted(when: 'before' | 'after') {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, bo, , , eva] = group.laptops;
    const note = await group.office.createNote('We leave on Monday.\n');
    await group.arrange('BCD');
    await group.recover(eva);
    await group.replace(ana, note, 'Monday.', 'Monday.\nBring a tent.');
    await group.arrange('AE', 'BCD');
    const { epoch } = clusterOf(ana).elsewhere[0]!;
    if (when === 'before') group.office.arrange('BCD');
    await group.call(ana, 'rejoin', { epoch });
    if (when === 'after') await group.until('Ana is admitted', () => epochOf(ana) === epoch, 1);
    await group.arrange('BCD');
    expect(phaseOf(ana)).toBe('rejoining');
    return { group, note, ana, bo, eva };
  }
  const withTent = 'We leave on Monday.\nBring a tent.\n';

  it('she can read her notes, even after a restart, but cannot delete them', async () => {
    const { group, note, ana } = await interrupted('after');
    await group.restart(ana);
    const { copy } = (await group.call(ana, 'copies.list', {})).copies[0]!;
    expect(ana.member.status().phase).toMatchObject({ type: 'rejoining', copy });
    expect((await group.call(ana, 'copies.read', { copy, note })).text).toBe(withTent);
    await expect(group.call(ana, 'copies.delete', { copy })).rejects.toMatchObject({ code: 'refused' });
  });

  it.each(['before', 'after'] as const)('%s being admitted, she follows Eva back to the team', async (when) => {
    const { group, ana, bo, eva } = await interrupted(when);
    await group.arrange('BCDE');
    await group.rejoin(eva);
    await group.arrange('ABCDE');
    await group.rejoined(ana);
    await group.office.gather();
    expect([textsOn(bo), group.copies()]).toEqual([[withTent], []]);
  });

  it('she returns to the team if Eva never comes back', async () => {
    const { group, ana, bo } = await interrupted('after');
    await group.restart(ana);
    await group.arrange('ABCD');
    await group.rejoined(ana);
    expect(textsOn(bo)).toEqual([withTent]);
  });
});
