import type { ChangeSet, Text } from '@codemirror/state';
import type { Splice } from './splices.ts';
import { diffText } from './text-diff.ts';

/**
 * Moves changes of an earlier text to the present one. Leaves out each change whose range someone has edited or whose word
 * someone has continued, so nothing that was typed since is deleted. Nor does a change join that text to another line.
 */
export function lateSplices(changes: ChangeSet, earlier: Text, present: Text): Splice[] {
  const since = earlier.eq(present) ? null : diffText(earlier, present);
  const splices: Splice[] = [];
  changes.iterChanges((start, end, _fromAfter, _toAfter, inserted) => {
    const isAllOfNote = earlier.length === 0 && present.length > 0;
    const insert = isAllOfNote ? inserted.toString().replace(/(?<!\n)$/, '\n') : inserted.toString();
    // Whole lines come before the letters that someone has typed at their place, and all else comes behind them.
    const isWholeLines = start === end && beginsLine(earlier, start) && /^[^\n][^]*\n$/.test(insert);
    const from = Math.max(since?.mapPos(start, isWholeLines ? -1 : 1) ?? start, splices.at(-1)?.to ?? 0);
    const to = from + end - start;
    const isSame = present.sliceString(from, to) === earlier.sliceString(start, end);
    const isContinued = start < end && isWithinWord(present, to) && !isWithinWord(earlier, end);
    if (!isSame || isContinued) return;
    const hasNewLineBelow = end === earlier.length && to < present.length && start < end && beginsLine(earlier, end);
    splices.push(hasNewLineBelow ? keepingLineBreak({ from, to, insert }, present) : { from, to, insert });
  });
  return splices;
}

/**
 * Keeps the text behind a splice, which ends with a line break, at the start of its line. The brackets show what goes:
 *
 *     Hello⏎⏎[#trip⏎]More      #food[ #trip]⏎More
 */
function keepingLineBreak(splice: Splice, text: Text): Splice {
  const { from, to } = splice;
  const leadingBreaks = text.sliceString(from, to).search(/[^\n]|$/);
  return leadingBreaks > 0 ? { ...splice, from: from + leadingBreaks } : { ...splice, to: to - 1 };
}

const beginsLine = (text: Text, position: number): boolean => text.lineAt(position).from === position;

const isWithinWord = (text: Text, position: number): boolean =>
  /^[\p{L}\p{N}]{2}$/u.test(text.sliceString(position - 1, position + 1));
