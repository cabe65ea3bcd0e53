import type { SplitGroup } from './split-group.ts';

/** Chen and Eva each continue alone. Eva revokes the invite and rejoins Chen, who then rejoins the team without her. */
export async function revokeThroughChen(group: SplitGroup, invite: string): Promise<void> {
  const [, , chen, , eva] = group.laptops;
  await group.arrange('ABD');
  await group.recover(chen);
  await group.recover(eva);
  await group.call(eva, 'revokeInvite', { invite });
  await group.arrange('ABD', 'CE');
  await group.rejoin(eva);
  await group.arrange('ABCD');
  await group.rejoin(chen);
}
