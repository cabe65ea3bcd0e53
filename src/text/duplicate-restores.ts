import type { ChangeSet, Text } from '@codemirror/state';
import { applyChanges } from '../notes/text/apply-changes.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { threadsOf } from './comment-threads.ts';
import { criticMarksIn, mayHaveCriticMarks } from '../notes/text/critic-marks.ts';
import {
  insertionsIn,
  isSameRestoredText,
  mapInsertions,
  findDuplicateRange,
  type TrackedInsertion,
} from './restored-text.ts';

/**
 * Where an edit came from. `restore` means that this laptop is restoring a version, and `merge` is a change whose
 * ranges may differ between laptops.
 */
export type EditSource = 'own' | 'restore' | 'other' | 'merge';

interface RecentInsertion extends TrackedInsertion {
  readonly source: EditSource;
  readonly atMs: number;
}

/** After this long, we assume that the user has seen the first copy and wants a second. */
const unnoticedMs = 10_000;
const maxInsertions = 200;
const maxDeletions = 20;
/** Shorter deletions are not tracked, so that small corrections cannot evict an accidental deletion from the list. */
const shortestDeletion = 4;

/**
 * Watches a note's local text for passages that this laptop and another restored concurrently.
 *
 * For example, Bo deletes a paragraph, then presses Ctrl+Z just as Ana restores the previous version. The log accepts
 * both edits, so the paragraph appears twice.
 */
export class DuplicateRestores {
  #text: Text;
  #insertions: readonly RecentInsertion[] = [];
  #deletions: readonly string[] = [];

  constructor(text: Text) {
    this.#text = text;
  }

  /** @param after the session's text after the changes. Sharing this object avoids a second copy of the note */
  edited(changes: ChangeSet, source: EditSource, atMs: number, after = applyChanges(changes, this.#text)): void {
    const recent = this.#insertions.filter((each) => Math.abs(atMs - each.atMs) < unnoticedMs);
    const added = source === 'merge' ? [] : insertionsIn(changes).map((each) => ({ ...each, source, atMs }));
    const kept = added.filter((each) => each.source !== 'own' || this.#wasDeleted(each.text));
    this.#insertions = [...mapInsertions(recent, changes), ...kept].slice(-maxInsertions);
    const deleted: string[] = [];
    changes.iterChangedRanges((from, to) => {
      if (to - from >= shortestDeletion) deleted.push(this.#text.sliceString(from, to));
    });
    if (deleted.length > 0) this.#deletions = [...this.#deletions, ...deleted].slice(-maxDeletions);
    this.#text = after;
  }

  /** Returns the ranges to delete, in order. Each pair of insertions is reported once. */
  takeSecondCopies(): TextRange[] {
    const copies: TextRange[] = [];
    for (const own of this.#insertions.filter(({ source }) => source !== 'other')) {
      for (const other of this.#insertions.filter(({ source }) => source === 'other')) {
        const copy = findDuplicateRange(this.#text, own, other);
        if (copy === null || copies.some(({ from, to }) => from < copy.to && copy.from < to)) continue;
        copies.push(copy);
        const later = own.from < other.from ? other : own;
        this.#insertions = this.#insertions.filter((each) => each !== later);
      }
    }
    return [...copies, ...startMarksOf(copies, this.#text)].sort((a, b) => a.from - b.from);
  }

  #wasDeleted(text: string): boolean {
    return this.#deletions.some((deleted) => isSameRestoredText(deleted, text));
  }
}

/** Returns the start marks that deleting `copies` would orphan. Reopening a thread inserts these separately. */
function startMarksOf(copies: readonly TextRange[], text: Text): TextRange[] {
  if (!copies.some(({ from, to }) => mayHaveCriticMarks(text.sliceString(from, to)))) return [];
  const isDeleted = (mark: TextRange): boolean => copies.some(({ from, to }) => from < mark.to && mark.from < to);
  return threadsOf(criticMarksIn(text.toString()))
    .threads.flatMap(({ places }) => places)
    .flatMap(({ start, tail }) => (start !== null && !isDeleted(start) && tail.every(isDeleted) ? start : []))
    .map(({ from, to }) => ({ from, to }));
}
