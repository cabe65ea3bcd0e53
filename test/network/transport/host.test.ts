import os from 'node:os';
import { generateKeyPair } from '@libp2p/crypto/keys';
import type { PeerId } from '@libp2p/interface';
import { peerIdFromPrivateKey } from '@libp2p/peer-id';
import { afterEach, expect, test, vi } from 'vitest';
import { ListenError } from '../../../src/network/errors.ts';
import { maxStoredPeers, startHost } from '../../../src/network/transport/host.ts';
import { protocols } from '../../../src/network/protocols.ts';
import { replaceBuiltIn } from '../../support/replace-built-in.ts';
import { newKey, startApp, stopAllApps } from '../support/apps.ts';
import { HostilePeer } from '../support/hostile-peer.ts';

afterEach(stopAllApps);

test('a port in use and an unavailable address produce readable errors', async () => {
  const first = await startApp();
  const [, , host, , port] = first.network.addresses()[0]!.split('/');
  const taken = startApp({ listen: `${host}:${port}` });
  await expect(taken).rejects.toThrow(ListenError);
  await expect(taken).rejects.toThrow(`TCP port ${port} at ${host} is in use: another program`);
  await expect(startApp({ listen: '192.0.2.77:47101' })).rejects.toThrow('No interface of this laptop has the address');
});

test('reading this laptop’s addresses does not list the network adapters', async () => {
  const { network } = await startApp();
  const listAdapters = vi.fn(os.networkInterfaces);
  replaceBuiltIn(os, 'networkInterfaces', listAdapters);
  expect(network.addresses()).toEqual([expect.stringContaining('/ip4/127.0.0.1/')]);
  expect(listAdapters).not.toHaveBeenCalled();
});

test('when flooded with identities, libp2p stores only the most recent and the connected ones', async () => {
  const host = await startHost({
    privateKey: await newKey(),
    listen: '/ip4/127.0.0.1/tcp/0',
    member: { membershipOf: () => ({ type: 'stranger' }) },
  });
  const guest = await HostilePeer.start();
  const stored = async (): Promise<Set<string>> =>
    new Set((await host.libp2p.peerStore.all()).map(({ id }) => id.toString()));
  const { peerStore } = host.libp2p;
  await host.libp2p.handle(protocols.hello, () => undefined);
  const connection = await guest.connect(host.addresses()[0]!);
  await connection.newStream(protocols.hello);
  await expect.poll(stored).toContain(guest.self);

  const madeUp: PeerId[] = [];
  for (let count = 0; count < 1_000; count += 1) {
    const peer = peerIdFromPrivateKey(await generateKeyPair('Ed25519'));
    madeUp.push(peer);
    // libp2p does the same when a peer opens a stream.
    await peerStore.merge(peer, { protocols: [protocols.hello] });
  }
  await expect.poll(async () => (await stored()).size).toBe(maxStoredPeers);
  const kept = await stored();
  expect(kept).toContain(guest.self);
  expect(kept).toContain(madeUp.at(-1)?.toString());
  await guest.stop();
  await host.libp2p.stop();
});
