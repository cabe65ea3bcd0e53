/** A diagram is a closed fenced code block whose language is `mermaid`. */
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../notes/text/text-range.ts';
import type { ParsedNote } from './parsed-note.ts';

const directive = String.raw`%%\{(?:(?!%%)[^])*\}[ \t]*%%`;
const quotedLabel = String.raw`(?<=[[({|])"[^"\n]*"(?=[\])}|])`;
/** A remark runs from `%%` to the end of its line. The group captures what only looks like one: a directive, or a quoted label. */
const remarkOrLookalike = new RegExp(`(${directive}|${quotedLabel})|(?<![ \\t])[ \\t]*(?!${directive})%%.*`, 'g');

/** Returns a diagram's source without any enclosing quote or list markers, or null if the node is not a diagram. */
export function diagramSourceOf(node: SyntaxNode, note: ParsedNote): string | null {
  const info = node.name === 'FencedCode' ? node.getChild('CodeInfo') : null;
  if (info === null || !/^mermaid(?:\s|$)/i.test(note.textOf(info))) return null;
  if (node.getChildren('CodeMark').length < 2) return null;
  const source = node.getChildren('CodeText').reduce((text, line) => text + note.textOf(line), '');
  return source.trim() === '' ? null : source;
}

/** Keeps the line breaks, so that Mermaid's line numbers stay right. */
export const withoutDiagramRemarks = (source: string): string =>
  source.replace(remarkOrLookalike, (match, kept?: string) => (kept === undefined ? '' : match));

/** `diagram` is a code block for which `diagramSourceOf` returns a source. */
export function remarksOfDiagram(diagram: SyntaxNode, note: ParsedNote): TextRange[] {
  const lines = diagram.getChildren('CodeText');
  const from = lines[0]?.from ?? 0;
  const found = note.slice(from, lines.at(-1)?.to ?? 0).matchAll(remarkOrLookalike);
  return [...found].flatMap(({ 0: remark, 1: kept, index }) =>
    kept === undefined ? { from: from + index, to: from + index + remark.length } : [],
  );
}

export function diagramRemarksIn(note: ParsedNote): TextRange[] {
  const diagrams: SyntaxNode[] = [];
  note.tree.iterate({
    enter({ name, node }) {
      if (name === 'FencedCode' && diagramSourceOf(node, note) !== null) diagrams.push(node);
    },
  });
  return diagrams.flatMap((diagram) => remarksOfDiagram(diagram, note));
}

export function diagramSourcesIn(note: ParsedNote): string[] {
  const sources: string[] = [];
  note.tree.iterate({
    enter({ name, node }) {
      const source = name === 'FencedCode' ? diagramSourceOf(node, note) : null;
      if (source !== null) sources.push(source);
    },
  });
  return sources;
}
