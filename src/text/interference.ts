import type { ChangeSet, Text } from '@codemirror/state';
import { addedComments, addsCommentIn, overlapsNewThread, repeatsComment } from '../notes/text/added-comments.ts';
import { insertedLength } from '../notes/text/change-json.ts';
import { contestedWords, maxWordLength } from './contested-words.ts';
import { criticMarksIn, readComment } from '../notes/text/critic-marks.ts';
import { deletedRanges, includesWordStart, touchesAny } from '../notes/text/deleted-ranges.ts';
import type { Edit } from '../notes/text/rebase.ts';
import { readRewording } from './suggestions.ts';
import { wouldJoinWords } from './tokens.ts';

export type Interference = (other: ChangeSet, edits: Edit, text: Text) => boolean;

const wordBefore = /[^\s，。！？；：、]*$/;
const wordAfter = /^[^\s，。！？；：、]*/;

/**
 * Whether `merge` interferes with the pending `edits`, so that rebasing them could run two words together or leave a
 * fragment of a deleted line. Both apply to `text`.
 */
export function interferesWith(merge: ChangeSet, edits: Edit, text: Text): boolean {
  const places: { from: number; to: number; isAfterWord: boolean }[] = [];
  merge.iterChanges((from, to, _fromB, _toB, inserted) => {
    places.push({ from, to, isAfterWord: from === to && /^\s/.test(inserted.sliceString(0, 1)) });
  });
  let next = 0;
  let isDisturbed = false;
  edits.changes.desc.iterChangedRanges((from, to) => {
    const start = from - wordLength(text.sliceString(Math.max(0, from - maxWordLength), from), wordBefore);
    const end = to + wordLength(text.sliceString(to, to + maxWordLength), wordAfter);
    while ((places[next]?.to ?? Infinity) < start) next += 1;
    for (let i = next; !isDisturbed && (places[i]?.from ?? Infinity) <= end; i += 1)
      isDisturbed = !(edits.continues && from === to && places[i]?.isAfterWord === true && places[i]?.from === to);
  });
  return isDisturbed;
}

/**
 * Whether `accepted` deletes a line break along with the text that the pending `edits` touch. If Ana deletes `⏎Tent`
 * and Bo deletes `Tent⏎`, rebasing would remove both breaks and join the surrounding lines.
 */
export function deletesLineOf(accepted: ChangeSet, edits: Edit, text: Text): boolean {
  return touchesAny(edits.changes, deletionsAcrossLines(accepted, text));
}

/**
 * Returns true if one side comments on a line that the other deletes. A rebase would leave the comment in front of the
 * next line's `##` or bullet, whereas a merge moves it into the text.
 */
function strandsComment(other: ChangeSet, { changes }: Edit, text: Text): boolean {
  return (
    addsCommentIn(other, deletionsAcrossLines(changes, text)) ||
    addsCommentIn(changes, deletionsAcrossLines(other, text))
  );
}

/**
 * Returns true if one side adds to a line, passage or word that the other deletes, or if both rewrite the same passage.
 * A rebase would attach the new text to its neighbour, whereas a merge keeps it in its context.
 */
export function strandsText(other: ChangeSet, edits: Edit, text: Text): boolean {
  return (
    strandsComment(other, edits, text) ||
    typesOnDeletedLine(other, edits.changes, text) ||
    typesOnDeletedLine(edits.changes, other, text) ||
    extendsDeletedWord(other, edits.changes, text) ||
    extendsDeletedWord(edits.changes, other, text) ||
    typesInDeletedPassage(other, edits.changes, text) ||
    typesInDeletedPassage(edits.changes, other, text) ||
    contestedWords(other, edits.changes, text).length > 0
  );
}

function extendsDeletedWord(typing: ChangeSet, deleting: ChangeSet, text: Text): boolean {
  const deleted = deletedRanges(deleting);
  if (deleted.length === 0) return false;
  let next = 0;
  let extendsWord = false;
  typing.iterChanges((at, _to, _fromB, _toB, inserted) => {
    while ((deleted[next]?.to ?? Infinity) < at) next += 1;
    const from = deleted[next]?.from ?? Infinity;
    extendsWord ||= from < at && /\S/.test(inserted.sliceString(0, 1)) && includesWordStart({ from, to: at }, text);
  });
  return extendsWord;
}

