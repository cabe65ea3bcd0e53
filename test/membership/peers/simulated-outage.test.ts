import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HostilePeer } from '../../network/support/hostile-peer.ts';
import {
  addressOf,
  ControlClient,
  everyoneVotes,
  idOf,
  Laptops,
  leaderOf,
  type MemberProcess,
} from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { TraceViewer } from '../../support/members/trace-viewer.ts';

describe('deliberately disconnecting a laptop', () => {
  const laptops = new Laptops();
  let members: MemberProcess[];

  beforeAll(async () => {
    members = await laptops.cluster('Ana', 'Bo', 'Chen');
  });
  afterAll(() => laptops.close());

  it('blocks all connections for 20 s, after which the laptop reconnects automatically and learns what it missed', async () => {
    const leader = await leaderOf(members);
    const others = members.filter((member) => member !== leader);
    const viewer = await TraceViewer.open(leader, members);
    const window = await ControlClient.connect(leader.dataDirectory);
    const { untilMs } = await window.call('unplug', {});
    window.close();
    expect((await leader.now()).unpluggedUntilMs).toBe(untilMs);
    expect(untilMs - Date.now()).toBeGreaterThan(15_000);
    expect((await leader.call('unplug', {})).untilMs).toBe(untilMs);

    await viewer.until('the others are gone', () => others.every((member) => viewer.states.get(idOf(member)) === null));
    const successor = await leaderOf(others);
    await writeNote(successor, 'Written meanwhile', 'text');
    const stranger = await HostilePeer.start();
    await expect(stranger.hello(addressOf(leader))).rejects.toThrow();
    await stranger.stop();
    expect((await leader.now()).cluster?.reachable).toBe(1);

    const { cluster } = await leader.until('connected again', (status) => status.unpluggedUntilMs === null);
    expect(Date.now()).toBeGreaterThanOrEqual(untilMs - 5);
    expect(cluster?.reachable).toBe(1);
    await everyoneVotes(members);
    await viewer.until('the states of all', () => members.every((member) => viewer.stateOf(member) !== null));
    const isElected = viewer.past.some(
      ({ member, atMs, event }) =>
        member === idOf(successor) && event.type === 'role' && event.role === 'leader' && atMs > untilMs - 20_000,
    );
    expect(isElected).toBe(true);
    viewer.close();
  });
});
