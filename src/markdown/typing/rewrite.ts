import { ChangeSet } from '@codemirror/state';
import type { ChangeSpec, EditorState, Text, Transaction } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { IndexedChanges } from '../../text/indexed-changes.ts';
import { addedEscapes, mapEscapes } from './added-escapes.ts';
import { contains, isParsed, nodeAround } from './nodes.ts';
import { marksOf, pairsAt, styleOf, innerRangeOf, type Pair } from './pairs.ts';

/** Limits repair attempts, because each one reparses the text. An attempt repairs any number of separate styles. */
const repairAttempts = 6;
/** So many styles are only refused in a paragraph with more marks than the parser matches, which no repair can help. */
const maxRefusedStyles = 200;

/**
 * Builds a change in several steps, tracking the surrounding pairs of marks and keeping them intact. `keep-marks.ts`
 * explains the examples.
 */
export class Rewrite {
  doc: Text;
  cursor: number;
  pairs: readonly Pair[];
  /** See `added-escapes.ts`. */
  escapes: readonly number[];
  /**
   * Styles that the cursor left only because Markdown allows no space at their edge. They apply to the next character
   * typed.
   */
  readonly pendingStyles: string[] = [];
  /** Whether `repair` has removed styles in bulk, because a paragraph had more marks than the parser matches. */
  exceedsParser = false;
  readonly #start: EditorState;
  #changes: ChangeSet;

  constructor(start: EditorState, pairs: readonly Pair[]) {
    this.#start = start;
    this.#changes = start.changes();
    this.doc = start.doc;
    this.cursor = start.selection.main.head;
    this.pairs = pairs;
    this.escapes = start.field(addedEscapes, false) ?? [];
  }

  /**
   * All steps combined into one change. Marks that were removed and then restored are left untouched, so that
   * concurrent edits merge cleanly.
   */
  get changes(): ChangeSet {
    const changes: ChangeSpec[] = [];
    this.#changes.iterChanges((from, to, _from, _to, insert) => {
      if (!insert.eq(this.#start.doc.slice(from, to))) changes.push({ from, to, insert });
    });
    return this.#start.changes(changes);
  }

