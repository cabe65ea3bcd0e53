import assert from 'node:assert/strict';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { attachmentMarkdown, attachmentsIn, isAttachmentName } from '../../../src/api/attachments/attachments.ts';
import { everyoneVotes, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { waitUntilIdle } from '../aged/meters.ts';
import { median, quantile, type BenchResults } from '../bench-results.ts';
import { pidOf, sleep, time } from '../usage.ts';
import { startMeter, timeoutMs, until, type Contender } from './contender.ts';
import type { Vault } from './vault.ts';
import { wifiHost } from './wifi.ts';

const keystrokePauseSeconds = 0.2;
const idleKeystrokes = 15;

/** Electron lacks Node's native ChaCha20, so an app encrypts more slowly than an always-on computer. */
export const runtimes = ['electron', 'node'] as const;
export type Runtime = (typeof runtimes)[number];

const onElectron = ['sh', '-c', 'shift; ELECTRON_RUN_AS_NODE=1 exec "$RAFTPAD_EXECUTABLE" "$@"', 'sh'];

/** Two headless members. */
export class RaftpadContender implements Contender {
  readonly #laptops = new Laptops();
  readonly #checkout: string | null;
  readonly #runtime: Runtime;

  /** @param checkout another version's built checkout, or null for this one */
  constructor(checkout: string | null, runtime: Runtime) {
    this.#runtime = runtime;
    this.#checkout = checkout;
  }

  async hostVault(vault: Vault): Promise<() => Promise<BenchResults>> {
    const ana = await this.#start('Ana');
    await ana.call('create', { clusterName: 'Camp' });
    const { imported } = await ana.call('notes.import', { path: vault.folder, committed: true, timeoutMs });
    assert.equal(imported.length, vault.noteCount);
    return async () => {
      const bo = await this.#start('Bo');
      await waitUntilIdle(ana);
      const figures = await joinVault(ana, bo, vault);
      await bo.call('leave', { timeoutMs });
      await bo.end('SIGKILL');
      await rm(bo.dataDirectory, { recursive: true });
      return figures;
    };
  }

  async pair(): Promise<(photo: Buffer) => Promise<BenchResults>> {
    const ana = await this.#start('Ana');
    const bo = await this.#start('Bo');
    await ana.call('create', { clusterName: 'Camp' });
    await bo.call('joinByInvite', { link: (await ana.call('createInvite', {})).link });
    await everyoneVotes([ana, bo]);
    const { note } = await ana.call('notes.create', { title: 'Site', timeoutMs });
    const path = join(await this.#laptops.folder(), 'photo.png');
    return async (photo) => {
      await writeFile(path, photo);
      const readMeter = startMeter(pidOf(ana), pidOf(bo));
      const { name } = await ana.call('images.add', { path });
      await ana.call('notes.append', { note, text: attachmentMarkdown(name, 'photo') });
      await until(() => existsSync(join(attachmentsOf(bo), name)), 5);
      return readMeter(photo.length);
    };
  }

  stop(): Promise<void> {
    return this.#laptops.close();
  }

  #start(name: string): Promise<MemberProcess> {
    const within = this.#runtime === 'electron' ? onElectron : [];
    const version = this.#checkout === null ? {} : { bundle: join(this.#checkout, 'out/member.cjs') };
    return this.#laptops.start({ name, listen: `${wifiHost}:0`, within, ...version });
  }
}

/** Bo joins, opens the note with the last photo as soon as he has every note, and types until he has every photo. */
async function joinVault(ana: MemberProcess, bo: MemberProcess, vault: Vault): Promise<BenchResults> {
  const { notes } = await ana.call('notes.list', {});
  const { note } = notes.find(({ title }) => title === vault.illustrated.at(-1))!;
  const [shownPhoto] = attachmentsIn((await ana.call('notes.read', { note })).text);
  const { link } = await ana.call('createInvite', {});
  const { term } = (await ana.now()).cluster!;

  const readMeter = startMeter(pidOf(ana), pidOf(bo));
  const textMs = await time(async () => {
    await bo.call('joinByInvite', { link });
    await bo.until('he is in', ({ phase }) => phase.type === 'member', timeoutMs);
    await bo.call('notes.read', { note, linearizable: true, timeoutMs });
  });
  await bo.call('notes.open', { note });
  const hasAll = (): boolean => storedCount(bo) === vault.illustrated.length;
  const [openPhotoMs, whole, busyMs, linkBytesPerMs] = await Promise.all([
    time(() => until(() => existsSync(join(attachmentsOf(bo), shownPhoto!)), 10)),
    until(hasAll, 50).then(() => readMeter(vault.photoBytes)),
    typeUntil(bo, note, hasAll),
    photoThroughput(bo, hasAll),
  ]);
  const idleMs = await typeUntil(bo, note, (count) => count === idleKeystrokes);
  assert.equal((await bo.call('notes.list', {})).notes.length, vault.noteCount);
  return {
    ...whole,
    textSeconds: textMs / 1e3,
    openPhotoSeconds: openPhotoMs / 1e3,
    photosMbit: (linkBytesPerMs * 8) / 1e3,
    commitP95Ms: quantile(busyMs, 0.95),
    commitDelayP95Ms: quantile(busyMs, 0.95) - median(idleMs),
    elections: (await ana.now()).cluster!.term - term,
  };
}

/** Returns the bytes of photos stored per millisecond, from the first one to the last. */
async function photoThroughput(member: MemberProcess, hasAll: () => boolean): Promise<number> {
  await until(() => storedCount(member) > 0, 10);
  const before = storedBytes(member);
  const tookMs = await time(() => until(hasAll, 50));
  return (storedBytes(member) - before) / tookMs;
}

/** Returns the commit latency of each keystroke. */
async function typeUntil(member: MemberProcess, note: string, isDone: (count: number) => boolean): Promise<number[]> {
  const latenciesMs: number[] = [];
  const splices = [{ from: 0, to: 0, insert: 'x' }];
  do {
    latenciesMs.push(await time(() => member.call('notes.edit', { note, splices, committed: true, timeoutMs })));
    await sleep(keystrokePauseSeconds);
  } while (!isDone(latenciesMs.length));
  return latenciesMs;
}

const attachmentsOf = ({ dataDirectory }: MemberProcess): string => join(dataDirectory, 'attachments');

function storedPaths(member: MemberProcess): string[] {
  const folder = attachmentsOf(member);
  return existsSync(folder)
    ? readdirSync(folder).flatMap((name) => (isAttachmentName(name) ? join(folder, name) : []))
    : [];
}

const storedCount = (member: MemberProcess): number => storedPaths(member).length;
const storedBytes = (member: MemberProcess): number =>
  storedPaths(member).reduce((sum, path) => sum + statSync(path).size, 0);
