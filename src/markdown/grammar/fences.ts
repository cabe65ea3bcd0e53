/** Fenced code blocks. Replaces Lezer's rule, which doesn't strip the fence's indentation from the code. */
import type { BlockContext, Element, Line, MarkdownConfig } from '@lezer/markdown';
import { knownNodes } from './inline-rule.ts';
import { isInSameContainer, lineContentOf } from './lines.ts';

const openingFence = /^(?:`{3,}(?=[^`]*$)|~{3,})/;

export const fenceSyntax: MarkdownConfig = {
  defineNodes: knownNodes('CodeIndent'),
  parseBlock: [{ name: 'FencedCode', parse: addFencedCode }],
};

function addFencedCode(context: BlockContext, line: Line): boolean {
  const [fence] = openingFence.exec(lineContentOf(line)) ?? [];
  if (fence === undefined) return false;
  const from = context.lineStart + line.pos;
  const indentation = line.indent - line.baseIndent;
  const code = new CodeParts(context);
  code.add('CodeMark', from, from + fence.length);
  const infoFrom = line.skipSpace(line.pos + fence.length);
  code.add('CodeInfo', context.lineStart + infoFrom, context.lineStart + line.text.trimEnd().length);
  for (let count = 0; context.nextLine() && isInSameContainer(context, line); count += 1) {
    const { lineStart } = context;
    const closing = closingFenceIn(line, fence);
    // A single blank line counts as code, so that the cursor can be placed in it.
    const followsCode = closing === null ? count > 0 : count === 1 && !code.hasText;
    if (followsCode) code.add('CodeText', lineStart - 1, lineStart);
    code.addAll(line.markers);
    if (closing !== null) {
      code.add('CodeMark', lineStart + line.pos, lineStart + line.pos + closing.length);
      context.nextLine();
      break;
    }
    const textFrom = lineStart + startOfCode(line, indentation);
    code.add('CodeIndent', lineStart + line.basePos, textFrom);
    code.add('CodeText', textFrom, lineStart + line.text.length);
  }
  context.addElement(context.elt('FencedCode', from, context.prevLineEnd(), code.elements));
  return true;
}

function closingFenceIn(line: Line, opening: string): string | null {
  if (line.indent >= line.baseIndent + 4 || !line.text.startsWith(opening, line.pos)) return null;
  return /^(?:`+|~+)(?=\s*$)/.exec(lineContentOf(line))?.[0] ?? null;
}

/** Strips as many columns of whitespace as the fence is indented. A tab that extends beyond that is kept. */
function startOfCode(line: Line, indentation: number): number {
  const column = line.baseIndent + indentation;
  const position = Math.min(line.pos, line.findColumn(column));
  return Math.max(line.basePos, line.countIndent(position) > column ? position - 1 : position);
}

/** The children of a `FencedCode`. Lines without marks between them are one `CodeText`. */
class CodeParts {
  readonly elements: Element[] = [];
  readonly #context: BlockContext;
  #lastText: Element | null = null;

  constructor(context: BlockContext) {
    this.#context = context;
  }

  get hasText(): boolean {
    return this.#lastText !== null;
  }

  /** Ignores empty ranges. */
  add(name: 'CodeMark' | 'CodeInfo' | 'CodeIndent' | 'CodeText', from: number, to: number): void {
    if (from >= to) return;
    const continued = name === 'CodeText' && this.#lastText?.to === from ? this.elements.pop() : undefined;
    const element = this.#context.elt(name, continued?.from ?? from, to);
    if (name === 'CodeText') this.#lastText = element;
    this.elements.push(element);
  }

  addAll(marks: readonly Element[]): void {
    this.elements.push(...marks);
  }
}
