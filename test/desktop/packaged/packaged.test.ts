import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();

it('the packaged app creates a cluster and keeps text after a restart', async () => {
  const app = await desktop.start('Packaged', '--no-mdns');
  await app.createCluster('Field team', 'Ana’s laptop');
  await app.createNote('Field trip checklist');
  await app.openNote('Field trip checklist');
  await app.type('Packaged and still typing.');
  await app.untilSaved();
  await app.close();
  await app.start();
  await app.openNote('Field trip checklist');
  await app.untilText('Packaged and still typing.');
});

it('the main process and the member of the packaged app start from their code caches', async () => {
  const app = await desktop.start('Caches', '--no-mdns');
  const log = (): Promise<string> => readFile(join(app.dataFolder, 'logs', 'raftpad.log'), 'utf8');
  // Each process reports a problem with its cache before the member runs.
  await expect.poll(log).toMatch(/member \S+ is running/);
  expect((await log()).match(/.*code cache.*/g)).toBeNull();
});
