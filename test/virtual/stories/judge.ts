import { countOf, parseConflicts, wordsIn } from '../support/versions.ts';
import type { ReconnectOrder } from './orders.ts';
import type { StoryOutcome } from './play-story.ts';
import { keysOf, textAfter, type Story } from './story.ts';

export type Verdict =
  | { readonly type: 'right' }
  | { readonly type: 'marked' }
  /** Acceptable, but different from the result of the `calm` order. */
  | { readonly type: 'other text'; readonly problem: string }
  | { readonly type: 'needless mark'; readonly problem: string }
  | { readonly type: 'wrong'; readonly problem: string };

/** Decides whether a user would accept the outcome. `calm` is the baseline, from the `calm` reconnection order. */
export function judge(story: Story, order: ReconnectOrder, ending: StoryOutcome, calm: StoryOutcome): Verdict {
  if (ending.fault !== null) return { type: 'wrong', problem: ending.fault };
  if (order.isDelay === true) return judgeDelay(story, ending);
  if (ending.isCorrected) return { type: 'wrong', problem: 'the gate has stepped in, so a rule is broken' };
  const isRight = isRightText(story, ending.text);
  const damage = isRight ? null : damageIn(story, order, ending);
  if (damage !== null) return { type: 'wrong', problem: damage };
  if (order.meetsHalfWord !== true) {
    if (isRight && ending.warnings.length > 0) return { type: 'needless mark', problem: 'a right text has a warning' };
    if (!isRight && story.mustEndRight === true) return { type: 'needless mark', problem: 'a mark is not needed' };
    if (!hasSameLines(ending.text, calm.text))
      return { type: 'other text', problem: `the calm return gives ${JSON.stringify(calm.text)}` };
  }
  return { type: isRight ? 'right' : 'marked' };
}

/** The log mixes late edits character by character, so any text passes if it is flagged. */
function judgeDelay(story: Story, { text, warnings, isTold }: StoryOutcome): Verdict {
  if (warnings.length > 0 || parseConflicts(text).secondVersions > 0)
    return isTold ? { type: 'marked' } : { type: 'wrong', problem: 'nobody was told' };
  return isRightText(story, text) ? { type: 'right' } : { type: 'wrong', problem: 'it is silently wrong' };
}

function isRightText({ right }: Story, text: string): boolean {
  return right.some((each) => tidy(each) === tidy(text));
}

/** Only the order of conflicting versions and of new lines may differ. The lines of `base` must keep their order. */
export function hasSameLines(text: string, other: string, base = ''): boolean {
  const a = parseConflicts(text);
  const b = parseConflicts(other);
  const sorted = ({ plain, quoted }: typeof a): string =>
    [...plain, ...quoted]
      .filter((line) => line !== '')
      .sort()
      .join('\n');
  const isSettled = (line: string): boolean =>
    line !== '' && base.split('\n').includes(line) && a.plain.includes(line) && b.plain.includes(line);
  const oldLines = ({ plain }: typeof a): string => plain.filter(isSettled).join('\n');
  return sorted(a) === sorted(b) && a.secondVersions === b.secondVersions && oldLines(a) === oldLines(b);
}

/** Checks a text that is not one of the expected results. Notices are transient, so they do not count as flagging it. */
function damageIn(story: Story, order: ReconnectOrder, { text, isTold, warnings }: StoryOutcome): string | null {
  const { plain, quoted, secondVersions, hasNestedVersions } = parseConflicts(text);
  if (secondVersions === 0 && warnings.length === 0) return 'it has neither a conflict nor a warning';
  if (!isTold) return 'nobody was told';
  if (hasNestedVersions) return 'versions nest';
  const lost = story.keep.find((part) => !text.includes(part));
  if (lost !== undefined) return `${JSON.stringify(lost)} is lost`;
  const invented = story.never?.find((part) => text.includes(part));
  if (invented !== undefined) return `nobody wrote ${JSON.stringify(invented)}`;
  return surplusWord(story, order, wordsIn([...plain, ...quoted]));
}

/**
 * A conflict may contain each word at most as often as the two people had it. A half-typed word can appear in a third
 * version.
 */
function surplusWord({ base, a, b }: Story, order: ReconnectOrder, words: readonly string[]): string | null {
  const finished = wordsIn([textAfter(base, a), textAfter(base, b)]);
  const halfTyped = order.meetsHalfWord === true ? wordsIn(keysOf(base, a).map(({ text }) => text)) : [];
  const baseWords = wordsIn([base]);
  for (const word of new Set(words)) {
    const ifHalfTyped = halfTyped.includes(word) ? Math.max(1, countOf(word, baseWords)) : 0;
    const maxTimes = Math.max(countOf(word, finished), 2 * countOf(word, baseWords)) + ifHalfTyped;
    if (maxTimes === 0) return `nobody wrote "${word}"`;
    if (countOf(word, words) > maxTimes) return `"${word}" is there ${countOf(word, words)} times`;
  }
  return null;
}

/** Table padding and the number of blank lines do not affect the meaning. */
function tidy(text: string): string {
  return text
    .replace(/(?<=\S) +/g, ' ')
    .replace(/ +$/gm, '')
    .replace(/\n{3,}/g, '\n\n')
    .trim();
}
