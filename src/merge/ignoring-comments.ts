/**
 * Stops comments and pending suggestions from affecting the merged text. They are stored inline, so they could make a
 * rule miss a moved line or keep a deleted one. The versions are therefore merged twice: the merge without comments
 * determines the lines and warnings, and the merge with comments determines which comments survive.
 */
import { ChangeSet, type Line, type Text } from '@codemirror/state';
import { mapAroundComments } from '../markdown/review/around-comments.ts';
import { findPassage, SearchableText } from '../markdown/review/find-passage.ts';
import { anchorsIn, reattachThreads, repeatedFirstComments, type Anchors } from '../markdown/review/thread-anchors.ts';
import { sameStamp, type Stamp } from '../notes/stamps/version-vector.ts';
import { stampedLinesOf, type StampedNote } from '../notes/stamps/stamped-note.ts';
import { CommentFreeText } from '../text/comment-free-text.ts';
import { marksOfPlace, threadsOf } from '../text/comment-threads.ts';
import { criticMarkAt, criticMarksIn, mayHaveCriticMarks, type CriticMark } from '../notes/text/critic-marks.ts';
import { warningReasonOf } from '../text/warning-reasons.ts';
import { mapWarnings } from '../notes/text/merge-warnings.ts';
import { wordSplices } from '../text/word-diff.ts';
import { headlessEditor } from '../markdown/typing/headless-editor.ts';
import type { Review } from './warnings/review.ts';
import { orderSides, needsRuleBasedMerge, restampedVersion, type CheckedMerge } from './gate/gate.ts';
import { PlainMerge } from './gate/plain-merge.ts';
import { proposedLines } from './gate/proposal.ts';
import { hasComments, uncommentedVersions } from './places/uncommented-versions.ts';
import { removeResolvedComments } from './resolved-comments.ts';

type Merge = (theirs: StampedNote, own: StampedNote, nextStamp: () => Stamp) => CheckedMerge;

export function mergeIgnoringComments(
  theirs: StampedNote,
  own: StampedNote,
  nextStamp: () => Stamp,
  merge: Merge,
): CheckedMerge {
  if (!needsRuleBasedMerge(theirs, own) || ![theirs, own].some(hasComments)) return merge(theirs, own, nextStamp);
  const stamp = nextStamp();
  const commented = merge(theirs, own, () => stamp);
  const uncommented = merge(...uncommentedVersions([theirs, own]), () => stamp);
  const plain = new PlainMerge(orderSides(theirs, own), stamp);
  const deleted = deletedComments(plain, uncommented.note);
  const ofText = changeAroundComments(commented.note.text, uncommented.note.text.toString(), deleted);
  const ofThreads = reattachThreads(bareByLine(ofText.apply(commented.note.text)), agreedAnchors(plain), 'keep');
  const reattached = ofText.compose(ofThreads).apply(commented.note.text);
  const ofResolved = removeResolvedComments(bareByLine(reattached), plain);
  const correction = ofText.compose(ofThreads).compose(ofResolved);
  const text = ofResolved.apply(reattached);

  // Preserve each line's last edit, which the inbox uses to tell who commented.
  const commentedLines = new Map(stampedLinesOf(commented.note).map((line) => [line.id, line]));
  const lines = stampedLinesOf({ text, runs: uncommented.note.runs }).map((line) => {
    const twin = commentedLines.get(line.id);
    return twin?.text === line.text && mayHaveCriticMarks(line.text) ? { ...line, edit: twin.edit } : line;
  });
  const insertionOfMarks = ChangeSet.of(bareByLine(text).marks, text.length).invert(text);
  const inCode = commentsInCode(commented, stamp);
  const warnings = [
    ...mapWarnings(uncommented.note.warnings, insertionOfMarks, text),
    ...mapWarnings(inCode.warnings, correction, text),
  ];
  return {
    note: restampedVersion([theirs, own], proposedLines(lines, stamp), warnings, plain),
    findings: [...uncommented.findings, ...inCode.findings],
    isCorrected: uncommented.isCorrected,
  };
}

/**
 * Returns the anchors of both sides. Omits a thread if the sides disagree on its passage, or if either side has several
 * threads that start with its first comment.
 */
function agreedAnchors({ notes }: PlainMerge): Anchors {
  const texts = notes.map(({ text }) => bareByLine(text));
  const sides = texts.map(anchorsIn);
  const repeated = new Set(texts.flatMap(({ marks }) => [...repeatedFirstComments(threadsOf(marks).threads)]));
  const isAgreed = (comment: string, passage: string): boolean =>
    !repeated.has(comment) && sides.every((side) => (side.get(comment)?.passage ?? passage) === passage);
  return new Map(sides.flatMap((side) => [...side]).filter(([comment, { passage }]) => isAgreed(comment, passage)));
}

