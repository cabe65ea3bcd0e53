import type { InviteAge } from '../../network/types.ts';
import { isOpen } from '../../notes/state/invite-table.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { limits } from '../../notes/types.ts';
import type { Clock } from '../../system/clock.ts';
import { Stopwatch, timeSince, captureTime, type SavedTime } from '../../system/durations.ts';
import { Emitter } from '../../system/emitter.ts';

/** The invites' ages, together with this laptop's clock readings at that moment. */
export interface SavedAges extends SavedTime {
  readonly ages: readonly InviteAge[];
}

export interface AgesFile {
  /** The contents at startup. */
  readonly saved: SavedAges | null;
  /** Never rejects. */
  save(ages: SavedAges): Promise<void>;
}

/** Smaller differences between members are attributed to network latency. */
const sameAgeMs = 500;

/**
 * Tracks the age of each invite. Members exchange ages rather than timestamps, because their clocks may differ by
 * hours. An age can only be underestimated, so the highest wins.
 *
 * Example: Ana creates a one-hour invite. Bo is offline, and only applies it 50 minutes later. Ana sends him its age,
 * so it expires after another ten minutes on both laptops, even if she has left by then.
 */
export class InviteAges {
  /** Emitted when an open invite turns out to be older than the connected members may think. */
  readonly corrected = new Emitter<void>();
  readonly #clock: Clock;
  readonly #notes: Pick<NotesState, 'invites'>;
  readonly #file: AgesFile;
  /** The time since each invite was created, including those that have not reached this laptop's log yet. */
  readonly #creations = new Map<string, Stopwatch>();
  /** Invites whose age was loaded from disk or received from a member, and has not been passed on yet. */
  readonly #untold = new Set<string>();
  #written = Promise.resolve();

  constructor(clock: Clock, notes: Pick<NotesState, 'invites'>, file: AgesFile) {
    this.#clock = clock;
    this.#notes = notes;
    this.#file = file;
    if (file.saved === null) return;
    const { passedMs, setBackMs } = timeSince(file.saved, clock);
    for (const { invite, ageMs } of file.saved.ages) this.#correct(invite, ageMs + passedMs + setBackMs);
  }

  /** Returns an invite's age, or 0 if it is unknown. */
  ageMs(invite: string): number {
    return this.#creations.get(invite)?.elapsedMs ?? 0;
  }

  /** Returns null if the invite ended before this laptop learned of it. */
  createdAtMs(invite: string): number | null {
    return this.#creations.get(invite)?.startedAtMs ?? null;
  }

  /** The ages to send to other members. */
  ofOpenInvites(): InviteAge[] {
    return this.#agesOf(this.#openInvites());
  }

  /** Call this whenever the invites in the log change. */
  update(): void {
    const added = this.#openInvites().filter((invite) => !this.#creations.has(invite));
    for (const invite of added) this.#set(invite, 0);
    if (added.length > 0) this.#save();
    this.#passOn();
  }

  /** Merges the ages received from another member. */
  heard(ages: readonly InviteAge[]): void {
    const higher = ages.filter(({ invite, ageMs }) => capped(ageMs) > this.ageMs(invite) + sameAgeMs);
    if (higher.length === 0) return;
    for (const { invite, ageMs } of higher) this.#correct(invite, ageMs);
    this.#save();
    this.#passOn();
  }

  /** Resolves when the ages of all invites so far are on disk. */
  written(): Promise<void> {
    return this.#written;
  }

  /** Saves the current time, so that the next run can tell if the clock has been set back. */
  stop(): Promise<void> {
    if (this.#openInvites().length > 0) this.#save();
    return this.#written;
  }

  #correct(invite: string, ageMs: number): void {
    this.#set(invite, capped(ageMs));
    this.#untold.add(invite);
  }

  #set(invite: string, ageMs: number): void {
    this.#creations.set(invite, new Stopwatch(this.#clock, ageMs));
  }

  #passOn(): void {
    const news = this.#openInvites().filter((invite) => this.#untold.has(invite));
    for (const invite of news) this.#untold.delete(invite);
    if (news.length > 0) this.corrected.emit();
  }

  #save(): void {
    this.#forgetOldest();
    const ages = this.#agesOf([...this.#creations.keys()]);
    this.#written = this.#file.save({ ...captureTime(this.#clock), ages });
  }

  #forgetOldest(): void {
    const open = new Set(this.#openInvites());
    const others = [...this.#creations.keys()].filter((invite) => !open.has(invite));
    for (const invite of others.slice(0, -limits.invites)) {
      this.#creations.delete(invite);
      this.#untold.delete(invite);
    }
  }

  #agesOf(invites: readonly string[]): InviteAge[] {
    return invites.map((invite) => ({ invite, ageMs: Math.floor(this.ageMs(invite)) }));
  }

  #openInvites(): string[] {
    return this.#notes
      .invites()
      .filter(isOpen)
      .map(({ id }) => id);
  }
}

/** Caps an age at the maximum lifetime of an invite. */
const capped = (ageMs: number): number => Math.min(ageMs, limits.inviteMs);
