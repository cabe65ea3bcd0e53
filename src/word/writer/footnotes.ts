/**
 * A Word footnote has exactly one reference, and cannot contain another footnote. So only the first reference outside
 * any footnote creates one. A definition without such a reference is left in place in the text.
 */
import { Paragraph, type NoteContent, type Table } from 'docx';
import { isOneOf, type NodeNames } from '../../markdown/node-kinds.ts';
import type { ParsedNote } from '../../markdown/parsed-note.ts';

export const footnoteNodes: NodeNames = ['FootnoteDefinition', 'InlineFootnote'];

export interface NoteFootnotes {
  /** Returns the number of the footnote created by the `FootnoteReference` or `InlineFootnote` at a position. */
  madeAt(position: number): number | undefined;
  /** Returns the number of the footnote whose `FootnoteDefinition` begins at a position. */
  definedAt(position: number): number | undefined;
  /** Returns where the body refers to the `FootnoteDefinition` or `InlineFootnote` at a position. */
  referenceTo(position: number): number | undefined;
  /** The first block must be a paragraph. */
  fill(number: number, blocks: readonly (Paragraph | Table)[]): void;
}

export class DocumentFootnotes {
  readonly all: Record<number, NoteContent> = {};
  #count = 0;

  /** Call this in document order. */
  within(note: ParsedNote): NoteFootnotes {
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
        return name !== 'Comment' && !isOneOf(name, footnoteNodes);
      },
    });
    return {
      madeAt: (position) => made.get(position),
      definedAt: (position) => defined.get(position),
      referenceTo: (position) => references.get(position),
      fill: (number, blocks) => (this.all[number] = { children: blocks }),
    };
  }

  #add(): number {
    this.#count += 1;
    this.all[this.#count] = { children: [new Paragraph({})] };
    return this.#count;
  }
}
