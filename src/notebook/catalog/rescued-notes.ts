import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { asHeldId } from '../../sync/drafts/held-rescue.ts';
import { derivedNoteId } from '../editing/notes-driver.ts';

type WatchedNotes = Pick<NotesState, 'document' | 'roster' | 'purgedNotes' | 'tombstone'>;

/** Each costs one hash per member. */
const maxWatchedErasures = 1_000;

/**
 * Finds the notes in which this user's erased notes continue. Either someone has added their recovered text, or release
 * 0.9 rescued their changes before the laptop was updated.
 */
export class RescuedNotes {
  readonly #self: MemberId;
  readonly #notes: WatchedNotes;
  /** Returns the notes that the user has erased, but that a rejoin has spared. */
  readonly #spared: () => NoteId[];
  /** The erased notes whose IDs have been derived for all of `#laptops`. */
  readonly #watched = new Set<NoteId>();
  #laptops: readonly string[] = [];
  /** The stand-ins in `#formerOf`, which outlive the rejoin's record. */
  readonly #standIns = new Set<NoteId>();
  /** Maps each ID that a rescue may use to the erased note. */
  readonly #formerOf = new Map<NoteId, NoteId>();

  constructor(self: MemberId, notes: WatchedNotes, spared: () => NoteId[]) {
    this.#self = self;
    this.#notes = notes;
    this.#spared = spared;
  }

  /** True if a laptop has joined, or a note has been spared, since the last update. */
  get isOutdated(): boolean {
    return this.#hasNewLaptop || this.#spared().some((note) => !this.#watched.has(note));
  }

  /** A new laptop may bring recovered text from a rejoin or a backup. */
  get #hasNewLaptop(): boolean {
    return this.#notes.roster().some(({ member }) => !this.#laptops.includes(member));
  }

  /** Starts watching the user's new erasures, and any new laptops. */
  *update(): Generator<void, void> {
    if (this.#hasNewLaptop) {
      this.#laptops = this.#notes.roster().map(({ member }) => member);
      this.#watched.clear();
    }
    const own = this.#notes.purgedNotes().filter((note) => this.#notes.tombstone(note).erasure?.by === this.#self);
    const spared = this.#spared();
    for (const former of [...spared, ...own.slice(-maxWatchedErasures)]) {
      if (this.#watched.has(former)) continue;
      this.#watched.add(former);
      const key = spared.includes(former) ? standInFor(former) : former;
      if (key !== former) this.#standIns.add(key);
      // Each laptop adds its recovered text as a separate note.
      const seeds = [former, ...this.#laptops.map((member) => `${former} ${member}`)];
      for (const note of [asHeldId(derivedNoteId(former)), ...seeds.map(derivedNoteId)]) this.#formerOf.set(note, key);
      yield;
    }
  }

  /** Returns the IDs by which `all` names the spared notes. */
  standIns(): NoteId[] {
    return [...this.#standIns, ...this.#spared().map(standInFor)];
  }

  isRescue(note: NoteId): boolean {
    return this.#formerOf.has(note);
  }

  /** Maps each rescued note's former ID, or its stand-in, to its current one. Skips those in the bin. */
  all(): Map<NoteId, NoteId> {
    const rescued = new Map<NoteId, NoteId>();
    for (const [note, former] of this.#formerOf) if (this.#notes.document(note) !== null) rescued.set(former, note);
    return rescued;
  }
}

/** A spared note still exists, and may have its own line in the inbox, so its erasure needs another ID. */
function standInFor(spared: NoteId): NoteId {
  return derivedNoteId(`${spared} spared`);
}
