/**
 * `npm run record-release -- RELEASE`: builds a release from git, and fills its folder in `fixtures/` with files that
 * the release writes itself. Add the release to `support/release-names.ts` first, and record it only once.
 */
import { existsSync, globSync } from 'node:fs';
import { cp, mkdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { run, runScript, ScriptError } from '../../build/project.ts';
import type * as SettingsModule from '../../electron/settings.ts';
import type * as RecordingFileModule from '../../renderer/screens/raft/replay/recording-file.ts';
import type * as RecordingModule from '../../renderer/screens/raft/replay/recording.ts';
import type { TraceLine } from '../../src/api/cluster/trace.ts';
import type * as MemberFileModule from '../../src/storage/identity/member-file.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { writeNote } from '../support/members/notes.ts';
import { recordConversation } from './conversation.ts';
import { buildRelease } from './support/build-release.ts';
import { fixturePath } from './support/fixtures.ts';
import { recordImports } from './support/import-samples.ts';
import { releaseNames } from './support/release-names.ts';
import { runSoloScenario, runGroupScenario } from './support/scenarios.ts';

await runScript(async () => {
  const [release, ...rest] = process.argv.slice(2);
  if (release === undefined || !releaseNames.includes(release) || rest.length > 0)
    throw new ScriptError('Usage: npm run record-release -- RELEASE (a name from support/release-names.ts)');
  const checkout = await buildRelease(release);
  const folder = fixturePath(release);
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder);
  await recordLogs(checkout, folder);
  await recordFiles(checkout, folder);
  await recordConversation(checkout, folder);
  console.log(`Created ${folder}`);
  return 0;
});

/** Uses the release's own code to write and fingerprint logs. Releases that predate drafts cannot play the stories. */
async function recordLogs(checkout: string, folder: string): Promise<void> {
  if (!existsSync(join(checkout, 'src', 'notes', 'stamps'))) return;
  const copy = join(checkout, 'test', 'compatibility', 'support', 'logs');
  await cp(join(import.meta.dirname, 'support', 'logs'), copy, { recursive: true });
  if ((await run(process.execPath, [join(copy, 'record-logs.ts'), join(folder, 'logs')])) !== 0)
    throw new ScriptError('The release could not record its logs. Record it with the scripts of its own time.');
}

async function recordFiles(checkout: string, folder: string): Promise<void> {
  const bundle = join(checkout, 'out', 'member.cjs');
  const laptops = new Laptops();
  try {
    let recording: object | undefined;
    const { stopped, backup } = await runSoloScenario(laptops, bundle, folder);
    const group = await runGroupScenario(laptops, bundle, async (member) => {
      recording = await saveRecording(checkout, member, join(folder, 'recording.raftrec'));
    });
    await recordImports(laptops, bundle, folder);
    const expected: Record<string, unknown> = { backup, recording, settings: await saveSettings(checkout, folder) };
    for (const { name, directory, content } of [stopped, ...group]) {
      await copyDataDirectory(checkout, directory, join(folder, name));
      expected[name] = content;
    }
    await writeFile(join(folder, 'expected.json'), `${JSON.stringify(expected, null, 1)}\n`);
  } finally {
    await laptops.close();
  }
}

/** Copies a data directory, omitting anything specific to this machine and the log's preallocated zeros. */
async function copyDataDirectory(checkout: string, from: string, to: string): Promise<void> {
  await cp(from, to, { recursive: true, filter: (path) => !/^(lock|control\.)/.test(basename(path)) });
  for (const segment of globSync('**/*.log', { cwd: to })) {
    const bytes = await readFile(join(to, segment));
    let { length } = bytes;
    while (bytes[length - 1] === 0) length -= 1;
    await truncate(join(to, segment), Math.min(bytes.length, Math.ceil(length / 512) * 512));
  }
  // Remove this machine's ID, or every other machine would treat the directory as a copy.
  const storage = await moduleOf<typeof MemberFileModule>(checkout, 'src/storage/identity/member-file.ts');
  const file = await storage?.readMemberFile(join(to, 'member.json'));
  if (file) await storage?.writeMemberFile(join(to, 'member.json'), { ...file, machine: undefined });
}

async function saveSettings(checkout: string, folder: string): Promise<object | undefined> {
  const settings = await moduleOf<typeof SettingsModule>(checkout, 'electron/settings.ts');
  const changes = {
    language: 'zh-CN',
    colorScheme: 'dark',
    words: 'raft',
    keepRunning: true,
    checkForUpdates: false,
  } as const;
  return settings && new settings.SettingsStore(join(folder, 'settings.json'), () => []).change(changes);
}

/** Records an election and a new note. Returns what the release reads from the file. */
async function saveRecording(checkout: string, member: MemberProcess, path: string): Promise<object | undefined> {
  // The folder was called `live` up to 0.9.
  const [replay = ''] = globSync('renderer/screens/{raft,live}/replay', { cwd: checkout });
  const model = await moduleOf<typeof RecordingModule>(checkout, join(replay, 'recording.ts'));
  const file = await moduleOf<typeof RecordingFileModule>(checkout, join(replay, 'recording-file.ts'));
  if (model === undefined || file === undefined) return undefined;
  const members = member.status.cluster?.members ?? [];
  const recording = new model.Recording(members.map(({ member: id, name }) => [id, name]));
  const hasLine = (holds: (line: TraceLine) => boolean): Promise<void> =>
    new Promise((resolve) => member.client.on('trace', ({ lines }) => lines.some(holds) && resolve()));
  member.client.on('trace', (batch) => recording.add(batch));
  const watching = members.map(({ member: id }) => hasLine((line) => line.member === id));
  await member.call('subscribe', { topics: ['status', 'notice', 'trace'] });
  await Promise.all(watching);
  const { commitIndex = 0 } = (await member.now()).cluster ?? {};
  const committed = hasLine(({ event }) => event.type === 'committed' && event.index > commitIndex + 1);
  await member.call('handOver', {});
  await writeNote(member, 'Recorded');
  await committed;
  const bytes = await file.encodeRecording({ recording, endMs: Date.now() });
  await writeFile(path, new Uint8Array(bytes));
  const { recording: read, endMs } = await file.decodeRecording(bytes);
  return { endMs, laptops: [...read.names], lines: read.replay.lines };
}

/** Imports one of the release's source files, or returns undefined if it has no such file. */
async function moduleOf<Module>(checkout: string, file: string): Promise<Module | undefined> {
  const path = join(checkout, file);
  return existsSync(path) ? ((await import(pathToFileURL(path).href)) as Module) : undefined;
}
