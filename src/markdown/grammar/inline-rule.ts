/** Runs the inline rules. They replace Lezer's, which take minutes on some malicious input. */
import type { DelimiterType, Element, InlineContext, MarkdownConfig, NodeSpec } from '@lezer/markdown';
import type { NodeName, NodeNames } from '../node-kinds.ts';

export interface InlineRule {
  /** The names of the nodes that the rule creates. */
  readonly nodes: NodeNames;
  /** The characters that can start the construct. Empty for a rule that parses bare addresses. */
  readonly starts: string;
  /** Returns the position after the construct, or null if none starts here. */
  parse(text: InlineText, start: number): number | null;
}

/** Matching delimiters takes quadratic time, so beyond this many in a block, emphasis and brackets are left as text. */
const maxMarks = 5_000;
/** A block is parsed without yielding, so after this many potential delimiters the rest is left as text. */
const maxCandidates = 40_000;
/** Lezer builds and walks trees recursively, so brackets, emphasis and tags nested deeper than this are left as text. */
const maxDepth = 64;

/** The parse state for one paragraph, heading or cell. Positions are relative to the note. */
export class InlineText {
  readonly context: InlineContext;
  readonly #opened = new Set<DelimiterType>();
  #marks = 0;
  /** The starts of the brackets that are still open. */
  readonly brackets: number[] = [];
  /** The start of the last link. Links cannot be nested. */
  lastLink = -1;
  /** True once a search for `-->` has failed. Each further search would read the rest of the text again. */
  lacksCommentEnd = false;

  constructor(context: InlineContext) {
    this.context = context;
  }

  /** `pattern` must be sticky. */
  match(pattern: RegExp, position: number): RegExpExecArray | null {
    pattern.lastIndex = position - this.context.offset;
    return pattern.exec(this.context.text);
  }

  /** Adds a node without children if the sticky `pattern` matches. Returns its end. */
  addMatch(name: NodeName, pattern: RegExp, from: number): number | null {
    const length = this.match(pattern, from)?.[0].length;
    return length === undefined ? null : this.add(name, from, from + length);
  }

  add(...element: ElementParts): number {
    this.#marks += 1;
    return this.context.addElement(this.context.elt(...element));
  }

  /** Adds a node with a mark at each end. `size` is their common length, or a pair of lengths. */
  addEnclosed(
    name: NodeName,
    mark: NodeName,
    size: MarkSize,
    from: number,
    to: number,
    content: Children = [],
  ): number {
    const { context } = this;
    const [open, close] = typeof size === 'number' ? [size, size] : size;
    return this.add(name, from, to, [
      context.elt(mark, from, from + open),
      ...content,
      context.elt(mark, to - close, to),
    ]);
  }

  /** Adds a delimiter to be matched later. Returns false if it is left as text. */
  addDelimiter(type: DelimiterType, from: number, to: number, opens: boolean, closes: boolean): boolean {
    if (this.#marks > maxMarks || !(opens || (closes && this.#opened.has(type)))) return false;
    this.#marks += to - from;
    this.#opened.add(type);
    this.context.addDelimiter(type, from, to, opens, closes);
    return true;
  }

  /** Enforces `maxDepth` after the last rule has run. Most blocks have too few marks to exceed it. */
  limitDepth(): void {
    if (this.#marks <= maxDepth) return;
    for (const element of this.#cut(this.context.takeContent(0), maxDepth)) this.context.addElement(element);
  }

  #cut(elements: Children, levels: number): Element[] {
    return elements.flatMap((element) => {
      const children = childrenOf(element);
      if (children.length === 0) return element;
      if (levels === 0) return [];
      const name = this.context.parser.nodeSet.types[element.type]?.name ?? '';
      return this.context.elt(name, element.from, element.to, this.#cut(children, levels - 1));
    });
  }
}

/** Lezer has no public way to read the children of an element. */
export const childrenOf = (element: Element): Children => (element as Element & { children: Children }).children;

type Children = readonly Element[];
type MarkSize = number | readonly [open: number, close: number];
type ElementParts = [name: NodeName, from: number, to: number, children?: Children];

const lezerRules = ['Escape', 'Entity', 'InlineCode', 'HTMLTag', 'Emphasis', 'HardBreak', 'Link', 'Image', 'LinkEnd'];

/** Checks at compile time that the nodes are listed in `nodeKinds`. */
export const knownNodes = (
  ...nodes: readonly (NodeName | (NodeSpec & { name: NodeName }))[]
): readonly (string | NodeSpec)[] => nodes;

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
    text.limitDepth();
    return context.end;
  };
  return {
    defineNodes: rules.flatMap(({ nodes }) => nodes),
    remove: lezerRules,
    parseInline: [{ name: 'NoteInline', parse }],
  };
}
