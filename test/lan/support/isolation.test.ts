import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile, readlink } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { VirtualNetwork } from './virtual-network.ts';

/** Identifies all processes descended from this test, which inherit it through an environment variable. */
const mark = `isolation-test-${process.pid}`;
process.env['RAFTPAD_LAN_TEST'] = mark;

let network: VirtualNetwork | null = null;
afterEach(async () => {
  await network?.close();
  network = null;
});

test.each(['SIGKILL', 'SIGTERM'] as const)(
  'an isolated run killed by %s leaves no processes, namespaces or interfaces behind',
  async (signal) => {
    const program = path.join(import.meta.dirname, 'endless-run.ts');
    const child = spawn(process.execPath, [program], { stdio: ['ignore', 'pipe', 'inherit'] });
    let output = '';
    child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
    while (!output.includes('ready')) await once(child.stdout, 'data');
    // One each for the launching process, the run, the switches and the two machines.
    expect((await networkNamespaces()).size).toBe(5);
    child.kill(signal);
    await once(child, 'exit');
    await expect.poll(async () => (await networkNamespaces()).size, { timeout: 60_000 }).toBe(0);
  },
);

test('a virtual network adds no interface to this process, and leaves no namespace', async () => {
  const before = await readFile('/proc/net/dev', 'utf8');
  network = await VirtualNetwork.open();
  const machine = await network.addMachine('one', 'two');
  expect(await machine.run('ip', '-brief', 'address')).toMatch(/eth0.*10\.77\.0\.1\/24[^]*eth1.*10\.77\.1\.1\/24/);
  expect(names(await readFile('/proc/net/dev', 'utf8'))).toEqual(names(before));
  expect((await networkNamespaces()).size).toBe(2);
  await network.close();
  expect((await networkNamespaces()).size).toBe(0);
});

test('a test can change only interfaces that were created for the machine', async () => {
  network = await VirtualNetwork.open();
  const machine = await network.addMachine();
  for (const change of [machine.removeInterface('lo'), machine.changeAddress('eth7')]) {
    await expect(change).rejects.toThrow(/was created for this machine/);
  }
});

const names = (devices: string): string[] => [...devices.matchAll(/^\s*(\S+):/gm)].map(([, name = '']) => name);

/** Returns the network namespaces of all processes descended from this test. */
async function networkNamespaces(): Promise<Set<string>> {
  const found = new Set<string>();
  for (const entry of await readdir('/proc')) {
    const environment = await readFile(`/proc/${entry}/environ`, 'utf8').catch(() => '');
    if (!environment.includes(mark)) continue;
    const namespace = await readlink(`/proc/${entry}/ns/net`).catch(() => null);
    if (namespace !== null) found.add(namespace);
  }
  return found;
}