/** A comment that ends up inside code becomes literal text. Only the merge with comments can warn about that. */
function commentsInCode({ note, findings }: CheckedMerge, stamp: Stamp): Review {
  const warnings = note.warnings.filter(
    (warning) => sameStamp(warning.stamp, stamp) && warningReasonOf(warning.id) === 'comment',
  );
  const numbers = warnings.map(({ from }) => note.text.lineAt(from ?? 0).number);
  const ids = numbers.map((number) => stampedLinesOf(note, number - 1, number)[0]?.id);
  return { warnings, findings: findings.filter(({ line }) => ids.includes(line)) };
}

/**
 * Strips comments line by line, as the merge rules do. A comment that another app has spread over several lines
 * therefore counts as text.
 */
function bareByLine(text: Text): CommentFreeText {
  const marks: CriticMark[] = [];
  let start = 0;
  for (const line of text.iterLines()) {
    for (const { from, source } of criticMarksIn(line)) marks.push(criticMarkAt(start + from, source));
    start += line.length + 1;
  }
  return new CommentFreeText(text.toString(), marks);
}

/** Returns the marks that one side saw and deleted along with their line, if the merge deletes that line too. */
function deletedComments({ aligned, notes, histories }: PlainMerge, merged: StampedNote): Set<string> {
  const bases = [...aligned].flatMap(([id, { type }]) => (type === 'unseen' ? (histories.baseOf(id) ?? []) : []));
  const marks = bases
    .filter(({ id, text }) => mayHaveCriticMarks(text) && !merged.runs.usesId(id, 1))
    .flatMap(({ text }) => criticMarksIn(text).map(({ source }) => source));
  // A line that was moved or joined has taken its comments along.
  const texts = notes.map(({ text }) => text.toString());
  return new Set(marks.filter((mark) => !texts.every((text) => text.includes(mark))));
}

/** Returns a change that turns `source` into `wanted`. It keeps every thread that has a comment outside `deleted`. */
function changeAroundComments(source: Text, wanted: string, deleted: ReadonlySet<string>): ChangeSet {
  const bare = bareByLine(source);
  if (bare.text === wanted) return ChangeSet.empty(source.length);
  const edit = headlessEditor(bare.text).update({ changes: wordSplices(bare.text, wanted) });
  const before = new SearchableText(bare.text);
  const after = new SearchableText(wanted);
  const targets = new Map<CriticMark, number | null>();
  for (const { places, comments } of threadsOf(bare.marks).threads) {
    const isDeleted = comments.every((comment) => deleted.has(comment.source));
    const copies = new Set<string>();
    for (const place of places) {
      const from = bare.positionOf(place.from);
      const to = bare.positionOf(place.to);
      const line = edit.startState.doc.lineAt(from);
      let shift = places.length > 1 && to <= line.to ? shiftOfVersion(line, wanted) : null;
      if (shift === null && from < to && edit.changes.touchesRange(from, to) !== false) {
        const mapped = { from: edit.changes.mapPos(from, -1), to: edit.changes.mapPos(to, 1) };
        const moved = findPassage({ from, to }, before, after, mapped);
        if (moved !== null) shift = moved.from - from;
      }
      // Each version of a conflict has a copy of the thread. If two copies land on one line, one is enough.
      const { number } = edit.newDoc.lineAt(shift === null ? edit.changes.mapPos(to) : to + shift);
      const copy = `${number} ${place.tail.map((mark) => mark.source).join('')}`;
      for (const mark of marksOfPlace(place)) {
        if (isDeleted || copies.has(copy)) targets.set(mark, null);
        else if (shift !== null) targets.set(mark, (mark === place.start ? from : to) + shift);
      }
      copies.add(copy);
    }
  }
  return mapAroundComments(bare, edit, targets);
}

/** The two merges may order the versions of a conflict differently. Returns how far a line has moved, into or out of the quote. */
function shiftOfVersion({ text, to }: Line, after: string): number | null {
  const words = `${text.replace(/^[> ]+/, '')}\n`;
  return shiftOfUnique(words, to + 1 - words.length, `${after}\n`);
}

function shiftOfUnique(words: string, from: number, after: string): number | null {
  const found = after.indexOf(words);
  return found === -1 || after.includes(words, found + 1) ? null : found - from;
}
