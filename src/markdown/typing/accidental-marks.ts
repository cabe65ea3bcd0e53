/**
 * Finds the marks in newly typed or pasted text that would change what it says. They are escaped where the text enters, so the
 * grammar stays as it is for stored and imported notes. `keep-marks.ts` explains the examples.
 */
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../../notes/text/text-range.ts';
import { isOneOf, kindOf, underlinedHeadings } from '../node-kinds.ts';
import type { ParsedNote } from '../parsed-note.ts';
import { accidentalPairMarks } from './accidental-pairs.ts';

/** Describes the text that has just entered. */
export interface EnteredText {
  /** Only nodes that touch this range are checked. */
  readonly range: TextRange;
  /** Whether the text is responsible for a pair or a line's mark. */
  isNew(node: SyntaxNode): boolean;
  /** `markdown` is pasted text with unmistakable signs of Markdown. */
  readonly type: 'typed' | 'pasted' | 'markdown';
}

/** A backslash, or a blank line. */
export interface Protection {
  readonly from: number;
  readonly insert: string;
}

/** Escaping a pair can free its marks to pair up with others, so callers check again, at most this often. */
export const maxRounds = 5;

/** Returns what to insert to keep the text as it was written. */
export function protectionsOf(note: ParsedNote, entered: EnteredText): Protection[] {
  const protections: Protection[] = [];
  /** The numbered lists with new items, keyed by their positions. */
  const lists = new Map<number, SyntaxNode>();
  note.visitTouching(entered.range, ({ name, node }) => {
    if (name === 'BulletList') protections.push(...protectPlusSigns(node, note, entered));
    if (name === 'Entity' && entered.isNew(node)) protections.push(...protectEntity(node, note, entered));
    const isLineMark = isOneOf(name, ['ListMark', 'HeaderMark', 'QuoteMark']);
    if (!(isLineMark || (kindOf(node).pair ?? 'symbol') !== 'symbol') || !entered.isNew(node)) return;
    const list = name === 'ListMark' ? node.parent?.parent : null;
    if (list?.name === 'OrderedList') lists.set(list.from, list);
    else if (name === 'HeaderMark')
      protections.push(...protectUnderline(node, note, entered), ...protectComment(node, note, entered));
    else if (name === 'QuoteMark') protections.push(...protectComparison(node, note));
    else if (!isLineMark)
      protections.push(...accidentalPairMarks(node, note, entered.type === 'markdown').map(backslashAt));
  });
  const all = [...protections, ...[...lists.values()].flatMap((list) => protectNumbers(list, note, entered))];
  // Nested pairs share a run of marks.
  return [...new Map(all.map((each) => [each.from, each])).values()];
}

export const listMarksOf = (list: SyntaxNode): SyntaxNode[] =>
  list.getChildren('ListItem').flatMap((item) => item.getChild('ListMark') ?? []);

export const backslashAt = (from: number): Protection => ({ from, insert: '\\' });

/** Inserts a blank line above the line that begins with `mark`, unless there is one. */
export function blankLineAbove({ from }: TextRange, note: ParsedNote): Protection[] {
  const [, marks] = /[^\s>][ \t]*\n([ \t>]*)$/.exec(note.slice(from - 200, from)) ?? [];
  return marks === undefined ? [] : [{ from: from - marks.length, insert: `${marks.trimEnd()}\n` }];
}

/**
 * A list counts up from its first number, so numbers that don't are kept as text. So is a single item before them, which was
 * evidently no list either.
 *
 *     '‸' "7. Juni" Enter "21. Juni" → '7\. Juni⏎21\. Juni‸'
 *     '1. a⏎2. b⏎3. ‸' "9. c" → '1. a⏎2. b⏎⏎9\. c‸'
 *     '1. a⏎2. ‸' "2. b" → '1. a⏎2. b‸'
 *     '‸⏎⏎1. a' "7. Juni" → '7\. Juni‸⏎⏎1. a'
 *     '‸⏎⏎1. a' "1. Mai" → '1\. Mai‸⏎⏎1. a'
 *     '‸⏎1. a' "1. b" → '1. b‸⏎1. a'
 *     '‸' "03. Mai" → '03\. Mai‸'
 */
