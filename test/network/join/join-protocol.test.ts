import { afterEach, expect, test } from 'vitest';
import { UnreachableError } from '../../../src/network/errors.ts';
import { networkLimits } from '../../../src/network/protocols.ts';
import type { JoinAnswer, NearbyPeer } from '../../../src/network/types.ts';
import { asLogIndex, asMemberId, asTerm } from '../../../src/raft/types.ts';
import type { App } from '../support/apps.ts';
import { startApp, startPair, stopAllApps, stopApp } from '../support/apps.ts';

afterEach(stopAllApps);
const never = new AbortController().signal;

/** Sends a join request, ignoring the verification code. */
const ask = (app: App, peer: NearbyPeer, signal = never): Promise<JoinAnswer> =>
  app.network.join(peer, 'c1', () => undefined, signal);

async function find(app: App, other: App): Promise<NearbyPeer> {
  return app.network.hello(other.network.addresses()[0]!, never);
}
/** Keeps every request open until `decide` is called. */
function decidedByHand(app: App): { readonly asked: Parameters<App['onJoin']>[]; decide(answer: JoinAnswer): void } {
  const asked: Parameters<App['onJoin']>[] = [];
  const waiting: ((answer: JoinAnswer) => void)[] = [];
  app.onJoin = (...request) => {
    asked.push(request);
    return new Promise((resolve) => waiting.push(resolve));
  };
  return { asked, decide: (answer) => waiting.forEach((resolve) => resolve(answer)) };
}
const eventually = (condition: () => boolean): Promise<void> => expect.poll(condition, { interval: 10 }).toBe(true);

test('a newcomer waits for the approval and learns the members', async () => {
  const [newcomer, member] = await startPair();
  const person = decidedByHand(member);
  let code = '';
  const found = await find(newcomer, member);
  const answer = newcomer.network.join(found, 'c1', (agreed) => (code = agreed), never);
  await eventually(() => person.asked.length === 1);
  const [request, clusterId] = person.asked[0]!;
  const { self: peer, info } = newcomer;
  await eventually(() => code !== '');
  expect(request).toEqual({ peer, name: info.name, addresses: newcomer.network.addresses(), isRepair: false, code });
  expect(clusterId).toBe('c1');
  const members = [{ member: member.self, name: 'Ada', addresses: member.network.addresses() }];
  const approval = {
    type: 'approved',
    term: asTerm(3),
    epoch: 0,
    clusterId: 'c1',
    clusterName: 'Class',
    configurationIndex: asLogIndex(7),
    members,
  } as const;
  person.decide(approval);
  expect(await answer).toEqual(approval);
});

test('a refused newcomer learns who refused', async () => {
  const [newcomer, member] = await startPair();
  member.onJoin = async () => ({ type: 'refused', by: 'Ada' });
  expect(await ask(newcomer, await find(newcomer, member), never)).toEqual({
    type: 'refused',
    by: 'Ada',
  });
});

test('an approval with many members and addresses fits into a frame', async () => {
  const [newcomer, member] = await startPair();
  const addresses = Array.from({ length: 16 }, (_, at) => `/ip4/10.0.0.${at}/tcp/47101/p2p/${member.self}`);
  const members = Array.from({ length: 20 }, () => ({ member: member.self, name: 'n'.repeat(80), addresses }));
  member.onJoin = async () => ({
    type: 'approved',
    term: asTerm(3),
    epoch: 0,
    clusterId: 'c',
    clusterName: 'c',
    configurationIndex: asLogIndex(1),
    members,
  });
  const answer = await ask(newcomer, await find(newcomer, member), never);
  expect(answer.type === 'approved' && answer.members.map((each) => each.member)).toEqual(
    members.map((each) => each.member),
  );
});

test('the member notices a withdrawn request', async () => {
  const [newcomer, member] = await startPair();
  const person = decidedByHand(member);
  const controller = new AbortController();
  const answer = ask(newcomer, await find(newcomer, member), controller.signal);
  const refused = expect(answer).rejects.toThrow(UnreachableError);
  await eventually(() => person.asked.length === 1);
  controller.abort();
  await refused;
  await eventually(() => person.asked[0]![2].aborted);
});

test('the member notices that the newcomer’s app stopped', async () => {
  const [newcomer, member] = await startPair();
  const person = decidedByHand(member);
  const broken = expect(ask(newcomer, await find(newcomer, member), never)).rejects.toThrow();
  await eventually(() => person.asked.length === 1);
  await stopApp(newcomer);
  await eventually(() => person.asked[0]![2].aborted);
  await broken;
});

test('the newcomer gets an error when the member’s app stops', async () => {
  const [newcomer, member] = await startPair();
  const person = decidedByHand(member);
  const broken = expect(ask(newcomer, await find(newcomer, member), never)).rejects.toThrow(UnreachableError);
  await eventually(() => person.asked.length === 1);
  await stopApp(member);
  await broken;
});

test('a second request from the same newcomer gets a `busy` response', async () => {
  const [newcomer, member] = await startPair();
  const person = decidedByHand(member);
  const found = await find(newcomer, member);
  const controller = new AbortController();
  const first = ask(newcomer, found, controller.signal).catch(() => undefined);
  await eventually(() => person.asked.length === 1);
  expect(await ask(newcomer, found, never)).toEqual({ type: 'unavailable', reason: 'busy' });
  controller.abort();
  await first;
});

test('a seventh concurrent request from one address gets a `busy` response', async () => {
  const member = await startApp();
  const person = decidedByHand(member);
  const newcomers = await Promise.all(Array.from({ length: 7 }, () => startApp()));
  const answers = newcomers.map(async (each) => ask(each, await find(each, member), never));
  const first = await Promise.race(answers);
  expect(first).toEqual({ type: 'unavailable', reason: 'busy' });
  await eventually(() => person.asked.length === 6);
  person.decide({ type: 'refused', by: 'Ada' });
  await Promise.all(answers);
});

test('a request to an unreachable address throws UnreachableError', async () => {
  const newcomer = await startApp();
  const gone: NearbyPeer = {
    ...newcomer.info,
    peer: asMemberId('12D3KooWQnwEGNqcM2nAcPtRR9rAX8Hrg4k9kJLCHoTR5chJfz6d'),
    membership: { type: 'stranger' },
    addresses: ['/ip4/127.0.0.1/tcp/1'],
  };
  await expect(ask(newcomer, gone, never)).rejects.toThrow(UnreachableError);
  expect(networkLimits.joinTimeoutMs).toBeGreaterThan(60_000);
});
