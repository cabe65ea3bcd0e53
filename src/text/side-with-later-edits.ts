/**
 * A merge warning stores what each side wrote, while its passage keeps changing. Choosing a side must not undo those
 * changes. The merged text is not stored, but a merge invents no words, so whatever neither side explains came later.
 *
 *     chosen    Start on Monday, so bring a flas
 *     other     Start on Tuesday
 *     present   Start on Tuesday, so bring a flask of tea
 *     result    Start on Monday, so bring a flask of tea
 */
import { diffArrays } from 'diff';
import { withoutCriticMarks } from '../notes/text/critic-marks.ts';
import { hasWords, tokensOf, wouldJoinWords } from './tokens.ts';

/** The parts of a merge warning that the API lists. */
export interface MergedPassage {
  readonly text: string;
  readonly isAsMerged: boolean;
  readonly sides: readonly [{ readonly text: string | null }, { readonly text: string | null }];
}

interface Token {
  /** The spaces before it. A line break is a token of its own. */
  readonly gap: string;
  readonly text: string;
}

/** Maps each token that two texts have in common to its counterpart, in both directions. */
type Matches = ReadonlyMap<Token, Token>;

/** If the passage has a separate copy of this share of each side's tokens, the merge has kept both. */
const repeatedShare = 0.8;
/** Someone is unlikely to retype this many words of a side. */
const longRunWords = 4;

/** Returns what choosing a side leaves of the passage, without comments. Null means that the passage is removed. */
export function sideWithLaterEdits({ text, isAsMerged, sides }: MergedPassage, side: 0 | 1): string | null {
  const present = withoutCriticMarks(text);
  const chosen = sides[side].text;
  const other = sides[side === 0 ? 1 : 0].text;
  if (isAsMerged || present === chosen || present === other) return chosen;
  const edits = new LaterEdits(tokenise(present), tokenise(chosen ?? ''), tokenise(other ?? ''));
  if (edits.isEmpty) return chosen;
  // Someone may be about to type the next word.
  const end = edits.isAtEnd ? present : (chosen ?? '');
  const indentation = /^[^\S\n]*/.exec(chosen ?? '')?.[0] ?? '';
  const words = edits
    .onChosenSide()
    .reduce(append, '')
    .replace(/^[^\S\n]+/, '');
  return indentation + words + end.slice(end.replace(/ +$/, '').length);
}

class LaterEdits {
  readonly #present: readonly Token[];
  readonly #chosen: readonly Token[];
  readonly #other: readonly Token[];
  readonly #withChosen: Matches;
  readonly #withOther: Matches;
  readonly #isRepeated: boolean;
  /** Tokens of the passage. */
  readonly #typed: ReadonlySet<Token>;
  /** Tokens of the chosen side. */
  readonly #deleted: ReadonlySet<Token>;

