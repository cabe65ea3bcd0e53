/** Changes that overlap or touch form a group, which either merges cleanly as a whole or is a conflict. */
import { endsSentence, hasWords, isPairedMark, tokensOf, wouldJoinWords } from '../../text/tokens.ts';
import type { PerSide } from './sides.ts';
import type { SideChange, WordChange } from './word-changes.ts';

export interface ChangeGroup {
  readonly from: number;
  to: number;
  readonly changes: SideChange[];
}

export function groupOverlappingChanges(changes: SideChange[]): ChangeGroup[] {
  const groups: ChangeGroup[] = [];
  for (const change of changes.sort((a, b) => a.from - b.from || a.to - b.to)) {
    const last = groups.at(-1);
    if (last === undefined || change.from > last.to) {
      groups.push({ from: change.from, to: change.to, changes: [change] });
    } else {
      last.to = Math.max(last.to, change.to);
      last.changes.push(change);
    }
  }
  return groups;
}

/** Returns the new text for the group's range, or null on a conflict. */
export function mergeGroup(base: readonly string[], { from, to, changes }: ChangeGroup): string | null {
  const pieces: WordChange[] = [];
  for (const change of changes) {
    const last = pieces.pop();
    const next = last === undefined ? [change] : fitTogether(base, last, change);
    if (next === null) return null;
    pieces.push(...next);
  }
  const texts = pieces.map(({ insert }) => insert.join('')).filter((text) => text !== '');
  const withNeighbours = [base[from - 1] ?? '', ...texts, base[to] ?? ''];
  const gluesWords = withNeighbours.some((text, i) => wouldJoinWords(text, withNeighbours[i + 1] ?? ''));
  return changes.length > 1 && gluesWords ? null : texts.join('');
}

/**
 * Combines two changes. Returns both if they are merely adjacent, a single change if they overlap, or null if they
 * conflict.
 */
function fitTogether(base: readonly string[], left: WordChange, right: WordChange): WordChange[] | null {
  const onlyTouch = right.from >= left.to && right.to > left.from;
  if (onlyTouch) return sideBySide(left, right);
  const insert = combinedText(base, left, right);
  if (insert === null) return null;
  const isRewrite = left.isRewrite === true || right.isRewrite === true;
  return [{ from: left.from, to: Math.max(left.to, right.to), insert: tokensOf(insert), isRewrite }];
}

/**
 * Applies two adjacent changes if they are compatible. In `We meet at nine`, replacing “nine” with “ten” and appending
 * “ sharp” gives `We meet at ten sharp`.
 */
function sideBySide(left: WordChange, right: WordChange): WordChange[] | null {
  if (!fitsNextTo(left, right) || !fitsNextTo(right, left)) return null;
  const insert = continuation(left.insert, right.insert);
  return insert === null ? null : [left, { ...right, insert }];
}

const punctuation = /^(?:\.+|[!?,;:。！？，；：、])$/;

/**
 * Returns the tokens of `second` as they should appear directly after `first`, or null if the two can't be read that
 * way.
 *
 *     “ and cups.” and “. Go.”    “ and cups. Go.”
 *     “ and cups.” and “?”        null
 *     “eight” and “ten”           null, because nothing separates the words
 */
function continuation(first: readonly string[], second: readonly string[]): readonly string[] | null {
  const end = first.at(-1) ?? '';
  const start = second[0] ?? '';
  if (punctuation.test(end) && punctuation.test(start)) return end === start ? second.slice(1) : null;
  return wouldJoinWords(end, start, true) ? null : second;
}

function fitsNextTo({ insert }: WordChange, other: WordChange): boolean {
  // The `**` around a word makes no sense if the other side deleted that word.
  if (other.insert.length === 0 && insert.some(isPairedMark) && !insert.includes('\n')) return false;
  // “ for 14” makes sense after `Book the bus` but not after `Call the farm`. A whole new sentence fits either.
  return other.isRewrite !== true || !insert.some(hasWords) || insert.some(endsSentence);
}

/**
 * Combines two changes that overlap or insert at the same position. Returns null if they replace the same words
 * differently.
 */
function combinedText(base: readonly string[], a: WordChange, b: WordChange): string | null {
  const texts = [a.insert.join(''), b.insert.join('')] as const;
  const areDeletions = texts.every((text) => text === '');
  if (areDeletions) return '';
  if (a.from !== b.from || a.to !== b.to) return null;
  if (texts[0] === texts[1]) return texts[0];
  return a.from === a.to ? bothInsertions(base[a.from - 1] ?? '', texts) : null;
}

