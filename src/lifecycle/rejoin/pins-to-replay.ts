import { rulesOf } from '../../notes/feature-levels.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import { readCommand } from '../../replica/raft/command-codec.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { logOf, type AbandonedEpoch } from './abandoned-epoch.ts';
import { deliveredPartOf } from './disputed-commands.ts';
import { commandsSinceEditing } from './unseen-changes.ts';

type PinnedLog = Pick<AbandonedEpoch, 'notes' | 'entries' | 'committed'>;

/**
 * Returns the pins that the abandoned side has set or cleared since the two sides last agreed. If its history is inconclusive,
 * this is a three-way merge, and without a merge base a note that either side has pinned stays pinned.
 */
export function pinsToReplay(
  abandoned: AbandonedEpoch,
  surviving: Pick<ClusterParts, 'consensus' | 'notes' | 'recovery' | 'self'>,
): Map<NoteId, boolean> {
  const { notes, base, received, commonIndex } = abandoned;
  const differing = [...notes.texts(), ...notes.deletedNotes()]
    .map(({ note }) => note)
    .filter((note) => isPinned(notes, note) !== isPinned(surviving.notes, note));
  if (differing.length === 0) return new Map();
  const ownPins = new PinHistory(abandoned, base);
  const theirPins = new PinHistory({ ...logOf(surviving), notes: surviving.notes }, base);
  const differsFrom = (earlier: NotesState | null, note: NoteId): boolean | undefined =>
    earlier === null ? undefined : isPinned(earlier, note) !== isPinned(notes, note);
  const isTheirs = (note: NoteId): boolean =>
    theirPins.hasAfter(received.index, note) ??
    (base === null ? !isPinned(notes, note) : commandsSinceEditing(note, surviving.notes, base) > 0);
  const isOwn = (note: NoteId): boolean => {
    const delivered = deliveredPartOf(note, abandoned, surviving);
    return (
      ownPins.hasAfter(delivered.index, note) ??
      differsFrom(delivered.notes, note) ??
      (differsFrom(base, note) !== false && !isTheirs(note))
    );
  };
  // The abandoned side may only have repeated a pin that the surviving side has since reverted.
  const isEcho = (note: NoteId): boolean => received.index > commonIndex && isTheirs(note);
  return new Map(differing.filter((note) => isOwn(note) && !isEcho(note)).map((note) => [note, isPinned(notes, note)]));
}

function isPinned(notes: NotesState, note: NoteId): boolean {
  return notes.find(note)?.capture().pinned ?? false;
}

/** Finds when each note was last pinned or unpinned. Below feature level 7, only log entries record that. */
class PinHistory {
  readonly #notes: NotesState;
  readonly #isRecorded: boolean;
  readonly #firstIndex: number;
  readonly #lastIndexes = new Map<NoteId, number>();

  constructor({ notes, entries, committed }: PinnedLog, base: NotesState | null) {
    this.#notes = notes;
    this.#isRecorded = base !== null && rulesOf(base.featureLevel).recordsPins;
    this.#firstIndex = entries[0]?.index ?? committed + 1;
    for (const entry of this.#isRecorded ? [] : entries) {
      const command = entry.kind === 'command' ? readCommand(entry.payload, notes.featureLevel) : null;
      if (command?.type === 'pin-note') this.#lastIndexes.set(command.note, entry.index);
    }
  }

  /** Returns null if neither the note nor the log can tell. */
  hasAfter(index: number, note: NoteId): boolean | null {
    const recorded = this.#notes.find(note)?.capture().pinnedIndex ?? 0;
    // An index of 0 means that the fork is unknown.
    if (index > 0 && (recorded > 0 || this.#isRecorded)) return recorded > index;
    return this.#firstIndex > index + 1 ? null : (this.#lastIndexes.get(note) ?? 0) > index;
  }
}
