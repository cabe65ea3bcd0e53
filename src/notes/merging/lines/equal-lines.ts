/**
 * Two people who each add `- milk` to one list mostly mean the same milk, but the merge cannot know. So equal new lines become one
 * with a notice. Entries with a number, such as `| bus ticket | 3 |`, are often two expenses: both stay, also with a notice.
 */
import type { Stamp } from '../../stamps/clock.ts';
import { sameEdit } from '../../stamps/lines.ts';
import { isPasted } from '../places/origins.ts';
import { isInCode, resultText, type AlignedLines, type LinePlace, type Parents } from '../places/places.ts';
import type { Effort } from '../words/effort.ts';
import { isReplaced } from '../words/likeness.ts';
import { isHeading, saysSomething } from '../words/line-syntax.ts';
import { hasNumber } from '../words/names-and-numbers.ts';
import { otherSide, type Both, type Side } from '../words/sides.ts';

/** Drops the line that `side` has in `twin`, because `kept` says the same. */
export function keepOnce(kept: LinePlace, twin: LinePlace, side: Side, stamp: Stamp, addsNotice = true): void {
  const [keptLine, dropped, remaining] = [kept.lines[otherSide(side)], twin.lines[side], twin.lines[otherSide(side)]];
  const isOneEdit = keptLine !== null && dropped !== null && sameEdit(keptLine.edit, dropped.edit);
  if (addsNotice && !isOneEdit && saysSomething(resultText(kept))) kept.finding ??= 'doubt';
  // Another merge may keep the twin instead. The new stamp protects the kept line from that deletion.
  kept.result = kept.result.map((line) => ({ ...line, stamp }));
  kept.lines[side] ??= dropped;
  twin.result = remaining === null ? [] : [{ ...remaining, stamp }];
  twin.finding = null;
}

/** Returns true if two equal new lines must both stay. */
export type AmountTest = (a: LinePlace, b: LinePlace) => boolean;

/** A line with a number is no entry of its own if both sides have brought it back, or have put it in the place of one old line. */
export function amountTest(alignment: AlignedLines, parents: Both<Parents>, effort: Effort): AmountTest {
  const { deletedByBoth, wasDeleted } = alignment;
  const isCorrection = (text: string): boolean =>
    effort.spend(deletedByBoth.length * text.length) &&
    deletedByBoth.some((old) => saysSomething(old.text) && !isReplaced(old.text, text));
  return (a, b) => {
    const text = resultText(a);
    if (!hasNumber(text) || isHeading(text) || isInCode(a, parents)) return false;
    const lines = [...a.lines, ...b.lines].filter((line) => line !== null);
    const isOneEdit = lines.every(({ edit }) => sameEdit(edit, lines[0]?.edit ?? null));
    const isBroughtBack = lines.every(isPasted) && wasDeleted(text);
    return !isOneEdit && !isBroughtBack && !isCorrection(text);
  };
}
