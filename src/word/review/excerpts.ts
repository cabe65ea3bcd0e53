/** A review can have thousands of changes, so each is tried on the few lines around it instead of on the whole note. */
import type { SyntaxNode, Tree } from '@lezer/common';
import { isAmong, kindOf } from '../../notes/markdown/node-kinds.ts';
import type { SourceRange } from '../../notes/markdown/parsed-note.ts';
import type { Splice } from '../../notes/text/splices.ts';
import type { NoteText } from './note-text.ts';

interface NoteExcerpt {
  /** The position in the note that corresponds to the start of the excerpt. */
  readonly from: number;
  readonly source: string;
  readonly edited: string;
}

export function excerptAround(note: NoteText, edit: Splice): NoteExcerpt {
  const { source, parsed } = note;
  const [first, last] = [blocksAt(parsed.tree, edit.from), blocksAt(parsed.tree, edit.to)];
  const text = first.find((block) => kindOf(block).place === 'text' && edit.to <= block.to);
  const isInline = text !== undefined && !edit.insert.includes('\n');
  const { from, to }: SourceRange = isInline
    ? text
    : { from: first.at(-1)?.from ?? edit.from, to: last.at(-1)?.to ?? edit.to };
  // The text of a cell cannot begin a block, and that of a task needs its bullet.
  const prefix = !isInline ? '' : text.name === 'TableCell' ? 'a ' : text.name === 'Task' ? '- ' : '';
  const definitions = source.slice(from, to).includes('[') ? note.definitions : [];
  const before = prefix + source.slice(from, edit.from);
  const after = [source.slice(edit.to, to), ...definitions].join('\n\n');
  return {
    from: from - prefix.length,
    source: before + source.slice(edit.from, edit.to) + after,
    edited: before + edit.insert + after,
  };
}

/** Returns the nodes that touch a position, from the innermost to the top-level block. */
function blocksAt(tree: Tree, position: number): SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  tree.iterate({
    from: position,
    to: position,
    enter({ name, node }) {
      if (!isAmong(name, ['Document', 'Section'])) nodes.unshift(node);
    },
  });
  return nodes;
}
