import { expect, it } from 'vitest';
import { namesShownMs } from '../../../src/member/name-disclosure.ts';
import { clusterOf, phaseOf, SplitGroup } from '../rejoin/split-group.ts';
import { GreetingEndpoint } from '../support/greeting-endpoint.ts';
import type { Laptop } from '../support/laptop.ts';

const endpoints = new Map<string, GreetingEndpoint>();

class ListedEndpoint extends GreetingEndpoint {
  constructor(...parameters: ConstructorParameters<typeof GreetingEndpoint>) {
    super(...parameters);
    endpoints.set(this.name, this);
  }
}

const namesSeenBy = ({ member }: Laptop): string[] =>
  member.nearby().clusters.flatMap(({ name, people }) => (people.length === 0 ? [] : name));

it('a new group is listed by name for a while, and later admits a newcomer without one', async () => {
  const group = await SplitGroup.open({ laptops: 1 });
  const bo = await group.addLaptop();
  const chen = await group.addLaptop();
  await group.arrange('BC');
  expect(JSON.stringify(chen.member.nearby().alone)).not.toContain('"Bo"');
  await group.call(bo, 'create', { clusterName: 'Layoffs' });
  await group.arrange('BC');
  expect(namesSeenBy(chen)).toEqual(['Layoffs']);

  bo.setDate(namesShownMs);
  await group.arrange('BC');
  expect(JSON.stringify(chen.member.nearby())).not.toMatch(/Layoffs|"Bo"/);
  const ask = async (): Promise<void> => {
    await group.call(chen, 'requestJoin', { clusterId: chen.member.nearby().clusters[0]!.id });
    await group.until('Chen asks', () => bo.member.status().joinRequests.length === 1);
  };
  await ask();
  await group.call(bo, 'refuse', { member: chen.member.self });
  await group.until('Chen is declined', () => phaseOf(chen) === 'refused');
  expect(chen.member.status().phase).toEqual({ type: 'refused', clusterName: '', by: '' });

  await ask();
  await group.call(bo, 'approve', { members: [chen.member.self] });
  await group.rejoined(chen);
  expect(clusterOf(chen).name).toBe('Layoffs');
});

it('a laptop that is alone in a café can decline a stranger, who learns no name', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana] = group.laptops;
  const stranger = await group.addLaptop();
  await group.arrange('AD');
  await group.restart(ana);
  await group.until('Ana has no majority', () => clusterOf(ana).lostMajority !== null);
  await group.call(stranger, 'requestJoin', { clusterId: stranger.member.nearby().clusters[0]!.id });
  await group.until('the stranger asks', () => ana.member.status().joinRequests.length === 1);
  await group.call(ana, 'refuse', { member: stranger.member.self });
  await group.until('the stranger is declined', () => phaseOf(stranger) === 'refused');
  expect(stranger.member.status().phase).toEqual({ type: 'refused', clusterName: '', by: '' });
  expect(ana.member.status().joinRequests).toEqual([]);
});

it('a laptop that starts a group, but then joins another, does not show that one’s names', async () => {
  const group = await SplitGroup.open({ laptops: 1 });
  const [ana] = group.laptops;
  const bo = await group.addLaptop();
  const stranger = await group.addLaptop();
  await group.arrange('AB');
  await group.call(bo, 'create', { clusterName: 'Mistake' });
  await group.call(bo, 'leave', {});
  await group.call(bo, 'joinByInvite', await group.call(ana, 'createInvite', {}).then(({ link }) => ({ link })));
  await group.rejoined(bo);
  await group.arrange('BC');
  expect(stranger.member.nearby().clusters).toHaveLength(1);
  expect(namesSeenBy(stranger)).toEqual([]);
});

it.each<[string, (group: SplitGroup, ana: Laptop) => unknown]>([
  ['a restart', (group, ana) => group.restart(ana)],
  ['a change of address', (_group, ana) => endpoints.get(ana.name)!.options.observer.onAddresses([])],
  ['setting the clock back', (_group, ana) => ana.setDate(-60_000)],
])('%s hides the names that Invite has shown, although the invite is open', async (_what, change) => {
  const group = await SplitGroup.open({ laptops: 1, endpoint: ListedEndpoint });
  const [ana] = group.laptops;
  const stranger = await group.addLaptop();
  await group.call(ana, 'createInvite', {});
  await group.arrange('AB');
  expect(namesSeenBy(stranger)).toEqual([]);
  await group.call(ana, 'showNames', {});
  await group.arrange('AB');
  expect(namesSeenBy(stranger)).toEqual(['Office']);

  await change(group, ana);
  await group.arrange('AB');
  expect(stranger.member.nearby().clusters).toHaveLength(1);
  expect(namesSeenBy(stranger)).toEqual([]);
});
