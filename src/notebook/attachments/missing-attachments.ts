import { messageOf } from '../../rpc/errors.ts';
import type { Clock } from '../../system/clock.ts';
import { logger } from '../../system/logger.ts';
import type { AttachmentStore } from './attachment-store.ts';
import type { AttachmentFetcher } from './attachment-fetcher.ts';
import type { AttachmentHolders } from './attachment-holders.ts';
import type { AttachmentUsage } from './attachment-usage.ts';

const textDelayMs = 20;
/** A new attachment is announced just before its edit arrives, so this delay usually avoids scanning all revisions. */
const historyDelayMs = 3_000;

/**
 * Decides which attachments to download: those that another member holds and that are in use. Downloading unused ones would
 * bring back every attachment that this laptop has deleted. No notes are scanned unless an announced attachment is missing.
 */
export class MissingAttachments {
  readonly #store: AttachmentStore;
  readonly #holders: AttachmentHolders;
  readonly #fetcher: AttachmentFetcher;
  /** Missing attachments without a known reference. */
  readonly #candidates = new Set<string>();
  readonly #scans: readonly DelayedScan[];

  constructor(
    clock: Clock,
    store: AttachmentStore,
    holders: AttachmentHolders,
    usage: AttachmentUsage,
    fetcher: AttachmentFetcher,
  ) {
    this.#store = store;
    this.#holders = holders;
    this.#fetcher = fetcher;
    this.#scans = [
      new DelayedScan(clock, textDelayMs, async () => this.#fetch(await usage.shown(this.#candidates))),
      new DelayedScan(clock, historyDelayMs, async () => this.#fetch(await usage.used(this.#candidates))),
    ];
    for (const source of [store, holders]) source.changed.listen((name) => this.#imageChanged(name));
  }

  stop(): void {
    this.#candidates.clear();
  }

  notesChanged(): void {
    if (this.#candidates.size > 0) for (const scan of this.#scans) scan.ask();
  }

  #imageChanged(name: string): void {
    const { wanted } = this.#fetcher;
    if (this.#store.get(name) !== undefined || this.#holders.anyOffer(name) === undefined) {
      this.#candidates.delete(name);
      wanted.delete(name);
      return;
    }
    if (!wanted.has(name)) this.#candidates.add(name);
    for (const scan of this.#scans) scan.ask();
  }

  async #fetch(used: Iterable<string>): Promise<void> {
    await this.#store.load();
    for (const name of used) if (this.#candidates.delete(name)) this.#fetcher.wanted.add(name);
    this.#fetcher.wake();
  }
}

/** Runs a scan some time after `ask`. Runs never overlap. */
class DelayedScan {
  readonly #clock: Clock;
  readonly #delayMs: number;
  readonly #scan: () => Promise<void>;
  #state: 'idle' | 'planned' | 'running' | 'outdated' = 'idle';

  constructor(clock: Clock, delayMs: number, scan: () => Promise<void>) {
    this.#clock = clock;
    this.#delayMs = delayMs;
    this.#scan = scan;
  }

  ask(): void {
    if (this.#state === 'running') this.#state = 'outdated';
    else if (this.#state === 'idle') this.#plan();
  }

  #plan(): void {
    this.#state = 'planned';
    this.#clock.after(this.#delayMs, () => this.#run()).unref();
  }

  #run(): void {
    this.#state = 'running';
    void this.#scan()
      .catch((error: unknown) => logger.error(`a search for attachments failed: ${messageOf(error)}`))
      .finally(() => {
        if (this.#state === 'outdated') this.#plan();
        else this.#state = 'idle';
      });
  }
}
