/**
 * Comments are excluded from the word merge, so they never cause a conflict. Their marks are stripped from the texts,
 * merged as a set, and reinserted into each version of the result. If one side comments on “nine” and the other changes
 * it to “ten”, the comment ends up on “ten”.
 */
import { CommentFreeText } from '../../text/comment-free-text.ts';
import { createUniqueNamer, marksOfPlace, threadsOf } from '../../text/comment-threads.ts';
import { labelOf, passageStart, readComment, type CriticMark } from '../../notes/text/critic-marks.ts';
import { tokensOf } from '../../text/tokens.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { splitMarker } from '../words/line-syntax.ts';
import type { MergedText } from '../words/merged-text.ts';
import { mapSides, otherSide, type PerSide, type Side } from '../words/sides.ts';
import { splicesOfWordChanges, wordChanges } from '../words/word-changes.ts';
import { nameUnsignedComments } from './unsigned-comments.ts';

interface PlacedMark extends Pick<CriticMark, 'type' | 'source'> {
  /** Identifies this mark across the base and both sides. */
  readonly id: string;
  /** The same for all marks of a thread. */
  readonly thread: string;
  /** The position in the text without marks. */
  readonly at: number;
}

/**
 * Reinserts the comments into `merged`, the merge of `texts` with their marks stripped. If `base` is null, no mark
 * counts as removed.
 */
export function reinsertComments(
  merged: MergedText,
  base: string | null,
  texts: PerSide<string>,
  budget: DiffBudget,
): MergedText {
  const bareBase = new CommentFreeText(base ?? '');
  const bare = mapSides((side) => new CommentFreeText(texts[side]));
  const unsignedNames = nameUnsignedComments(bareBase, bare, budget);
  const oldMarks = placedMarks(bareBase, unsignedNames);
  const old = new Set(oldMarks.map(({ id }) => id));
  const marks = mapSides((side) => placedMarks(bare[side], unsignedNames));
  const ids = marks.map((side) => new Set(side.map(({ id }) => id)));
  const isKept = ({ id }: PlacedMark): boolean => !old.has(id) || ids.every((side) => side.has(id));
  const versionOf = (first: Side, text: string): string => {
    const kept = [first, otherSide(first)].flatMap((side) => {
      const map = positionsIn(text, bare[side].text, budget);
      const own = marks[side].filter((mark) => isKept(mark) && (side === first || ids[first]?.has(mark.id) !== true));
      return own.map((mark) => ({ ...mark, at: map(mark) }));
    });
    return inserted(text, labelOverlaps(arranged(kept, oldMarks)));
  };
  const [a, b] = merged.versions;
  if (a !== b) return { ...merged, versions: [versionOf(0, a), versionOf(1, b)] };
  // Take the marks' positions from the side that changed the words, since it has the best information.
  const text = versionOf(bare[0].text === bareBase.text ? 1 : 0, a);
  return { ...merged, versions: [text, text] };
}

function placedMarks(text: CommentFreeText, unsignedNames: ReadonlyMap<CriticMark, string>): PlacedMark[] {
  const keys = new Map<CriticMark, string>();
  for (const { key, places } of threadsOf(text.marks).threads) {
    const head = places[0].tail.find(({ type }) => type === 'comment');
    for (const mark of places.flatMap(marksOfPlace)) keys.set(mark, (head && unsignedNames.get(head)) ?? key);
  }
  const numbered = createUniqueNamer();
  return text.marks.map((mark) => {
    const { type, source } = mark;
    const key = keys.get(mark);
    // A start keeps its identity when a merge labels it.
    const label = type === 'start' ? labelOf(mark) : null;
    const id = unsignedNames.get(mark) ?? numbered(type === 'comment' ? source : `${type} ${label ?? key ?? ''}`);
    return { type, source, id, thread: key ?? id, at: text.positionOf(mark.from) };
  });
}

/**
 * Returns a function that maps a mark's position into `after`. A commented range grows to include words that replace
 * its edge.
 */
