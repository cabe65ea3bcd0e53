/** A working day of encrypted automatic backups, beside restic on a Markdown folder with the same notes and changes. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { backupKey } from '../../support/backup-keys.ts';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { longestBlockMs } from '../aged/meters.ts';
import type { BenchResults } from '../bench-results.ts';
import type { Inputs } from './inputs.ts';
import { edit, longNoteId, probed, shortNoteId, startWithNotebook, textOf, timeoutMs } from './trial.ts';
import { WrittenBytes } from './written-bytes.ts';

/** Makes 500 MB at ten times the usual size. */
const usualPhotoCount = 20;
const photoBytes = 2.5e6;
/** Eight hours, with a backup every ten minutes. In each interval, someone types a sentence into each of three notes. */
const backupsPerDay = 48;
const notesPerBackup = 3;
const wordsPerSentence = 20;

export async function backupDay(inputs: Inputs): Promise<BenchResults> {
  const laptops = new Laptops();
  try {
    return await playDay(laptops, inputs);
  } finally {
    await laptops.close();
  }
}

async function playDay(laptops: Laptops, inputs: Inputs): Promise<BenchResults> {
  const folder = await laptops.folder();
  const desk = await laptops.folder();
  const restic = await Restic.create(desk);
  const { member: filled, count } = await startWithNotebook(laptops, inputs);
  const photos = await addPhotos(filled, inputs, restic.source);
  const notes = [longNoteId, ...Array.from({ length: count - 1 }, (_, number) => shortNoteId(number))];
  for (const note of notes) await restic.copyNote(filled, note);
  await filled.end('SIGTERM');
  const backupKeyFile = join(desk, 'key.txt');
  await writeFile(backupKeyFile, backupKey);
  const options = { ...filled.options, backupFolder: folder, backupKeyFile };
  let member = await laptops.startIn(filled.dataDirectory, options);
  const written = new WrittenBytes(folder);
  let blockMs = 0;
  const backUp = async (): Promise<{ raftpad: number; restic: number }> => {
    const run = async (): Promise<void> => assert.equal((await member.call('backup.now', {})).failure, null);
    blockMs = Math.max(blockMs, await longestBlockMs([member], run));
    return { raftpad: await written.sinceLast(), restic: await restic.backUp() };
  };
  await member.call('notes.list', { linearizable: true, timeoutMs });
  const first = await backUp();

  // After a restart, all the text is written again, as on a new day.
  await member.end('SIGTERM');
  member = await laptops.startIn(filled.dataDirectory, options);
  await member.call('notes.list', { linearizable: true, timeoutMs });
  const day = { raftpad: 0, restic: 0 };
  let note = longNoteId;
  for (let backup = 0; backup < backupsPerDay; backup += 1) {
    for (let number = 0; number < notesPerBackup; number += 1) {
      note = notes[inputs.random.below(notes.length)]!;
      await typeSentence(member, note, inputs);
      await restic.copyNote(member, note);
    }
    const bytes = await backUp();
    day.raftpad += bytes.raftpad;
    day.restic += bytes.restic;
  }

  const fresh = await laptops.start(probed('Bo'));
  await fresh.call('backup.unlock', { key: backupKey });
  const [latest] = (await fresh.call('backup.scan', { path: folder })).backups;
  assert.deepEqual([latest!.notes, latest!.files], [count, photos]);
  assert.deepEqual((await fresh.call('backup.restore', { path: join(folder, latest!.file) })).missing, []);
  assert.equal(await textOf(fresh, note), await textOf(member, note));
  return {
    'first.raftpadMB': first.raftpad / 1e6,
    'first.resticMB': first.restic / 1e6,
    'day.raftpadMB': day.raftpad / 1e6,
    'day.resticMB': day.restic / 1e6,
    'day.ratio': day.raftpad / day.restic,
    longestBlockMs: blockMs,
  };
}

/** Random bytes compress no better than photos. Returns their number. */
async function addPhotos(member: MemberProcess, { scale }: Inputs, folder: string): Promise<number> {
  await mkdir(join(folder, 'attachments'));
  for (let number = 0; number < usualPhotoCount * scale; number += 1) {
    const path = join(folder, 'attachments', `${number}.heic`);
    await writeFile(path, randomBytes(photoBytes));
    const { name } = await member.call('files.add', { path });
    await edit(member, shortNoteId(number), [{ from: 0, to: 0, insert: `[Photo](attachments/${name})\n` }]);
  }
  return usualPhotoCount * scale;
}

/** Types word by word at the end of a random line. */
async function typeSentence(member: MemberProcess, note: string, { prose, random }: Inputs): Promise<void> {
  const text = await textOf(member, note);
  let at = `${text}\n`.indexOf('\n', random.below(text.length));
  for (const word of prose.words(wordsPerSentence).split(' ')) {
    await edit(member, note, [{ from: at, to: at, insert: ` ${word}` }]);
    at += word.length + 1;
  }
}

/** A restic repository with its default settings. It gets only the current text, without the history. */
class Restic {
  readonly source: string;
  readonly #desk: string;
  readonly #written: WrittenBytes;

  /** Rejects if `restic` is not on the `PATH`. */
  static async create(desk: string): Promise<Restic> {
    const restic = new Restic(desk);
    await mkdir(restic.source);
    await restic.#run('init');
    return restic;
  }

  private constructor(desk: string) {
    this.#desk = desk;
    this.source = join(desk, 'notes');
    this.#written = new WrittenBytes(join(desk, 'repository'));
  }

  async copyNote(member: MemberProcess, note: string): Promise<void> {
    const { title, text } = await member.call('notes.read', { note });
    await writeFile(join(this.source, `${title}.md`), text);
  }

  /** Returns the bytes written. */
  async backUp(): Promise<number> {
    await this.#run('backup', '--quiet', 'notes');
    return await this.#written.sinceLast();
  }

  async #run(...args: string[]): Promise<void> {
    const env = { ...process.env, RESTIC_PASSWORD: 'benchmark' };
    await promisify(execFile)('restic', ['--repo', 'repository', '--cache-dir', 'cache', ...args], {
      cwd: this.#desk,
      env,
    });
  }
}
