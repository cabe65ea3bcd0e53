/** Searches a note's history for remarks that lost a mark while `RemarkGuard` was not following the note. */
import { ChangeSet, Text } from '@codemirror/state';
import { followChange, trackRemarks, type TrackedRemarks } from '../../markdown/remark-tracker.ts';
import { mayHaveRemarkLine } from '../../markdown/remarks.ts';
import { walkRevisions } from '../../notes/revisions/versions.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { AcceptedEdit, NoteId } from '../../notes/types.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import { diffText } from '../../text/text-diff.ts';

export type NoteHistories = Pick<NotesState, 'find' | 'summary'>;

export interface PastLoss {
  /** The last version before the loss, or null if the history has no such version. */
  readonly before: Text | null;
}

const maxReplayedEdits = 4_096;
/** Stands in for text that predates the replayed edits. */
const filler = `${'x'.repeat(78)}\n\n`;

/** Returns the latest loss since `sinceMs`, if any. `text` is the local text, which may have uncommitted changes. */
export function* findPastLoss(
  notes: NoteHistories,
  { note, text }: SearchableNote,
  sinceMs: number,
): Generator<void, PastLoss | null> {
  const past = notes.find(note)?.past() ?? null;
  if (past === null) return null;
  if (losesMark(past.text, text, () => diffText(past.text, text))) return { before: past.text };
  if ((notes.summary(note)?.changedAtMs ?? 0) < sinceMs) return null;
  for (const { revision, before, after, back } of walkRevisions(past)) {
    if (losesMark(before, after, () => back.invert(after))) return { before };
    if (revision.atMs < sinceMs) break;
    yield;
  }
  return (yield* losesOwnMark(latestEdits(notes, note))) ? { before: null } : null;
}

function losesMark(before: Text, after: Text, changes: () => ChangeSet): boolean {
  return before !== after && mayHaveRemarkLine(before) && followChange(trackRemarks(before), changes(), after).hasLoss;
}

function latestEdits(notes: NoteHistories, note: NoteId): readonly AcceptedEdit[] {
  const version = notes.summary(note)?.version ?? 0;
  for (let count = Math.min(version, maxReplayedEdits); count > 0; count >>= 1) {
    const edits = notes.find(note)?.history(version - count) ?? null;
    if (edits !== null) return edits;
  }
  return [];
}

/** A remark that was written and deleted within one revision appears in no version, but its edits still show it. */
function* losesOwnMark(edits: readonly AcceptedEdit[]): Generator<void, boolean> {
  const first = edits.findIndex(({ changes }) => /[%<]/.test(JSON.stringify(changes)));
  let tracked: TrackedRemarks | undefined;
  for (const edit of first === -1 ? [] : edits.slice(first)) {
    const changes = ChangeSet.fromJSON(edit.changes);
    tracked ??= trackRemarks(Text.of(''.padEnd(changes.length, filler).split('\n')));
    const step = followChange(tracked, changes, changes.apply(tracked.text));
    if (step.hasLoss) return true;
    tracked = step;
    yield;
  }
  return false;
}
