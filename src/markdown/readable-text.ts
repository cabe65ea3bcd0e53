/** Presents a fragment of Markdown without its syntax. A suggestion's wording may start and end in the middle of a list or a table. */
import type { TextRange } from '../notes/text/text-range.ts';
import { nameOf, type NodeName } from './node-kinds.ts';
import { ParsedNote } from './parsed-note.ts';
import { VisibleText } from './visible-text.ts';
import type { SuggestedWording } from '../text/suggestions.ts';

export interface StyledRun {
  readonly text: string;
  /** CSS declarations. */
  readonly style: string;
}

export interface ReadableLine extends TextRange {
  /** Where the text starts, after any marks of quotes, lists and headings. */
  readonly textFrom: number;
  /** A bullet, number or box, or empty. */
  readonly marker: string;
  /** The column of the marker, or else of the text. */
  readonly column: number;
  /** The number of lists and quotes around the text. */
  readonly depth: number;
  /** The heading level, or 0. */
  readonly heading: number;
  /** Empty unless the line is a table row. */
  readonly cells: readonly TextRange[];
}

interface ReadableOptions {
  /** Whether pipes separate cells even in lines that have none at either end. */
  readonly isInTable?: boolean;
  /** Whether link addresses follow their text, so that nobody accepts one unseen. */
  readonly showsAddresses?: boolean;
}

const bold = 'font-weight: 650;';
const styles: Partial<Record<NodeName, string>> = {
  StrongEmphasis: bold,
  Emphasis: 'font-style: italic;',
  Strikethrough: 'text-decoration: line-through;',
  Highlight: 'background: color-mix(in srgb, var(--gold) 30%, transparent); color: var(--ink);',
  InlineCode: 'font-family: var(--mono);',
  Link: 'text-decoration: underline;',
};

const lineMarks = /^((?: *> ?)*)( *)(?:([-+*]|\d+[.)]) +(?:\[([ xX])\] )?)?(?:(#{1,6}) )?/;
const alignmentRow = /^(?=.*-)[\s|:-]*$/;

export class ReadableText {
  readonly lines: readonly ReadableLine[];
  /** The text and the style that each character of the source is shown as. */
  readonly #shown: string[];
  readonly #styles: string[];

  constructor(source: string, { isInTable = false, showsAddresses = false }: ReadableOptions = {}) {
    this.#shown = source.split('');
    this.#styles = this.#shown.map(() => '');
    let from = 0;
    this.lines = source.split('\n').map((text) => {
      const line = this.#readLine(text, from, isInTable);
      const texts = line.cells.length > 0 ? line.cells : [{ from: line.textFrom, to: line.to }];
      for (const each of texts) this.#readInline(source.slice(each.from, each.to), each.from, showsAddresses);
      from = line.to + 1;
      return line;
    });
  }

  runsOf({ from, to }: TextRange): StyledRun[] {
    const runs: { text: string; style: string }[] = [];
    for (let at = from; at < to; at += 1) {
      const text = this.#shown[at] ?? '';
      const style = this.#styles[at] ?? '';
      const last = runs.at(-1);
      if (last?.style === style) last.text += text;
      else if (text !== '') runs.push({ text, style });
    }
    return runs;
  }

  textOf({ from, to }: TextRange): string {
    return this.#shown.slice(from, to).join('');
  }

  #readLine(text: string, from: number, isInTable: boolean): ReadableLine {
    const [marks = '', quotes = '', indent = '', item = '', tick, hashes = ''] = lineMarks.exec(text) ?? [];
    const textFrom = from + (marks.trim() === '' ? 0 : marks.length);
    const to = from + text.length;
    const bullet = item.length === 1 ? '•' : item;
    const marker = tick === undefined ? bullet : tick === ' ' ? '☐' : '☑';
    this.#show(from, textFrom, '');
    // A box takes the position of its tick, which is all that changes when a task is ticked.
    if (marker !== '')
      this.#shown[from + (tick === undefined ? marks.indexOf(item) : marks.indexOf('[') + 1)] = marker + ' ';
    if (hashes !== '') this.#styles.fill(bold, from, to);
    const rest = text.slice(textFrom - from);
    const isRow = /^\s*\||(?<!\\)\|\s*$/.test(rest) || (isInTable && rest.includes('|'));
    const depth = quotes.split('>').length - 1 + Math.floor(indent.length / 2) + Number(marker !== '');
    return {
      from,
      to,
      textFrom,
      marker,
      column: quotes.length + indent.length,
      depth,
      heading: hashes.length,
      cells: isRow ? this.#readCells(rest, textFrom) : [],
    };
  }

  #readCells(row: string, from: number): TextRange[] {
    if (alignmentRow.test(row)) {
      this.#show(from, from + row.length, '');
      return [];
    }
    const cells: TextRange[] = [];
    let start = 0;
    for (const { 0: bar, index } of row.matchAll(/ ?(?<!\\)\| ?/g)) {
      if (index > 0) cells.push({ from: from + start, to: from + index });
      start = index + bar.length;
      this.#show(from + index, from + start, index === 0 || start === row.length ? '' : ' · ');
    }
    return start < row.length ? [...cells, { from: from + start, to: from + row.length }] : cells;
  }

  #readInline(text: string, offset: number, showsAddresses: boolean): void {
    const note = ParsedNote.of(text);
    for (const { from, to, shown } of new VisibleText(note).marks) this.#show(offset + from, offset + to, shown);
    note.tree.iterate({
      enter: (node) => {
        const range = { from: offset + node.from, to: offset + node.to };
        const style = styles[nameOf(node)];
        if (style !== undefined)
          for (let at = range.from; at < range.to; at += 1) this.#styles[at] = (this.#styles[at] ?? '') + style;
        if (showsAddresses && node.name === 'URL' && this.textOf(range) === '')
          this.#show(range.from, range.to, ` (${note.textOf(node)})`);
      },
    });
    // The other half of these marks lies outside the fragment.
    for (const { index } of text.matchAll(/^(?:\*\*|~~)|(?:\*\*|~~)$/g))
      this.#show(offset + index, offset + index + 2, '');
  }

  #show(from: number, to: number, text: string): void {
    this.#shown.fill('', from, to);
    if (from < to) this.#shown[from] = text;
  }
}

/** Reads both sides of a suggestion for its card, where the text around the passage is unknown. */
export function readableWording({ before, after }: SuggestedWording): Record<keyof SuggestedWording, ReadableText> {
  const options = { isInTable: before.includes('|'), showsAddresses: true };
  return { before: new ReadableText(before, options), after: new ReadableText(after, options) };
}
