import { lstatSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { MirrorLine } from '../../api/contract.ts';
import { temporaryPathIn } from '../../storage/files/temporary-names.ts';
import { isIoError } from '../../storage/errors.ts';
import { logger } from '../../system/logger.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import { messageOf } from '../../rpc/errors.ts';
import { fileError } from '../../rpc/file-errors.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import { MirrorFiles } from './mirror-files.ts';
import { MirrorLedger } from './mirror-ledger.ts';
import { claimFolder } from './mirror-marker.ts';
import { MirrorWriter, retryMs } from './mirror-writer.ts';
import { requireOutsideDataDirectory, writeUserFile } from '../shared/user-files.ts';

/** The time limit for the final write, so that a slow network drive cannot stop the app from closing. */
const lastWriteLimitMs = 500;

/**
 * The mirror keeps a one-way copy of the notes as Markdown files in a folder of the user's choice. This class turns it
 * on and off, and resumes it whenever the cluster is reopened. `MirrorWriter` follows the changes, and `MirrorLedger`
 * records what was written, so that files edited by other programs are never overwritten.
 */
export class Mirror {
  readonly #dataDirectory: string;
  readonly #ledgerPath: string;
  readonly #lifecycle: Lifecycle;
  readonly #switches = new SerialQueue();
  #ledger: MirrorLedger | null = null;
  #writer: MirrorWriter | null = null;
  #retryTimer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(dataDirectory: string, lifecycle: Lifecycle, events: Pick<MemberEvents, 'binChanged'>) {
    this.#dataDirectory = dataDirectory;
    this.#ledgerPath = join(dataDirectory, 'mirror');
    this.#lifecycle = lifecycle;
    lifecycle.current.entered.listen(() => this.#resume());
    lifecycle.current.left.listen(() => this.#resume());
    events.binChanged.listen(() => this.#writer?.binChanged());
  }

  /** Replaces an earlier mirror. Resolves before the files are written. Throws ApiError. */
  async start(folder: string, untitled: string): Promise<void> {
    const { id: clusterId, parts } = this.#lifecycle.requireNotes();
    // Check for space first, or the ledger could block on a full disk after the previous mirror had been stopped.
    await this.#lifecycle.requireRoom();
    try {
      const probe = temporaryPathIn(folder);
      await requireOutsideDataDirectory(this.#dataDirectory, probe);
      await this.#switches.run(() => this.#openLedger());
      const folderId = await this.#claim(folder, parts.consensus.status().self);
      await writeUserFile(probe, '');
      await rm(probe, { force: true });
      await this.#switch(async () => {
        // If a ledger exists but is not open, it must be corrupt.
        if (this.#ledger === null) await rm(this.#ledgerPath, { recursive: true, force: true });
        this.#ledger ??= await MirrorLedger.open(this.#ledgerPath);
        await this.#ledger.configure({ folder, folderId, clusterId, untitled, isOn: true });
      });
    } catch (error) {
      throw fileError(error, 'file-unwritable');
    }
  }

  /** Turns the mirror off, leaving its files in place. */
  stop(): Promise<void> {
    return this.#switch(async () => {
      await this.#openLedger();
      const settings = this.#ledger?.settings ?? null;
      if (settings !== null) await this.#ledger?.configure({ ...settings, isOn: false });
      await this.#ledger?.compact();
    });
  }

  /** Compares and updates all files. Resolves to null if the mirror is off. */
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

  async #claim(folder: string, self: string): Promise<string> {
    const ledger = this.#ledger;
    if (ledger?.settings?.folder === folder) await new MirrorFiles(ledger.settings, ledger).restoreMarker();
    return await claimFolder(folder, self, ledger);
  }

  #resume(): void {
    clearTimeout(this.#retryTimer);
    this.#switch(() => this.#openLedger()).catch((error: unknown) => {
      if (this.#retryTimer === undefined) logger.warn(`the mirror is paused: ${messageOf(error)}`);
      this.#retryTimer = setTimeout(() => this.#resume(), retryMs).unref();
    });
  }

  /** Leaves a missing or damaged ledger closed. Throws ApiError after an I/O error. */
  async #openLedger(): Promise<void> {
    if (this.#ledger !== null) return;
    try {
      // Synchronous, because a member in virtual time cannot wait for real I/O.
      if (lstatSync(this.#ledgerPath, { throwIfNoEntry: false }) === undefined) return;
      this.#ledger = await MirrorLedger.open(this.#ledgerPath);
    } catch (error) {
      if (isIoError(error)) throw fileError(error, 'file-unreadable');
      logger.warn(`the mirror is off. Its files were kept. Choose an empty folder: ${messageOf(error)}`);
    }
  }

  /** Pauses the writer while `change` modifies the ledger. */
  #switch(change: () => Promise<void>): Promise<void> {
    return this.#switches.run(async () => {
      if (this.#isClosed) return;
      await this.#writer?.stop();
      this.#writer = null;
      // If the change fails, the previous mirror resumes.
      await change().finally(() => this.#startWriter());
    });
  }

  #startWriter(): void {
    const lifecycle = this.#lifecycle;
    const { cluster } = lifecycle;
    const ledger = this.#ledger;
    if (ledger?.settings?.isOn === true && cluster?.id === ledger.settings.clusterId)
      this.#writer = new MirrorWriter({ cluster, lifecycle, ledger, settings: ledger.settings });
  }
}
