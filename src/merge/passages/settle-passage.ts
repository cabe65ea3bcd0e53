/** Turns each passage's merged texts into lines: a single text, two entries or a conflict. */
import { isLogWriter, type Stamp } from '../../notes/stamps/version-vector.ts';
import { derivedId, type EditRef, type LineId, type StampedLine } from '../../notes/stamps/lines.ts';
import { quoteMark, quoteVersion, type VersionAuthor } from '../../text/second-version.ts';
import { hasWords } from '../../text/tokens.ts';
import { newLine, textOn, vacate, type AlignedLines, type LinePlace } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isDelimiterRow } from '../words/line-syntax.ts';
import { isCleanMerge } from '../words/merged-text.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { unwrapLines } from '../words/wrapping.ts';
import { keptIds } from './kept-ids.ts';
import { mergePassage, textOfLines } from './merge-passage.ts';
import { changedPassages, type Passage } from './passages.ts';
import { quotesIn, unquote, type Quote } from './quotes.ts';

/**
 * Returns the author name and local time for an edit. A conflict shows them in the heading above its quoted
 * alternative.
 */
export type ConflictSigner = (edit: EditRef) => VersionAuthor;

/** A conflict's quoted alternative that one side already has from an earlier merge. */
interface OldQuote extends Quote<LinePlace> {
  readonly side: Side;
}

interface Context {
  readonly stamp: Stamp;
  readonly sign: ConflictSigner;
  readonly budget: DiffBudget;
  readonly tableHeads: ReadonlySet<LinePlace>;
  /** Returns the quotes whose first or second version includes a place. */
  readonly quotesAt: (place: LinePlace) => OldQuote[];
  /** Returns true if the line of a side is part of a quote. Such a line never gets a second quote mark. */
  readonly isQuoted: (place: LinePlace, side: Side) => boolean;
}

/**
 * Stores each passage's result in its host, and returns the passages. Lines in `properties` are never treated as a
 * paragraph, split or join.
 */
export function resolvePassages(
  alignment: AlignedLines,
  properties: readonly LinePlace[],
  sign: ConflictSigner,
  budget: DiffBudget,
): Passage[] {
  const { orders, stamp } = alignment;
  const quotes = sides.flatMap((side) =>
    quotesIn(orders[side], (place) => textOn(place, side)).map((quote) => ({ ...quote, side })),
  );
  const members = quotes.flatMap((quote) => [...quote.first, ...quote.second].map((place) => ({ place, quote })));
  const byPlace = Map.groupBy(members, ({ place }) => place);
  const quotesAt = (place: LinePlace): OldQuote[] => byPlace.get(place)?.map(({ quote }) => quote) ?? [];
  const quoted = mapSides((side) => new Set(quotes.flatMap((quote) => (quote.side === side ? quote.all : []))));
  const isQuoted = (place: LinePlace, side: Side): boolean => quoted[side].has(place);
  const context = { stamp, sign, budget, tableHeads: tableHeadsIn(orders[0]), quotesAt, isQuoted };
  const passages = changedPassages(alignment, new Set([...quoted[0], ...quoted[1], ...properties]), budget);
  for (const passage of passages) {
    const deleter = sides.find((side) => passage.areParagraphs === true && !hasWords(textOfLines(passage.lines[side])));
    if (deleter === undefined) {
      updateUnseenQuotes(passage, context);
      settle(passage, context);
    } else quoteDeletedParagraph(passage, otherSide(deleter), orders[otherSide(deleter)], context);
  }
  return passages;
}

/** Returns the base ID for the lines that a merge adds for `line`. It does not depend on who merges. */
export function firstAddedId({ id, stamp }: StampedLine): LineId {
  return derivedId(id, stamp.writer, stamp.step);
}

