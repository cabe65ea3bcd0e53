import { existsSync } from 'node:fs';
import { constants, mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { z } from 'zod';
import type { Warn } from '../system/warn.ts';
import { crc32c } from './files/crc32c.ts';
import type { DataDirectory } from './data-directory.ts';
import { writeFileDurably } from './files/durable-file.ts';
import { sealPath } from './log/segment-list.ts';
import { readSeal } from './log/log-seal.ts';
import { memberAddresses } from './identity/member-file.ts';
import type { MemberAddress } from './types.ts';
import { isIoError } from './errors.ts';

/** Returns Raftpad's per-user state directory. `XDG_STATE_HOME` is honoured on every platform. */
export function defaultStateDirectory(
  environment: NodeJS.ProcessEnv = process.env,
  platform: NodeJS.Platform = process.platform,
): string {
  const { XDG_STATE_HOME: stateHome = '', LOCALAPPDATA: localData = '' } = environment;
  // The XDG specification tells apps to ignore relative paths.
  if (isAbsolute(stateHome)) return join(stateHome, 'raftpad');
  // Not in the app's own folder: a user who restores that folder must not restore this directory too.
  if (platform === 'darwin') return join(homedir(), 'Library', 'Application Support', 'Raftpad State');
  if (platform === 'win32' && localData !== '') return join(localData, 'Raftpad State');
  return join(homedir(), '.local', 'state', 'raftpad');
}

/**
 * Detects that an older copy of the data directory was restored: such a member could vote twice in a term or reuse
 * command numbers. Each member has an entry in the system's state directory, which is not part of a copy. The data
 * directory is always written first, so after a crash the entry may be older than it, never newer.
 */
export class Witness {
  readonly #path: string;
  readonly #directory: string;
  readonly #seals: SealCounters;
  readonly #warn: Warn;
  #entry: WitnessEntry | null;
  #hasFailed = false;

  /** Detects nothing without an accessible state directory. Throws I/O errors for files that exist but cannot be read. */
  static async open(
    stateDirectory: string,
    member: string,
    { path: dataDirectory, logPath, files }: Pick<DataDirectory, 'path' | 'logPath' | 'files'>,
    warn: Warn,
  ): Promise<Witness> {
    const path = join(stateDirectory, `${member}.json`);
    await mkdir(stateDirectory, { recursive: true, mode: 0o700 })
      .then(() => deleteOldEntries(stateDirectory))
      .catch(() => undefined);
    const seal = await readSeal(sealPath(logPath), files).catch((error: unknown) => {
      if (isIoError(error)) throw error;
      return null; // opening the log reports a missing or damaged seal
    });
    const sealsPath = join(stateDirectory, `${member}.log`);
    const seals = { path: sealsPath, inLog: seal?.counter ?? null, saved: await readSealCounter(sealsPath) };
    return new Witness(path, dataDirectory, await readEntry(path), seals, warn);
  }

  private constructor(path: string, directory: string, entry: WitnessEntry | null, seals: SealCounters, warn: Warn) {
    this.#warn = warn;
    this.#seals = seals;
    this.#path = path;
    this.#directory = directory;
    this.#entry = entry;
  }

  /**
   * Detects a copy on the same machine: the folder in which this member last ran is a different one, and still exists.
   *
   * @param isSameMember whether that folder still belongs to this member
   */
  async isCopy(isSameMember: (directory: string) => Promise<boolean>): Promise<boolean> {
    const other = this.#entry?.directory ?? this.#directory;
    if (other === this.#directory) return false;
    try {
      const [here, there] = await Promise.all([this.#directory, other].map((each) => stat(each, { bigint: true })));
      if (here?.ino === there?.ino && here?.dev === there?.dev) return false; // a link to the same directory
      return await isSameMember(other);
    } catch {
      return false; // the directory was moved, not copied
    }
  }

  /** Returns the saved entry if the folder, whose counter is `session`, is an older copy. Otherwise returns null. */
  laterThan(session: number): WitnessEntry | null {
    const entry = this.#entry;
    return entry !== null && (entry.session > session || this.#isLogOlder(session)) ? entry : null;
  }

  /**
   * Saves the log's seal counter, because the startup counter alone cannot detect a copy made while the member was
   * running. The file is not synced, to save I/O, so the counter may be too low after a power cut.
   */
  async saveSealCounter(session: number, counter: number): Promise<void> {
    // Every line has the same length, so the file needs no truncation. That would make the file system flush it.
    const line = `${session} ${String(counter).padStart(32 - String(session).length, '0')}\n`;
    await writeFile(this.#seals.path, line, { flag: constants.O_WRONLY | constants.O_CREAT }).catch(() => undefined);
  }

  #isLogOlder(session: number): boolean {
    const { inLog, saved } = this.#seals;
    return saved !== null && inLog !== null && saved.session === session && inLog < saved.counter;
  }

  /** Saves the entry. Call this after the folder's own counter is durable. */
  async save(session: number, cluster: WitnessedCluster | null = null): Promise<void> {
    const entry = entrySchema.parse({ session, directory: this.#directory, cluster });
    if (JSON.stringify(entry) === JSON.stringify(this.#entry)) return;
    try {
      await writeFileDurably(this.#path, Buffer.from(JSON.stringify({ ...entry, checksum: checksumOf(entry) })));
      this.#entry = entry;
    } catch (error) {
      if (!this.#hasFailed) {
        const reason = error instanceof Error ? error.message : String(error);
        this.#warn(`restored data directories cannot be detected: ${reason}`);
      }
      this.#hasFailed = true;
    }
  }
}

/** What a restored member needs to know to ask for a repair. */
export interface WitnessedCluster {
  readonly id: string;
  readonly members: readonly MemberAddress[];
  readonly voters: readonly string[];
  readonly epoch: number | undefined;
  readonly hasObservers?: boolean;
}

const entrySchema = z.strictObject({
  /** The startup counter (`MemberFile.session`). */
  session: z.int().min(1),
  /** The path of the data directory. */
  directory: z.string(),
  cluster: z
    .strictObject({
      id: z.string(),
      members: memberAddresses,
      voters: z.array(z.string()),
      epoch: z.int().min(0).optional(),
      hasObservers: z.literal(true).optional(),
    })
    .nullable(),
});
export type WitnessEntry = z.infer<typeof entrySchema>;
const storedEntrySchema = entrySchema.extend({ checksum: z.int() });

/** Returns an empty string if the file is missing, or if this account cannot enter the state directory. */
async function readStateFile(path: string): Promise<string> {
  return existsSync(path) ? await readFile(path, 'utf8') : '';
}

async function readEntry(path: string): Promise<WitnessEntry | null> {
  const text = await readStateFile(path);
  try {
    const { checksum, ...entry } = storedEntrySchema.parse(JSON.parse(text));
    return checksum === checksumOf(entry) ? entry : null;
  } catch {
    return null;
  }
}

function checksumOf(entry: WitnessEntry): number {
  return crc32c(Buffer.from(JSON.stringify(entrySchema.parse(entry))));
}

interface SealCounters {
  readonly path: string;
  /** The counter found in the log at startup. */
  readonly inLog: number | null;
  /** The counter in the state directory. */
  readonly saved: { readonly session: number; readonly counter: number } | null;
}

async function readSealCounter(path: string): Promise<SealCounters['saved']> {
  const text = await readStateFile(path);
  const [, session, counter] = /^(\d+) (\d+)\n$/.exec(text) ?? [];
  return counter === undefined ? null : { session: Number(session), counter: Number(counter) };
}

/** Two for each member. Files do not expire by age, because one wrong date would then delete those of all members. */
const maxStateFiles = 2_000;

async function deleteOldEntries(stateDirectory: string): Promise<void> {
  const paths = (await readdir(stateDirectory)).map((name) => join(stateDirectory, name));
  if (paths.length <= maxStateFiles) return;
  const files = await Promise.all(paths.map(async (path) => ({ path, atMs: (await stat(path)).mtimeMs })));
  for (const { path } of files.sort((a, b) => b.atMs - a.atMs).slice(maxStateFiles / 2)) await rm(path);
}
