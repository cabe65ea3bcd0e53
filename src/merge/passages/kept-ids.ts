/** Decides which lines of a merged passage keep their IDs, so that later keystrokes find their lines. */
import type { LineId, StampedLine } from '../../notes/stamps/lines.ts';
import { hasWords } from '../../text/tokens.ts';
import { otherSide, type Side } from '../words/sides.ts';
import type { Passage } from './passages.ts';

/** Maps an index in the merged lines to the ID that the line keeps. */
type KeptIds = Map<number, LineId>;

/**
 * Uses the IDs of a side whose lines correspond one to one to the merged lines, or else the IDs of the lines next
 * to the `first` side's line breaks. A line that the other side added also keeps its ID if it is in the result unchanged.
 */
export function keptIds(texts: readonly string[], { lines, places }: Passage, first: Side): KeptIds {
  const second = otherSide(first);
  const model = [lines[first], lines[second]].find((each) => correspondsTo(each, texts));
  if (model !== undefined) return new Map(model.map(({ id }, i) => [i, id]));

  const ids = idsAroundBreaks(texts, lines[first]);
  const addedLines = places.flatMap((place) => (place.base === null ? (place.lines[second] ?? []) : []));
  for (const { id, text } of addedLines) {
    const position = hasWords(text) ? texts.indexOf(text) : -1;
    const isTaken = ids.has(position) || [...ids.values()].includes(id);
    if (position !== -1 && !isTaken) ids.set(position, id);
  }
  return ids;
}

function correspondsTo(lines: readonly StampedLine[], texts: readonly string[]): boolean {
  const isShifted = ({ text }: StampedLine, i: number): boolean =>
    text !== texts[i] && hasWords(text) && texts.includes(text);
  return lines.length === texts.length && !lines.some(isShifted);
}

/** If a side split `A B C` into `A` and `B C`, and the result is `A`, `B` and `C`, a second Enter still lands between `A` and `B`. */
function idsAroundBreaks(texts: readonly string[], lines: readonly StampedLine[]): KeptIds {
  const ids: KeptIds = new Map();
  let next = 0;
  for (const [k, line] of lines.entries()) {
    const isPart = (text: string): boolean =>
      text !== '' && (k === 0 ? line.text.endsWith(text) : line.text.startsWith(text));
    const found = lines.length > 1 ? texts.findIndex((text, i) => i >= next && isPart(text)) : -1;
    if (found === -1 && k > 0) continue;
    const position = Math.max(0, found);
    ids.set(position, line.id);
    next = position + 1;
  }
  return ids;
}
