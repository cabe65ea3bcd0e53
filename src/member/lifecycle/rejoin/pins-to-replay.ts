import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { NoteId } from '../../../notes/types.ts';
import { readCommand } from '../../cluster/log-applier.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { logOf, type AbandonedEpoch } from './abandoned-epoch.ts';
import { commandsSinceEditing, deliveredPartOf } from './unseen-changes.ts';

type PinHistory = Pick<AbandonedEpoch, 'notes' | 'entries' | 'committed'>;

/**
 * Returns the pins that the abandoned side has set or cleared since the two sides last agreed. Pins have no stamps, so
 * this is a three-way merge. If the merge base is gone, we consult the logs instead, and failing that, a note that
 * either side has pinned stays pinned.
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
  const ownPins = new PinEntries(abandoned);
  const theirPins = new PinEntries({ ...logOf(surviving), notes: surviving.notes });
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
  return notes.captureOf(note)?.pinned ?? false;
}

/** The entries in a log that pin or unpin a note. */
class PinEntries {
  readonly #firstIndex: number;
  readonly #lastIndexes = new Map<NoteId, number>();

  constructor({ notes, entries, committed }: PinHistory) {
    this.#firstIndex = entries[0]?.index ?? committed + 1;
    for (const entry of entries) {
      const command = entry.kind === 'command' ? readCommand(entry.payload, notes.featureLevel) : null;
      if (command?.type === 'pin-note') this.#lastIndexes.set(command.note, entry.index);
    }
  }

  /** Returns null if the log no longer reaches back to `index`. */
  hasAfter(index: number, note: NoteId): boolean | null {
    return this.#firstIndex > index + 1 ? null : (this.#lastIndexes.get(note) ?? 0) > index;
  }
}
