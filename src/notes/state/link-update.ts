/**
 * Applies `update-links`. The proposing member locates the links, because the state machine doesn't parse Markdown. An
 * update doesn't count as anyone's edit: it never blocks a deletion, restores a note from the bin, or changes the
 * authors of the note or its lines.
 */
import { ChangeSet } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import type { EditOrigin } from '../recent-edits/edit-record.ts';
import type { NoteHistory } from '../recent-edits/note-history.ts';
import { vectorAfter } from '../stamps/version-vector.ts';
import type { Stamp } from '../stamps/version-vector.ts';
import type { LineRun } from '../stamps/lines.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import { applyChanges } from '../text/apply-changes.ts';
import { isValidTitle } from '../text/names.ts';
import { limits } from '../types.ts';
import type { Command, NoEffectReason } from '../types.ts';

export type LinksCommand = Extract<Command, { type: 'update-links' }>;

/**
 * Distinguishes link updates and merged tag renames from other merges in a note's history. All have sequence number 0,
 * but other merges never set `continues`.
 */
export const mechanicalMark = { sequence: 0, continues: true } as const;

export function isUserEdit({ sequence, continues, isEmpty }: Omit<EditOrigin, 'author'>): boolean {
  return sequence > 0 || (!continues && !isEmpty);
}

/**
 * Returns the change to the current text. Skips links that have changed since `base`, which makes the command
 * idempotent.
 */
export function linkChanges(
  { base, places, oldTitle, newTitle }: LinksCommand,
  history: NoteHistory,
  text: Text,
): ChangeSet | NoEffectReason {
  if (![oldTitle, newTitle].every((title) => isValidTitle(title) && title !== '') || oldTitle === newTitle)
    return 'bad-title';
  if (places.length > limits.updatedLinks) return 'too-large';
  if (!places.every((place, i) => Number.isSafeInteger(place) && place > (places[i - 1] ?? 1))) return 'bad-change';
  if (!Number.isSafeInteger(base) || base < 0 || base > history.version) return 'bad-base';
  const since = history.isTooMuchWork(places.length, base) ? null : history.since(base);
  if (since === null) return 'base-too-old';
  let end = 0;
  const splices = since
    .reduce((moved, { changes }) => untouched(moved, oldTitle.length, changes), places)
    .flatMap((from) => {
      const to = from + oldTitle.length;
      const isLink =
        text.sliceString(from - 2, to) === `[[${oldTitle}` && /[\]|#\\]/.test(text.sliceString(to, to + 1));
      if (from < end || !isLink) return [];
      end = to;
      return { from, to, insert: newTitle };
    });
  if (splices.length === 0) return 'note-changed';
  const changes = ChangeSet.of(splices, text.length);
  return changes.newLength > limits.noteLength ? 'too-large' : changes;
}

/** Restamps the changed lines but keeps their edit references, which is how a merge recognises a link update. */
export function linkStep(note: StampedNote, changes: ChangeSet, stamp: Stamp): StampedNote {
  const lines = new Set<number>();
  changes.desc.iterChangedRanges((from) => lines.add(note.text.lineAt(from).number - 1));
  const restamped = (line: number): LineRun[] => note.runs.slice(line, line + 1).map((run) => ({ ...run, stamp }));
  const runs = note.runs.replace(Array.from(lines, (line) => ({ from: line, to: line + 1, runs: restamped(line) })));
  return { ...note, text: applyChanges(changes, note.text), runs, vector: vectorAfter(note.vector, stamp) };
}

/** Maps the starts of equal-length ranges through a change, dropping any that it overlaps. */
function untouched(starts: readonly number[], length: number, changes: ChangeSet): readonly number[] {
  const moved: number[] = [];
  let next = 0;
  let shift = 0;
  changes.desc.iterChangedRanges((fromA, toA, _fromB, toB) => {
    for (let start = starts[next]; start !== undefined && start < toA; start = starts[++next])
      if (start + length <= fromA) moved.push(start + shift);
    shift = toB - toA;
  });
  return [...moved, ...starts.slice(next).map((start) => start + shift)];
}
