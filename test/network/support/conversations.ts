/** A typical exchange for each protocol. */
import { inviteKey } from '../../../src/network/invite/invite-proof.ts';
import type { protocols } from '../../../src/network/protocols.ts';
import type { RequestStream } from '../../../src/network/types.ts';
import { asLogIndex, asTerm } from '../../../src/raft/types.ts';
import { raftpad } from '../../../src/wire/generated/raftpad.js';
import { makeMembers, sampleFrame, waitUntilConnected, type App, type AppOptions } from './apps.ts';

/** Sets up the apps, and returns a function that runs the exchange. */
type Conversation = (start: StartApp) => Promise<() => Promise<unknown>>;
type StartApp = (options?: AppOptions & { readonly isBehindRouter?: true }) => Promise<App>;

const never = new AbortController().signal;
const clusterId = 'aa'.repeat(16);

export const conversations: Readonly<Record<keyof typeof protocols, Conversation>> = {
  async hello(start) {
    const ana = await start();
    const bo = await start();
    return () => ana.network.hello(bo.network.addresses()[0]!, never);
  },
  async join(start) {
    const ana = await start();
    const bo = await start();
    bo.onJoin = () => Promise.resolve({ type: 'refused', by: 'Bo' });
    const found = {
      ...bo.info,
      peer: bo.self,
      membership: { type: 'stranger' },
      addresses: bo.network.addresses(),
    } as const;
    return () => ana.network.join(found, clusterId, () => undefined, never);
  },
  async invite(start) {
    const admit = () => Promise.resolve({ type: 'refused', reason: 'busy' } as const);
    const ana = await start();
    const bo: App = await start({ invites: { find: () => ({ clusterId, publicKey: publicKey.raw }), admit } });
    const secret = new Uint8Array(16);
    const { publicKey } = await inviteKey(secret, clusterId, bo.self);
    const addresses = bo.network.addresses();
    const inviter = { member: bo.self, name: 'Bo', addresses };
    const invitation = { clusterId, clusterName: 'Camp', secret, inviter, others: [] };
    return () => ana.network.joinByInvite({ peer: bo.self, addresses }, invitation, never);
  },
  async raft(start) {
    const ana = await start();
    const bo = await start();
    return () => connectAndSend(ana, bo);
  },
  async snapshot(start) {
    const [ana, bo] = await members(start);
    const done = (): Promise<void> => Promise.resolve();
    const sink = { startOffset: 0, write: done, finish: done, abort: done };
    bo.onSnapshot = () => Promise.resolve({ type: 'accepted', sink });
    const offer = { session: 1, index: asLogIndex(7), term: asTerm(1), totalBytes: 2_000, check: 0 };
    const reader = { read: () => Promise.resolve(new Uint8Array(1_000)) };
    return () => ana.network.sendSnapshot(bo.self, offer, reader, { signal: never, onProgress: () => undefined });
  },
  async reach(start) {
    const [ana, bo] = await members(start);
    return () => ana.network.diagnosis.test({ peer: bo.self }, { signal: never, onSteps: () => undefined });
  },
  echo: (start) => conversations.reach(start),
  async trace(start) {
    const [ana, bo] = await members(start);
    bo.onWatched = () => ({ answer: (request) => Promise.resolve(request), close: () => undefined });
    return async () => askOnce(await ana.network.watch(bo.self), Uint8Array.of(1));
  },
  async image(start) {
    const [ana, bo] = await members(start);
    const request = raftpad.ImageRequest.encode({ name: `${'a'.repeat(64)}.png`, offset: 0, size: 10 });
    return async () => askOnce(await ana.network.requestAttachments(bo.self), request);
  },
  neighbours: throughRelay,
  relay: throughRelay,
};

async function throughRelay(start: StartApp): ReturnType<Conversation> {
  const ana = await start({ isBehindRouter: true });
  const bo = await start({ isBehindRouter: true });
  const shelf = await start();
  return () => connectAndSend(ana, bo, shelf);
}

async function members(start: StartApp): Promise<readonly [App, App]> {
  const pair = [await start(), await start()] as const;
  makeMembers(pair);
  await waitUntilConnected(pair);
  return pair;
}

async function connectAndSend(ana: App, bo: App, ...others: App[]): Promise<void> {
  makeMembers([ana, bo, ...others]);
  await waitUntilConnected([ana, bo, ...others]);
  const losses = ana.disconnected.length;
  if (!ana.network.send(bo.self, sampleFrame(1))) return;
  await Promise.race([
    bo.until(() => bo.frames.length > 0, 'the frame arrived'),
    ana.until(() => ana.disconnected.length > losses, 'the frame was lost'),
  ]);
}

async function askOnce(stream: RequestStream, request: Uint8Array): Promise<void> {
  await stream.ask(request, (answer) => answer);
  stream.close();
}
