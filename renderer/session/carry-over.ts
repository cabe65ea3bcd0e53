/**
 * When a note has to be reopened, we get its new text but not the changes that produced it. The edits that the member
 * lacks are rebased over a diff instead, so that nothing typed is lost or duplicated.
 */
import { ChangeSet } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import { refineAcrossLines } from '../../src/notes/stamps/across-lines.ts';
import type { Edit } from '../../src/notes/text/rebase.ts';
import { insertionsOf } from '../../src/notes/text/rebase.ts';
import { diffText } from '../../src/text/text-diff.ts';

export interface LocalEdits {
  /** The member's text as the editor last received it. */
  readonly synced: Text;
  /** The edits made on top of it, in order. */
  readonly unconfirmed: readonly Edit[];
  /** The latest edits that are part of `synced`, as an undo stack: see `SyncedText.reversals`. */
  readonly reversals: readonly Edit[];
  /** How many of the `unconfirmed` edits the member has. If negative, it has lost that many edits from `synced`. */
  readonly held: number;
  /** The end of the text last typed in this editor, or null if there is none. */
  readonly endOfOwnText: number | null;
}

export interface CarryOver {
  /** The text that `unconfirmed` is based on. */
  readonly base: Text;
  /** The edits that the member does not hold. */
  readonly unconfirmed: readonly Edit[];
  /** Transforms `base` into the member's text. */
  readonly difference: ChangeSet;
}

/** @param end the position in `current` after the last of this editor's insertions that the member has */
export function carryOver(local: LocalEdits, current: Text, end: number): CarryOver {
  const { text, unconfirmed } = unreceivedEdits(local);
  // The rest of a half-typed word must rejoin its beginning, even if someone else typed the same characters next to it.
  const place = placeOfNext(unconfirmed, local.endOfOwnText);
  const plain = diffAcrossLines(text, current);
  const anchored = place === null ? null : differenceAround(text, place, current, end);
  // The author may have gone back to an older word that ends in the same character. So `end` only decides between equally small diffs.
  const difference = anchored !== null && sizeOf(anchored) <= sizeOf(plain) ? anchored : plain;
  return { base: text, unconfirmed, difference };
}

/** Edits must follow their words into another line if someone has split or joined a paragraph. */
function diffAcrossLines(before: Text, after: Text): ChangeSet {
  return refineAcrossLines(diffText(before, after), before);
}

/** Returns the number of deleted and inserted characters. */
function sizeOf(changes: ChangeSet): number {
  let size = 0;
  changes.iterChangedRanges((fromA, toA, fromB, toB) => (size += toA - fromA + (toB - fromB)));
  return size;
}

/** The position at which the last persisted word continues. If no edit is missing, the user types there next. */
function placeOfNext([next]: readonly Edit[], endOfOwnText: number | null): number | null {
  if (next === undefined) return endOfOwnText;
  return next.continues ? (insertionsOf(next.changes)[0] ?? null) : null;
}

/** Returns the edits that the member does not hold, and the text that they were made on. */
export function unreceivedEdits({ synced, unconfirmed, reversals, held }: Omit<LocalEdits, 'endOfOwnText'>): {
  text: Text;
  unconfirmed: readonly Edit[];
} {
  if (held >= 0) {
    return { text: textAfter(unconfirmed.slice(0, held), synced), unconfirmed: unconfirmed.slice(held) };
  }
  let text = synced;
  const lost: Edit[] = [];
  for (const { changes, continues } of reversals.slice(held).reverse()) {
    lost.unshift({ changes: changes.invert(text), continues });
    text = changes.apply(text);
  }
  return { text, unconfirmed: [...lost, ...unconfirmed] };
}

export function textAfter(edits: readonly Edit[], text: Text): Text {
  return edits.reduce((sum, { changes }) => changes.apply(sum), text);
}

/** Returns a diff that aligns the character before `place` with the one before `end`, or null if they differ. */
function differenceAround(text: Text, place: number, current: Text, end: number): ChangeSet | null {
  const letter = text.sliceString(place - 1, place);
  if (letter === '' || letter !== current.sliceString(end - 1, end)) return null;
  const before = diffAcrossLines(text.slice(0, place - 1), current.slice(0, end - 1));
  const after = diffAcrossLines(text.slice(place), current.slice(end));
  const changes: { from: number; to: number; insert: Text }[] = [];
  before.iterChanges((from, to, _fromB, _toB, insert) => changes.push({ from, to, insert }));
  after.iterChanges((from, to, _fromB, _toB, insert) => changes.push({ from: place + from, to: place + to, insert }));
  return ChangeSet.of(changes, text.length);
}