function settle(passage: Passage, context: Context): void {
  const { host, lines } = passage;
  const newest = mapSides((side) => lastChanged(lines[side]));
  const merged = mergePassage(passage, context.tableHeads.has(host), context.budget);
  const first = leadingSide(newest);
  const kept = newest[first];
  const other = newest[otherSide(first)];
  if (kept === undefined || other === undefined) return;
  const texts = merged.versions[first].split('\n');
  const otherTexts = merged.versions[otherSide(first)].split('\n');

  const authors = editsByText([...lines[otherSide(first)], ...lines[first]]);
  let nextId = firstAddedId(other) + texts.length;
  const added = (text: string): StampedLine => ({ id: nextId++, text, stamp: context.stamp, edit: other.edit });
  const quote = (version: readonly string[], firstLines: number): StampedLine[] =>
    (other.edit === null ? version : quoteVersion(version, context.sign(other.edit), firstLines)).map(added);
  const ids = keptIds(texts, passage, first);
  const { edit } = isCleanMerge(merged) && merged.versions[0] !== textOfLines(lines[first]) ? other : kept;
  let result = texts.map((text, i): StampedLine => ({
    id: ids.get(i) ?? firstAddedId(other) + i,
    text,
    stamp: context.stamp,
    edit: authors.get(text) ?? edit,
  }));

  const isChoice = !isCleanMerge(merged) && merged.areTwoEntries !== true;
  if (isChoice) {
    const enclosing = versionAround(passage, otherTexts, context);
    const others = context.isQuoted(host, otherSide(first)) ? otherTexts.map(unquote) : otherTexts;
    if (enclosing === null) result = withQuotes(result, others, quote, passage.areParagraphs === true);
    else enclosing.quote.all.at(-1)?.appended.push(...quote(enclosing.texts, enclosing.quote.first.length));
  } else if (merged.areTwoEntries === true)
    result.push(...otherTexts.map((text) => ({ ...added(text), edit: authors.get(text) ?? other.edit })));

  for (const place of passage.places) if (place !== host) vacate(place);
  host.lines[first] = kept;
  host.lines[otherSide(first)] = other;
  host.result = result;
  if (isChoice) host.finding = 'two-versions';
  else if (merged.needsReading) host.finding = 'warning';
}

/** Maps the text of each line to its edit, so that a line that survives the merge intact keeps its author. */
function editsByText(lines: readonly StampedLine[]): Map<string, EditRef | null> {
  return new Map(lines.filter(({ text }) => hasWords(text)).map(({ text, edit }) => [text, edit]));
}

/**
 * Creates a conflict between an empty line and `side`'s whole paragraph. Rewrapping alone is not enough to keep a
 * deleted paragraph.
 */
function quoteDeletedParagraph(
  { host, places, base, lines }: Passage,
  side: Side,
  order: readonly LinePlace[],
  { stamp, sign }: Context,
): void {
  const changed = lastChanged(lines[side]);
  const start = order.findIndex((place) => places.includes(place));
  for (const place of places) {
    const emptied = place.lines[otherSide(side)];
    vacate(place);
    if (emptied !== null) place.result = [{ ...emptied, stamp }];
  }
  if (
    changed === undefined ||
    !hasWords(textOfLines(lines[side])) ||
    unwrapLines(textOfLines(lines[side])) === unwrapLines(base ?? '')
  )
    return;
  const { edit } = changed;
  const version = textOfLines(lines[side]).split('\n');
  const texts = edit === null ? version : ['', ...quoteVersion(version, sign(edit), 1)];
  host.lines[side] = changed;
  host.result = texts.map((text, i) => ({ id: firstAddedId(changed) + i, text, stamp, edit }));
  host.finding = 'two-versions';
  // Keep the surrounding blank lines, in case the user chooses the paragraph.
  for (const place of [order[start - 1], order[start + version.length]]) {
    const line = place?.lines[side];
    if (place?.result.length === 0 && line?.text === '') place.result = [{ ...line, stamp }];
  }
}

/**
 * Quotes only the lines that differ, each below its counterpart, so the rest of a split paragraph appears once. Wrapped
 * paragraphs are kept whole.
 */
