import { join } from 'node:path';
import { z } from 'zod';
import type { Sighting } from '../api/cluster/member-status.ts';
import type { MemberLine, MemberStatus } from '../api/contract.ts';
import { membersOf } from '../raft/configuration.ts';
import type { DataDirectory } from '../storage/data-directory.ts';
import { removeTemporaries, writeFileDurably } from '../storage/files/durable-file.ts';
import { readOptionalJson } from '../storage/files/optional-json.ts';
import type { Clock } from '../system/clock.ts';
import { ClockJumpDetector } from '../system/durations.ts';
import { logger } from '../system/logger.ts';
import type { ClusterParts } from '../cluster/cluster-parts.ts';
import { messageOf } from '../rpc/errors.ts';
import type { MemberEvents } from '../rpc/member-events.ts';
import { SerialQueue } from '../system/serial-queue.ts';
import type { CurrentCluster } from './current-cluster.ts';

const fileName = 'seen.json';
const unseenAfterMs = 14 * 24 * 3_600_000;
const saveIntervalMs = 3_600_000;
const checkIntervalMs = 60_000;
/** After sleep, it takes this long to notice that a connection has ended. */
const staleConnectionMs = 30_000;

const sightings = z.record(
  z.string(),
  z.object({
    /** The last sign of life, or when this laptop first heard of the member. */
    atMs: z.number(),
    /** When it was last connected. Absent if it never was, and up to 0.10. */
    hereAtMs: z.number().optional(),
    /** Identifies the member's latest command that this laptop had applied at that time. */
    sequence: z.number(),
    /** The last committed entry that the member is known to have. Absent up to 0.10. */
    stored: z.object({ epoch: z.number(), cluster: z.string(), index: z.number() }).optional(),
  }),
);
type Sightings = z.infer<typeof sightings>;

type SightingParts = Pick<ClusterParts, 'self' | 'consensus' | 'connected' | 'progress' | 'identity' | 'recovery'>;

/**
 * Records when each other member was last seen, and what it had, across restarts. New commands count as well as connections, so that a
 * laptop returning from a long trip does not conclude that everyone else has gone.
 */
export class LastSeen {
  readonly #clock: Clock;
  readonly #directory: Pick<DataDirectory, 'path' | 'files'>;
  readonly #writes = new SerialQueue();
  readonly #skipped: ClockJumpDetector;
  #sightings: Sightings = {};
  #savedAtMs = 0;
  #refreshedAtMs: number | null = null;
  #wokeAtMs = -Infinity;
  #present: readonly string[] = [];
  #stopWatching = (): void => undefined;

  constructor(clock: Clock, directory: Pick<DataDirectory, 'path' | 'files'>) {
    this.#clock = clock;
    this.#directory = directory;
    this.#skipped = new ClockJumpDetector(clock);
  }

