/** A diagram is a closed fenced code block whose language is `mermaid`. */
import type { SyntaxNode } from '@lezer/common';
import type { ParsedNote } from './parsed-note.ts';

/** Returns a diagram's source without any enclosing quote or list markers, or null if the node is not a diagram. */
export function diagramSourceOf(node: SyntaxNode, note: ParsedNote): string | null {
  const info = node.name === 'FencedCode' ? node.getChild('CodeInfo') : null;
  if (info === null || !/^mermaid(?:\s|$)/i.test(note.textOf(info))) return null;
  if (node.getChildren('CodeMark').length < 2) return null;
  const source = node.getChildren('CodeText').reduce((text, line) => text + note.textOf(line), '');
  return source.trim() === '' ? null : source;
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
