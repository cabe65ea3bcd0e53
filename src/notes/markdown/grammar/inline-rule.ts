/** Runs the rules for the text within a block. The rules replace those of Lezer, which need minutes for some hostile texts. */
import type { DelimiterType, InlineContext, MarkdownConfig } from '@lezer/markdown';

export interface InlineRule {
  /** The names of the nodes that the rule creates. */
  readonly nodes: readonly string[];
  /** The characters with which the construct can start. Empty: the rule reads a bare address. */
  readonly starts: string;
  /** Returns the position behind the construct, or null if none starts here. */
  parse(text: InlineText, start: number): number | null;
}

/** Pairing takes quadratic time. In a block with more marks, the later emphasis and brackets stay text. */
const maxMarks = 5_000;
/** A block is parsed without a pause. After so many characters that may be marks, its rest is text. */
const maxCandidates = 40_000;

/** The text of one paragraph, heading or cell while it is parsed. Positions refer to the note. */
export class InlineText {
  readonly context: InlineContext;
  readonly #opened = new Set<DelimiterType>();
  #marks = 0;
  /** The starts of the brackets that are still open. */
  readonly brackets: number[] = [];
  /** The start of the last link. Brackets around a link are no link. */
  lastLink = -1;

  constructor(context: InlineContext) {
    this.context = context;
  }

  /** `pattern` must be sticky. */
  match(pattern: RegExp, position: number): RegExpExecArray | null {
    pattern.lastIndex = position - this.context.offset;
    return pattern.exec(this.context.text);
  }

  /** Adds a node without children if the sticky `pattern` matches. Returns its end. */
  addMatch(name: string, pattern: RegExp, from: number): number | null {
    const length = this.match(pattern, from)?.[0].length;
    return length === undefined ? null : this.add(name, from, from + length);
  }

  add(...element: ElementParts): number {
    this.#marks += 1;
    return this.context.addElement(this.context.elt(...element));
  }

  /** Adds a node with a mark of `size` characters at each end. */
  addEnclosed(name: string, mark: string, size: number, from: number, to: number, content: Children = []): number {
    const { context } = this;
    return this.add(name, from, to, [
      context.elt(mark, from, from + size),
      ...content,
      context.elt(mark, to - size, to),
    ]);
  }

  /** Adds a mark that needs a partner. Returns false if the mark stays text. */
  addDelimiter(type: DelimiterType, from: number, to: number, opens: boolean, closes: boolean): boolean {
    if (this.#marks > maxMarks || !(opens || (closes && this.#opened.has(type)))) return false;
    this.#marks += to - from;
    this.#opened.add(type);
    this.context.addDelimiter(type, from, to, opens, closes);
    return true;
  }
}

type Children = readonly ReturnType<InlineContext['elt']>[];
type ElementParts = [name: string, from: number, to: number, children?: Children];

const lezerRules = ['Escape', 'Entity', 'InlineCode', 'HTMLTag', 'Emphasis', 'HardBreak', 'Link', 'Image', 'LinkEnd'];

export function inlineSyntax(rules: readonly InlineRule[]): MarkdownConfig {
  const marks = Array.from(rules.map(({ starts }) => starts).join(''));
  const rulesAt = new Map(marks.map((mark) => [mark, rules.filter(({ starts }) => starts.includes(mark))]));
  const addressRules = rules.filter(({ starts }) => starts === '');
  const markOrAddress = String.raw`[${marks.map((mark) => `\\${mark}`).join('')}]|\b(?:https?://|www\.|mailto:)`;
  const withoutMail = new RegExp(markOrAddress, 'gi');
  const withMail = new RegExp(String.raw`${markOrAddress}|(?<![a-z\d])[a-z\d][\w.+-]{0,63}@`, 'gi');

  const parse = (context: InlineContext): number => {
    const text = new InlineText(context);
    const candidates = context.text.includes('@') ? withMail : withoutMail;
    let found = text.match(candidates, context.offset);
    for (let count = 0; found !== null && count < maxCandidates; count += 1) {
      const start = context.offset + found.index;
      let end: number | null = null;
      for (const rule of rulesAt.get(found[0]) ?? addressRules) end ??= rule.parse(text, start);
      found = text.match(candidates, end ?? start + 1);
    }
    return context.end;
  };
  return {
    defineNodes: rules.flatMap(({ nodes }) => nodes),
    remove: lezerRules,
    parseInline: [{ name: 'NoteInline', parse }],
  };
}
