/** Puts new lines where their authors meant them to be. A *gap* is the space between two lines that both sides have. */
import type { Stamp } from '../../notes/stamps/version-vector.ts';
import { isConflictHeading } from '../../text/second-version.ts';
import { newLine, resultText, textOn, type AlignedLines, type LinePlace, type Parents } from '../places/places.ts';
import { isBlank, isHeading, parentsOf, hasBodyText } from '../words/line-syntax.ts';
import { otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { areFilledDifferently, blockEnds, continuesList } from './blocks.ts';
import { dropDuplicate, type KeepBothPredicate } from './equal-lines.ts';
import { attachedLines, type GapEdges } from './split-lines.ts';

interface Gap extends GapEdges {
  readonly lines: LinePlace[];
}

/** The lines that one side has in a gap. */
type Run = LinePlace[];
/** Returns true if two lines, one from each side, count as the same line. */
type TwinTest = (a: LinePlace, b: LinePlace) => boolean;

/** Orders the lines that both sides added in one gap, and handles equal ones. */
export function arrangeGaps(alignment: AlignedLines, areTwoAmounts: KeepBothPredicate): void {
  alignment.places = gapsIn(alignment.places).flatMap((gap) => [
    ...arrange(gap, alignment.stamp, areTwoAmounts),
    ...(gap.below === undefined ? [] : [gap.below]),
  ]);
}

/** Returns every gap, even an empty one, without the lines that were deleted from it. */
export function gapsIn(places: readonly LinePlace[]): Gap[] {
  const gaps: Gap[] = [];
  let above: LinePlace | undefined;
  let lines: LinePlace[] = [];
  for (const place of places) {
    if (place.owner === null) {
      gaps.push({ above, lines, below: place });
      above = place;
      lines = [];
    } else if (place.result.length > 0 || place.appended.length > 0) lines.push(place);
  }
  return [...gaps, { above, lines, below: undefined }];
}

/**
 * New lines follow the line above them if the other side has moved that line together with their parent. If one side moves
 * `# Food` and `- tea`, and the other adds `- milk` below the tea, the milk is still below the tea.
 */
export function followMoves(alignment: AlignedLines, moved: ReadonlySet<LinePlace>, parents: PerSide<Parents>): void {
  const leaders = new Map(sides.flatMap((side) => leadersOn(side, alignment.orders[side], moved, parents[side])));
  const followers = Map.groupBy(leaders.keys(), (place) => leaders.get(place));
  alignment.places = alignment.places.flatMap((place) =>
    leaders.has(place) ? [] : [place, ...(followers.get(place) ?? [])],
  );
}

/**
 * Pairs each of a side's new lines with the moved line that it must follow, if any. A quote always follows its first
 * version.
 */
function leadersOn(
  side: Side,
  order: readonly LinePlace[],
  moved: ReadonlySet<LinePlace>,
  parents: Parents,
): PerSide<LinePlace>[] {
  const wasMoved = (place: LinePlace | undefined): boolean =>
    place?.owner === otherSide(side) && moved.has(place) && place.result.length > 0;
  const pairs: PerSide<LinePlace>[] = [];
  let leader: LinePlace | undefined;
  /** New blank lines only move if the next new line does. */
  let blanks: LinePlace[] = [];
  let isInQuote = false;
  for (const place of order) {
    const text = textOn(place, side);
    const isNew = newLine(place, side) !== null;
    const belongsToQuote: boolean = isConflictHeading(text) || (isInQuote && (text === '' || text.startsWith('>')));
    isInQuote = belongsToQuote && text !== '';
    if (isBlank(text) && !belongsToQuote) {
      if (isNew) blanks.push(place);
      continue;
    }
    const follows = belongsToQuote ? isNew || place.owner === side : isNew && wasMoved(parents.get(place));
    if (follows && leader !== undefined) {
      for (const follower of [...blanks, place]) pairs.push([follower, leader]);
    } else leader = wasMoved(place) ? place : undefined;
    blanks = [];
  }
  return pairs;
}

/**
 * Orders the lines in a gap. Quoted second versions stay below their first version. Next come the lines that both runs
 * start with, then items and rows that continue the list above, then new paragraphs, and finally new sections. The
 * parts of a split line are never separated.
 *
 *     base     side 0    side 1    result
 *     - tea    - tea     - tea     - tea
 *              # Gear    - milk    - milk
 *                                  # Gear
 */
function arrange(gap: Gap, stamp: Stamp, areTwoAmounts: KeepBothPredicate): LinePlace[] {
  const runs = [...Map.groupBy(gap.lines, ({ owner }) => owner).values()].sort((a, b) => b.length - a.length);
  const [longer, shorter] = runs;
  if (longer === undefined || shorter === undefined) return gap.lines;
  // Each `take…` removes its lines from the runs.
  const quotes = runs.flatMap(takeQuotes);
  const areForms = areFilledDifferently(longer.map(resultText), shorter.map(resultText));
  const areOneLine = (a: LinePlace, b: LinePlace): boolean =>
    !areForms && isOneNewLine(a) && isOneNewLine(b) && resultText(a) === resultText(b) && !areTwoAmounts(a, b);
  const start = takeEqualStart(longer, shorter, areOneLine, stamp);
  const attached = runs.map((run) => attachedLines(gap, run));
  const ofAbove = attached.flatMap(({ above }) => above);
  const ofBelow = attached.flatMap(({ below }) => below);
  const items = [takeItems(longer), takeItems(shorter)] as const;
  keepEqualItemsOnce(items, areOneLine, stamp);
  const remaining = runs.sort((a, b) => rankOf(a, gap) - rankOf(b, gap) || leaningOf(a, gap) - leaningOf(b, gap));
  const splitParts = new Set([...ofAbove, ...ofBelow]);
  const between = [...items, ...remaining].flat().filter((place) => !splitParts.has(place));
  // Deduplicate, because one block can contain parts of both the line above and the line below.
  return [...new Set([quotes, start, ofAbove, between, ofBelow].flat())];
}

/**
 * Returns -1 if the author changed the line above, and so continued from it, or 1 if they changed the line below, and
 * so led up to it.
 */
function leaningOf(run: Run, { above, below }: Gap): number {
  const side = run[0]?.owner ?? null;
  return side === null ? 0 : Number(below?.isChanged[side] ?? false) - Number(above?.isChanged[side] ?? false);
}

function rankOf(run: Run, { above }: Gap): number {
  const texts = run.map(resultText);
  // Keep consecutive blank lines together.
  if (above !== undefined && isBlank(resultText(above)) && texts.every(isBlank)) return -1;
  return 2 * Number(texts.some(isHeading)) + Number(texts.slice(0, 1).some(isBlank));
}

/** Removes the quotes of second versions from the start of a run, and returns them. */
function takeQuotes(run: Run): LinePlace[] {
  const texts = run.map(resultText);
  let end = 0;
  while (isConflictHeading(texts[end] ?? '')) {
    while (texts[end]?.startsWith('>') === true) end += 1;
    if (texts[end] === '') end += 1;
  }
  return run.splice(0, end);
}

/** Removes the common prefix of new lines from both runs, and returns one copy of it, with a single notice. */
function takeEqualStart(first: Run, second: Run, areOneLine: TwinTest, stamp: Stamp): LinePlace[] {
  const count = equalStartLength(first, second, areOneLine);
  const kept = first.splice(0, count);
  const twins = second.splice(0, count);
  const firstWithWords = kept.find((place) => hasBodyText(resultText(place)));
  for (const [i, place] of kept.entries()) {
    const twin = twins[i];
    if (twin !== undefined) dropDuplicate(place, twin, twin.owner ?? 0, stamp, place === firstWithWords);
  }
  return kept;
}

/** Unless it is an entire run, the common prefix must consist of whole blocks and not end in a blank line. */
function equalStartLength(first: Run, second: Run, areOneLine: TwinTest): number {
  let count = second.findIndex((place, i) => !first.slice(i, i + 1).some((twin) => areOneLine(place, twin)));
  if (count < 0) return second.length;
  const texts = second.map(resultText);
  const ends = [blockEnds(first.map(resultText)), blockEnds(texts)];
  while (count > 0 && !ends.every((each) => each.has(count))) count -= 1;
  return count;
}

/** Removes the list items or rows from the start of a run, and returns them. */
function takeItems(run: Run): LinePlace[] {
  const end = run.findIndex((place) => !continuesList(resultText(place)));
  return run.splice(0, end < 0 ? run.length : end);
}

function keepEqualItemsOnce([first, second]: PerSide<Run>, areOneLine: TwinTest, stamp: Stamp): void {
  const twins = Map.groupBy(plainItems(second), resultText);
  for (const place of plainItems(first)) {
    const twin = twins.get(resultText(place))?.pop();
    if (twin !== undefined && areOneLine(place, twin)) dropDuplicate(place, twin, twin.owner ?? 0, stamp);
  }
}

/** Returns the new lines that have neither a new parent nor children. Only these can be deduplicated individually. */
export function plainItems(run: Run): LinePlace[] {
  const parents = parentsOf(run.map(resultText));
  const withChildren = new Set(parents);
  return run.filter(
    (place, i) => parents[i] === -1 && !withChildren.has(i) && isOneNewLine(place) && hasBodyText(resultText(place)),
  );
}

function isOneNewLine({ base, result }: LinePlace): boolean {
  return base === null && result.length === 1;
}