  /** Returns true if the steps have the same result as a transaction. */
  equals({ changes, newDoc }: Transaction): boolean {
    return this.doc.length === newDoc.length && JSON.stringify(this.#changes) === JSON.stringify(changes);
  }

  /** Changes text outside the marks. The cursor stays before text that is inserted at its position. */
  change(spec: ChangeSpec): ChangeSet {
    const changes = ChangeSet.of(spec, this.doc.length);
    this.#changes = this.#changes.compose(changes);
    this.doc = changes.apply(this.doc);
    this.cursor = changes.mapPos(this.cursor, -1);
    this.escapes = mapEscapes(this.escapes, changes);
    const indexed = IndexedChanges.of(changes);
    this.pairs = this.pairs.map((pair) => ({
      ...pair,
      from: indexed.mapPos(pair.from, 1),
      to: indexed.mapPos(pair.to, -1),
    }));
    return changes;
  }

  /** Puts a backslash before the character at each position. */
  escape(positions: readonly number[]): void {
    if (positions.length === 0) return;
    const changes = this.change(positions.map((from) => ({ from, insert: '\\' })));
    this.escapes = [...this.escapes, ...positions.map((at) => changes.mapPos(at, -1))];
  }

  /** Removes the marks of pairs and keeps their text. */
  unwrap(pairs: readonly Pair[]): ChangeSet {
    const removed = new Set(pairs);
    this.pairs = this.pairs.filter((pair) => !removed.has(pair));
    return this.change(pairs.flatMap(marksOf));
  }

  /** Puts marks around texts, which are in order and do not overlap. A cursor at the edge of a text stays inside. */
  wrap(texts: readonly TextRange[], { kind, open, close }: Omit<Pair, 'from' | 'to'>): void {
    const isAtStart = texts.some(({ from }) => from === this.cursor);
    this.change(
      texts.flatMap(({ from, to }) => [
        { from, insert: open },
        { from: to, insert: close },
      ]),
    );
    if (isAtStart) this.cursor += open.length;
    const added = open.length + close.length;
    const pairs = texts.map(({ from, to }, index) => ({ from: from + index * added, to: to + (index + 1) * added }));
    this.pairs = [...this.pairs, ...pairs.map((range) => ({ kind, open, close, ...range }))];
  }

  /**
   * Closes the pairs around `gap` before it, and opens them again after it.
   *
   *     '**a‸b**' Enter → '**a**⏎**‸b**'
   */
  split(gap: TextRange): void {
    for (;;) {
      const [pair] = this.pairs
        .filter((each) => contains(innerRangeOf(each), gap))
        .sort((one, other) => other.from - one.from);
      if (pair === undefined) return;
      const { open, close } = pair;
      const isBehind = this.cursor === gap.to;
      this.pairs = this.pairs.filter((each) => each !== pair);
      this.change([
        { from: gap.from, insert: close },
        { from: gap.to, insert: open },
      ]);
      if (isBehind) this.cursor += open.length;
      const first = { ...pair, to: gap.from + close.length };
      const second = { ...pair, from: gap.to + close.length, to: pair.to + close.length + open.length };
      this.pairs = [...this.pairs, first, second];
      // The marks of the next pair go around those of this one, but not into the gap.
      gap = { from: first.to, to: second.from };
    }
  }

  /** Moves text to the other side of a mark. A cursor inside it or at its end moves with it. */
  move({ from, to }: TextRange, target: number): void {
    const offset = this.cursor - from;
    const changes = this.change([
      { from, to },
      { from: target, insert: this.doc.slice(from, to) },
    ]);
    if (offset > 0 && offset <= to - from) this.cursor = changes.mapPos(target, -1) + offset;
  }

  /** Removes pairs without text, joins equal neighbours, and moves spaces out of styles. */
  tidy(): void {
    while (this.#removeEmpty() || this.#moveSpaceOut() || this.#joinNeighbours());
  }

  /**
   * Writes `[label]` as `[text][label]` if its text has changed, or if a bracket after it would become a part of it.
   *
   *     '[hu‸t]⏎⏎[hut]: x.org' "r" → '[hur‸t][hut]⏎⏎[hut]: x.org'
   */
  keepLabels(): void {
    for (;;) {
      const pair = this.pairs.find((each) => this.#losesLabel(each));
      if (pair === undefined) return;
      const { label = '', ...link } = pair;
      const close = `][${label}]`;
      const { to } = innerRangeOf(pair);
      this.pairs = this.pairs.filter((each) => each !== pair);
      // The new marks go before the last bracket, so that they stay within the pairs around them.
      this.change({ from: pair.to - 1, insert: close.slice(pair.close.length - 1, -1) });
      this.pairs = [...this.pairs, { ...link, close, to: to + close.length }];
    }
  }

  /**
   * Checks that each style still parses; `a**(b)**` and `a_b_` don't, for example. A broken style either absorbs the
   * adjacent word (`grow`) or gives up its punctuation (`shrink`). If that fails, both marks are removed, as are the
   * angle brackets around a URL that is no longer valid.
   *
   * @param parsed a transaction whose parse can be reused if it has the same result
   */
  repair(way: 'grow' | 'shrink', parsed?: Transaction): void {
    for (let attempt = 1; attempt <= 2 * repairAttempts; attempt += 1) {
      if (this.pairs.length === 0) return;
      const isSame = parsed !== undefined && this.equals(parsed);
      const { state } = isSame ? parsed : this.#start.update({ changes: this.#changes, filter: false });
      if (this.#keepApart(state)) continue;
      const refused = this.#refusedStyles(state);
      if (refused.length === 0) return;
      this.exceedsParser ||= refused.length > maxRefusedStyles;
      const mayRepair = attempt <= repairAttempts && !this.exceedsParser;
      const isMoved = mayRepair && this.#moveMarks(refused, way);
      if (!isMoved) this.unwrap(mayRepair ? this.#firstInEachLine(refused) : refused);
      this.tidy();
    }
  }

  /** Repairing one pair may be enough for the others in its line. */
  #firstInEachLine(pairs: readonly Pair[]): Pair[] {
    return [...new Map(pairs.toReversed().map((pair) => [this.doc.lineAt(pair.from).from, pair])).values()];
  }

  #losesLabel(pair: Pair): boolean {
    if (pair.label === undefined) return false;
    const { from, to } = innerRangeOf(pair);
    return (
      this.doc.sliceString(from, to) !== pair.label || /^\][[(:]/.test(this.doc.sliceString(pair.to - 1, pair.to + 1))
    );
  }

  /**
   * Inserts a space before a pair that a bare URL would absorb, between a word and the `!` of an embed, and between a formula
   * and a digit, which would turn it into two prices.
   *
   *     'a ‸![[b]]' Backspace → 'a‸ ![[b]]'
   *     '$a$‸' "5" → '$a$ 5‸'
   */
  #keepApart(state: EditorState): boolean {
    const joined = this.pairs.filter(({ from, open }) => {
      const isEmbedded = open.startsWith('![[') && /[a-z\d]/i.test(state.sliceDoc(Math.max(0, from - 1), from));
      return isEmbedded || nodeAround(state, from, 0, ['URL']) !== null;
    });
    const formulas = this.pairs.filter(({ open, to }) => open === '$' && /\d/.test(state.sliceDoc(to, to + 1)));
    const gaps = new Set([...this.#firstInEachLine(joined).map(({ from }) => from), ...formulas.map(({ to }) => to)]);
    if (gaps.size > 0) this.change(Array.from(gaps, (from) => ({ from, insert: ' ' })));
    return gaps.size > 0;
  }

  /** Returns the styles, and the addresses in angle brackets, whose marks the parser reads as text. */
  #refusedStyles(state: EditorState): Pair[] {
    const styles = this.pairs.filter(({ kind, open }) => kind === 'style' || open === '<');
    return styles.filter((pair) => {
      if (!isParsed(state, pair.to)) return false;
      // The parser may pair the asterisks in `***a***` differently.
      const parsedMarks = pairsAt(state, pair).map(marksOf);
      const isMark = (at: number, side: number): boolean =>
        parsedMarks.some((marks) => contains(marks[side === 0 ? 0 : 1], { from: at, to: at + 1 }));
      return !marksOf(pair).every(({ from, to }, side) => isMark(from, side) && isMark(to - 1, side));
    });
  }

  /** Moves one mark of each style, but not of styles that touch, which depend on each other. Returns false if none can move. */
  #moveMarks(refused: readonly Pair[], way: 'grow' | 'shrink'): boolean {
    const moved: Pair[] = [];
    // A move replaces all pairs, but keeps their order.
    const indexes = refused.map((pair) => ({ before: pair, index: this.pairs.indexOf(pair) }));
    for (const { before, index } of indexes) {
      const pair = this.pairs[index];
      if (pair?.kind !== 'style' || moved.some(({ from, to }) => from <= before.to && before.from <= to)) continue;
      if (this.#moveMark(pair, way)) moved.push(before);
    }
    return moved.length > 0;
  }

  /**
   * The parser refuses a mark between a word and punctuation, and an underscore beside any word. Moves the word in, or else the
   * punctuation out. Returns false if neither applies.
   *
   *     'a ‸**(b)**' Backspace → '**a‸(b)**'
   */
  #moveMark(pair: Pair, way: 'grow' | 'shrink'): boolean {
    const text = innerRangeOf(pair);
    const inner = this.doc.sliceString(text.from, text.to);
    // The lengths of the words just outside the pair, and of the punctuation just inside it.
    const wordBefore = lengthOf(/[\p{L}\p{N}\p{M}]*$/u, this.doc.sliceString(Math.max(0, pair.from - 100), pair.from));
    const wordAfter = lengthOf(/^[\p{L}\p{N}\p{M}]*/u, this.doc.sliceString(pair.to, pair.to + 100));
    const firstPunctuation = lengthOf(/^[^\p{L}\p{N}]/u, inner);
    const lastPunctuation = lengthOf(/[^\p{L}\p{N}]$/u, inner);
    const isUnderscore = pair.open.startsWith('_');
    const isStartRefused = wordBefore > 0 && (firstPunctuation > 0 || isUnderscore);
    const isEndRefused = wordAfter > 0 && (lastPunctuation > 0 || isUnderscore);
    if (way === 'grow' && isStartRefused) {
      this.move({ from: pair.from - wordBefore, to: pair.from }, text.from);
    } else if (way === 'grow' && isEndRefused) {
      this.move({ from: pair.to, to: pair.to + wordAfter }, text.to);
    } else if (wordBefore > 0 && firstPunctuation > 0 && !this.#isMark(text.from)) {
      this.move({ from: text.from, to: text.from + firstPunctuation }, pair.from);
    } else if (wordAfter > 0 && lastPunctuation > 0 && !this.#isMark(text.to - 1)) {
      this.move({ from: text.to - lastPunctuation, to: text.to }, pair.to);
    } else return false;
    return true;
  }

  #isMark(at: number): boolean {
    return this.pairs.flatMap(marksOf).some(({ from, to }) => from <= at && at < to);
  }

  /**
   * Removes the marks along with the last of their text.
   *
   *     'a `b‸` c' Backspace → 'a ‸ c'
   */
  #removeEmpty(): boolean {
    const empty = this.pairs.filter((pair) => {
      const { from, to } = innerRangeOf(pair);
      // Keep an attachment's marks even if its text is empty, since a picture needs no caption.
      const isEmpty = from === to || (pair.kind === 'unit' && this.doc.sliceString(from, to).trim() === '');
      return isEmpty && pair.kind !== 'symbol' && !pair.close.includes('](attachments/');
    });
    if (empty.length > 0) this.unwrap(empty);
    return empty.length > 0;
  }

  /**
   * Markdown allows no space on the inner side of a style's mark.
   *
   *     '**a‸**' " " → '**a** ‸'
   *     '**a b‸**' Backspace → '**a** ‸'
   */
  #moveSpaceOut(): boolean {
    for (const pair of this.pairs) {
      const style = styleOf(pair);
      if (style === null) continue;
      const { from, to } = innerRangeOf(pair);
      const text = this.doc.sliceString(from, to);
      const leading = text.length - text.trimStart().length;
      const trailing = text.length - text.trimEnd().length;
      if (trailing > 0) {
        if (this.cursor > to - trailing && this.cursor <= to) this.pendingStyles.push(style);
        this.move({ from: to - trailing, to }, pair.to);
      } else if (leading > 0) {
        const isAtStart = this.cursor === from;
        this.move({ from, to: from + leading }, pair.from);
        if (isAtStart) this.pendingStyles.push(style);
        if (isAtStart) this.cursor = pair.from;
      } else continue;
      return true;
    }
    return false;
  }

  /**
   * Two equal pairs without a gap become one.
   *
   *     '**a** ‸**b**' Backspace → '**a‸b**'
   */
  #joinNeighbours(): boolean {
    const byStart = new Map(this.pairs.map((pair) => [pair.from, pair]));
    for (const first of this.pairs) {
      const second = byStart.get(first.to);
      if (second?.open !== first.open || !['style', 'code'].includes(first.kind)) continue;
      this.pairs = [...this.pairs.filter((pair) => pair !== first && pair !== second), { ...first, to: second.to }];
      this.change({ from: innerRangeOf(first).to, to: innerRangeOf(second).from });
      return true;
    }
    return false;
  }
}

const lengthOf = (pattern: RegExp, text: string): number => pattern.exec(text)?.[0].length ?? 0;
