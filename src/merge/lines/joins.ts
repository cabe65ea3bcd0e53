/**
 * A line that one side joined to another line, its *holder*, must appear exactly once. Passages take care of most joins
 * between adjacent lines; this rule handles the rest, such as a line that was moved first. The holder gets a notice.
 *
 *     the other side has            the words of the line
 *     changed the line              stay in the holder, with that change
 *     taken the line elsewhere      stay at one of the two places
 *     taken them from the holder    stay in the line
 */
import type { Stamp } from '../../notes/stamps/version-vector.ts';
import { derivedId, type StampedLine } from '../../notes/stamps/lines.ts';
import { mayHaveCriticMarks } from '../../notes/text/critic-marks.ts';
import { quoteVersion } from '../../text/second-version.ts';
import { textOfLines } from '../passages/merge-passage.ts';
import type { Passage } from '../passages/passages.ts';
import { firstAddedId, type ConflictSigner } from '../passages/settle-passage.ts';
import { isTouchedBy, resultText, textOn, type AlignedLines, type LinePlace } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isReplaced } from '../words/likeness.ts';
import { isRow, hasBodyText, splitMarker } from '../words/line-syntax.ts';
import { mergeWords } from '../words/merge-words.ts';
import { isCleanMerge } from '../words/merged-text.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';

/** The minimum number of words for detecting a join. A single word could appear in another line by chance. */
const fewestWords = 2;

interface Context {
  readonly stamp: Stamp;
  readonly sign: ConflictSigner;
  readonly budget: DiffBudget;
}

export function followJoins(
  alignment: AlignedLines,
  passages: readonly Passage[],
  sign: ConflictSigner,
  budget: DiffBudget,
): void {
  const { places, deletedByBoth, stamp } = alignment;
  const context = { stamp, sign, budget };
  const isCandidate = (place: LinePlace, side: Side): boolean =>
    place.isChanged[side] && place.result.length === 1 && !resultText(place).startsWith('>');
  const candidates = mapSides((side) => places.filter((place) => isCandidate(place, side)));
  const find = (old: string, side: Side): LinePlace | undefined => holderOf(old, candidates[side], side, budget);
  for (const side of sides) {
    for (const place of candidates[side]) {
      if (place.base === null || place.lines[otherSide(side)] !== null) continue;
      const holder = find(place.base, otherSide(side));
      if (holder !== undefined && isJoinedTo(holder, place.base, otherSide(side))) carryChange(place, holder, context);
    }
    const dropped = places.filter((place) => isDroppedBy(side, place));
    if (dropped.length > 0) for (const passage of passages) keepAsLines(dropped, passage, side, context);
  }
  for (const { text } of deletedByBoth) {
    const [first, second] = mapSides((side) => find(text, side));
    if (first !== undefined && second !== undefined && first !== second)
      keepOneCopy(bodyOf(text), [first, second], context);
  }
}

/**
 * Returns the unique line into which a side put all of an old line's words. An existing line only needs to have gained
 * most of them.
 */
function holderOf(
  old: string,
  candidates: readonly LinePlace[],
  side: Side,
  budget: DiffBudget,
): LinePlace | undefined {
  const body = bodyOf(old);
  const words = WordBag.of(old);
  if (words.size < fewestWords || isRow(old) || mayHaveCriticMarks(old)) return undefined;
  const [holder, ...more] = candidates.filter((place) => {
    if (place.result.length !== 1 || !budget.spend(textOn(place, side).length)) return false;
    const gained = WordBag.of(textOn(place, side)).without(WordBag.of(place.base ?? ''));
    const shared = gained.shared(words);
    if (shared === words.size || resultText(place).includes(body)) return shared === words.size;
    return place.base !== null && shared > fewestWords && 3 * shared >= 2 * words.size;
  });
  return more.length === 0 ? holder : undefined;
}

/**
 * Returns true if an existing line kept its own words and gained the whole text. Any other holder may be merely
 * similar.
 */
function isJoinedTo(holder: LinePlace, old: string, side: Side): boolean {
  const base = holder.base ?? '';
  return hasBodyText(base) && !isReplaced(base, textOn(holder, side)) && resultText(holder).includes(bodyOf(old));
}

/**
 * Handles a line that one side joined to `holder` and the other side edited. The edit is applied to the holder, or
 * becomes a conflict. The line stays where it is if its checkbox changed or none of its words remain.
 *
 *     base        side 0               side 1               result
 *     Pack up.    Pack up. Go home.    Pack up.             Pack up. Go straight home.
 *     Pay.        Pay.                 Pay.                 Pay.
 *     Go home.                         Go straight home.
 */