function positionsIn(after: string, before: string, budget: DiffBudget): (mark: PlacedMark) => number {
  const tokens = tokensOf(before);
  const splices = splicesOfWordChanges(tokens, wordChanges(tokens, tokensOf(after), budget));
  return ({ type, at }) => {
    let shift = 0;
    for (const { from, to, insert } of splices) {
      if (at < from || (at === from && (type !== 'start' || from < to))) break;
      if (at < to) return afterMarker(after, from + shift + (type === 'start' ? 0 : insert.length));
      shift += insert.length - (to - from);
    }
    return afterMarker(after, at + shift);
  };
}

/**
 * Moves a position past the line's marker. A comment mark before a bullet, or before a row's first pipe, would turn the
 * line into plain text.
 */
function afterMarker(text: string, position: number): number {
  const start = position === 0 ? 0 : text.lastIndexOf('\n', position - 1) + 1;
  const { marker, body } = splitMarker(text.slice(start));
  // The only space in an empty cell may be the passage of a suggestion.
  const [rowStart = ''] = /^\|(?: (?!\|))?/.exec(body) ?? [];
  return Math.max(position, start + marker.join('').length + rowStart.length);
}

/** Groups each thread's comments after its end mark: existing ones first, then new ones in chronological order. */
function arranged(marks: readonly PlacedMark[], old: readonly PlacedMark[]): PlacedMark[] {
  // An edited comment has the signature of the old one, and takes its place.
  const signed = ({ source, id }: PlacedMark): string => JSON.stringify(readComment(source).signature ?? id);
  const oldPlaces = new Map(old.flatMap((mark, place) => [mark.id, signed(mark)].map((key) => [key, place] as const)));
  const timeOf = ({ source }: PlacedMark): number =>
    Number(readComment(source).signature?.time.replace(/\D/g, '') ?? 0);
  const rank = (mark: PlacedMark): number =>
    mark.type === 'end' ? -1 : (oldPlaces.get(mark.id) ?? oldPlaces.get(signed(mark)) ?? old.length + timeOf(mark));
  const groups = [...Map.groupBy(marks, ({ thread }) => thread).values()].flatMap((thread) => {
    const starts = thread.filter(({ type }) => type === 'start');
    const tail = thread.filter(({ type }) => type !== 'start').sort((a, b) => rank(a) - rank(b));
    const at = tail[0]?.at ?? Infinity;
    const gathered = [...starts.filter((start) => start.at >= at), ...tail].map((mark) => ({ ...mark, at }));
    return [...starts.filter((start) => start.at < at).map((start) => [start]), gathered];
  });
  // At the same position, close one commented range before opening the next.
  const place = (group: readonly PlacedMark[]): number =>
    2 * (group[0]?.at ?? 0) + Number(group.at(-1)?.type === 'start');
  // An end pairs with the nearest unlabelled start, so close inner ranges first.
  const starts = new Map(marks.filter(({ type }) => type === 'start').map(({ thread, at }) => [thread, at]));
  const openedAt = ([first]: readonly PlacedMark[]): number =>
    first?.type === 'end' ? (starts.get(first.thread) ?? -1) : -1;
  return groups.sort((a, b) => place(a) - place(b) || openedAt(b) - openedAt(a)).flat();
}

/** Labels each range that starts inside another and ends after it. The two would otherwise swap their starts. */
function labelOverlaps(marks: readonly PlacedMark[]): PlacedMark[] {
  const signedThreads = new Set(marks.map(({ source }) => readComment(source).signature?.thread));
  const open = new Map<string, PlacedMark>();
  const overlapping = new Set<PlacedMark>();
  for (const mark of marks) {
    if (mark.source === passageStart(null)) open.set(mark.thread, mark);
    const start = open.get(mark.thread);
    if (mark.type !== 'end' || start === undefined) continue;
    open.delete(mark.thread);
    for (const other of open.values())
      if (other.at > start.at && signedThreads.has(other.thread)) overlapping.add(other);
  }
  return marks.map((mark) => (overlapping.has(mark) ? { ...mark, source: passageStart(mark.thread) } : mark));
}

function inserted(text: string, marks: readonly PlacedMark[]): string {
  const parts = marks.map(({ at, source }, i) => text.slice(marks[i - 1]?.at ?? 0, at) + source);
  return parts.join('') + text.slice(marks.at(-1)?.at ?? 0);
}
