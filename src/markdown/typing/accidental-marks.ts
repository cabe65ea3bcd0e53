/**
 * Finds the marks in newly typed or pasted text that would change what it says. They are escaped where the text enters, so the
 * grammar stays as it is for stored and imported notes. `keep-marks.ts` explains the examples.
 */
import type { SyntaxNode } from '@lezer/common';
import { isOneOf, kindOf, underlinedHeadings } from '../node-kinds.ts';
import type { ParsedNote, SourceRange } from '../parsed-note.ts';
import { accidentalPairMarks } from './accidental-pairs.ts';

/** Describes the text that has just entered. */
export interface Arrival {
  /** Only nodes that touch this range are checked. */
  readonly range: SourceRange;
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
export function protectionsOf(note: ParsedNote, arrival: Arrival): Protection[] {
  const protections: Protection[] = [];
  /** The new numbers, keyed by the position of their list. */
  const numbers = new Map<number, SyntaxNode[]>();
  note.visitTouching(arrival.range, ({ name, node }) => {
    const isLineMark = isOneOf(name, ['ListMark', 'HeaderMark', 'QuoteMark']);
    if (!(isLineMark || (kindOf(node).pair ?? 'symbol') !== 'symbol') || !arrival.isNew(node)) return;
    const list = name === 'ListMark' ? node.parent?.parent : null;
    if (list?.name === 'OrderedList')
      numbers
        .set(list.from, numbers.get(list.from) ?? [])
        .get(list.from)
        ?.push(node);
    else if (name === 'HeaderMark') protections.push(...protectUnderline(node, note, arrival));
    else if (name === 'QuoteMark') protections.push(...protectComparison(node, note));
    else if (!isLineMark)
      protections.push(...accidentalPairMarks(node, note, arrival.type === 'markdown').map(backslashAt));
  });
  const all = [...protections, ...[...numbers.values()].flatMap((marks) => protectNumbers(marks, note, arrival))];
  // Nested pairs share a run of marks.
  return [...new Map(all.map((each) => [each.from, each])).values()];
}

export const backslashAt = (from: number): Protection => ({ from, insert: '\\' });

/** Inserts a blank line above the line that begins with `mark`, unless there is one. */
export function blankLineAbove({ from }: SourceRange, note: ParsedNote): Protection[] {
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
 *     '‸' "03. Mai" → '03\. Mai‸'
 */
function protectNumbers(marks: readonly SyntaxNode[], note: ParsedNote, { type }: Arrival): Protection[] {
  const [first] = marks;
  const items = first?.parent?.parent?.getChildren('ListItem') ?? [];
  const all = items.flatMap((item) => item.getChild('ListMark') ?? []);
  const numberOf = ({ from, to }: SourceRange): string => note.slice(from, to - 1);
  const start = all.findIndex(({ from }) => from === first?.from);
  const [head] = all;
  if (first === undefined || head === undefined) return [];
  const isShownAsWritten = marks.every((mark, index) => numberOf(mark) === `${Number(numberOf(head)) + start + index}`);
  const next = start === 0 ? all[marks.length] : undefined;
  const shiftsList = next !== undefined && ![0, marks.length].includes(Number(numberOf(next)) - Number(numberOf(head)));
  // Authors of Markdown often number every item 1, or carelessly. Items with blocks in them would also fall apart as text.
  const isUnnumbered = marks.every((mark) => /^[01]$/.test(numberOf(mark)));
  const hasBlocks = marks.some(({ nextSibling }) => nextSibling?.nextSibling?.type.is('Block') === true);
  const isMarkdownList = type !== 'typed' && (hasBlocks || (isUnnumbered && start === 0));
  if (isMarkdownList && !marks.some((mark) => isDay(mark, note))) return [];
  if (isShownAsWritten && !shiftsList) return [];
  const escape = ({ to }: SourceRange): Protection => backslashAt(to - 1);
  // Without a space, the number may yet continue, as in `21.5`.
  if (start === 0 || note.slice(first.to, first.to + 1) !== ' ') return marks.map(escape);
  const isOneLineAbove =
    start === 1 && all.length === marks.length + 1 && /^[^\n[]*$/.test(note.textOf(items[0] ?? head));
  return [...(isOneLineAbove ? [escape(head)] : blankLineAbove(first, note)), ...marks.map(escape)];
}

const germanMonth = /^ (?:J[aä]n(?:uar|ner)|Februar|März|April|Mai|Ju[nl]i|August|(?:Sept|Nov|Dez)ember|Oktober)\b/;

/** Whether a list number is really the day of a date, such as `1. Mai`. */
export const isDay = ({ to }: SourceRange, note: ParsedNote): boolean => germanMonth.test(note.slice(to, to + 12));

/**
 * Dashes or equals signs below text would turn it into a heading. In pasted text, they may do so below what looks like a title.
 *
 *     'a⏎‸' "-- " → 'a⏎\-- ‸'
 *     'a⏎‸' "--force" → 'a⏎--force‸'
 *     'a⏎‸' "===" → 'a⏎\===‸'
 *     'a|b⏎‸' "--|--" → 'a|b⏎--|--‸'
 */
function protectUnderline(mark: SyntaxNode, note: ParsedNote, arrival: Arrival): Protection[] {
  const { parent } = mark;
  if (parent === null || !isOneOf(parent.name, underlinedHeadings)) return [];
  if (arrival.type === 'typed' || mark.to - mark.from < 3) return [backslashAt(mark.from)];
  const [title = '', , thirdLine] = note.slice(parent.from, mark.from).split('\n', 3);
  const isTitle = thirdLine === undefined && !/[.,;:!。，！]$/.test(title.trimEnd());
  if (isTitle && parent.from >= arrival.range.from) return [];
  return note.textOf(mark).startsWith('-') ? blankLineAbove(mark, note) : [backslashAt(mark.from)];
}

/**
 * A quote's mark is followed by a space or a word.
 *
 *     '‸' ">5 kg" → '\>5 kg‸'
 */
function protectComparison({ from, to, parent }: SyntaxNode, note: ParsedNote): Protection[] {
  return parent?.from === from && /[\d=]/.test(note.slice(to, to + 1)) ? [backslashAt(from)] : [];
}