function withQuotes(
  lines: readonly StampedLine[],
  others: readonly string[],
  quote: (version: readonly string[], firstLines: number) => StampedLine[],
  areParagraphs: boolean,
): StampedLine[] {
  if (lines.length === others.length && !areParagraphs)
    return lines.flatMap((line, i) => (line.text === others[i] ? [line] : [line, ...quote(others.slice(i, i + 1), 1)]));
  // Leave at least one line of each version between the common prefix and suffix.
  const most = Math.min(lines.length, others.length) - 1;
  let start = 0;
  let end = 0;
  while (start < most && lines[start]?.text === others[start]) start += 1;
  while (start + end < most && lines.at(-1 - end)?.text === others.at(-1 - end)) end += 1;
  while (areParagraphs && start > 0 && others[start - 1] !== '') start -= 1;
  while (areParagraphs && end > 0 && others.at(-end) !== '') end -= 1;
  const below = lines.length - end;
  return [
    ...lines.slice(0, below),
    ...quote(others.slice(start, others.length - end), below - start),
    ...lines.slice(below),
  ];
}

/**
 * Conflicts must not nest. If the passage is inside a quote or a multi-line first version, returns that quote, and the
 * whole version with `texts` substituted for the passage.
 */
function versionAround(
  { host, places }: Passage,
  texts: readonly string[],
  { quotesAt, isQuoted }: Context,
): { readonly quote: OldQuote; readonly texts: string[] } | null {
  const isStillQuoted = texts.every((text) => text.startsWith('>'));
  for (const quote of quotesAt(host)) {
    const isInSecond = quote.second.includes(host);
    if (isInSecond ? !isStillQuoted : quote.first.length === 1) continue;
    const version = (isInSecond ? quote.second : quote.first).flatMap((place) => {
      if (place === host) return !isInSecond && isQuoted(host, otherSide(quote.side)) ? texts.map(unquote) : texts;
      const isOtherQuote = !isInSecond && isQuoted(place, quote.side);
      return places.includes(place) || isOtherQuote ? [] : [textOn(place, quote.side)];
    });
    return { quote, texts: isInSecond ? version.map(unquote) : version };
  }
  return null;
}

/**
 * Applies a change to both versions of a conflict that its author had not seen. If Chen changes “We” to “All” in a line
 * that now has a conflict between “at ten” and “at eight”, the change survives either choice.
 */
function updateUnseenQuotes(passage: Passage, { quotesAt, isQuoted, budget, stamp }: Context): void {
  const { host, places, lines } = passage;
  for (const { first, second, side } of quotesAt(host)) {
    const [place] = second;
    const line = place === undefined ? null : newLine(place, side);
    if (place === undefined || line === null || [places, first, second].some(({ length }) => length > 1)) continue;
    const versions = mapSides((each) => {
      if (each === side) return [withoutQuoteMark(line)];
      return isQuoted(host, each) ? lines[each].map(withoutQuoteMark) : lines[each];
    });
    const text = quoteMark + mergePassage({ ...passage, lines: versions }, false, budget).versions[side];
    if (text !== line.text && !text.includes('\n')) place.result = [{ ...line, text, stamp }];
  }
}

function withoutQuoteMark(line: StampedLine): StampedLine {
  return { ...line, text: unquote(line.text) };
}

/** Chooses which side of a conflict is shown first: the committed one or, failing that, the older one. */
export function leadingSide([a, b]: PerSide<StampedLine | undefined>): Side {
  const rank = (line: StampedLine | undefined): number =>
    line?.edit && !isLogWriter(line.stamp.writer) ? line.edit.atMs + 1 : 0;
  const isSecondFirst = rank(a) === rank(b) ? (a?.text ?? '') > (b?.text ?? '') : rank(a) > rank(b);
  return isSecondFirst ? 1 : 0;
}

export function lastChanged(lines: readonly StampedLine[]): StampedLine | undefined {
  return [...lines].sort((a, b) => (b.edit?.atMs ?? 0) - (a.edit?.atMs ?? 0))[0];
}

function tableHeadsIn(order: readonly LinePlace[]): Set<LinePlace> {
  return new Set(order.filter((_, i) => isDelimiterRow(order[i + 1]?.lines[0]?.text ?? '')));
}
