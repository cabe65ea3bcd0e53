/**
 * A footnote of Word belongs to one reference, and cannot contain another. So only the first reference outside all footnotes
 * makes one. A definition without such a reference stays in the text, where it stands.
 */
import { Paragraph, type NoteContent, type Table } from 'docx';
import { isAmong, type NodeNames } from '../../notes/markdown/node-kinds.ts';
import type { ParsedNote } from '../../notes/markdown/parsed-note.ts';

export const footnoteNodes: NodeNames = ['FootnoteDefinition', 'InlineFootnote'];

export interface FootnotesOfNote {
  /** Returns the number of the footnote that the `FootnoteReference` or `InlineFootnote` at a position makes. */
  madeAt(position: number): number | undefined;
  /** Returns the number of the footnote whose `FootnoteDefinition` begins at a position. */
  definedAt(position: number): number | undefined;
  /** Returns the position in the body that makes a footnote of the `FootnoteDefinition` or `InlineFootnote` at a position. */
  referenceTo(position: number): number | undefined;
  /** The first block must be a paragraph. */
  fill(number: number, blocks: readonly (Paragraph | Table)[]): void;
}

export class DocumentFootnotes {
  readonly all: Record<number, NoteContent> = {};
  #count = 0;

  /** Call this in the order of the file. */
  within(note: ParsedNote): FootnotesOfNote {
    const made = new Map<number, number>();
    const defined = new Map<number, number>();
    const references = new Map<number, number>();
    note.tree.iterate({
      enter: ({ name, from, node }) => {
        const definition = name === 'FootnoteReference' ? note.definitionOf(node) : null;
        const isFirstReference = definition !== null && !defined.has(definition.from);
        if (isFirstReference || name === 'InlineFootnote') made.set(from, this.#add());
        if (made.has(from)) references.set(definition?.from ?? from, from);
        if (isFirstReference) defined.set(definition.from, this.#count);
        return name !== 'Comment' && !isAmong(name, footnoteNodes);
      },
    });
    return {
      madeAt: (position) => made.get(position),
      definedAt: (position) => defined.get(position),
      referenceTo: (position) => references.get(position),
      // Word allows tables in a footnote, which the types of the library do not know.
      fill: (number, blocks) => (this.all[number] = { children: blocks as readonly Paragraph[] }),
    };
  }

  #add(): number {
    this.#count += 1;
    this.all[this.#count] = { children: [new Paragraph({})] };
    return this.#count;
  }
}
