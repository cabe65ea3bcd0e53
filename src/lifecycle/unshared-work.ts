import { join } from 'node:path';
import { z } from 'zod';
import type { AutomaticBackupStatus } from '../api/contract.ts';
import type { ClusterParts } from '../cluster/cluster-parts.ts';
import { isReceived } from '../notebook/editing/received-drafts.ts';
import { membersOf, votersOf } from '../raft/configuration.ts';
import { messageOf } from '../rpc/errors.ts';
import { removeTemporaries, writeFileDurably } from '../storage/files/durable-file.ts';
import { readOptionalJson } from '../storage/files/optional-json.ts';
import { ClockJumpDetector } from '../system/durations.ts';
import { Throttle } from '../system/emitter.ts';
import { logger } from '../system/logger.ts';
import { SerialQueue } from '../system/serial-queue.ts';
import type { MemberParts } from './current-cluster.ts';
import type { LastSeen } from './last-seen.ts';
import type { Lifecycle } from './lifecycle.ts';

const fileName = 'unshared.json';
const remindAfterMs = 3 * 24 * 3_600_000;
const checkIntervalMs = 1_000;

/** Null while all work is also on another laptop or in a backup. */
const spell = z.object({ sinceMs: z.number(), isDismissed: z.boolean() }).nullable();
type Spell = z.infer<typeof spell>;

type UnsharedWorkParts = Pick<MemberParts, 'clock' | 'directory' | 'events'>;

/** Tracks, across restarts, since when some of a group's work has existed only on this laptop. */
export class UnsharedWork {
  readonly #parts: UnsharedWorkParts;
  readonly #lifecycle: Pick<Lifecycle, 'readyCluster'>;
  readonly #lastSeen: Pick<LastSeen, 'lines'>;
  readonly #writes = new SerialQueue();
  readonly #skipped: ClockJumpDetector;
  readonly #checks: Throttle;
  #spell: Spell = null;
  /**
   * The work as it was at startup, or when it last reached another laptop or a backup. Only further work starts a spell,
   * because a restart forgets who has a draft.
   */
  #coveredWork: string | null = null;
  #stopListening = (): void => undefined;

  constructor(parts: UnsharedWorkParts, lifecycle: Pick<Lifecycle, 'readyCluster'>, lastSeen: Pick<LastSeen, 'lines'>) {
    this.#parts = parts;
    this.#lifecycle = lifecycle;
    this.#lastSeen = lastSeen;
    this.#skipped = new ClockJumpDetector(parts.clock);
    this.#checks = new Throttle(parts.clock, checkIntervalMs, () => this.#check());
  }

  async start(): Promise<void> {
    const { directory, events } = this.#parts;
    await removeTemporaries(directory.path, fileName, directory.files);
    this.#spell = await readOptionalJson(join(directory.path, fileName), spell, directory.files);
    this.#stopListening = events.statusChanged.listen(() => this.#checks.ask());
  }

  /** Resolves when the file is written. */
  stop(): Promise<void> {
    this.#stopListening();
    this.#checks.stop();
    return this.#writes.run(() => Promise.resolve());
  }

  /** Returns `MemberStatus.onlyHereSinceMs`, or null. Automatic backups cover the work until they begin to fail. */
  overdueSinceMs(backups: AutomaticBackupStatus | null): number | null {
    const nowMs = this.#parts.clock.dateMs();
    // A corrected clock makes the work neither older nor younger than new.
    const skippedMs = this.#skipped.takeMs();
    if (this.#spell === null || this.#spell.isDismissed || this.#lifecycle.readyCluster === null) return null;
    if (skippedMs > 0 || this.#spell.sinceMs > nowMs)
      void this.#take({ ...this.#spell, sinceMs: Math.min(this.#spell.sinceMs + skippedMs, nowMs) });
    const sinceMs = Math.max(this.#spell.sinceMs, backups === null ? 0 : (backups.failure?.sinceMs ?? nowMs));
    return nowMs - sinceMs >= remindAfterMs ? sinceMs : null;
  }

  async dismiss(): Promise<void> {
    if (this.#spell !== null) await this.#take({ ...this.#spell, isDismissed: true });
  }

  /** Runs `save`, which backs up the notes as they are now. */
  async backingUp<Result>(save: () => Promise<Result>): Promise<Result> {
    const parts = this.#lifecycle.readyCluster?.parts;
    const work = parts === undefined ? null : workOn(parts);
    const result = await save();
    this.#coveredWork = work;
    await this.#take(null);
    return result;
  }

  #check(): void {
    const parts = this.#lifecycle.readyCluster?.parts;
    if (parts?.noteSync.isRestored !== true) return;
    const others = membersOf(parts.consensus.status().configuration).filter((member) => member !== parts.self);
    const work = workOn(parts);
    this.#coveredWork ??= work;
    // The app offers backups for a group of one anyway.
    if (others.length === 0 || !this.#hasUnsharedWork(parts, others)) {
      this.#coveredWork = work;
      void this.#take(null);
    } else if (this.#spell === null && work !== this.#coveredWork && !others.some((each) => parts.connected.has(each)))
      void this.#take({ sinceMs: this.#parts.clock.dateMs(), isDismissed: false });
  }

  #hasUnsharedWork(parts: ClusterParts, others: readonly string[]): boolean {
    const { documents, consensus } = parts;
    const { configuration } = consensus.status();
    const waiting = documents.waitingNotes().flatMap((note) => documents.local(note) ?? []);
    if (waiting.some((local) => local.holders.size === 0 && !isReceived(local, configuration))) return true;
    const sightings = this.#lastSeen.lines(others.map((member) => ({ member })));
    return lastChangeCommittedAlone(parts) > Math.max(0, ...sightings.map(({ storedIndex }) => storedIndex));
  }

  async #take(next: Spell): Promise<void> {
    if (next === this.#spell) return;
    const { directory, events } = this.#parts;
    this.#spell = next;
    events.updateStatus();
    const bytes = Buffer.from(JSON.stringify(next));
    await this.#writes
      .run(() => writeFileDurably(join(directory.path, fileName), bytes, directory.files))
      .catch((error: unknown) => logger.error(`${fileName} could not be saved: ${messageOf(error)}`));
  }
}

/** Changes whenever this laptop gains work that may be nowhere else. */
function workOn(parts: ClusterParts): string {
  const { documents } = parts;
  const times = documents.waitingNotes().map((note) => documents.local(note)?.changedAtMs ?? 0);
  return `${times.reduce((sum, atMs) => sum + atMs, 0)} ${lastChangeCommittedAlone(parts)}`;
}

/** Returns the index of the last change to a note, or 0 if a commit needs another laptop. */
function lastChangeCommittedAlone({ self, consensus, notes }: ClusterParts): number {
  const { configuration } = consensus.status();
  if (membersOf(configuration).length === 1 || votersOf(configuration).some((voter) => voter !== self)) return 0;
  return notes.texts().reduce((last, { note }) => Math.max(last, notes.find(note)?.touchedIndex ?? 0), 0);
}
