/** Chooses the base of a passage, and merges its two texts. */
import { sameEdit, type StampedLine } from '../../notes/stamps/lines.ts';
import { criticMarksIn, mayHaveCriticMarks, withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { isConflictHeading } from '../../text/second-version.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { hasAllChanges, hasWordsInPlace, withPartialInsertions } from '../words/later-base.ts';
import { hasBodyText, splitMarker } from '../words/line-syntax.ts';
import { mergeLine } from '../words/merge-line.ts';
import { cleanMerge, isCleanMerge, conflictingMerge, type MergedText } from '../words/merged-text.ts';
import { hasNumber } from '../words/names-and-numbers.ts';
import { mapSides, otherSide, sides, type PerSide } from '../words/sides.ts';
import { mergeWrapped } from '../words/wrapping.ts';
import { applySharedAcceptances } from './accepted-suggestions.ts';
import { reinsertComments } from './comments.ts';
import type { Passage } from './passages.ts';
import { guardEntries } from './replaced-entries.ts';

export function mergePassage(passage: Passage, isTableHead: boolean, budget: DiffBudget): MergedText {
  const texts = mapSides((side) => textOfLines(passage.lines[side]));
  // Laptops in different time zones generate different headings for the same conflict.
  if (texts.every(isConflictHeading)) return cleanMerge(texts[0] < texts[1] ? texts[0] : texts[1]);
  const bare = mapSides((side) => withoutCriticMarks(texts[side]));
  const base = passage.base === null ? null : withoutCriticMarks(applySharedAcceptances(passage.base, texts, budget));
  const mergeTexts = (old: string, both: PerSide<string>): MergedText =>
    mergeFromBase(passage, old, both, isTableHead, budget) ?? conflictingMerge(both);
  let merged = conflictingMerge(bare);
  if (base !== null)
    merged = passage.areParagraphs === true ? mergeWrapped(base, bare, mergeTexts, budget) : mergeTexts(base, bare);
  return texts.some(mayHaveCriticMarks)
    ? reinsertComments(merged, baseOfComments(passage, texts), texts, budget)
    : merged;
}

export function textOfLines(lines: readonly StampedLine[]): string {
  return lines.map(({ text }) => text).join('\n');
}

/** Returns null if the passage has no base that can be trusted. */
function mergeFromBase(
  passage: Passage,
  old: string,
  texts: PerSide<string>,
  isTableHead: boolean,
  budget: DiffBudget,
): MergedText | null {
  const { host, places } = passage;
  const base = latestBase(old, passage, texts, budget);
  const merged = mergeLine(base, texts, budget);
  const { linkUpdate } = host;
  if (linkUpdate !== null && places.every((place) => place === host || !place.isChanged[linkUpdate]))
    return cleanMerge(merged.versions[otherSide(linkUpdate)]);
  // With an outdated base, words that both sides have would count as two insertions.
  if (merged.needsReading && places.some(({ baseUncertainty }) => baseUncertainty.isOutdated)) return null;
  if (!rivalsAgree(passage, texts, merged, budget)) return fromMergedBases(passage, old, texts, budget);
  if (isSameEntryOfTwoPeople(base, passage, texts))
    return { ...merged, needsReading: true, ...(hasNumber(texts[0]) && { areTwoEntries: true }) };
  if (places.length > 1 && dropsTick(base, texts, merged)) return conflictingMerge(texts);
  return isTableHead ? merged : guardEntries(base, texts, merged);
}

/** Whether a tick has been lost, which can happen if its task was also moved and joined. Checkboxes are merged as words then. */
function dropsTick(base: string, texts: PerSide<string>, { versions }: MergedText): boolean {
  const ticksIn = (text: string): number =>
    text.split('\n').filter((line) => /x/i.test(splitMarker(line).marker[2])).length;
  const unticked = mapSides((side) => Math.max(0, ticksIn(base) - ticksIn(texts[side])));
  return sides.some(
    (side) =>
      ticksIn(texts[side]) > ticksIn(base) &&
      ticksIn(versions[side]) < ticksIn(texts[side]) - unticked[otherSide(side)],
  );
}

/** Extends the base with the keystrokes that reached the other side before the connection dropped. */
function latestBase(base: string, { host, places }: Passage, texts: PerSide<string>, budget: DiffBudget): string {
  const { unanswered, typedOnBy } = host.baseUncertainty;
  if (unanswered !== null && places.length === 1) {
    const typed = withoutCriticMarks(unanswered.text);
    // A side that accepted a suggestion must have received it.
    const accepted = withoutCriticMarks(applySharedAcceptances(unanswered.text, texts, budget));
    if (accepted !== typed && typed === base) return accepted;
    const other = texts[otherSide(unanswered.side)];
    if (hasAllChanges(base, typed, other, budget)) return typed;
    if (unanswered.isInLog && hasWordsInPlace(base, typed, other, budget)) return typed;
  }
  return typedOnBy === null ? base : withPartialInsertions(base, texts[typedOnBy], texts[otherSide(typedOnBy)], budget);
}

/**
 * A comment that reached the other side before the connection dropped belongs to the base. Otherwise it would reappear
 * after its author removed it.
 */
function baseOfComments({ base, host, places }: Passage, texts: PerSide<string>): string | null {
  const { unanswered } = host.baseUncertainty;
  if (base === null || unanswered === null || places.length > 1) return base;
  const added = criticMarksIn(unanswered.text).filter(
    ({ type, source }) => type === 'comment' && !base.includes(source),
  );
  const hasArrived =
    added.length > 0 && added.every(({ source }) => texts[otherSide(unanswered.side)].includes(source));
  return hasArrived ? unanswered.text : base;
}

/**
 * Whether all candidate bases give the same result. With the wrong one, words that a side moved to another line would
 * look deleted.
 */
function rivalsAgree({ places }: Passage, texts: PerSide<string>, merged: MergedText, budget: DiffBudget): boolean {
  const givesSameResult = (rival: string): boolean => {
    if (places.length > 1 || !budget.spend(texts[0].length + texts[1].length)) return false;
    const { versions } = mergeLine(withoutCriticMarks(rival), texts, budget);
    return sides.every((side) => versions[side] === merged.versions[side]);
  };
  return places.every(({ baseUncertainty }) => baseUncertainty.rivals.every(givesSameResult));
}

/**
 * After criss-cross merges, the true base is the merge of all possible ones, as in git's recursive strategy. With the bases `Eva, Ana`
 * and `Eva, Chen`, a side with `Eva, Ana, Chen` has changed nothing. Returns null if both sides have.
 */
function fromMergedBases(
  { host, places }: Passage,
  base: string,
  texts: PerSide<string>,
  budget: DiffBudget,
): MergedText | null {
  const { ancestor, rivals } = host.baseUncertainty;
  if (ancestor === null || places.length > 1) return null;
  let common = base;
  for (const rival of rivals) {
    const merged = mergeLine(withoutCriticMarks(ancestor), [common, withoutCriticMarks(rival)], budget);
    if (!isCleanMerge(merged)) return null;
    [common] = merged.versions;
  }
  const unchanged = sides.find((side) => texts[side] === common);
  return unchanged === undefined ? null : cleanMerge(texts[otherSide(unchanged)]);
}

/**
 * Whether two people independently typed the same entry into an empty item. Two `- bus ticket` entries may mean two
 * tickets, and usually do if they include a number.
 */
function isSameEntryOfTwoPeople(base: string, { lines }: Passage, texts: PerSide<string>): boolean {
  const isOneEdit = sameEdit(lines[0][0]?.edit ?? null, lines[1][0]?.edit ?? null);
  return texts[0] === texts[1] && !hasBodyText(base) && hasBodyText(texts[0]) && !isOneEdit;
}
