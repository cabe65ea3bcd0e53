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
import { hasWords } from '../../notes/text/tokens.ts';
import { resultText, textOn, type LinePlace } from '../places/places.ts';
import { isHeading } from '../words/line-syntax.ts';
import { blockEnds } from './blocks.ts';

/** Only the outer characters of a part are compared, because it may have been split again. */
const comparedLength = 12;
/** A split often removes the comma or space at the split point. */
const leadingSeparators = /^[\s,;，；、]+/;
const trailingSeparators = /[\s,;，；、]+$/;

/** Returns the leading blocks of one side's `run`, up to the one that received the end of the line `above`. */
export function restOfLine(above: LinePlace | undefined, run: readonly LinePlace[]): LinePlace[] {
  const { base, text } = textsOf(above, run);
  const lost = base.slice(commonTextEnds(base, text).start);
  const end = lost.slice(-comparedLength).replace(leadingSeparators, '');
  if (!hasWords(end) || text.endsWith(end)) return [];
  const texts = run.map(resultText);
  const part = texts.findIndex((each) => each.trim().endsWith(end));
  const blockEnd = [...blockEnds(texts)].find((count) => count > part);
  const hasLeftSection = texts.slice(0, blockEnd).some(isHeading);
  return part < 0 || hasLeftSection ? [] : run.slice(0, blockEnd);
}

/** Returns the trailing blocks of one side's `run`, from the one that received the start of the line `below`. */
export function startOfLine(below: LinePlace | undefined, run: readonly LinePlace[]): LinePlace[] {
  const { base, text } = textsOf(below, run);
  const lost = base.slice(0, base.length - commonTextEnds(base, text).end);
  const start = lost.slice(0, comparedLength).replace(trailingSeparators, '');
  if (!hasWords(start) || text.startsWith(start)) return [];
  const texts = run.map(resultText);
  const part = texts.findIndex((each) => each.trim().startsWith(start));
  const blockStart = [...blockEnds(texts)].findLast((count) => count <= part);
  return part < 0 ? [] : run.slice(blockStart);
}

/** Returns the base of a line, and its text on the side of `run`. */
function textsOf(place: LinePlace | undefined, run: readonly LinePlace[]): { base: string; text: string } {
  const side = run[0]?.owner ?? null;
  if (place === undefined || side === null) return { base: '', text: '' };
  return { base: (place.base ?? '').trim(), text: textOn(place, side).trim() };
}
