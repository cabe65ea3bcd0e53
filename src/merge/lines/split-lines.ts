/**
 * Finds the parts of a line that one side has split. Only one part keeps the line's ID, so the others look like new
 * lines:
 *
 *     base               side 0      side 1             result
 *     We go. We need:    We go.      We go. We need:    We go.
 *                        We need:    - tea              We need:
 *                                                       - tea
 *
 * A new line can resemble such a part by chance, so a part always brings its whole block along. That keeps other lines
 * out of tables and code.
 */
import { commonTextEnds } from '../../notes/text/common-ends.ts';
import { hasWords } from '../../text/tokens.ts';
import { resultText, textOn, type LinePlace } from '../places/places.ts';
import { isFence, isHeading, isRow } from '../words/line-syntax.ts';
import { WordBag } from '../words/word-bag.ts';
import { blockEnds } from './blocks.ts';

/** The lines that both sides have around a gap. `above` is undefined at the start of the note, and `below` at its end. */
export interface GapEdges {
  readonly above: LinePlace | undefined;
  readonly below: LinePlace | undefined;
}

/** Only the outer characters of a part are compared, because it may have been split again. */
const comparedLength = 12;
/** A split often removes the comma or space at the split point. */
const leadingSeparators = /^[\s,;，；、]+/;
const trailingSeparators = /[\s,;，；、]+$/;

/** Returns the lines of one side's `run` that must stay next to the line above the gap, and next to the line below it. */
export function attachedLines(edges: GapEdges, run: readonly LinePlace[]): Record<keyof GapEdges, LinePlace[]> {
  const { last, first } = splitParts(edges, run);
  const texts = run.map(resultText);
  const ends = [...blockEnds(texts)];
  let end = last < 0 ? 0 : (ends.find((count) => count > last) ?? 0);
  let start = first < 0 ? run.length : (ends.findLast((count) => count <= first) ?? 0);
  // If one block has parts of both lines, the gap is between those parts.
  const isDivisible = !texts.slice(start, end).some((text) => isFence(text) || isRow(text));
  if (start < end && last < first && isDivisible) start = end = first;
  const hasLeftSection = texts.slice(0, end).some(isHeading);
  return { above: hasLeftSection ? [] : run.slice(0, end), below: run.slice(start) };
}

/** Returns the indexes in one side's `run` of the last part of the line above, and the first part of the line below, or -1. */
export function splitParts({ above, below }: GapEdges, run: readonly LinePlace[]): Record<'last' | 'first', number> {
  const texts = run.map((place) => resultText(place).trim());
  const ofAbove = changesOf(above, run);
  const ofBelow = changesOf(below, run);
  const last = Math.max(-1, ...ofAbove.map((change) => endIn(texts, change)));
  const starts = ofBelow.map((change) => startIn(texts, change)).filter((index) => index >= 0);
  return { last, first: starts.length === 0 ? -1 : Math.min(...starts) };
}

interface LineChange {
  readonly base: string;
  readonly text: string;
}

function endIn(texts: readonly string[], { base, text }: LineChange): number {
  const lost = base.slice(commonTextEnds(base, text).start);
  const end = lost.slice(-comparedLength).replace(leadingSeparators, '');
  if (!hasWords(end) || text.endsWith(end)) return -1;
  const verbatim = texts.findIndex((each) => each.endsWith(end));
  return verbatim < 0 ? texts.findLastIndex(rewordedPartTest(base, text)) : verbatim;
}

function startIn(texts: readonly string[], { base, text }: LineChange): number {
  const lost = base.slice(0, base.length - commonTextEnds(base, text).end);
  const start = lost.slice(0, comparedLength).replace(trailingSeparators, '');
  if (!hasWords(start) || text.startsWith(start)) return -1;
  const verbatim = texts.findIndex((each) => each.startsWith(start));
  return verbatim < 0 ? texts.findIndex(rewordedPartTest(base, text)) : verbatim;
}

/** A reworded part shares at least a third of its own words, or of those that the line has lost. */
function rewordedPartTest(base: string, text: string): (line: string) => boolean {
  // Words that move out of a cell must not take the next row along.
  if (isRow(base)) return () => false;
  const lost = WordBag.of(base).without(WordBag.of(text));
  return (line) => {
    const words = WordBag.of(line);
    const shared = words.shared(lost);
    return shared > 0 && 3 * shared >= Math.min(words.size, lost.size);
  };
}

/** Returns how the side of `run` has changed a line, from each of its candidate bases. */
function changesOf(place: LinePlace | undefined, run: readonly LinePlace[]): LineChange[] {
  const side = run[0]?.owner ?? null;
  if (place === undefined || side === null) return [];
  const text = textOn(place, side).trim();
  return [place.base ?? '', ...place.baseUncertainty.rivals].map((base) => ({ base: base.trim(), text }));
}
