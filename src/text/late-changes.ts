import type { ChangeSet, Text } from '@codemirror/state';
import type { Splice } from '../notes/text/splices.ts';
import { diffText } from './text-diff.ts';

/**
 * Maps changes from an earlier text onto the current one. Drops any change whose range has been edited or whose word
 * has been extended, so text typed since then is never deleted or joined to another line.
 */
export function lateSplices(changes: ChangeSet, earlier: Text, present: Text): Splice[] {
  const texts = { earlier, present, since: earlier.eq(present) ? null : diffText(earlier, present) };
  const splices: Splice[] = [];
  changes.iterChanges((from, to, _fromAfter, _toAfter, inserted) => {
    const splice = { from, to, insert: inserted.toString() };
    const lowest = splices.at(-1)?.to ?? 0;
    const late = movedSplice(splice, texts, lowest) ?? deletionWithoutGap(splice, texts, lowest);
    if (late !== null) splices.push(late);
  });
  return splices;
}

interface TwoTexts {
  readonly earlier: Text;
  readonly present: Text;
  /** Null if the texts are equal. */
  readonly since: ChangeSet | null;
}

/** Returns null if someone has edited the range. The result begins at `lowest` or later. */
function movedSplice(splice: Splice, { earlier, present, since }: TwoTexts, lowest: number): Splice | null {
  const { from: start, to: end } = splice;
  const isAllOfNote = earlier.length === 0 && present.length > 0;
  const insert = isAllOfNote ? splice.insert.replace(/(?<!\n)$/, '\n') : splice.insert;
  // Whole lines go before any text that was typed at the same position, and everything else goes after it.
  const isWholeLines = start === end && beginsLine(earlier, start) && /^[^\n][^]*\n$/.test(insert);
  const from = Math.max(since?.mapPos(start, isWholeLines ? -1 : 1) ?? start, lowest);
  const to = from + end - start;
  const isSame = present.sliceString(from, to) === earlier.sliceString(start, end);
  const isContinued = start < end && isWithinWord(present, to) && !isWithinWord(earlier, end);
  if (!isSame || isContinued) return null;
  const hasNewLineBelow = end === earlier.length && to < present.length && start < end && beginsLine(earlier, end);
  return hasNewLineBelow ? keepingLineBreak({ from, to, insert }, present) : { from, to, insert };
}

/**
 * Deletes a paragraph but not the gap above it, where someone has since typed. The brackets show what is deleted:
 *
 *     Hello[⏎⏎#trip⏎]      Hello⏎More⏎⏎[#trip⏎]
 */
function deletionWithoutGap(splice: Splice, texts: TwoTexts, lowest: number): Splice | null {
  const gap = leadingBreaks(splice, texts.earlier);
  if (splice.insert !== '' || gap === 0 || splice.from + gap === splice.to) return null;
  const moved = movedSplice({ ...splice, from: splice.from + gap }, texts, lowest);
  return moved !== null && beginsLine(texts.present, moved.from) ? moved : null;
}

/**
 * Adjusts a splice that ends in a line break, so that the following text still starts a line. The brackets show what is
 * deleted:
 *
 *     Hello⏎⏎[#trip⏎]More      #food[ #trip]⏎More
 */
function keepingLineBreak(splice: Splice, text: Text): Splice {
  const gap = leadingBreaks(splice, text);
  return gap > 0 ? { ...splice, from: splice.from + gap } : { ...splice, to: splice.to - 1 };
}

const leadingBreaks = ({ from, to }: Splice, text: Text): number => text.sliceString(from, to).search(/[^\n]|$/);

const beginsLine = (text: Text, position: number): boolean => text.lineAt(position).from === position;

const isWithinWord = (text: Text, position: number): boolean =>
  /^[\p{L}\p{N}]{2}$/u.test(text.sliceString(position - 1, position + 1));
