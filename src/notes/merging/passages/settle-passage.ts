import { isLogWriter, type Stamp } from '../../stamps/clock.ts';
import { derivedId, type EditName, type StampedLine } from '../../stamps/lines.ts';
import { mayHaveCriticMarks, withoutCriticMarks } from '../../text/critic-marks.ts';
import { quoteVersion, type VersionAuthor } from '../../text/second-version.ts';
import { withComments } from './comments.ts';
import type { Passage } from './passages.ts';
import { otherSide, vacate } from '../places/places.ts';
import type { Effort } from '../words/effort.ts';
import { mergeLine } from '../words/merge-line.ts';
import { agreed, continuation, type Both, type MergedText } from '../words/merge-words.ts';

/** Returns the name and time for the heading of a second version. */
export type Signer = (edit: EditName) => VersionAuthor;

/** Gives the host of a passage its merged lines, in two versions if some changes contradict each other. */
export function settlePassage(passage: Passage, stamp: Stamp, sign: Signer, effort: Effort): void {
  const { host, lines } = passage;
  const { versions, sharesSentence } = mergeTexts(passage, effort);
  const [first, second] = isQuotedFirst(lastChanged(lines[0]), lastChanged(lines[1]))
    ? ([1, 0] as const)
    : ([0, 1] as const);
  const [kept, quoted] = [lastChanged(lines[first]), lastChanged(lines[second])];
  if (kept === undefined || quoted === undefined) return;
  const addedId = (n: number): number => derivedId(quoted.id, quoted.stamp.writer, quoted.stamp.step) + n;
  const [texts, others] = [versions[first].split('\n'), versions[second].split('\n')];
  const isAgreed = versions[0] === versions[1];
  const model = [lines[first], lines[second]].find(({ length }) => length === texts.length) ?? lines[first].slice(0, 1);
  const edit = (isAgreed && versions[0] !== textOf(lines[first]) ? quoted : kept).edit;
  const result = texts.map((text, i): StampedLine => ({ id: model[i]?.id ?? addedId(i), text, stamp, edit }));
  if (!isAgreed) {
    const { start, end } = equalEnds(texts, others);
    const differing = others.slice(start, others.length - end);
    const quote =
      quoted.edit === null ? differing : quoteVersion(differing, sign(quoted.edit), texts.length - start - end);
    result.splice(
      texts.length - end,
      0,
      ...quote.map((text, i) => ({ id: addedId(texts.length + i), text, stamp, edit: quoted.edit })),
    );
  }
  for (const place of passage.places) if (place !== host) vacate(place);
  host.result = result;
  if (!isAgreed) host.finding = 'two-versions';
  else if (sharesSentence) host.finding = 'doubt';
}

function mergeTexts(passage: Passage, effort: Effort): MergedText {
  const texts: Both<string> = [textOf(passage.lines[0]), textOf(passage.lines[1])];
  const bare: Both<string> = [withoutCriticMarks(texts[0]), withoutCriticMarks(texts[1])];
  const merged = mergeFromBase(passage, bare, effort) ?? mergeWithoutBase(bare);
  return texts.some(mayHaveCriticMarks) ? withComments(merged, passage.base, texts, effort) : merged;
}

function mergeWithoutBase(texts: Both<string>): MergedText {
  const longer = continuation(texts);
  return longer === null ? { versions: texts, sharesSentence: false } : agreed(longer);
}

/** Returns null if the passage has no base that can be trusted. */
function mergeFromBase({ host, base, places }: Passage, texts: Both<string>, effort: Effort): MergedText | null {
  if (base === null) return null;
  const merged = mergeLine(withoutCriticMarks(base), texts, effort);
  const { linkUpdate } = host;
  if (linkUpdate !== null && places.every((place) => place === host || !place.isChanged[linkUpdate]))
    return agreed(merged.versions[otherSide(linkUpdate)]);
  // With an old base, words that both sides have would count as two insertions.
  if (merged.sharesSentence && places.some(({ hasOldBase }) => hasOldBase)) return null;
  // With the wrong one of two bases, words that a side has put into another line would count as deleted.
  const agrees = (rival: string): boolean =>
    places.length === 1 &&
    effort.spend(texts[0].length + texts[1].length) &&
    mergeLine(withoutCriticMarks(rival), texts, effort).versions.every(
      (version, side) => version === merged.versions[side],
    );
  return places.every(({ rivalBases }) => rivalBases.every(agrees)) ? merged : null;
}

/** The committed version stays in place, or else the earlier one. */
function isQuotedFirst(a: StampedLine | undefined, b: StampedLine | undefined): boolean {
  const rank = (line: StampedLine | undefined): number =>
    line?.edit && !isLogWriter(line.stamp.writer) ? line.edit.atMs + 1 : 0;
  return rank(a) === rank(b) ? (a?.text ?? '') > (b?.text ?? '') : rank(a) > rank(b);
}

function lastChanged(lines: readonly StampedLine[]): StampedLine | undefined {
  return [...lines].sort((a, b) => (b.edit?.atMs ?? 0) - (a.edit?.atMs ?? 0))[0];
}

/** Leaves at least one line of each version between the ends. */
function equalEnds(a: readonly string[], b: readonly string[]): { readonly start: number; readonly end: number } {
  const most = Math.min(a.length, b.length) - 1;
  let [start, end] = [0, 0];
  while (start < most && a[start] === b[start]) start += 1;
  while (start + end < most && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  return { start, end };
}

function textOf(lines: readonly StampedLine[]): string {
  return lines.map(({ text }) => text).join('\n');
}