/**
 * Whether text is inserted into a deleted or replaced passage, and would run into a word on either side of it. If Ana
 * types ` red` after `long` while Bo deletes `long rope⏎- ` in front of `maps`, a rebase gives `redmaps`.
 */
function typesInDeletedPassage(typing: ChangeSet, deleting: ChangeSet, text: Text): boolean {
  const passages: { from: number; to: number; replacement: Text }[] = [];
  deleting.iterChanges((from, to, _fromB, _toB, replacement) => {
    if (from < to && includesWordStart({ from, to }, text)) passages.push({ from, to, replacement });
  });
  if (passages.length === 0) return false;
  let next = 0;
  let joinsWord = false;
  typing.iterChanges((from, to, _fromB, _toB, inserted) => {
    while ((passages[next]?.to ?? Infinity) < to) next += 1;
    const passage = passages[next];
    if (passage === undefined || from < passage.from) return;
    const words = inserted.toString();
    const replacement = passage.replacement.toString();
    const before = text.sliceString(passage.from - 2, passage.from) + replacement;
    const after = text.sliceString(passage.to, passage.to + 2);
    if (passage.from < from) joinsWord ||= wouldJoinWords(before, words);
    else if (to < passage.to) joinsWord ||= wouldJoinWords(words, replacement);
    if (to < passage.to) joinsWord ||= wouldJoinWords(words, after);
  });
  return joinsWord;
}

function typesOnDeletedLine(typing: ChangeSet, deleting: ChangeSet, text: Text): boolean {
  const deleted = deletionsAcrossLines(deleting, text);
  if (deleted.length === 0) return false;
  let next = 0;
  let types = false;
  typing.iterChanges((from, _to, _fromB, _toB, inserted) => {
    const line = text.lineAt(from);
    while ((deleted[next]?.to ?? Infinity) < line.to) next += 1;
    const isLineDeleted = line.length > 0 && (deleted[next]?.from ?? Infinity) <= line.from;
    const textOnLine = inserted.line(from === line.from ? inserted.lines : 1);
    types ||= isLineDeleted && textOnLine.length > 0;
  });
  return types;
}

function deletionsAcrossLines(changes: ChangeSet, text: Text): ReturnType<typeof deletedRanges> {
  return deletedRanges(changes).filter(({ from, to }) => text.lineAt(from).to < to);
}

/**
 * Whether both delete the same characters of a word, and one of them has inserted nothing yet. With Backspace, that is
 * how two replacements of one word begin, and a merge waits for the rest of them.
 */
export function erasesSameWord(other: ChangeSet, { changes }: Edit, text: Text): boolean {
  if (insertedLength(other) > 0 && insertedLength(changes) > 0) return false;
  const theirs = deletedRanges(other);
  let next = 0;
  return deletedRanges(changes).some(({ from, to }) => {
    while ((theirs[next]?.to ?? Infinity) <= from) next += 1;
    const rival = theirs[next];
    if (rival === undefined || rival.from >= to) return false;
    const shared = text.sliceString(Math.max(from, rival.from), Math.min(to, rival.to));
    return /^[\p{L}\p{N}]+$/u.test(shared);
  });
}

/**
 * Whether both insert the same comment, or comment on the same words. A rebase would keep both copies of a reopened
 * thread or swap the passages of two new ones, whereas a merge does neither.
 */
export function addsSameComment(other: ChangeSet, { changes }: Edit): boolean {
  return repeatsComment(other, addedComments(changes)) || overlapsNewThread(changes, other);
}

/**
 * Whether both changes accept or reject a suggestion at the same position. Pending edits are coalesced, so two
 * acceptances may no longer be identical replacements, and rebasing would insert the words twice.
 */
export function resolvesSameSuggestion(accepted: ChangeSet, edits: Edit, text: Text): boolean {
  return (
    removesSuggestion(accepted, text) &&
    removesSuggestion(edits.changes, text) &&
    touchesAny(edits.changes, deletedRanges(accepted))
  );
}

function removesSuggestion(changes: ChangeSet, text: Text): boolean {
  const marks = deletedRanges(changes).flatMap(({ from, to }) => criticMarksIn(text.sliceString(from, to)));
  return marks.some(({ source }) => readRewording(readComment(source)) !== null);
}

function wordLength(text: string, word: RegExp): number {
  return word.exec(text)?.[0].length ?? 0;
}
