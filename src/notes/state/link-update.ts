/**
 * The rules of `update-links`. The member finds the links, because the state machine reads no Markdown. An update is no person's
 * edit: it prevents no deletion, brings no note back from the bin, and keeps the authors of the note and of its lines.
 */
import { ChangeSet } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import type { EditOrigin } from '../recent-edits/edit-record.ts';
import type { NoteHistory } from '../recent-edits/note-history.ts';
import { clockAfter } from '../stamps/version-vector.ts';
import type { Stamp } from '../stamps/version-vector.ts';
import type { LineRun } from '../stamps/lines.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import { applyChanges } from '../text/apply-changes.ts';
import { isTitle } from '../text/names.ts';
import { limits } from '../types.ts';
import type { Command, NoEffectReason } from '../types.ts';

export type LinksCommand = Extract<Command, { type: 'update-links' }>;

/** Tells an update, or a merge of renamed tags, from other merges in the history of a note. All have the sequence 0, but those never continue. */
export const mechanicalMark = { sequence: 0, continues: true } as const;

export function isByPerson({ sequence, continues, isEmpty }: Omit<EditOrigin, 'author'>): boolean {
  return sequence > 0 || (!continues && !isEmpty);
}

/** Returns the change of the present text. Skips each link that someone has changed since `base`, so a second copy has no effect. */
export function linkChanges(
  { base, places, oldTitle, newTitle }: LinksCommand,
  history: NoteHistory,
  text: Text,
): ChangeSet | NoEffectReason {
  if (![oldTitle, newTitle].every((title) => isTitle(title) && title !== '') || oldTitle === newTitle)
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

/** Gives the changed lines a new stamp, but keeps their edits. A merge recognises an update by that. */
export function linkStep(note: StampedNote, changes: ChangeSet, stamp: Stamp): StampedNote {
  const lines = new Set<number>();
  changes.desc.iterChangedRanges((from) => lines.add(note.text.lineAt(from).number - 1));
  const restamped = (line: number): LineRun[] => note.runs.slice(line, line + 1).map((run) => ({ ...run, stamp }));
  const runs = note.runs.replace(Array.from(lines, (line) => ({ from: line, to: line + 1, runs: restamped(line) })));
  return { ...note, text: applyChanges(changes, note.text), runs, clock: clockAfter(note.clock, stamp) };
}

/** Moves the starts of ranges of one length over a change, and drops those that it overlaps. */
function untouched(starts: readonly number[], length: number, changes: ChangeSet): readonly number[] {
  const moved: number[] = [];
  let [next, shift] = [0, 0];
  changes.desc.iterChangedRanges((fromA, toA, _fromB, toB) => {
    for (let start = starts[next]; start !== undefined && start < toA; start = starts[++next])
      if (start + length <= fromA) moved.push(start + shift);
    shift = toB - toA;
  });
  return [...moved, ...starts.slice(next).map((start) => start + shift)];
}
