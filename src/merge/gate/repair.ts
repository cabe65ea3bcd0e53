/**
 * Turns a passage in which the rules lost a word into a conflict, whose second version is one side's original line:
 *
 *     side 0               side 1                proposed      result
 *     Bring tea. Go on.    Bring tea. Go now.    Go on now.    Go on now.
 *                                                              > Bring tea. Go on.
 *
 * If nothing is left of the line, the first version is an empty line.
 */
import { applyTagEditToLines, taggedLines } from '../../markdown/tags/tagged-lines.ts';
import type { MergeFinding } from '../../notes/stamps/findings.ts';
import { derivedId, type LineId, type StampedLine } from '../../notes/stamps/lines.ts';
import { quoteVersion } from '../../text/second-version.ts';
import { tagKey, withParentTags } from '../../notes/text/tags-and-links.ts';
import { textOfLines } from '../passages/merge-passage.ts';
import { quotesIn, siblingQuotes, unquote } from '../passages/quotes.ts';
import { firstAddedId, lastChanged, type ConflictSigner } from '../passages/settle-passage.ts';
import { frontMatterLineCount } from '../structure/property-pairs.ts';
import { mapSides, sides, type Side } from '../words/sides.ts';
import { removedOrRenamedTags } from './exceptions.ts';
import type { PlainMerge } from './plain-merge.ts';
import { findTouchedLines, type TouchedLines } from './touched-lines.ts';
import { inventedLines, countWordsLostByRules, countAllLostWords } from './word-check.ts';
import { WordCounts } from './word-counts.ts';

interface CorrectedLines {
  readonly lines: readonly StampedLine[];
  readonly findings: readonly MergeFinding[];
}

/** A line of one side that has lost words in the merge. */
interface HarmedLine {
  readonly side: Side;
  /** The line, with any blockquote marker removed. */
  readonly line: StampedLine;
  /** The result line that contains what is left of it. */
  readonly heir: StampedLine | undefined;
  readonly editors: MergeFinding['editors'];
}

/** In larger merges, a line's heir is looked up by ID only. */
const maxComparedLines = 200;

/** Repairs a proposal that loses or invents words. Returns null if it needs no repair. */
export function repairMerge(
  proposed: readonly StampedLine[],
  plain: PlainMerge,
  sign: ConflictSigner,
): CorrectedLines | null {
  const findings: MergeFinding[] = [];
  let lines = proposed;
  let touched = findTouchedLines(proposed, plain);
  const invented = inventedLines(touched, plain);
  if (invented.length > 0) {
    lines = withoutInventions(lines, new Set(invented), plain);
    touched = findTouchedLines(lines, plain);
  }
  for (const [lostIn, scope] of [
    [countWordsLostByRules, 'byMerge'],
    [countAllLostWords, 'byAnyone'],
  ] as const) {
    const lost = lostIn(touched, plain);
    if (lost.size === 0) continue;
    const corrected = withSecondVersions(lines, harmedLines(lost, touched[scope], plain), plain, sign);
    for (const finding of corrected.findings) findings.push(finding);
    [lines, touched] = [corrected.lines, findTouchedLines(corrected.lines, plain)];
  }
  return lines === proposed ? null : { lines: withoutTakenTags(lines, proposed, plain), findings };
}

/**
 * Replaces an invented line with one side's text, and drops an invented second version. The word count then finds what
 * is missing.
 */
function withoutInventions(
  lines: readonly StampedLine[],
  invented: ReadonlySet<StampedLine>,
  plain: PlainMerge,
): StampedLine[] {
  const quotes = quotesIn(lines, ({ text }) => text).filter(({ second }) => second.some((line) => invented.has(line)));
  const dropped = new Set(quotes.flatMap(({ all }) => all));
  const written = new Map(plain.lines.flat().map(({ id, text }) => [id, text]));
  const textOfSide = ({ id }: StampedLine): string => plain.keptLine(id)?.text ?? written.get(id) ?? '';
  return lines
    .filter((line) => !dropped.has(line))
    .map((line) => (invented.has(line) ? { ...line, text: textOfSide(line) } : line));
}

/**
 * Returns a small set of lines that contain all the lost words, in document order. Many lines may contain a lost “the”,
 * but only one line's heir lacks it.
 */
function harmedLines(lost: WordCounts, { places, result }: TouchedLines, plain: PlainMerge): HarmedLine[] {
  const heirOf = heirsIn(result);
  const candidates = places.flatMap(({ id, lines }) =>
    sides.flatMap((side) => {
      const written = lines[side];
      const words = WordCounts.in([written?.text ?? '']);
      const isSameAsFirst = side === 1 && written?.text === lines[0]?.text;
      if (written === null || isSameAsFirst || words.shared(lost) === 0) return [];
      const line = plain.quoted.has(id) ? { ...written, text: unquote(written.text) } : written;
      const heir = words.without(lost).size === 0 ? undefined : heirOf(line, words);
      const missing = words.without(WordCounts.in([heir?.text ?? ''])).shared(lost);
      const editors = lines.flatMap((each) => each?.edit?.editor ?? []);
      return { side, line, heir: missing > 0 ? heir : undefined, editors, words, missing };
    }),
  );
  const chosen = new Set<HarmedLine>();
  const restored = new WordCounts();
  for (const candidate of [...candidates].sort((a, b) => b.missing - a.missing || a.words.size - b.words.size)) {
    if (![...candidate.words.keys()].some((word) => restored.of(word) < lost.of(word))) continue;
    chosen.add(candidate);
    restored.add(candidate.words);
  }
  return candidates.filter((candidate) => chosen.has(candidate));
}

