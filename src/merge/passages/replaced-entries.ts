/**
 * A tick belongs to its task, and a value to its row. If the other side replaced that task or row with a different one,
 * merging would state something that nobody wrote.
 *
 *     base                  side 0                  side 1                result
 *     - [ ] Buy milk        - [ ] Call the bank     - [x] Buy milk        both tasks, and a notice
 *     - [ ] Book the bus    - [ ] Cancel the bus    - [x] Book the bus    - [x] Cancel the bus, and a notice
 *     | Ana | 12 |          | Eva | 12 |            | Ana | 15 |          a conflict on the whole row
 */
import { wordsOf } from '../../text/tokens.ts';
import { isReplaced } from '../words/likeness.ts';
import { cellTextsOf, isListItem, isProse, isRow, isTicked, hasBodyText, splitMarker } from '../words/line-syntax.ts';
import { conflictingMerge, type MergedText } from '../words/merged-text.ts';
import { otherSide, sides, type PerSide, type Side } from '../words/sides.ts';

/** Returns `merged`, or a more cautious result. A table header isn't an entry, so callers skip it. */
export function guardEntries(base: string, texts: PerSide<string>, merged: MergedText): MergedText {
  if (texts[0] === texts[1] || texts.includes(base) || ![base, ...texts].every(hasBodyText)) return merged;
  const risks = sides.map((side) => (isRow(base) ? riskInRow : riskInLine)(base, texts, side));
  if (risks.includes('two-entries')) return { versions: texts, needsReading: true, areTwoEntries: true };
  if (risks.includes('two-versions')) return conflictingMerge(texts);
  return risks.includes('warning') ? { ...merged, needsReading: true } : merged;
}

/** `two-entries` keeps both lines, `two-versions` creates a conflict, and `warning` keeps the merged line with a notice. */
type Risk = 'two-entries' | 'two-versions' | 'warning' | null;

/** Assesses the risk of applying the other side's change to a line that `side` has reworded. */
function riskInLine(base: string, texts: PerSide<string>, side: Side): Risk {
  const own = texts[side];
  const other = texts[otherSide(side)];
  const words = [wordsIn(base), wordsIn(own)] as const;
  if (words[0].join(' ') === words[1].join(' ')) return null;
  const changesState = isDone(other) !== isDone(base) && isDone(other) !== isDone(own);
  if (changesState) return isReplaced(base, own) && !isReplaced(base, other) ? 'two-entries' : 'warning';
  // Deleting a line and typing another creates a new line, even if both arrive as one edit. Full sentences, however,
  // count as a rewritten paragraph.
  if (isWrittenAnew(base, own, words) && !isReplaced(base, other) && !hasSameWords(own, other))
    return isProse(base) ? 'two-versions' : 'two-entries';
  const changesBody = splitMarker(other).body !== splitMarker(base).body;
  return isListItem(base) && changesBody && !hasSameWords(own, other) && isReplaced(base, own) ? 'warning' : null;
}

/**
 * Like `riskInLine`, for a table row. A row is identified by its first cell that contains letters, since a number
 * before that is just a row counter.
 */
function riskInRow(base: string, texts: PerSide<string>, side: Side): Risk {
  const old = cellTextsOf(base);
  const own = cellTextsOf(texts[side]);
  const other = cellTextsOf(texts[otherSide(side)]);
  const nameAt = Math.max(
    0,
    old.findIndex((cell) => /\p{L}/u.test(cell)),
  );
  const name = own[nameAt] ?? '';
  const hasOwnValue = other.some((cell, i) => i !== nameAt && cell !== old[i] && cell !== own[i]);
  if (name === old[nameAt] || name === other[nameAt] || !hasOwnValue) return null;
  return isReplaced(old[nameAt] ?? '', name) && isReplaced(base, texts[side]) ? 'two-versions' : 'warning';
}

/** Returns true if a plain line of several words has kept neither its start nor its end, and hardly any word. */
function isWrittenAnew(base: string, text: string, [before, after]: PerSide<readonly string[]>): boolean {
  const isPlainLine = [base, text].every((each) => !each.includes('\n') && splitMarker(each).body === each);
  return (
    isPlainLine &&
    before[0] !== after[0] &&
    before.at(-1) !== after.at(-1) &&
    before.length > 3 &&
    4 * before.filter((word) => after.includes(word)).length < before.length
  );
}

/** A task counts as done if it is ticked or struck through. */
function isDone(line: string): boolean {
  return isTicked(line) || splitMarker(line).body.startsWith('~~');
}

function hasSameWords(a: string, b: string): boolean {
  return wordsIn(a).join(' ') === wordsIn(b).join(' ');
}

function wordsIn(line: string): string[] {
  return wordsOf(splitMarker(line).body);
}
