/**
 * Applies the reader's own edits to the text that they last saw, which is stored as *reverts*: splices that undo other people's changes.
 *
 * Invariant: every word of the seen text once existed. An edit that shares a word with a revert is therefore never applied to the earlier
 * wording. Either that wording is dropped, because the reader has evidently seen the change, or it is kept whole.
 */
import type { Text } from '@codemirror/state';
import type { Splice } from '../../../../src/notes/text/splices.ts';
import { wordsOf } from '../../../../src/text/tokens.ts';

/** Chinese and Japanese characters are words of their own, except for numerals. */
const separator = /^$|[\s|，。]|(?![〇零一二两三四五六七八九十百千万亿])[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/u;
/** A deletion of more words than this remains restorable while the reader edits next to it. */
const fewWords = 3;

/** Returns the reverts after an edit of `text`. Undo keeps the earlier wording, so that an undone Restore is offered again. */
export function updateReverts(reverts: readonly Splice[], edit: Splice, text: Text, isUndo: boolean): Splice[] {
  const growth = edit.insert.length - (edit.to - edit.from);
  const shifted = ({ from, to, insert }: Splice): Splice => ({ from: from + growth, to: to + growth, insert });
  const remaining = reverts.filter((revert) => !isPastedBack(revert, edit));
  const { before, touched, after, from, to } = splitAround(remaining, edit, text);
  const around = (...kept: Splice[]): Splice[] => [...before, ...kept, ...after.map(shifted)];
  if (touched.length === 0) return around();

  const parts = touched.map((revert, i) => text.sliceString(touched[i - 1]?.to ?? from, revert.from) + revert.insert);
  const earlier = parts.join('') + text.sliceString(touched.at(-1)?.to ?? to, to);
  const isSeen =
    earlier === text.sliceString(from, to) || touched.every((revert) => isSmall(revert) || isSettledBy(edit, revert));
  if (isSeen && !isUndo) {
    const lines = touched.flatMap((revert) => otherAddedLines(revert, edit, text));
    return around(...lines.map((each) => (each.from < edit.from ? each : shifted(each))));
  }
  // New writing in place of a deleted passage follows that passage, so that Restore keeps both.
  if (from === to && !isUndo) return around({ from, to, insert: `${earlier} ` });
  return around({ from, to: to + growth, insert: earlier });
}

interface SplitReverts {
  readonly before: readonly Splice[];
  readonly touched: readonly Splice[];
  readonly after: readonly Splice[];
  /** The whole words around the edit and the touched reverts. */
  readonly from: number;
  readonly to: number;
}

/** Finds the reverts that share a word with the edit, or with another such revert. */
function splitAround(reverts: readonly Splice[], edit: Splice, text: Text): SplitReverts {
  const isBreak = (position: number): boolean =>
    position < 0 || separator.test(text.sliceString(position, position + 1));
  const endsWord = ({ from, to, insert }: Splice): boolean =>
    isBreak(to - 1) && (insert === '' ? isBreak(from - 1) : separator.test(insert.slice(-1)));
  const startsWord = ({ from, to, insert }: Splice): boolean =>
    isBreak(from) && (insert === '' ? isBreak(to) : separator.test(insert.charAt(0)));

  const before = reverts.filter((revert) => revert.to <= edit.from && !(revert.from === edit.to && startsWord(revert)));
  const after = reverts.slice(before.length);
  const touched: Splice[] = [];
  let { from, to } = edit;
  for (let hasGrown = true; hasGrown;) {
    const previous = before.at(-1);
    const next = after[0];
    while (from > (previous?.to ?? 0) && !isBreak(from - 1)) from -= 1;
    while (to < (next?.from ?? text.length) && !isBreak(to)) to += 1;
    // An inserted space or line break separates the new text from a revert on one side of it.
    const maySeparate = touched.length === 0 && edit.from === edit.to && (previous?.to !== from || next?.from !== to);
    const endsApart = (revert: Splice): boolean => endsWord(revert) || (maySeparate && startsWord(edit));
    const startsApart = (revert: Splice): boolean =>
      revert.from === to && (startsWord(revert) || (maySeparate && endsWord(edit)));
    const joinsPrevious = previous?.to === from && (!endsApart(previous) || isRetyped(previous, edit));
    const joinsNext = next !== undefined && next.from <= to && (!startsApart(next) || isRetyped(next, edit));
    if (joinsPrevious) touched.unshift(...before.splice(-1));
    if (joinsNext) touched.push(...after.splice(0, 1));
    from = Math.min(from, touched[0]?.from ?? from);
    to = Math.max(to, touched.at(-1)?.to ?? to);
    hasGrown = joinsPrevious || joinsNext;
  }
  return { before, touched, after, from, to };
}

/** A diff may place a deletion a few words away from where it happened, which rotates its text. */
function isPastedBack({ from, to, insert }: Splice, edit: Splice): boolean {
  const isAlike = from === to && insert.length === edit.insert.length && Math.abs(from - edit.from) < insert.length;
  return isAlike && insert.trim().includes(' ') && edit.insert.repeat(2).includes(insert);
}

/** Typing in place of a few deleted words replaces them. Restoring them as well could repeat them. */
function isRetyped(revert: Splice, edit: Splice): boolean {
  const isAtDeletion = revert.from === revert.to && edit.from <= revert.from && revert.from <= edit.to;
  return isAtDeletion && (isSmall(revert) || isSettledBy(edit, revert));
}

function isSmall({ insert }: Splice): boolean {
  return insert.trim() === '' || (!insert.includes('\n') && wordsOf(insert).length <= fewWords);
}

/** True if the reader overwrites the change, deletes the text around it, or pastes the earlier text back. */
function isSettledBy(edit: Splice, { from, to, insert }: Splice): boolean {
  const overwrites = from < to && edit.insert !== '' && edit.from <= from && to <= edit.to;
  return overwrites || (edit.from < from && to < edit.to) || edit.insert.includes(insert.trim());
}

/** Editing one of the lines that someone has added leaves the others marked as new. */
function otherAddedLines(revert: Splice, edit: Splice, text: Text): Splice[] {
  if (!isSmall(revert)) return [];
  const first = text.lineAt(revert.from);
  const last = text.lineAt(revert.to);
  const above = {
    from: first.from === revert.from ? first.from : first.to + 1,
    to: Math.min(text.lineAt(edit.from).from, last.from),
  };
  const below = {
    from: Math.max(text.lineAt(edit.to).to, first.to),
    to: last.to === revert.to ? last.to : last.from - 1,
  };
  return [above, below].filter(({ from, to }) => from < to).map((range) => ({ ...range, insert: '' }));
}