  /** Starts tracking. If the saved file is missing or corrupt, every member's two weeks of absence are counted from now. */
  async start(current: CurrentCluster, events: MemberEvents): Promise<void> {
    const { path, files } = this.#directory;
    await removeTemporaries(path, fileName, files);
    this.#sightings = (await readOptionalJson(join(path, fileName), sightings, files)) ?? {};
    const refresh = (): void => {
      if (current.cluster !== null) this.#refresh(current.cluster.parts);
    };
    const stopListening = events.statusChanged.listen(refresh);
    // Trigger status updates periodically, because an idle cluster's may not change for weeks.
    const remind = (): void => {
      events.updateStatus();
      timer = this.#clock.after(saveIntervalMs, remind).unref();
    };
    let timer = this.#clock.after(saveIntervalMs, remind).unref();
    const check = (): void => {
      refresh();
      checkTimer = this.#clock.after(checkIntervalMs, check).unref();
    };
    let checkTimer = this.#clock.after(checkIntervalMs, check).unref();
    this.#stopWatching = () => {
      stopListening();
      checkTimer.cancel();
      timer.cancel();
      refresh();
    };
  }

  /** Resolves when the file is written. */
  stop(): Promise<void> {
    this.#stopWatching();
    return this.#save();
  }

  unseen(members: readonly MemberLine[]): MemberStatus['unseen'] {
    this.#followDate();
    return members.flatMap(({ member, connected }) => {
      const sinceMs = this.#sightings[member]?.atMs ?? Infinity;
      return !connected && this.#clock.dateMs() - sinceMs >= unseenAfterMs ? [{ member, sinceMs }] : [];
    });
  }

  lines(members: readonly Pick<MemberLine, 'member'>[]): Sighting[] {
    return members.flatMap(({ member }) => {
      const sighting = this.#sightings[member];
      if (sighting === undefined) return [];
      return { member, atMs: sighting.hereAtMs ?? null, storedIndex: sighting.stored?.index ?? 0 };
    });
  }

  /** Compensates for clock changes, which must neither make a member look absent nor mask an absence for a year. */
  #followDate(): void {
    const skippedMs = this.#skipped.takeMs();
    const nowMs = this.#clock.dateMs();
    const shifted = (atMs: number): number => Math.min(atMs + skippedMs, nowMs);
    for (const sighting of Object.values(this.#sightings)) {
      sighting.atMs = shifted(sighting.atMs);
      sighting.hereAtMs &&= shifted(sighting.hereAtMs);
    }
  }

  #refresh({ self, consensus, connected, progress, identity, recovery }: SightingParts): void {
    this.#followDate();
    const nowMs = this.#clock.dateMs();
    const raft = consensus.status();
    const isAfterSleep = this.#isAfterSleep();
    const sequences = new Map(consensus.snapshotMetadata()?.sessions);
    const log = { cluster: identity.id, epoch: recovery.epoch };
    const others = membersOf(raft.configuration).filter((member) => member !== self);
    const before = this.#sightings;
    const presentBefore = this.#present;
    this.#present = others.filter((member) => connected.has(member));
    this.#sightings = {};
    for (const member of others) {
      const known = before[member];
      const sequence = sequences.get(member) ?? 0;
      const isHere = connected.has(member) && !isAfterSleep;
      const isSeen = known === undefined || isHere || sequence > known.sequence;
      const hereAtMs = isHere ? nowMs : known?.hereAtMs;
      const isSameLog = known?.stored?.cluster === log.cluster && known.stored.epoch === log.epoch;
      const matched = Math.min(progress.matchIndexOf(member, raft) ?? 0, raft.commitIndex);
      const stored = { ...log, index: Math.max(matched, isSameLog ? (known.stored?.index ?? 0) : 0) };
      this.#sightings[member] = isSeen ? { atMs: nowMs, hereAtMs, sequence, stored } : { ...known, stored };
    }
    const hasNewMember = others.some((member) => before[member] === undefined);
    const hasLeaver = this.#present.length < presentBefore.length;
    if (hasNewMember || hasLeaver || Math.abs(nowMs - this.#savedAtMs) >= saveIntervalMs) void this.#save();
  }

  /** A laptop that wakes at home still has the office's connections, which must not count as having seen anyone. */
  #isAfterSleep(): boolean {
    const nowMs = this.#clock.uptimeMs();
    if (nowMs - (this.#refreshedAtMs ?? nowMs) > 2 * checkIntervalMs) this.#wokeAtMs = nowMs;
    this.#refreshedAtMs = nowMs;
    return nowMs - this.#wokeAtMs < staleConnectionMs;
  }

  async #save(): Promise<void> {
    if (Object.keys(this.#sightings).length === 0) return;
    const { path, files } = this.#directory;
    this.#savedAtMs = this.#clock.dateMs();
    const bytes = Buffer.from(JSON.stringify(this.#sightings));
    await this.#writes
      .run(() => writeFileDurably(join(path, fileName), bytes, files))
      .catch((error: unknown) => logger.error(`${fileName} could not be saved: ${messageOf(error)}`));
  }
}