function carryChange(place: LinePlace, holder: LinePlace, context: Context): void {
  const { stamp, budget } = context;
  const [changed] = place.result;
  const [target] = holder.result;
  const base = place.base ?? '';
  if (changed === undefined || target === undefined) return;
  // A tick stays with its own task, and a line that keeps none of its words is a different line.
  const hasOtherBox = splitMarker(changed.text).marker[2] !== splitMarker(base).marker[2];
  if (hasOtherBox || WordBag.of(base).shared(WordBag.of(changed.text)) === 0) return;
  const { marker, body } = splitMarker(target.text);
  const merged = mergeWords(bodyOf(base), [body, bodyOf(changed.text)], budget);
  if (isCleanMerge(merged) && !isReplaced(base, changed.text)) {
    holder.result = [{ ...target, text: marker.join('') + merged.versions[0], stamp }];
    holder.finding ??= 'warning';
  } else {
    const text = target.text.replace(bodyOf(base), () => bodyOf(changed.text));
    addVersion(holder, { ...changed, text }, context);
  }
  // The notice goes to the authors of both lines.
  holder.lines[place.owner ?? 0] ??= changed;
  place.result = [];
}

/**
 * Both sides moved a line, and at least one joined it to an existing line. It is kept there and removed from the other
 * place. If it was also reworded, the standalone copy becomes the second version of a conflict.
 */
function keepOneCopy(body: string, holders: PerSide<LinePlace>, context: Context): void {
  const { stamp } = context;
  const [kept, other] = keeperFirst(body, holders);
  const [line] = other.result;
  if (kept.base === null || line === undefined) return;
  const { marker, body: whole } = splitMarker(line.text);
  const text = whole.trim();
  if (!resultText(kept).includes(body) || !isAtEdge(body, text)) {
    if (other.base !== null) return;
    addVersion(kept, line, context);
    other.result = [];
    return;
  }
  const rest = text.startsWith(body) ? text.slice(body.length) : text.slice(0, -body.length);
  other.result = hasBodyText(rest) ? [{ ...line, text: marker.join('') + rest.trim(), stamp }] : [];
  kept.result = kept.result.map((each) => ({ ...each, stamp }));
  kept.finding ??= 'warning';
}

/**
 * Chooses which holder keeps the text. Prefers an existing line to a new one, and a copy in mid-line to one at the
 * edge, which is easier to remove. The order of the sides must not matter, because it depends on which laptop merges
 * first.
 */
function keeperFirst(body: string, [first, second]: PerSide<LinePlace>): PerSide<LinePlace> {
  const rank = (place: LinePlace): number => {
    if (place.base === null) return 2;
    return isAtEdge(body, bodyOf(resultText(place))) ? 1 : 0;
  };
  const isSwapped = rank(first) === rank(second) ? resultText(first) > resultText(second) : rank(first) > rank(second);
  return isSwapped ? [second, first] : [first, second];
}

/**
 * After two laptops have merged the same split, the base can contain both the whole line and its second half. If `side`
 * then rejoins the halves, each side appears to delete a different copy.
 *
 *     base            side 0          side 1          result
 *     Pack up. Go.    Pack all up.    Pack up. Go.    Pack all up.
 *     Go.             Go.                             Go.
 */
function keepAsLines(dropped: readonly LinePlace[], holder: Passage, side: Side, { stamp, budget }: Context): void {
  const { host, base, lines } = holder;
  const lost = WordBag.of(textOfLines(lines[side])).without(WordBag.of(textOfLines(host.result)));
  if (lost.size === 0) return;
  const takenOut = WordBag.of(base ?? '').without(WordBag.of(textOfLines(lines[otherSide(side)])));
  for (const place of dropped) {
    const line = place.lines[otherSide(side)];
    if (line === null || !budget.spend(line.text.length)) return;
    const words = WordBag.of(line.text);
    if (3 * words.shared(takenOut) < 2 * words.size || words.shared(lost) === 0) continue;
    // Attribute the line to a newer edit. Otherwise the next merge would treat it as a duplicate and delete it again.
    place.result = [{ ...line, edit: lines[side][0]?.edit ?? null, stamp }];
    host.finding ??= 'warning';
  }
}

/** Returns true if a side has deleted or emptied a line that the other side has left as it was. */
function isDroppedBy(side: Side, place: LinePlace): boolean {
  if (!isTouchedBy(place, side) || hasBodyText(textOn(place, side)) || hasBodyText(resultText(place))) return false;
  return !place.isChanged[otherSide(side)] && hasBodyText(textOn(place, otherSide(side)));
}

function addVersion(place: LinePlace, line: StampedLine, { stamp, sign }: Context): void {
  const texts = line.edit === null ? [line.text] : quoteVersion([line.text], sign(line.edit), 1);
  // If an earlier rule has rewritten the line, its stamp depends on who merges.
  const firstId = line.stamp === stamp ? derivedId(line.id, line.text) : firstAddedId(line);
  const added = texts.map((text, i) => ({ ...line, id: firstId + i, text, stamp }));
  place.result = [...place.result.map((each) => ({ ...each, stamp })), ...added];
  place.finding = 'two-versions';
}

function isAtEdge(part: string, text: string): boolean {
  return text.startsWith(part) || text.endsWith(part);
}

function bodyOf(line: string): string {
  return splitMarker(line).body.trim();
}
