import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { buildWordFile } from '../../../src/word/word-file.ts';
import { countingServer } from '../support/counting-server.ts';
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

it('the packaged app imports a Word file, although its worker is inside the archive', async () => {
  const app = await desktop.start('Word', '--no-mdns');
  await app.createCluster('Field team', 'Ana’s laptop');
  const notes = [{ note: 'plan', title: 'Plan', text: 'Bring **two** tents.' }];
  const source = {
    title: 'Plan',
    notes,
    links: { targets: notes },
    pictures: new Map(),
    diagrams: new Map(),
    hasComments: false,
    paper: 'A4' as const,
  };
  const path = join(dirname(app.dataFolder), 'Plan.docx');
  await writeFile(path, (await buildWordFile(source)).bytes);

  const member = await app.connectToMember();
  await member.call('notes.import', { path });
  const listed = await member.call('notes.list', {});
  const { text } = await member.call('notes.read', { note: listed.notes.find(({ title }) => title === 'Plan')!.note });
  expect(text.trim()).toBe('Bring **two** tents.');
});

it("the packaged app's main process and member start from their code caches", async () => {
  const app = await desktop.start('Caches', '--no-mdns');
  const log = (): Promise<string> => readFile(join(app.dataFolder, 'logs', 'raftpad.log'), 'utf8');
  // Any problem with a code cache is logged before the member reports that it is running.
  await expect.poll(log).toMatch(/member \S+ is running/);
  expect((await log()).match(/.*code cache.*/g)).toBeNull();
});

it('the packaged app ignores the development server, and keeps its strict content security policy', async () => {
  const server = await countingServer();
  vi.stubEnv('RAFTPAD_DEV_PORT', new URL(server.remote).port);
  onTestFinished(() => void vi.unstubAllEnvs());
  const app = await desktop.start('Production', '--no-mdns');
  const policy = (await app.page.reload())?.headers()['content-security-policy'];
  expect(policy).toContain("default-src 'none'");
  expect(policy).not.toContain('connect-src');
  expect(server.connections()).toBe(0);
});

it('the packaged app contains no development code', async () => {
  const resources = process.platform === 'darwin' ? '../Resources' : 'resources';
  const archive = await readFile(join(dirname(process.env['RAFTPAD_EXECUTABLE']!), resources, 'app.asar'));
  const traces = ['RAFTPAD_DEV_', '.dev-main', 'restart-members', '@vite/client'];
  expect(traces.filter((trace) => archive.includes(trace))).toEqual([]);
});
