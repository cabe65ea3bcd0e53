/**
 * Parses comment markup, which can appear anywhere and overlap bold text or links. The other rules therefore parse the
 * text without it, and the marks are then inserted into the resulting nodes.
 */
import type { Element, InlineContext, MarkdownConfig, MarkdownParser } from '@lezer/markdown';
import {
  criticMarkAt,
  criticMarksIn,
  criticPattern,
  mayHaveCriticMarks,
  signaturePattern,
  type CriticMark,
} from '../../notes/text/critic-marks.ts';
import { childrenOf, knownNodes } from './inline-rule.ts';
import { codePattern } from './literals.ts';

const markOrCode = new RegExp(String.raw`${codePattern.source}|\\\x60|${criticPattern}`, 'g');
const signature = new RegExp(signaturePattern);

/** `inner` is a parser with all the other rules. */
export function criticSyntax(inner: MarkdownParser): MarkdownConfig {
  const parse = (context: InlineContext): number => {
    const marks = mayHaveCriticMarks(context.text) ? marksOutsideCode(context) : [];
    if (marks.length === 0) return -1;
    for (const element of parseAround(marks, context, inner)) context.addElement(element);
    return context.end;
  };
  return {
    defineNodes: knownNodes('PassageMark', 'CriticComment'),
    parseInline: [{ name: 'CriticMarkup', before: 'NoteInline', parse }],
  };
}

/** Marks inside code are literal text, except that typing backticks around a signed thread must not expose it. */
function marksOutsideCode({ text, offset }: InlineContext): CriticMark[] {
  return [...text.matchAll(markOrCode)].flatMap(({ 0: found, 1: ticks, index }) => {
    if (ticks === undefined) return found === '\\`' ? [] : criticMarkAt(offset + index, found);
    const marks = signature.test(found) ? criticMarksIn(found) : [];
    return marks.map(({ from, source }) => criticMarkAt(offset + index + from, source));
  });
}

function parseAround(marks: readonly CriticMark[], context: InlineContext, inner: MarkdownParser): Element[] {
  const { offset, end } = context;
  const bare = [...marks, { from: end }].map(({ from }, i) => context.slice(marks[i - 1]?.to ?? offset, from));
  let next = 0;
  let shift = 0;
  /** Emits the marks up to a position in the stripped text. */
  const takeMarks = (position: number, into: Element[]): void => {
    for (let mark = marks[next]; mark !== undefined && mark.from - shift <= position; mark = marks[++next]) {
      into.push(context.elt(mark.type === 'comment' ? 'CriticComment' : 'PassageMark', mark.from, mark.to));
      shift += mark.source.length;
    }
  };
  // A mark at the edge of a node stays outside, so the first and the last child remain the node's own marks.
  const withMarks = (elements: readonly Element[], last: number): Element[] => {
    const result: Element[] = [];
    for (const element of elements) {
      takeMarks(element.from, result);
      const from = element.from + shift;
      const children = withMarks(childrenOf(element), element.to - 1);
      result.push(context.elt(inner.nodeSet.types[element.type]?.name ?? '', from, element.to + shift, children));
    }
    takeMarks(last, result);
    return result;
  };
  return withMarks(inner.parseInline(bare.join(''), offset), end);
}
