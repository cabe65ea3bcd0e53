/**
 * An editor's edit is rebased before the member sees it, or as it arrives, so it is too late to draft it. If that has
 * blended two replacements of one word, a further change turns them into the conflict that a merge would have made.
 */
import { ChangeSet, type Text } from '@codemirror/state';
import { mergeNotes } from '../../merge/merge-notes.ts';
import type { RebasedEdits } from '../../merge/review-rebase.ts';
import { stampWhole, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { applyStep } from '../../notes/stamps/steps.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { commonTextEnds } from '../../notes/text/common-ends.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { contestedWords, wordsReplacedByBoth } from '../../text/contested-words.ts';
import { isConflictHeading, type VersionAuthor } from '../../text/second-version.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { limits, type EditorId } from '../../notes/types.ts';

/** Provides the heading of a conflict's second version. */
export interface ConflictAuthors {
  readonly own: VersionAuthor;
  /** `editor` is null if the editor's history does not tell who wrote the rival of the words at this position. */
  rival(editor: EditorId | null, position: number): VersionAuthor;
}

type BlendSide = 'theirs' | 'own';

/** A range of the rebased text, with the words that the base and each side had there. */
interface Blend extends TextRange, Readonly<Record<BlendSide | 'base', string>> {}

/** Each line needs a merge of the whole note. Any further ones get a merge warning instead. */
const maxLines = 4;

/**
 * Returns the change to `present` that separates the blended words. Returns null if there are none, or if the conflict
 * would not fit, or would take a version away from its typist's cursor, as in a property.
 */
export function separateBlendedWords(edits: RebasedEdits, present: Text, authors: ConflictAuthors): ChangeSet | null {
  const byLine = Map.groupBy(blendsOf(edits, present), ({ from }) => present.lineAt(from).number);
  const splices = [...byLine.values()].slice(0, maxLines).flatMap((blends) => {
    const [first] = blends;
    if (first === undefined) return [];
    const blended = present.sliceString(first.from, first.to);
    const keptLength = (upper: string, lower: string): number =>
      commonTextEnds(blended, upper).start + suffixLength(blended, lower);
    const isOwnFirst = keptLength(first.own, first.theirs) > keptLength(first.theirs, first.own);
    const merged = isOwnFirst
      ? mergeBlends(blends, present, ['own', 'theirs'], authors.rival(rivalOf(edits), first.from))
      : mergeBlends(blends, present, ['theirs', 'own'], authors.own);
    const split = first.from + commonTextEnds(blended, isOwnFirst ? first.own : first.theirs).start;
    return splitLine({ from: split, to: present.lineAt((blends.at(-1) ?? first).to).to }, present, merged);
  });
  const changes = ChangeSet.of(splices, present.length, '\n');
  return changes.empty || changes.newLength > limits.noteLength ? null : changes;
}

export function hasBlendedWords(edits: RebasedEdits, present: Text): boolean {
  return blendsOf(edits, present).length > 0;
}

function blendsOf({ base, own, theirs, rebased }: RebasedEdits, present: Text): Blend[] {
  const contested = wordsReplacedByBoth(theirs, own.changes, base);
  if (contested.length === 0) return [];
  const ofTheirs = applyChanges(theirs, base);
  const ofOwn = applyChanges(own.changes, base);
  const blends = contested.map((words) => {
    const read = (changes: ChangeSet, text: Text): string =>
      text.sliceString(changes.mapPos(words.from, -1), changes.mapPos(words.to, 1));
    return {
      from: rebased.mapPos(words.from, -1),
      to: rebased.mapPos(words.to, 1),
      base: base.sliceString(words.from, words.to),
      theirs: read(theirs, ofTheirs),
      own: read(own.changes, ofOwn),
    };
  });
  return blends.filter(
    ({ from, to, ...sides }, i) =>
      from >= (blends[i - 1]?.to ?? 0) &&
      !isInConflict({ from, to }, present) &&
      ![sides.theirs, sides.own].includes(present.sliceString(from, to)),
  );
}

/** An editor sends its original edits again with each batch, but they need only one conflict. */
function isInConflict({ from, to }: TextRange, text: Text): boolean {
  const above = Math.max(1, text.lineAt(from).number - 1);
  const below = Math.min(text.lines, text.lineAt(to).number + 1);
  return [...text.iterLines(above, below + 1)].some(isConflictHeading);
}

function rivalOf({ base, own, authors }: RebasedEdits): EditorId | null {
  const [only, ...others] = new Set(authors.map(({ editor }) => editor));
  if (others.length === 0) return only ?? null;
  return authors.find(({ changes }) => contestedWords(changes, own.changes, base).length > 0)?.editor ?? null;
}

/** Merges two versions of `present` that differ only in the blended words. */
function mergeBlends(
  blends: readonly Blend[],
  present: Text,
  [first, second]: readonly [BlendSide, BlendSide],
  secondAuthor: VersionAuthor,
): Text {
  const putting = (side: BlendSide | 'base'): ChangeSet =>
    ChangeSet.of(
      blends.map(({ from, to, [side]: insert }) => ({ from, to, insert })),
      present.length,
      '\n',
    );
  const toBase = putting('base');
  const start = stampWhole('', applyChanges(toBase, present), { writer: 'base', step: 1 });
  // A conflict shows the older version first.
  const versionOf = (side: BlendSide, atMs: number): StampedNote => {
    const changes = toBase.invert(present).compose(putting(side));
    return applyStep(start, changes, { writer: side, step: 1 }, { editor: side, sequence: 1, atMs });
  };
  return mergeNotes(versionOf(first, 1), versionOf(second, 2), {
    nextStamp: () => ({ writer: 'merge', step: 1 }),
    sign: () => secondAuthor,
    wasDeleted: () => false,
    arrived: [],
  }).note.text;
}

/**
 * Returns the splices from `present` to `merged`, or none if they differ outside `rest`, the rest of a line. Both people
 * may still be typing. Splitting the line between their words keeps each cursor and keystroke in its own version:
 *
 *     Bring 3[ cups.⏎> **Bo · 2026-03-14 09:30**⏎> Bring ]2 cups.[⏎]
 */
function splitLine(rest: TextRange, present: Text, merged: Text): Splice[] {
  const end = merged.length - (present.length - rest.to);
  const isSameAround =
    end >= rest.from &&
    merged.slice(0, rest.from).eq(present.slice(0, rest.from)) &&
    merged.slice(end).eq(present.slice(rest.to));
  if (!isSameAround) return [];
  const replacement = merged.sliceString(rest.from, end);
  const lines = replacement.replace(/\n$/, '');
  const kept = suffixLength(present.sliceString(rest.from, rest.to), lines);
  return [
    { from: rest.from, to: rest.to - kept, insert: lines.slice(0, lines.length - kept) },
    { from: rest.to, to: rest.to, insert: replacement.slice(lines.length) },
  ];
}

/** The two different first characters stop a common prefix from taking part of the suffix. */
function suffixLength(a: string, b: string): number {
  return commonTextEnds(`a${a}`, `b${b}`).end;
}
