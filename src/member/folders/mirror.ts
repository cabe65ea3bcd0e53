import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { MirrorLine } from '../../api/contract.ts';
import { errorCode } from '../../storage/errors.ts';
import { messageOf } from '../errors.ts';
import type { Lifecycle } from '../lifecycle/lifecycle.ts';
import { SerialQueue } from '../shared/serial-queue.ts';
import { fileError } from '../snapshots/save-backup.ts';
import { MirrorLedger } from './mirror-ledger.ts';
import { MirrorWriter } from './mirror-writer.ts';
import { readUserFile, requireOutside, temporaryIn, writeUserFile } from './user-files.ts';

/** A slow network disk must not keep the app from closing. */
const lastWriteLimitMs = 500;
const idFileName = '.raftpad-mirror';
const maxIdBytes = 100;

/** Turns the mirror on and off, and continues it whenever this laptop enters its cluster again. */
export class Mirror {
  readonly #dataDirectory: string;
  readonly #ledgerPath: string;
  readonly #lifecycle: Lifecycle;
  readonly #switches = new SerialQueue();
  #ledger: MirrorLedger | null = null;
  #writer: MirrorWriter | null = null;
  #isClosed = false;

  constructor(dataDirectory: string, lifecycle: Lifecycle) {
    this.#dataDirectory = dataDirectory;
    this.#ledgerPath = join(dataDirectory, 'mirror');
    this.#lifecycle = lifecycle;
    lifecycle.current.entered.listen(() => this.#resume());
    lifecycle.current.left.listen(() => this.#resume());
  }

  /** Replaces an earlier mirror. Resolves before the files are written. Throws ApiError. */
  async start(folder: string, untitled: string): Promise<void> {
    const { id: clusterId } = this.#lifecycle.requireNotes();
    try {
      const probe = temporaryIn(folder);
      await requireOutside(this.#dataDirectory, probe);
      await writeUserFile(probe, '');
      await rm(probe);
      const settings = this.#ledger?.settings;
      const folderId = await identify(folder, settings?.folder === folder ? settings.folderId : randomUUID());
      await this.#switch(async () => {
        // Only a damaged ledger exists without being open.
        if (this.#ledger === null) await rm(this.#ledgerPath, { recursive: true, force: true });
        this.#ledger ??= await MirrorLedger.open(this.#ledgerPath);
        await this.#ledger.configure({ folder, folderId, clusterId, untitled, isOn: true });
      });
    } catch (error) {
      throw fileError(error, 'file-unwritable');
    }
  }

  /** The files stay. */
  stop(): Promise<void> {
    return this.#switch(async () => {
      const settings = this.#ledger?.settings ?? null;
      if (settings !== null) await this.#ledger?.configure({ ...settings, isOn: false });
    });
  }

  /** Resolves when all files are compared and updated. Null: the mirror is off. */
  async check(): Promise<MirrorLine | null> {
    await this.#switches.idle();
    const writer = this.#writer;
    const line = (await writer?.check()) ?? null;
    return writer === this.#writer ? line : await this.check();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const written = this.#switches.run(async () => await this.#writer?.flush());
    await Promise.race([written, delay(lastWriteLimitMs, null, { ref: false })]);
    void this.#writer?.stop();
    await this.#ledger?.close();
  }

  #resume(): void {
    this.#switch(async () => {
      if (existsSync(this.#ledgerPath)) this.#ledger ??= await MirrorLedger.open(this.#ledgerPath);
    }).catch((error: unknown) => {
      console.error(`raftpad: the mirror is off. Its files stay. Choose its folder again: ${messageOf(error)}`);
    });
  }

  /** Changes the ledger while no writer uses it. */
  #switch(change: () => Promise<void>): Promise<void> {
    return this.#switches.run(async () => {
      if (this.#isClosed) return;
      await this.#writer?.stop();
      this.#writer = null;
      await change();
      const lifecycle = this.#lifecycle;
      const { cluster } = lifecycle;
      const ledger = this.#ledger;
      if (ledger?.settings?.isOn === true && cluster?.id === ledger.settings.clusterId)
        this.#writer = new MirrorWriter({ cluster, lifecycle, ledger, settings: ledger.settings });
    });
  }
}

/**
 * Returns the ID in a folder, or stores `newId` in it. The path cannot identify a folder that was moved. The texts cannot
 * either, because the originals of imported notes have the same.
 */
async function identify(folder: string, newId: string): Promise<string> {
  const path = join(folder, idFileName);
  const found = await readUserFile(path, maxIdBytes).catch((error: unknown) => {
    if (errorCode(error) !== 'ENOENT') throw error;
    return null;
  });
  if (found === null) await writeUserFile(path, `${newId}\n`);
  return found?.toString().trim() ?? newId;
}
