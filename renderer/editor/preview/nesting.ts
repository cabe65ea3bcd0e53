/** Indents the lines in lists and quotes. A line can be in several of them, so all are collected first. */
import type { Line } from '@codemirror/state';
import { Decoration } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { calloutToneOf, type CalloutTone } from '../../../src/markdown/callouts.ts';
import type { Preview } from './preview.ts';

/** In pixels. */
const itemIndent = 26;
const quoteIndent = 17;
const barWidth = 3;
/** Deeper lines are not indented further. */
const maxIndent = 10 * itemIndent;

const startsRightToLeft = /^\P{L}*[\p{sc=Hebrew}\p{sc=Arabic}]/u;

const toneColours: Readonly<Record<CalloutTone, string>> = {
  note: 'var(--follower)',
  tip: 'var(--accent)',
  warning: 'var(--warn)',
  danger: 'var(--danger)',
  example: 'var(--candidate)',
  quote: 'var(--ink-2)',
};

interface NestedLine {
  readonly line: Line;
  readonly classes: Set<string>;
  /** CSS backgrounds, innermost first. */
  readonly bars: string[];
  indent: number;
  quotes: number;
  /** The number of items that begin in this line. */
  markers: number;
  tone: string;
  /** The position from which spaces are part of the code. */
  codeFrom: number;
}

export class Nesting {
  readonly #preview: Preview;
  readonly #lines = new Map<number, NestedLine>();

  constructor(preview: Preview) {
    this.#preview = preview;
  }

  addItem({ from, to }: SyntaxNode): void {
    this.#eachLine(from, to, (nested) => {
      nested.indent = Math.min(maxIndent, nested.indent + itemIndent);
      if (nested.line.from > from) return;
      nested.markers += 1;
      nested.classes.add('cm-item');
    });
  }

  addQuote(quote: SyntaxNode): void {
    const tone = calloutToneOf(quote, this.#preview.note);
    const colour = tone === null ? 'var(--line)' : toneColours[tone];
    const fill = tone === null ? 'transparent' : `color-mix(in srgb, ${colour} 7%, transparent)`;
    this.#eachLine(quote.from, quote.to, (nested) => {
      const { indent, classes, line } = nested;
      const angle = startsRightToLeft.test(line.text) ? 270 : 90;
      nested.bars.unshift(
        `linear-gradient(${angle}deg, transparent ${indent}px, ${colour} 0 ${indent + barWidth}px, ${fill} 0)`,
      );
      nested.indent = Math.min(maxIndent, indent + quoteIndent);
      nested.quotes += 1;
      classes.add('cm-quote');
      if (tone === null) return;
      nested.tone = colour;
      classes.add('cm-callout');
      if (line.from <= quote.from) classes.add('cm-callout-title');
      if (line.to >= quote.to) classes.add('cm-callout-last');
    });
  }

  /** Keeps the spaces that a `CodeText` begins with. */
  addCode({ from, to }: SyntaxNode): void {
    this.#preview.eachLine(from, to, (line) => {
      const nested = this.#lines.get(line.from);
      if (nested !== undefined && to > line.from) nested.codeFrom = Math.min(nested.codeFrom, from);
    });
  }

  finish(): void {
    for (const nested of this.#lines.values()) {
      const { line, classes, bars, indent, markers, tone } = nested;
      const hanging = Math.min(indent, markers * itemIndent);
      const quoteStyle = bars.length === 0 ? '' : `; --bars: ${bars.join()}; --tone: ${tone}`;
      const style = `--indent: ${indent}px; --hanging: -${hanging}px${quoteStyle}`;
      this.#preview.add(Decoration.line({ class: [...classes].join(' '), attributes: { style } }), line.from);
      this.#hideIndentation(nested);
    }
  }

  /** Hides source indentation, which the margin replaces. The space after each `>` is revealed along with it. */
  #hideIndentation({ line, quotes, markers, codeFrom }: NestedLine): void {
    const spaces = /([ \t]*)(> ?)?/y;
    const text = line.text.slice(0, Math.max(0, codeFrom - line.from));
    for (let level = 0; level <= quotes; level += 1) {
      const from = line.from + spaces.lastIndex;
      const [, { length } = '', quoteMark] = spaces.exec(text) ?? [];
      if (markers > 0 || !this.#preview.isTouched(from, from + length - 1)) this.#preview.hide(from, from + length);
      if (quoteMark === undefined) return;
    }
  }

  #eachLine(from: number, to: number, visit: (nested: NestedLine) => void): void {
    this.#preview.eachLine(from, to, (line) => {
      const nested = this.#lines.get(line.from) ?? {
        line,
        classes: new Set(['cm-nested']),
        bars: [],
        indent: 0,
        quotes: 0,
        markers: 0,
        tone: 'inherit',
        codeFrom: line.to,
      };
      this.#lines.set(line.from, nested);
      visit(nested);
    });
  }
}
