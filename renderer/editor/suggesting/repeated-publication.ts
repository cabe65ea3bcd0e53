/** Repeats a publication in the note itself, when that has edits which the editor withholds. Only the marks' places can differ. */
import { ChangeSet, type ChangeDesc, type Text } from '@codemirror/state';
import { nearestTextPosition } from '../../../src/markdown/typing/passages.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { threadSplices, type CommentThread } from '../../../src/text/comment-threads.ts';
import { readRewording } from '../../../src/text/suggestions.ts';
import type { HeldText, Publication } from './held-text.ts';
import { keepsText, rewordingOf } from './publication.ts';
import { removalOf, type SharedNote } from './shared-note.ts';
import { changedRanges, mapInwards, mapOutwards, meet, spanOf } from './text-changes.ts';

/** `held` already includes the publication. Returns the edit of the note, and the held text after it. */
export function publicationInNote(
  held: HeldText,
  publication: Publication,
  isReviewer: boolean,
): { text: HeldText; marks: ChangeSet } {
  if (held.unseen === null) return { text: held, marks: publication.marks };
  const { shared, unseen } = held;
  const { note, refused } = unseen;
  const reversal = unseen.reversal.compose(publication.marks);
  const toNote = note.markRemoval.invertedDesc.composeDesc(reversal).composeDesc(shared.markRemoval).invertedDesc;
  const changed = [...publication.threads, ...publication.withdrawn];
  // The host refuses a publication as a whole, so correcting one suggestion may free the others.
  const keys = new Set(changed.some((key) => refused.includes(key)) ? [...changed, ...refused] : changed);
  const splices = [...keys].flatMap((key) => {
    const seen = shared.thread(key);
    const present = note.thread(key);
    if (seen === undefined) return present?.comments.length === 1 ? removalOf(present) : [];
    const [wanted] = seen.comments;
    const first = present?.comments[0];
    const quotesSameWords = readRewording(first)?.before === readRewording(wanted)?.before;
    if (present !== undefined && quotesSameWords) return rewordingOf(present, wanted?.source ?? '');
    return placedAgain(seen, shared, note, toNote, isReviewer);
  });
  const marks = ChangeSet.of(splices, note.doc.length);
  const next = {
    note: note.after(marks),
    reversal: marks.invert(note.doc).compose(reversal),
    refused: refused.filter((key) => !keys.has(key)),
  };
  return { text: { ...held, unseen: next }, marks };
}

/** Puts a thread of `shared` into `note`, where its passage is now. `toNote` leads from one's base to the other's. */
function placedAgain(
  seen: CommentThread,
  shared: SharedNote,
  note: SharedNote,
  toNote: ChangeDesc,
  isReviewer: boolean,
): Splice[] {
  const quoted = shared.inBase(seen.places[0]);
  const inner = mapInwards(quoted, toNote);
  const isIntact = note.base.sliceDoc(inner.from, inner.to) === shared.base.sliceDoc(quoted.from, quoted.to);
  const passage = isIntact ? inner : typedInPlaceOf(quoted, note.base.doc, toNote);
  const present = note.thread(seen.key);
  const comments = [...seen.comments.slice(0, 1), ...(present?.comments.slice(1) ?? [])];
  const around = (from: number, to: number): Splice[] => {
    const range = note.sourceOf({ from, to });
    const sources = comments.map(({ source }) => source).join('');
    return threadSplices(range.from, note.doc.sliceString(range.from, range.to), seen.key, sources, isReviewer);
  };
  const removal = present === undefined ? [] : removalOf(present);
  const there = [...around(passage.from, passage.to), ...removal];
  if (keepsText(note, there, ({ signature }) => signature?.thread === seen.key)) return there;
  // Where a line has been deleted, the marks could land before the next one's bullet.
  const end = nearestTextPosition(note.base, passage.to) ?? passage.to;
  return [...around(end, end), ...removal];
}

/** All that has been typed in place of a passage belongs to it, or an insertion would land between the new words. */
function typedInPlaceOf(passage: TextRange, doc: Text, changes: ChangeDesc): TextRange {
  const mapped = mapOutwards(passage, changes);
  const { from, to } = spanOf([mapped, ...changedRanges(changes).filter((range) => meet(range, mapped))]);
  return { from: Math.max(from, doc.lineAt(mapped.from).from), to: Math.min(to, doc.lineAt(mapped.to).to) };
}