function protectNumbers(list: SyntaxNode, note: ParsedNote, entered: EnteredText): Protection[] {
  const { range, type } = entered;
  const all = listMarksOf(list);
  const marks = all.filter((mark) => mark.to >= range.from && mark.from <= range.to && entered.isNew(mark));
  const [first] = marks;
  if (first === undefined) return [];
  const start = all.indexOf(first);
  const [head = first] = all;
  const isShownAsWritten = marks.every(
    (mark, index) => numberOf(mark, note) === `${Number(numberOf(head, note)) + start + index}`,
  );
  const next = start === 0 ? all[marks.length] : undefined;
  const shiftsList = next !== undefined && shiftsByAccident(marks, next, note);
  // Authors of Markdown often number every item 1, or carelessly. Items with blocks in them would also fall apart as text.
  const isUnnumbered = marks.every((mark) => /^[01]$/.test(numberOf(mark, note)));
  const hasBlocks = marks.some(({ nextSibling }) => nextSibling?.nextSibling?.type.is('Block') === true);
  const isMarkdownList = type !== 'typed' && (hasBlocks || (isUnnumbered && start === 0 && !shiftsList));
  if (isMarkdownList && !marks.some((mark) => isDay(mark, note))) return [];
  if (isShownAsWritten && !shiftsList) return [];
  const escape = ({ to }: TextRange): Protection => backslashAt(to - 1);
  // Without a space, the number may yet continue, as in `21.5`.
  if (start === 0 || note.slice(first.to, first.to + 1) !== ' ') return marks.map(escape);
  const isOneLineAbove =
    start === 1 && all.length === marks.length + 1 && /^[^\n[]*$/.test(note.textOf(head.parent ?? head));
  return [...(isOneLineAbove ? [escape(head)] : blankLineAbove(first, note)), ...marks.map(escape)];
}

const numberOf = ({ from, to }: TextRange, note: ParsedNote): string => note.slice(from, to - 1);

/**
 * Whether new items would renumber the list below them, which starts at `next`. That is meant only if they start with the same
 * number, and are a list themselves or directly above it.
 */
function shiftsByAccident(marks: readonly SyntaxNode[], next: SyntaxNode, note: ParsedNote): boolean {
  const [first = next] = marks;
  const step = Number(numberOf(next, note)) - Number(numberOf(first, note));
  if (step !== 0) return step !== marks.length;
  return isDay(first, note) || (marks.length === 1 && blankLineAbove(next, note).length === 0);
}

const germanMonth = /^ (?:J[aä]n(?:uar|ner)|Februar|März|April|Mai|Ju[nl]i|August|(?:Sept|Nov|Dez)ember|Oktober)\b/;

/** Whether a list number is really the day of a date, such as `1. Mai`. */
export const isDay = ({ to }: TextRange, note: ParsedNote): boolean => germanMonth.test(note.slice(to, to + 12));

/**
 * Dashes or equals signs below text would turn it into a heading. In pasted text, they may do so below what looks like a title.
 *
 *     'a⏎‸' "-- " → 'a⏎\-- ‸'
 *     'a⏎‸' "--force" → 'a⏎--force‸'
 *     'a⏎‸' "===" → 'a⏎\===‸'
 *     'a|b⏎‸' "--|--" → 'a|b⏎--|--‸'
 */
function protectUnderline(mark: SyntaxNode, note: ParsedNote, entered: EnteredText): Protection[] {
  const { parent } = mark;
  if (parent === null || !isOneOf(parent.name, underlinedHeadings)) return [];
  if (entered.type === 'typed' || mark.to - mark.from < 3) return [backslashAt(mark.from)];
  const [title = '', , thirdLine] = note.slice(parent.from, mark.from).split('\n', 3);
  const isTitle = thirdLine === undefined && !/[.,;:!。，！]$/.test(title.trimEnd());
  if (isTitle && parent.from >= entered.range.from) return [];
  return note.textOf(mark).startsWith('-') ? blankLineAbove(mark, note) : [backslashAt(mark.from)];
}

/** The comment starts in lower case, or is above a command. */
const shellComment = /^# (?:[a-z]+\b|.*\n(?:# .*\n)*(?:[a-z][\w.-]* \S|\$ |\.?\/|[A-Z_]+=))/;
const headingAboveItem = /^# .*\n(?:[-*+>] |\d+[.)] |https?:)/;

/** Among pasted lines, `#` may start a shell comment rather than a heading. */
function protectComment({ from }: TextRange, note: ParsedNote, { range, type }: EnteredText): Protection[] {
  if (type !== 'pasted' || !['', '\n'].includes(note.slice(from - 1, from))) return [];
  const lines = note.slice(from, Math.min(from + 500, range.to));
  const isAmongLines = from > range.from || lines.trimEnd().includes('\n');
  return isAmongLines && shellComment.test(lines) && !headingAboveItem.test(lines) ? [backslashAt(from)] : [];
}

/**
 * Within a word, an entity is part of a key or a query, unless it stands for a character that is hard to type.
 *
 *     '‸' "k9&amp;x" → 'k9\&amp;x‸'
 *     '‸' "5&nbsp;kg" → '5&nbsp;kg‸'
 */
function protectEntity({ from, to }: TextRange, note: ParsedNote, { type }: EnteredText): Protection[] {
  const isInWord = /^\w&(?:amp|lt|gt|quot);$/.test(note.slice(from - 1, to));
  return isInWord && type !== 'markdown' ? [backslashAt(from)] : [];
}

/**
 * Plus signs that are all followed by digits belong to a phone number or a sum.
 *
 *     '‸' "+ 49 170" → '\+ 49 170‸'
 *     '‸' "+ a" Enter "2 b" → '+ a⏎+ 2 b‸'
 */
function protectPlusSigns(list: SyntaxNode, note: ParsedNote, entered: EnteredText): Protection[] {
  const isSign = ({ from }: TextRange): boolean => /^\+ \d/.test(note.slice(from, from + 3));
  if (entered.type === 'markdown' || !isSign(list)) return [];
  const marks = listMarksOf(list);
  return marks.every((mark) => isSign(mark) && entered.isNew(mark)) ? marks.map(({ from }) => backslashAt(from)) : [];
}

/**
 * A quote's mark is followed by a space or a word.
 *
 *     '‸' ">5 kg" → '\>5 kg‸'
 */
function protectComparison({ from, to, parent }: SyntaxNode, note: ParsedNote): Protection[] {
  return parent?.from === from && /[\d=]/.test(note.slice(to, to + 1)) ? [backslashAt(from)] : [];
}