/** A line's heir is the result line with the same ID or, failing that, most of its words. */
function heirsIn(result: readonly StampedLine[]): (line: StampedLine, words: WordCounts) => StampedLine | undefined {
  const byId = new Map(result.map((line) => [line.id, line]));
  const compared = result.slice(0, maxComparedLines).map((line) => ({ line, words: WordCounts.in([line.text]) }));
  return ({ id }, words) => byId.get(id) ?? compared.find((each) => 2 * words.shared(each.words) > words.size)?.line;
}

function withSecondVersions(
  lines: readonly StampedLine[],
  harmed: readonly HarmedLine[],
  plain: PlainMerge,
  sign: ConflictSigner,
): CorrectedLines {
  const positionOf = positionsIn(lines, plain);
  // Lines from before feature level 2 have no author.
  const unknownAuthor = { editor: '?', sequence: 0, atMs: lastChanged(lines)?.edit?.atMs ?? 0 };
  const versions = harmed.map((each) => {
    const { text, edit } = each.line;
    const { at, isBelowHeir } = positionOf(each);
    const texts = [...(isBelowHeir ? [] : ['']), ...quoteVersion([text], sign(edit ?? unknownAuthor), 1)];
    const id = derivedId('mended', firstAddedId(each.line));
    const added = texts.map((version, i) => ({ id: id + i, text: version, stamp: plain.stamp, edit }));
    return { at, isBelowHeir, added, finding: { kind: 'two-versions' as const, line: id, editors: each.editors } };
  });
  versions.sort((a, b) => Number(b.isBelowHeir) - Number(a.isBelowHeir));
  const byPosition = Map.groupBy(versions, ({ at }) => at);
  const addedAt = (at: number): StampedLine[] => byPosition.get(at)?.flatMap(({ added }) => added) ?? [];
  return {
    lines: [...addedAt(0), ...lines.flatMap((line, i) => [line, ...addedAt(i + 1)])],
    findings: versions.map(({ finding }) => finding),
  };
}

/**
 * A quote goes after its heir, or else after the line that precedes it on its side, but never inside another conflict
 * or the properties. Two copies of a line don't share an heir, because a later merge would deduplicate their identical
 * quotes.
 */
function positionsIn(
  lines: readonly StampedLine[],
  plain: PlainMerge,
): (harmed: HarmedLine) => { readonly at: number; readonly isBelowHeir: boolean } {
  const ends = new Map(lines.map(({ id }, i) => [id, i + 1]));
  const inLongerBlocks = new Set<LineId>();
  const keepTogether = (block: readonly StampedLine[], isOneLine: boolean): void => {
    const end = ends.get(block.at(-1)?.id ?? -1) ?? 0;
    for (const { id } of block) {
      ends.set(id, end);
      if (!isOneLine) inLongerBlocks.add(id);
    }
  };
  keepTogether(lines.slice(0, frontMatterLineCount(textOfLines(lines))), false);
  const quoted = new Set<string>();
  for (const quotes of siblingQuotes(lines)) {
    keepTogether(
      quotes.flatMap(({ first, all }) => [...first, ...all]),
      quotes.every(({ first }) => first.length === 1),
    );
    for (const { id, text } of quotes.flatMap(({ second }) => second))
      quoted.add(`${ends.get(id) ?? 0} ${unquote(text)}`);
  }

  const gaps = mapSides((side) => {
    let end = 0;
    return new Map(plain.lines[side].map(({ id }) => [id, (end = ends.get(id) ?? end)]));
  });
  return ({ side, line, heir }) => {
    const at = ends.get(heir?.id ?? -1) ?? 0;
    const quote = `${at} ${line.text}`;
    if (heir === undefined || quoted.has(quote)) return { at: gaps[side].get(line.id) ?? 0, isBelowHeir: false };
    quoted.add(quote);
    return { at, isBelowHeir: !inLongerBlocks.has(heir.id) };
  };
}

/** A tag can share its note with visitors, so repairing a line must never reintroduce a tag that one side removed. */
function withoutTakenTags(
  lines: readonly StampedLine[],
  proposed: readonly StampedLine[],
  plain: PlainMerge,
): readonly StampedLine[] {
  const proposedTags = taggedLines(proposed.map(({ text }) => text)).flatMap(({ tags }) => tags.map(tagKey));
  const allowed = new Set(withParentTags(proposedTags));
  const withoutTag = (before: readonly StampedLine[], tag: string): StampedLine[] => {
    const texts = applyTagEditToLines(
      before.map(({ text }) => text),
      { type: 'remove', tag },
    );
    return before.map((line, i) =>
      texts[i] === line.text ? line : { ...line, text: texts[i] ?? '', stamp: plain.stamp },
    );
  };
  return removedOrRenamedTags(plain)
    .filter((tag) => !allowed.has(tag))
    .reduce(withoutTag, lines);
}
