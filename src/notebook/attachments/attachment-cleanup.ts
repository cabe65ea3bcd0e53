import type { Clock, Timer } from '../../system/clock.ts';
import { ClockJumpDetector, maxAgeingWhileOffMs } from '../../system/durations.ts';
import { logger } from '../../system/logger.ts';
import type { AttachmentStore } from './attachment-store.ts';
import type { Divergence } from '../../membership/divergence/divergence.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { MajorityRecovery } from '../../membership/recovery/majority-recovery.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import { ApiError, messageOf } from '../../rpc/errors.ts';
import type { AttachmentUsage } from './attachment-usage.ts';

export interface AttachmentCleanupOptions {
  readonly clock: Clock;
  readonly attachmentStore: AttachmentStore;
  readonly consensus: Pick<NotesConsensus, 'read'>;
  readonly divergence: Pick<Divergence, 'hasDiverged'>;
  readonly recovery: Pick<MajorityRecovery, 'facts'>;
  readonly events: Pick<ClusterEvents, 'isOver'>;
}

export const keptMs = 7 * 24 * 3_600_000;
const firstDelayMs = 5_000;
const intervalMs = 3_600_000;
const readTimeoutMs = 30_000;

/** Deletes this laptop's copy of an attachment a week after the last reference is gone. */
export class AttachmentCleanup {
  readonly #options: AttachmentCleanupOptions;
  readonly #usage: Pick<AttachmentUsage, 'used'>;
  readonly #skipped: ClockJumpDetector;
  #timer: Timer | undefined;
  #isFirstCheck = true;

  constructor(options: AttachmentCleanupOptions, usage: Pick<AttachmentUsage, 'used'>) {
    this.#options = options;
    this.#usage = usage;
    this.#skipped = new ClockJumpDetector(options.clock);
  }

  start(delayMs = firstDelayMs): void {
    this.#timer = this.#options.clock
      .after(delayMs, () => {
        this.start(intervalMs);
        this.run(this.#options.clock.dateMs()).catch((error: unknown) => {
          if (!(error instanceof ApiError)) logger.warn(`unused attachments were kept: ${messageOf(error)}`);
        });
      })
      .unref();
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Without a majority, this deletes nothing and throws ApiError. */
  async run(nowMs: number): Promise<void> {
    const { attachmentStore, consensus, divergence, recovery, events } = this.#options;
    await attachmentStore.load();
    await this.#markUnused(nowMs);
    const isDue = (name: string): boolean => nowMs - (attachmentStore.get(name)?.unusedSinceMs ?? nowMs) >= keptMs;
    const due = attachmentStore.all().filter(({ name }) => isDue(name));
    const partials = await attachmentStore.partials();
    if (due.length === 0 && partials.length === 0) return;
    // The other members may have used an attachment again while this laptop was away.
    await consensus.read(readTimeoutMs);
    await this.#markUnused(nowMs);
    if (events.isOver || divergence.hasDiverged) return;
    // A laptop that a recovery left out cannot fetch anything, and may use any file when it returns.
    if ((recovery.facts()?.former.length ?? 0) > 0) return;
    for (const { name } of due) await attachmentStore.remove(name, () => isDue(name));
    const needed = await this.#usage.used(partials.filter((name) => attachmentStore.get(name) === undefined));
    for (const name of partials) if (!needed.has(name)) await attachmentStore.removePartial(name);
  }

  async #markUnused(nowMs: number): Promise<void> {
    const { attachmentStore } = this.#options;
    const skippedMs = this.#skipped.takeMs();
    const stored = attachmentStore.all();
    const used = await this.#usage.used(stored.map(({ name }) => name));
    for (const { name, unusedSinceMs: before, checkedAtMs = before ?? nowMs } of stored) {
      if (used.has(name)) {
        if (before !== null) attachmentStore.mark(name, { unusedSinceMs: null, checkedAtMs: undefined });
        continue;
      }
      const untrustedMs = this.#isFirstCheck ? Math.max(0, nowMs - checkedAtMs - maxAgeingWhileOffMs) : skippedMs;
      const unusedSinceMs = Math.min((before ?? nowMs) + untrustedMs, nowMs);
      attachmentStore.mark(name, { unusedSinceMs, checkedAtMs: nowMs });
    }
    this.#isFirstCheck = false;
  }
}
