/**
 * A *passage* is a stretch of text that both sides changed, usually a single line. If a split or join moved words
 * between lines, those lines form one passage, so that no sentence is duplicated:
 *
 *     base                     side 0            side 1                   result
 *     We leave. We eat soup.   We leave.         We leave. We eat rice.   We leave.
 *                              ## Food                                    ## Food
 *                              We eat soup.                               We eat rice.
 */
import type { StampedLine } from '../../notes/stamps/lines.ts';
import { isTouchedBy, newLine, type AlignedLines, type LinePlace } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isBlank } from '../words/line-syntax.ts';
import { mapSides, sides, type PerSide } from '../words/sides.ts';
import { Paragraphs, type ParagraphSpan } from './paragraphs.ts';
import { maxLinesInPassage, WordFlows } from './word-flows.ts';

export interface Passage {
  /** The place that gets the result. */
  readonly host: LinePlace;
  readonly places: readonly LinePlace[];
  readonly base: string | null;
  /** Each side's lines. A side can only have none if the passage is a paragraph. */
  readonly lines: PerSide<readonly StampedLine[]>;
  /** The lines are whole paragraphs, whose line breaks count as spaces. */
  readonly areParagraphs?: true;
}

/**
 * Finds the passages that both sides changed. `quoted` holds the lines of conflicts' second versions, which repeat
 * other lines' words and so never count as part of a split or join.
 */
export function changedPassages(
  alignment: AlignedLines,
  quoted: ReadonlySet<LinePlace>,
  budget: DiffBudget,
): Passage[] {
  const flows = new WordFlows(alignment, quoted, budget);
  const paragraphs = new Paragraphs(alignment, flows, quoted, budget);
  const taken = new Set<LinePlace>();
  const passages: Passage[] = [];
  const take = (passage: Passage | null): boolean => {
    if (passage === null || passage.places.some((place) => taken.has(place))) return false;
    for (const place of passage.places) taken.add(place);
    passages.push(passage);
    return true;
  };
  for (const old of paragraphs.contested()) take(passageOfParagraphs(paragraphs.around(old), flows));
  for (const start of flows.places) {
    if (taken.has(start) || !sides.every((side) => isTouchedBy(start, side))) continue;
    const linked = flows.linkedWith(start);
    const wide = linked.length > 1 ? passageOfLines(linked, flows) : null;
    if (wide?.places.some((place) => quoted.has(place)) === false && take(wide)) continue;
    // After criss-cross merges, no base of a split line tells which words belong to which part.
    const base = linked.length > 1 && start.baseUncertainty.rivals.length > 0 ? null : start.base;
    if (!take(passageOfParagraphs(paragraphs.withReplacement(start), flows))) take(passageOfLine(start, base));
  }
  return passages;
}

function passageOfParagraphs(span: ParagraphSpan | null, flows: WordFlows): Passage | null {
  if (span === null) return null;
  const { places, base } = span;
  const inOrder = mapSides((side) => flows.sorted(places, side));
  const lines = mapSides((side) => inOrder[side].flatMap((place) => place.lines[side] ?? []));
  const host = inOrder[0].find((place) => !place.lines.includes(null)) ?? inOrder[0][0] ?? inOrder[1][0];
  return host === undefined ? null : { host, places, base, lines, areParagraphs: true };
}

function passageOfLine(host: LinePlace, base: string | null): Passage | null {
  const [first, second] = host.lines;
  return first && second && { host, places: [host], base, lines: [[first], [second]] };
}

/** Returns null if a side deleted all these lines, or if they aren't contiguous. */
function passageOfLines(linked: readonly LinePlace[], flows: WordFlows): Passage | null {
  const places = withLinesBetween(linked, flows);
  if (places === null) return null;
  const inOrder = mapSides((side) => flows.sorted(places, side));
  const lines = mapSides((side) => inOrder[side].flatMap((place) => place.lines[side] ?? []));
  const host = linked.find((place) => !place.lines.includes(null)) ?? inOrder[0][0];
  if (host === undefined || lines.some((own) => own.every(({ text }) => isBlank(text)))) return null;
  return { host, places, base: baseOf(places, inOrder, flows), lines };
}

/** Adds what either side has between the linked lines, such as empty lines and headings. */
function withLinesBetween(linked: readonly LinePlace[], flows: WordFlows): LinePlace[] | null {
  const places = new Set(linked);
  for (let size = 0; size < places.size;) {
    size = places.size;
    for (const side of sides) for (const place of flows.span([...places], side)) places.add(place);
    if (places.size > maxLinesInPassage) return null;
  }
  const isNew = (place: LinePlace): boolean => sides.some((side) => newLine(place, side) !== null);
  return [...places].every((place) => place.base !== null || isNew(place)) ? [...places] : null;
}

/** Concatenates the bases of the old lines, with any blank lines that a side still has between them. */
function baseOf(places: readonly LinePlace[], inOrder: PerSide<readonly LinePlace[]>, flows: WordFlows): string {
  // A side that has both of two lines may have moved one of them next to the other.
  const byOldOrder = (a: LinePlace, b: LinePlace): number => {
    const order = inOrder.find((each) => each.includes(a) && each.includes(b));
    return order === undefined ? flows.oldIndexOf(a) - flows.oldIndexOf(b) : order.indexOf(a) - order.indexOf(b);
  };
  const old = places.filter(({ base }) => base !== null && !isBlank(base)).sort(byOldOrder);
  const lines = old.flatMap((place, i) => {
    const next = old[i + 1];
    return [place.base ?? '', ...(next === undefined ? [] : emptyLinesBetween(place, next, inOrder))];
  });
  return lines.join('\n');
}

function emptyLinesBetween(above: LinePlace, below: LinePlace, inOrder: PerSide<readonly LinePlace[]>): string[] {
  const leadingEmptyLines = (places: readonly LinePlace[]): string[] => {
    const bases = places.flatMap(({ base }) => base ?? []);
    const end = bases.findIndex((base) => !isBlank(base));
    return end < 0 ? bases : bases.slice(0, end);
  };
  const following = (order: readonly LinePlace[], place: LinePlace): string[] =>
    order.includes(place) ? leadingEmptyLines(order.slice(order.indexOf(place) + 1)) : [];
  const candidates = inOrder.flatMap((order) => [following(order, above), following([...order].reverse(), below)]);
  return candidates.find(({ length }) => length > 0) ?? [];
}
