import { afterEach, expect, test, vi } from 'vitest';
import type { HelloInfo, NearbyPeer } from '../../../src/network/types.ts';
import { makeMembers, startApp, startPair, stopAllApps, waitUntilConnected } from '../support/apps.ts';
import type { App } from '../support/apps.ts';

afterEach(async () => {
  vi.restoreAllMocks();
  await stopAllApps();
});

const cluster = { id: 'c1', name: 'Class', memberCount: 2, epoch: 0 };
const seenBy = (app: App, other: App): NearbyPeer | undefined => app.nearby.find(({ peer }) => peer === other.self);

/** Two members with a raft stream, and a stranger that has met both. */
async function startRoom(): Promise<readonly [App, App, App]> {
  const [[a, b], stranger] = await Promise.all([startPair(), startApp()]);
  for (const app of [a, b]) app.info = { ...app.info, cluster };
  makeMembers([a, b], (app) => app === a);
  await waitUntilConnected([a, b]);
  for (const app of [a, b]) {
    // Otherwise advancing the clock could trigger the connection's idle timeout.
    stranger.memberships.set(app.self, { type: 'member' });
    await app.network.hello(stranger.network.addresses()[0]!, new AbortController().signal);
  }
  return [a, b, stranger];
}

function change(app: App, info: Partial<HelloInfo>): void {
  app.info = { ...app.info, ...info };
  app.network.announce();
}

test('cluster updates and periodic hellos go only to strangers, and members still list each other correctly', async () => {
  const [a, b, stranger] = await startRoom();
  // This hello follows all earlier ones on the only connection.
  change(b, { name: 'Bo' });
  await a.until(() => seenBy(a, b)?.name === 'Bo', 'the new name arrived');
  // Only a hello carries the app version.
  for (const app of [a, b]) change(app, { appVersion: 'second', cluster: { ...cluster, name: 'Camp' } });
  await stranger.until(() => stranger.nearby.every((each) => each.cluster?.name === 'Camp'), 'the stranger knows');
  await a.until(() => seenBy(a, b)?.cluster?.name === 'Camp', 'a member knows');

  for (const app of [a, b]) app.info = { ...app.info, appVersion: 'third' };
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => now() + 24_000);
  await stranger.until(() => stranger.nearby.every((each) => each.appVersion === 'third'), 'regular hellos');
  expect([seenBy(a, b)?.appVersion, seenBy(b, a)?.appVersion]).toEqual(['1.0.0', '1.0.0']);
});

test('a member tells other members its new epoch', async () => {
  const [a, b] = await startRoom();
  change(b, { cluster: { ...cluster, epoch: 7 } });
  await a.until(() => seenBy(a, b)?.cluster?.epoch === 7, 'the epoch arrived');
});