  constructor(present: readonly Token[], chosen: readonly Token[], other: readonly Token[]) {
    this.#present = present;
    this.#chosen = chosen;
    this.#other = other;
    const copies = matchBoth(present, chosen, other) ?? matchBoth(present, other, chosen);
    this.#isRepeated = copies !== null;
    this.#withChosen = copies === null ? match(chosen, present) : only(chosen, copies);
    this.#withOther = copies === null ? match(other, present) : only(other, copies);
    const runs = runsOf(present, (token) => !this.#withChosen.has(token) && !this.#withOther.has(token));
    this.#typed = new Set(runs.filter((run) => !this.#isFromMerge(run)).flat());
    this.#deleted = new Set(this.#findDeleted());
  }

  get isEmpty(): boolean {
    return this.#typed.size + this.#deleted.size === 0;
  }

  get isAtEnd(): boolean {
    return this.#present.slice(-1).some((token) => this.#typed.has(token));
  }

  onChosenSide(): Token[] {
    const result: Token[] = [];
    let inChosen = 0;
    let inPresent = 0;
    for (const [i, token] of [...this.#present, undefined].entries()) {
      const counterpart = token && this.#withChosen.get(token);
      if (token !== undefined && counterpart === undefined) continue;
      const end = counterpart === undefined ? this.#chosen.length : this.#chosen.indexOf(counterpart, inChosen);
      const between = this.#reconcile(this.#chosen.slice(inChosen, end), this.#present.slice(inPresent, i));
      const followsTyping = between.slice(-1).some((last) => this.#typed.has(last));
      const kept = followsTyping ? token : counterpart;
      result.push(...between, ...(kept === undefined ? [] : [kept]));
      inChosen = end + 1;
      inPresent = i + 1;
    }
    return result;
  }

  /** Decides a place where the chosen side has `wanted` and the passage has `found`. */
  #reconcile(wanted: readonly Token[], found: readonly Token[]): Token[] {
    const typed = found.filter((token) => this.#typed.has(token));
    if (typed[0] !== undefined && typed.length === found.length && this.#replacesOther(typed[0])) return typed;
    const restored = wanted.filter((token) => !this.#deleted.has(token) && !typed.some((it) => continues(it, token)));
    const leading = Math.max(
      0,
      found.findIndex((token) => !this.#typed.has(token)),
    );
    return [...typed.slice(0, leading), ...restored, ...typed.slice(leading)];
  }

  /** Whether the other side's words for a place are gone too, so that the typed ones are the latest wording. */
  #replacesOther(first: Token): boolean {
    const previous = this.#present[this.#present.indexOf(first) - 1];
    const counterpart = previous && this.#withOther.get(previous);
    if (previous !== undefined && counterpart === undefined) return false;
    const rival = this.#other[this.#other.findIndex((token) => token === counterpart) + 1];
    return rival !== undefined && hasWords(rival.text) && !this.#withOther.has(rival);
  }

  /** A merge can move or double the sides' words, blend two of them (`ThursdayFriday`), drop a tag's `#`, and renumber a list. */
  #isFromMerge(run: readonly Token[]): boolean {
    const at = this.#present.findIndex((token) => token === run[0]);
    const lost = [unmatched(this.#chosen, this.#withChosen), unmatched(this.#other, this.#withOther)] as const;
    const isMoved = ({ text }: Token): boolean =>
      lost.some((tokens) => tokens.some((each) => [text, `#${text}`].includes(each.text)));
    const isKnown = ({ text }: Token): boolean => [...this.#chosen, ...this.#other].some((each) => each.text === text);
    const rivals = [
      this.#lostAt(at, this.#chosen, this.#withChosen),
      this.#lostAt(at, this.#other, this.#withOther),
    ] as const;
    const isBlend = ({ text }: Token): boolean =>
      rivals[0].some((a) => rivals[1].some((b) => isSpelledFrom(text, a.text + b.text)));
    const isAt = (tokens: readonly Token[], start: number): boolean =>
      run.every(({ text }, i) => tokens[start + i]?.text === text);
    const isCopy = [this.#chosen, this.#other].some((side) => side.some((_token, start) => isAt(side, start)));
    const next = this.#present[at + run.length];
    const startsLine = at === 0 || this.#present[at - 1]?.text === '\n';
    const words = run.filter(({ text }) => hasWords(text));
    if (startsLine && /^\d+$/.test(run.reduce(append, '').trim()) && this.#present[at + 1]?.text === '.') return true;
    if (this.#isRepeated ? words.length > 0 && words.every(isKnown) : words.length >= longRunWords && isCopy)
      return true;
    if (next !== undefined && (isAt(this.#present, at - run.length) || isAt(this.#present, at + run.length)))
      return true;
    // A merge only adds punctuation and line syntax in front of words that one side alone wrote.
    if (words.length === 0) return next !== undefined && !(this.#withChosen.has(next) && this.#withOther.has(next));
    return words.every((it) => isMoved(it) || isBlend(it));
  }

  /** Returns the tokens that a side has, and the passage lacks, at the place of the passage's token `at`. */
  #lostAt(at: number, side: readonly Token[], matches: Matches): readonly Token[] {
    const previous = this.#present.slice(0, at).findLast((token) => matches.has(token));
    const counterpart = previous && matches.get(previous);
    const rest = side.slice(counterpart === undefined ? 0 : side.indexOf(counterpart) + 1);
    const end = rest.findIndex((token) => matches.has(token));
    return end < 0 ? rest : rest.slice(0, end);
  }

  /** Returns the words that both sides have and the passage lacks. Whole lines do not count, as a merge can lose those. */
  #findDeleted(): Token[] {
    const shared = match(this.#chosen, this.#other);
    const moved = new Set(
      unmatched(this.#present, this.#withChosen)
        .filter((token) => !this.#typed.has(token))
        .map(({ text }) => text),
    );
    const isDeleted = (token: Token): boolean => {
      const counterpart = shared.get(token);
      return counterpart !== undefined && !this.#withOther.has(counterpart) && !moved.has(token.text);
    };
    return runsOf(this.#chosen, (token) => !this.#withChosen.has(token))
      .filter((run) => run.every(({ text }) => text !== '\n'))
      .flatMap((run) => runsOf(run, isDeleted).filter((part) => part[0] === run[0] || part.at(-1) === run.at(-1)))
      .filter((run) => run.some(({ text }) => hasWords(text)))
      .flat();
  }
}

function tokenise(text: string): Token[] {
  const isGap = (token = ''): boolean => /^[^\S\n]+$/.test(token);
  return tokensOf(text).flatMap((token, i, all) =>
    isGap(token) ? [] : { gap: isGap(all[i - 1]) ? (all[i - 1] ?? '') : '', text: token },
  );
}

function append(text: string, token: Token): string {
  return text + (token.gap || (wouldJoinWords(text, token.text) ? ' ' : '')) + token.text;
}

function match(a: readonly Token[], b: readonly Token[]): Matches {
  const matches = new Map<Token, Token>();
  let i = 0;
  let j = 0;
  for (const { added, removed, count } of diffArrays([...a], [...b], { comparator: (x, y) => x.text === y.text })) {
    for (let n = 0; n < count && !added && !removed; n += 1) {
      const first = a[i + n];
      const second = b[j + n];
      if (first !== undefined && second !== undefined) matches.set(first, second).set(second, first);
    }
    i += added ? 0 : count;
    j += removed ? 0 : count;
  }
  return matches;
}

/** Returns null unless the passage contains both sides, one after the other. */
function matchBoth(present: readonly Token[], first: readonly Token[], second: readonly Token[]): Matches | null {
  const matches = match([...first, ...second], present);
  const isKept = (side: readonly Token[]): boolean =>
    unmatched(side, matches).length < (1 - repeatedShare) * side.length;
  return isKept(first) && isKept(second) ? matches : null;
}

function only(side: readonly Token[], matches: Matches): Matches {
  const tokens = new Set(side);
  return new Map([...matches].filter((pair) => pair.some((token) => tokens.has(token))));
}

const unmatched = (tokens: readonly Token[], matches: Matches): Token[] => tokens.filter((it) => !matches.has(it));

/** Returns the longest stretches of tokens that satisfy `belongs`. */
function runsOf(tokens: readonly Token[], belongs: (token: Token) => boolean): Token[][] {
  const runs: Token[][] = [[]];
  for (const token of tokens) {
    if (belongs(token)) runs.at(-1)?.push(token);
    else runs.push([]);
  }
  return runs.filter(({ length }) => length > 0);
}

/** Whether someone has finished or corrected the end of a word. */
function continues(typed: Token, earlier: Token): boolean {
  const stem = earlier.text.length > 3 ? earlier.text.slice(0, -1) : earlier.text;
  return hasWords(stem) && typed.text.startsWith(stem);
}

function isSpelledFrom(word: string, letters: string): boolean {
  return Array.from(word).every((letter) => word.split(letter).length <= letters.split(letter).length);
}
