import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';

let laptops: Laptops;
beforeEach(() => {
  laptops = new Laptops();
});
afterEach(() => laptops.close());

it('a member with a damaged key does not start, and does not change the file', async () => {
  const ana = await laptops.start({ name: 'Ana' });
  await ana.end('SIGTERM');
  const path = join(ana.dataDirectory, 'identity.key');
  const damaged = (await readFile(path, 'utf8')).replace(/[a-zA-Z](?=[^\n]*\n[0-9a-f]{64})/, '!');
  await writeFile(path, damaged);
  await expect(laptops.restart(ana)).rejects.toThrow(/identity\.key/);
  expect(await readFile(path, 'utf8')).toBe(damaged);
});

it('a member whose key is missing does not start with a new one', async () => {
  const ana = await laptops.start({ name: 'Ana' });
  await ana.end('SIGTERM');
  await rm(join(ana.dataDirectory, 'identity.key'));
  await expect(laptops.restart(ana)).rejects.toThrow(/missing/);
});

it('a single member with a damaged log starts read-only, names the damaged file, and does not change it', async () => {
  const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  for (let i = 0; i < 20; i++) await ana.call('registers.set', { name: 'x', value: 'aGk=' });
  await ana.end('SIGTERM');
  const path = join(ana.dataDirectory, 'log', '00000001.log');
  const bytes = await readFile(path);
  bytes.writeUInt8(bytes.readUInt8(200) ^ 1, 200);
  await writeFile(path, bytes);
  const { status } = await laptops.restart(ana);
  expect(status.phase).toMatchObject({ type: 'read-only', damage: { what: 'log' } });
  expect(JSON.stringify(status.phase)).toContain('00000001.log');
  expect(await readFile(path)).toEqual(bytes);
});

it('a member does not start in a data directory that is in use, and names the other process', async () => {
  const ana = await laptops.start({ name: 'Ana' });
  await expect(laptops.startIn(ana.dataDirectory, { name: 'Ana again' })).rejects.toThrow(String(ana.child.pid));
  expect((await ana.call('status', {})).phase.type).toBe('alone');
});

it('only the owner of the data directory can use the control socket', { tags: 'posix' }, async () => {
  const ana = await laptops.start({ name: 'Ana' });
  const { mode } = await stat(join(ana.dataDirectory, 'control.sock'));
  expect(mode & 0o777).toBe(0o600);
});
