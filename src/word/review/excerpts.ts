/** A review can have thousands of changes, so each is tried on the few lines around it instead of on the whole note. */
import type { SyntaxNode, Tree } from '@lezer/common';
import { isOneOf, kindOf } from '../../markdown/node-kinds.ts';
import type { Splice } from '../../notes/text/splices.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { NoteText } from './note-text.ts';

interface NoteExcerpt {
  /** The position in the note that corresponds to the start of the excerpt. */
  readonly from: number;
  readonly source: string;
  readonly edited: string;
}

interface ExcerptExtent extends TextRange {
  /** The Markdown that must precede the range for it to parse as it does in the note. */
  readonly prefix: string;
}

export function noteExcerptAround(note: NoteText, edit: Splice): NoteExcerpt {
  const { source, parsed } = note;
  const first = blocksAt(parsed.tree, edit.from);
  const last = blocksAt(parsed.tree, edit.to);
  const { from, to, prefix } =
    inlineExtent(first, edit) ?? rowsExtent(first, last, source) ?? blocksExtent(first, last, edit);
  const definitions = source.slice(from, to).includes('[') ? note.definitions : [];
  const before = prefix + source.slice(from, edit.from);
  const after = [source.slice(edit.to, to), ...definitions].join('\n\n');
  return {
    from: from - prefix.length,
    source: before + source.slice(edit.from, edit.to) + after,
    edited: before + edit.insert + after,
  };
}

function inlineExtent(nodes: readonly SyntaxNode[], edit: Splice): ExcerptExtent | null {
  const text = nodes.find((block) => kindOf(block).place === 'text' && edit.to <= block.to);
  if (text === undefined || edit.insert.includes('\n')) return null;
  // Prefix a cell's text so that it is not parsed as the start of a block, and give a task its bullet back.
  return { from: text.from, to: text.to, prefix: text.name === 'TableCell' ? 'a ' : text.name === 'Task' ? '- ' : '' };
}

/**
 * Returns an excerpt of just the affected rows and their table's header. Parsing the whole table for every change would
 * take quadratic time.
 */
function rowsExtent(first: readonly SyntaxNode[], last: readonly SyntaxNode[], source: string): ExcerptExtent | null {
  const top = first.at(-2);
  const bottom = last.at(-2);
  if (top?.name !== 'TableRow' || bottom?.name !== 'TableRow') return null;
  const header = source.slice(top.parent?.from, top.parent?.getChild('TableRow')?.from);
  return { from: top.from, to: (bottom.nextSibling ?? bottom).to, prefix: header };
}

function blocksExtent(first: readonly SyntaxNode[], last: readonly SyntaxNode[], edit: Splice): ExcerptExtent {
  return { from: first.at(-1)?.from ?? edit.from, to: last.at(-1)?.to ?? edit.to, prefix: '' };
}

/** Returns the nodes that touch a position, from the innermost to the top-level block. */
function blocksAt(tree: Tree, position: number): SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  tree.iterate({
    from: position,
    to: position,
    enter({ name, node }) {
      if (!isOneOf(name, ['Document', 'Section'])) nodes.unshift(node);
    },
  });
  return nodes;
}
