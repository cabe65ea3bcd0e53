/**
 * A word that both sides have may only be dropped if the base has it twice and each side deleted a different copy, as
 * often happens with “the”. This file detects the two cases in which that is still a loss.
 */
import { isLogWriter, stampKey } from '../../notes/stamps/version-vector.ts';
import type { StampedLine } from '../../notes/stamps/lines.ts';
import { isRepeated } from '../../notes/stamps/repeated-edits.ts';
import { isTouchedBy, textOn, type LinePlace } from '../places/places.ts';
import { isProse, parentsOf } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type Side } from '../words/sides.ts';
import { sentencesOf } from '../words/word-bag.ts';
import type { PlainMerge } from './plain-merge.ts';
import type { TouchedLines } from './touched-lines.ts';
import { WordCounts } from './word-counts.ts';

/** Of the words that occur more often on both sides than in the result, returns those that must be kept. */
export function lostCopies(missing: WordCounts, touched: TouchedLines, plain: PlainMerge): WordCounts {
  if (missing.size === 0) return missing;
  const deleted = deletedByPeople(plain).raiseTo(deletedAfterReplay(touched.places, plain));
  return missing.without(deleted).raiseTo(lastCopies(missing, touched, plain));
}

/**
 * Counts the words that an author deleted after replaying an unacknowledged edit, if that edit also reached the other
 * side. For example, Bo's `t` reaches the log and his draft continues it to `tarp`. The draft alone shows no deleted `t`.
 */
function deletedAfterReplay(places: readonly LinePlace[], { notes }: PlainMerge): WordCounts {
  const deleted = new WordCounts();
  for (const place of places)
    for (const author of sides) {
      const copy = place.lines[otherSide(author)];
      if (copy !== null && isRepeated(notes[author].repeated, copy))
        deleted.add(WordCounts.in([copy.text]).without(WordCounts.in([textOn(place, author)])));
    }
  return deleted;
}

/**
 * Counts the words that people actually deleted, using a draft's earlier texts. That is usually side 1, which has seen
 * less of the log, but a draft from another epoch may be either side. The base is unreliable here because it is
 * assembled line by line: if two partitions joined `Pay Bo.` to different lines, it contains those words twice although
 * nobody deleted them.
 */
function deletedByPeople(plain: PlainMerge): WordCounts {
  const { notes, lines, histories } = plain;
  const draft = notes[1].earlier.length > 0 ? 1 : 0;
  const unseen = notes[draft].earlier.filter(({ until }) => !histories.isCommon(until));
  const merges = new Set(unseen.filter(({ replacedBy }) => replacedBy === null).map(({ until }) => stampKey(until)));
  const isTyped = ({ stamp }: StampedLine): boolean => !histories.isCommon(stamp) && !merges.has(stampKey(stamp));
  const typed = new Map([...unseen, ...lines[draft]].filter(isTyped).map((line) => [keyOf(line), line.text]));
  const replaced = [...unseen.filter(({ replacedBy }) => replacedBy !== null), ...forgottenLines(draft, plain)];
  return WordCounts.in(replaced.map(({ text }) => text)).without(WordCounts.in([...typed.values()]));
}

/** A draft forgets a text that its own writer has replaced. Returns those that the other side still has. */
function forgottenLines(draft: Side, { notes, lines, histories }: PlainMerge): StampedLine[] {
  const writers = new Map(lines[draft].map(({ id, stamp }) => [id, stamp.writer]));
  const remembered = new Set([...lines[draft], ...notes[draft].earlier].map(keyOf));
  return lines[otherSide(draft)].filter((line) => {
    const { id, stamp } = line;
    const isOwn = writers.get(id) === stamp.writer && !isLogWriter(stamp.writer);
    return isOwn && histories.isCommon(stamp) && !remembered.has(keyOf(line));
  });
}

const keyOf = ({ id, stamp }: StampedLine): string => `${id} ${stampKey(stamp)}`;

/**
 * If a list has `- milk` twice and two people each delete a different copy, both mean to keep one. That doesn't apply
 * if the copies are under different headings.
 */
function lastCopies(missing: WordCounts, { places }: TouchedLines, { lines }: PlainMerge): WordCounts {
  const deletions = mapSides((side) => Map.groupBy(places, (place) => deletedSentences(place, side)));
  const twice = [...deletions[0].keys()].filter((text) => text !== '' && deletions[1].has(text));
  if (twice.length === 0) return new WordCounts();
  const parents = mapSides((side) => {
    const indexes = parentsOf(lines[side].map(({ text }) => text));
    return new Map(lines[side].map(({ id }, i) => [id, lines[side][indexes[i] ?? -1]?.id]));
  });
  const isUnderOneParent = (text: string): boolean => {
    const [first, second] = mapSides(
      (side) => new Set(deletions[side].get(text)?.map(({ id }) => parents[otherSide(side)].get(id))),
    );
    return [...first].some((parent) => second.has(parent));
  };
  return WordCounts.in(
    twice.filter((text) => WordCounts.in([text]).without(missing).size === 0 && isUnderOneParent(text)),
  );
}

/** Returns the line, or the sentences of a paragraph, that a side has deleted without any other change of that line. */
function deletedSentences(place: LinePlace, side: Side): string {
  if (isTouchedBy(place, otherSide(side)) || place.base === null) return '';
  const before = sentencesOf(place.base);
  const after = sentencesOf(textOn(place, side));
  const kept = new Set(after);
  const deleted = before.filter((sentence) => !kept.has(sentence));
  const isPlainDeletion =
    after.length === 0 || (isProse(place.base) && deleted.length + after.length === before.length);
  return isPlainDeletion ? deleted.join('') : '';
}
