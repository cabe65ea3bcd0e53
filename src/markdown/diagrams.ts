/** A diagram is a closed fenced code block whose language is `mermaid`. */
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../notes/text/text-range.ts';
import type { ParsedNote } from './parsed-note.ts';

/** Mermaid's comments count as remarks. `%%{` begins a directive instead. */
const remarkLine = /^[ \t]*%%(?!\{).*/gm;

/** Returns a diagram's source without any enclosing quote or list markers, or null if the node is not a diagram. */
export function diagramSourceOf(node: SyntaxNode, note: ParsedNote): string | null {
  const info = node.name === 'FencedCode' ? node.getChild('CodeInfo') : null;
  if (info === null || !/^mermaid(?:\s|$)/i.test(note.textOf(info))) return null;
  if (node.getChildren('CodeMark').length < 2) return null;
  const source = node.getChildren('CodeText').reduce((text, line) => text + note.textOf(line), '');
  return source.trim() === '' ? null : source;
}

/** For an export that shows a diagram's source. */
export const withoutDiagramRemarks = (source: string): string => source.replace(remarkLine, '');

export function diagramRemarksIn(note: ParsedNote): TextRange[] {
  const remarks: TextRange[] = [];
  note.tree.iterate({
    enter({ name, node }) {
      if (name !== 'FencedCode' || diagramSourceOf(node, note) === null) return;
      for (const code of node.getChildren('CodeText'))
        for (const { 0: remark, index } of note.textOf(code).matchAll(remarkLine))
          remarks.push({ from: code.from + index, to: code.from + index + remark.length });
    },
  });
  return remarks;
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
