import type { InviteAge } from '../../../../network/types.ts';
import { isOpen } from '../../../../notes/state/invite-table.ts';
import type { NotesState } from '../../../../notes/state/state-machine.ts';
import { limits } from '../../../../notes/types.ts';
import type { LaptopClock } from '../../../../system/clock.ts';
import { Stopwatch, timeSince, timeToSave, type SavedTime } from '../../../../system/durations.ts';
import { Emitter } from '../../../shared/emitter.ts';

/** The ages of invites at one moment, with the clocks of this laptop at that moment. */
export interface SavedAges extends SavedTime {
  readonly ages: readonly InviteAge[];
}

export interface AgesFile {
  /** The contents at this start. */
  readonly saved: SavedAges | null;
  /** Never rejects. */
  save(ages: SavedAges): Promise<void>;
}

/** Smaller differences between two members come from the delays of their messages. */
const sameAgeMs = 500;

/**
 * Measures how old the invites are. No date crosses the network, because the clocks of two laptops may differ by hours. An age can only
 * be too low, so the highest one counts.
 *
 * Example: Ana invites for an hour. Bo is away, returns after 50 minutes, and applies the invite only then. Ana tells him its age, so
 * it ends ten minutes later on both laptops, even if she has left by then.
 */
export class InviteAges {
  /** An open invite is older than the connected members may know. */
  readonly corrected = new Emitter<void>();
  readonly #clock: LaptopClock;
  readonly #notes: Pick<NotesState, 'invites'>;
  readonly #file: AgesFile;
  /** Also has invites that the log of this laptop lacks so far. */
  readonly #creations = new Map<string, Stopwatch>();
  /** Invites whose age comes from the disk or from a member, and was not passed on yet. */
  readonly #untold = new Set<string>();
  #written = Promise.resolve();

  constructor(clock: LaptopClock, notes: Pick<NotesState, 'invites'>, file: AgesFile) {
    this.#clock = clock;
    this.#notes = notes;
    this.#file = file;
    if (file.saved === null) return;
    const { passedMs, setBackMs } = timeSince(file.saved, clock);
    for (const { invite, ageMs } of file.saved.ages) this.#correct(invite, ageMs + passedMs + setBackMs);
  }

  /** 0 for an unknown invite. */
  ageMs(invite: string): number {
    return this.#creations.get(invite)?.elapsedMs ?? 0;
  }

  /** Null: the invite had ended before this laptop heard of it. */
  createdAtMs(invite: string): number | null {
    return this.#creations.get(invite)?.startedAtMs ?? null;
  }

  /** The ages that other members get. */
  ofOpenInvites(): InviteAge[] {
    return this.#agesOf(this.#openInvites());
  }

  /** To be called when the invites in the log have changed. */
  update(): void {
    const added = this.#openInvites().filter((invite) => !this.#creations.has(invite));
    for (const invite of added) this.#set(invite, 0);
    if (added.length > 0) this.#save();
    this.#passOn();
  }

  /** A member has sent its ages. */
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

  /** Saves the present date, so that the next start notices a clock that was set back to any earlier one. */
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
    this.#written = this.#file.save({ ...timeToSave(this.#clock), ages });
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

/** No invite lasts longer. */
const capped = (ageMs: number): number => Math.min(ageMs, limits.inviteMs);