/** Matches the comma or semicolon that introduces the next entry of an inline list. */
const separator = /^\s*[,;，、；]/;

/**
 * Two insertions at the same position are both kept. If one is a prefix of the other, a complete entry or sentence is
 * deduplicated, while a partial one is a conflict (null), except in a comma-separated list. So are words that would be
 * repeated in one sentence, and two answers after a colon.
 *
 *     Coming: Ana    “, Chris” and “, Christina”    Coming: Ana, Chris, Christina
 *     Coming: Ana    “, Bo” and “, Bo, Chen”        Coming: Ana, Bo, Chen
 *     Parking?       “ no” and “ no problem”        a conflict
 *     Book a         “ red” and “ big red”          a conflict
 *     Price:         “ 10” and “ 25”                a conflict
 */
function bothInsertions(previous: string, texts: PerSide<string>): string | null {
  const [short, long] = texts[0].length < texts[1].length ? texts : [texts[1], texts[0]];
  const isEnumeration = texts.every((text) => separator.test(text));
  const areSentences = texts.every((text) => tokensOf(text).some(endsSentence));
  if (hasWords(short) && long.startsWith(short)) {
    if (endsAtEntry(short, long.slice(short.length))) return long;
    if (!isEnumeration) return null;
  }
  if (!isEnumeration && !areSentences && hasInFirstSentence(long, short)) return null;
  if (/^[:：]$/.test(previous) && texts.every(hasWords) && !areSentences) return null;
  const [first, later] = inReadingOrder(previous, texts);
  const second = continuation(tokensOf(first), tokensOf(later))?.join('');
  if (second === undefined) return null;
  const needsSpace = /[.!?,;]$/.test(first) && wouldJoinWords('a', second);
  return first + (needsSpace ? ' ' : '') + second;
}

/** Whether `start`, the prefix that both sides inserted, consists of complete list entries or sentences. */
function endsAtEntry(start: string, rest: string): boolean {
  const isWholeSentence = /[。！？]$|[.!?]\s$/.test(start) || (/[.!?]$/.test(start) && /^\s/.test(rest));
  return isWholeSentence || rest.trim() === '' || (separator.test(start) && separator.test(rest));
}

/** A longer phrase is not searched for, which bounds the work. */
const maxPhraseLength = 200;

/** Whether the first sentence of `text` contains `phrase` as whole words. */
function hasInFirstSentence(text: string, phrase: string): boolean {
  if (!hasWords(phrase) || phrase.length > maxPhraseLength) return false;
  const tokens = tokensOf(text);
  const end = tokens.findIndex(endsSentence);
  const delimited = (words: readonly string[]): string => `\0${words.join('\0')}\0`;
  return delimited(end === -1 ? tokens : tokens.slice(0, end)).includes(delimited(tokensOf(phrase)));
}

/** The parts of a text around the end of a sentence, in the order in which they are read. */
const readingOrder = ['closing-mark', 'words', 'last-words', 'stop', 'next-words', 'opening-mark'] as const;

/**
 * Orders two insertions so that they read naturally. After `Bring tea`, “. Then go.” and “ and cups” give `Bring tea
 * and cups. Then go.` Ties are broken alphabetically.
 */
function inReadingOrder(previous: string, [a, b]: PerSide<string>): PerSide<string> {
  const rank = (text: string): number => readingOrder.indexOf(partOfSentence(previous, text));
  const isInOrder = rank(a) === rank(b) ? a < b : rank(a) < rank(b);
  return isInOrder ? [a, b] : [b, a];
}

function partOfSentence(previous: string, insertion: string): (typeof readingOrder)[number] {
  const followsSpace = previous.trim() === '';
  const tokens = tokensOf(insertion);
  if (tokens.every(isPairedMark)) return followsSpace ? 'opening-mark' : 'closing-mark';
  const hasEnd = tokens.some(endsSentence);
  // After a space, words that don't end a sentence belong to the text that follows.
  if (followsSpace) return hasEnd ? 'last-words' : 'next-words';
  if (endsSentence(tokens[0] ?? '')) return 'stop';
  return hasEnd ? 'last-words' : 'words';
}
