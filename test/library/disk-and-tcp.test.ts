import { cp, readFile, rename, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { once } from 'node:events';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { disk, tcp, type NodeOptions, type TcpOptions } from '../../src/library/index.ts';
import { memoryNetwork, memoryStorage } from '../../src/library/testing.ts';
import { crc32c } from '../../src/storage/files/crc32c.ts';
import { failureOf, open, temporaryFolder, words } from './support/nodes.ts';

type Options = Partial<NodeOptions<string[], string, number>>;

let root: string;
beforeEach(async () => {
  root = await temporaryFolder();
  vi.stubEnv('XDG_STATE_HOME', join(root, 'state'));
  return () => vi.unstubAllEnvs();
});

const at = (name: string): string => join(root, name);
const loopback = (options: Partial<TcpOptions> = {}) => tcp({ listen: '127.0.0.1:0', ...options });
const start = (name: string, options: Options = {}) =>
  open({ machine: words, storage: disk(at(name)), transport: loopback(), ...options });

async function closedWith(word: string): Promise<void> {
  const node = await start('a', { create: true });
  await node.propose(word);
  await node.close();
}

describe('A folder', () => {
  it('is private, is locked while its node runs, and may be moved or linked', { tags: 'posix' }, async () => {
    const node = await start('deep/er/a', { create: true });
    await node.propose('tents');
    expect(await failureOf(start('deep/er/a'))).toBe('storage-in-use no');
    expect((await stat(at('deep/er/a'))).mode & 0o777).toBe(0o700);
    await node.close();

    await rename(at('deep/er/a'), at('moved'));
    await (await start('moved')).close();
    await symlink(at('moved'), at('link'));
    expect((await start('link')).state).toEqual(['tents']);
  });

  it('is refused after it was restored from before a restart, until it is recovered', async () => {
    await closedWith('tents');
    await cp(at('a'), at('backup'), { recursive: true });
    await (await start('a')).close();
    await rm(at('a'), { recursive: true });
    await rename(at('backup'), at('a'));

    for (let attempt = 0; attempt < 3; attempt++)
      await expect(start('a')).rejects.toThrow('restored from an older copy');
    expect(await (await start('a', { recover: true, timeoutMs: 100 })).propose('boats')).toBe(2);
  });

  it('is refused after it was restored from earlier in the same run', async () => {
    const node = await start('a', { create: true });
    await cp(at('a'), at('backup'), { recursive: true });
    await node.propose('forgotten');
    await node.close();
    await rm(at('a'), { recursive: true });
    await rename(at('backup'), at('a'));

    expect(await failureOf(start('a'))).toBe('stale-storage no');
  });

  it('is refused if it is a copy, while the original still opens', async () => {
    await closedWith('tents');
    await cp(at('a'), at('copy'), { recursive: true });

    await expect(start('copy')).rejects.toThrow('a copy of another folder');
    expect((await start('a')).state).toEqual(['tents']);
  });

  it('is refused if it comes from another computer, unless the witness is off', async ({ skip }) => {
    await closedWith('tents');
    const file = JSON.parse((await readFile(at('a/node'), 'utf8')).split('\n')[1]!);
    skip(file.computer === null, 'this computer has no machine ID');
    const json = JSON.stringify({ ...file, computer: 'another' });
    await writeFile(at('a/node'), `${crc32c(Buffer.from(json))}\n${json}\n`);

    await expect(start('a')).rejects.toThrow('copied from another computer');
    expect((await start('a', { storage: disk(at('a'), { witness: false }) })).state).toEqual(['tents']);
  });

  it('warns, but works, if its witness cannot be written', async () => {
    await writeFile(at('file'), '');
    const warn = vi.fn();
    await start('a', { create: true, warn, storage: disk(at('a'), { witness: at('file/witness') }) });

    expect(warn.mock.calls).toEqual([[expect.stringContaining('cannot be detected')]]);
  });

  it('that was only partly emptied is not used for a new cluster', async () => {
    await closedWith('tents');
    for (const name of ['node', 'log']) await rm(join(at('a'), name), { recursive: true });

    await expect(start('a', { create: true })).rejects.toThrow('snapshots, but no file named node');
  });

  it('that cannot be created gives a RaftError', async () => {
    await writeFile(at('file'), '');
    expect(await failureOf(start('file/a', { create: true }))).toBe('storage-failed no');
  });
});

describe('Over TCP', () => {
  it('a port that is in use leaves no cluster behind', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const listen = `127.0.0.1:${(server.address() as AddressInfo).port}`;

    await expect(start('a', { create: true, transport: tcp({ listen }) })).rejects.toThrow(
      `at ${listen}: the port is in use.`,
    );
    expect(await failureOf(start('a', { create: true, transport: tcp({ listen: '7001' }) }))).toBe('invalid no');
    const node = await start('a', { create: true, transport: tcp({ listen: 'localhost:0' }) });
    expect(node.status.members[0]!.addresses).toEqual([expect.stringMatching(/^127\.0\.0\.1:\d+$/)]);
  });

  it('nodes that have all moved find each other through a seed', async () => {
    const a = await start('a', { create: true });
    const invite = await a.invite();
    const others = [await start('b', { join: invite }), await start('c', { join: invite })];
    for (const node of [a, ...others]) await node.close();

    const movedA = await start('a');
    const seeds = movedA.status.members.find(({ id }) => id === a.id)!.addresses;
    const movedB = await start('b', { transport: loopback({ seeds }) });
    expect(await movedB.propose('tents', { timeoutMs: 60_000 })).toBe(1);
  });

  it('nodes of different versions do not connect, and say so', async () => {
    const a = await start('a', { create: true });
    const invite = await a.invite();
    const b = await start('b', { join: invite });
    const c = await start('c', { join: invite });
    await Promise.all([b.close(), c.close()]);

    const warn = vi.fn();
    const newer = await start('b', { machine: { ...words, version: 2 }, warn });
    await (await start('c')).propose('tents', { timeoutMs: 60_000 });
    expect(await failureOf(newer.read(() => 0, { timeoutMs: 2_000 }))).toBe('timeout no');
    expect(newer.state).toEqual([]);
    await expect.poll(() => warn.mock.calls.join()).toContain(`${a.id} runs another version`);
  });

  it.each([1, 2])('a copy cannot be recovered with version %i while its original runs', async (version) => {
    const a = await start('a', { create: true });
    await a.propose('tents');
    await cp(at('a'), at('copy'), { recursive: true });

    const recovering = start('copy', { machine: { ...words, version }, recover: true, timeoutMs: 60_000 });
    await expect(recovering).rejects.toThrow(`The node ${a.id} is still running.`);
    expect(await a.propose('boats')).toBe(2);
  });

  it("recovering is refused if any other node answers at a seed, but not for the node's own address", async () => {
    const a = await start('a', { create: true });
    await cp(at('a'), at('copy'), { recursive: true });
    const [listen] = a.status.members[0]!.addresses;
    await a.close();
    const other = await start('other', { create: true, machine: { ...words, version: 2 } });
    const recover = (seeds: readonly string[], timeoutMs: number) =>
      start('copy', { recover: true, timeoutMs, transport: tcp({ listen: listen!, seeds }) });

    await expect(recover(other.status.members[0]!.addresses, 60_000)).rejects.toThrow('is still running');
    expect(await (await recover([listen!], 1_000)).propose('tents')).toBe(1);
  });

  it('a node that was removed while it was offline is told so', async () => {
    const a = await start('a', { create: true });
    const invite = await a.invite();
    await start('b', { join: invite });
    const c = await start('c', { join: invite });
    await c.close();
    await a.remove(c.id);

    expect((await (await start('c')).closed)?.code).toBe('removed');
  });
});

it('in memory, a storage serves one node at a time, and outlives it and the network', async () => {
  const options = { machine: words, storage: memoryStorage(), transport: memoryNetwork() };
  const a = await open({ ...options, create: true });
  const bOptions = { ...options, storage: memoryStorage() };
  const b = await open({ ...bOptions, join: await a.invite() });
  await b.propose('tents');
  expect(() => options.transport.partition('a')).toThrow('nodes of this network');
  expect(await failureOf(open(options))).toBe('storage-in-use no');
  await Promise.all([a.close(), b.close()]);

  const [again] = await Promise.all([open(options), open(bOptions)]);
  expect(await again.propose('boats', { timeoutMs: 60_000 })).toBe(2);
});

it('a folder in format 1 opens with its state and keys, from both the snapshot and the log', async () => {
  await cp(join(import.meta.dirname, 'fixtures', 'format-1'), at('a'), { recursive: true });
  const node = await start('a');

  expect([await node.propose('', { key: 'first' }), await node.propose('', { key: 'second' })]).toEqual([1, 5]);
  expect(node.state).toEqual(['in the snapshot', '帐篷', 'maps', 'ropes', 'in the log', 'last']);
});
