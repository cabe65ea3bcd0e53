import { afterEach, beforeEach, expect, test } from 'vitest';
import { encodeHello } from '../../../src/network/codec/frame-codec.ts';
import { readFrame, writeFrame } from '../../../src/network/transport/framing.ts';
import { networkLimits, protocols } from '../../../src/network/protocols.ts';
import { IncompatibleVersionError } from '../../../src/network/errors.ts';
import type { PeerTestStep } from '../../../src/network/diagnosis/peer-test.ts';
import { detectNewerVersion, levelMismatch } from '../../../src/network/shared/protocol-versions.ts';
import { asMemberId, type MemberId } from '../../../src/raft/types.ts';
import { startApp, stopAllApps, type App } from '../support/apps.ts';
import { HostilePeer } from '../support/hostile-peer.ts';

const never = new AbortController().signal;

/** A laptop with another version of Raftpad, without a common protocol. */
let other: HostilePeer;
let app: App;
let peer: MemberId;
let address: string;

beforeEach(async () => {
  [app, other] = await Promise.all([startApp(), HostilePeer.listening()]);
  peer = asMemberId(other.self);
  address = other.libp2p.getMultiaddrs()[0]!.toString();
});
afterEach(async () => {
  await other.stop();
  await stopAllApps();
});

test('a peer with no common protocol causes a different error from one that does not answer', async () => {
  await expect(app.network.hello(address, never)).rejects.toThrow(IncompatibleVersionError);
  expect(app.network.versionMismatch(peer)).toBe('unsure');
  await expect(app.network.hello('127.0.0.1:1', never)).rejects.not.toThrow(IncompatibleVersionError);
});

test('a newer Raftpad is recognised, so that the user knows to update this laptop', async () => {
  await expect(app.network.hello(address, never)).rejects.toMatchObject({ mismatch: 'unsure' });
  await other.libp2p.handle('/raftpad/hello/3', (stream) => stream.abort(new Error('not spoken here')));
  await expect(app.network.hello(address, never)).rejects.toMatchObject({
    mismatch: 'newer',
    message: expect.stringContaining('Update Raftpad on this laptop') as unknown,
  });
  expect(app.network.versionMismatch(peer)).toBe('newer');
  expect(app.network.diagnosis.facts().peers).toMatchObject([{ peer, foreign: 'newer' }]);
});

test.each(['opens the stream', 'waits for it'])(
  'a member with a newer raft protocol is recognised by a member that %s',
  async (who) => {
    await other.stop();
    other = await HostilePeer.listening((self) => (who === 'waits for it') === self < app.network.self);
    peer = asMemberId(other.self);
    app.memberships.set(peer, { type: 'member' });
    await other.libp2p.handle(protocols.hello, async (stream) => {
      await readFrame(stream, networkLimits.publicFrameBytes, AbortSignal.timeout(5_000));
      const info = { appVersion: '9.0.0', name: 'Dana', cluster: null };
      writeFrame(stream, encodeHello({ info, addresses: [], admissions: [], membership: { type: 'member' } }));
    });
    await other.libp2p.handle('/raftpad/raft/4', (stream) => stream.abort(new Error('not spoken here')));
    app.network.setMembers(new Map([[peer, [other.libp2p.getMultiaddrs()[0]!.toString()]]]));
    await app.until(() => app.network.versionMismatch(peer) === 'newer', 'the newer version is recognized');
  },
);

test('an outdated member that checks for a newer raft protocol is connected only after its update', async () => {
  await other.stop();
  other = await HostilePeer.start([app.self]);
  const cluster = { id: 'a', name: 'Team', memberCount: 2, featureLevel: 9 };
  app.info = { ...app.info, cluster };
  app.memberships.set(other.self, { type: 'member' });
  app.network.setMembers(new Map([[other.self, []]]));
  const appAddress = app.network.addresses()[0]!;

  await other.hello(appAddress, [], { type: 'member' }, { ...cluster, featureLevel: 8 });
  expect(await detectNewerVersion(await other.connect(appAddress), '/raftpad/raft/2', never)).toBe('newer');
  await other.openRaft(appAddress);
  expect(app.connected).toEqual([]);

  await other.hello(appAddress, [], { type: 'member' }, cluster);
  await other.openRaft(appAddress);
  expect(app.connected).toEqual([other.self]);
});

test.each([
  { theirs: 7, mismatch: 'unsure' },
  { theirs: 8, mismatch: null },
  { theirs: 9, mismatch: 'newer' },
])('a hello at feature level $theirs means $mismatch to a laptop at level 8', ({ theirs, mismatch }) => {
  const at = (featureLevel: number) => ({
    appVersion: '1',
    name: 'A',
    cluster: { id: 'a', name: 'B', memberCount: 1, featureLevel },
  });
  expect(levelMismatch(at(8), at(theirs))).toBe(mismatch);
});

test('a connection test reports the incompatible version', async () => {
  let last: readonly PeerTestStep[] = [];
  const [, , host, , port] = address.split('/');
  await app.network.diagnosis.test(
    { address: `${host}:${port}` },
    { signal: never, onSteps: (steps) => (last = steps) },
  );
  expect(last.at(-1)).toEqual({ type: 'hello', result: { outcome: 'foreign' } });
});

test('a version mismatch is shown until the next successful hello', async () => {
  app.memberships.set(peer, { type: 'member' });
  app.network.setMembers(new Map([[peer, [address]]]));
  await app.until(() => app.network.versionMismatch(peer) !== null, 'the mismatch is detected');
  expect(app.network.diagnosis.facts().peers).toMatchObject([{ peer, foreign: 'unsure', failedAgoMs: null }]);
  await other.hello(app.network.addresses()[0]!);
  await app.until(() => app.network.versionMismatch(peer) === null, 'the mismatch is gone');
});
