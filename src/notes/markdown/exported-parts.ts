/** The rules that the exports to HTML and to Word share, so that both have the same words. */
import type { SyntaxNode } from '@lezer/common';
import { frontMatterOf } from './grammar/front-matter.ts';
import type { ParsedNote, SourceRange } from './parsed-note.ts';

/** Thousands of short links can repeat the long address of one definition or heading. The links beyond this total stay text. */
export const longestAddresses = 5_000_000;

/** An export omits a generated ID of a block, such as `^x5i5de`. Others may be text: `2 ^10`, `press ^C`, `the pattern ^start`. */
export const isGeneratedId = (id: string): boolean => /^\^(?=.*\d)[a-z\d]{6}$/.test(id);

/** Broken properties may be a person's text between two rules, which must not disappear. An export omits all others. */
export function showsProperties(frontMatter: SyntaxNode, note: ParsedNote): boolean {
  return frontMatterOf(note.textOf(frontMatter))?.syntax === 'broken';
}

/** Returns the starts of the definitions that a link uses. An export omits these. */
export function usedDefinitionsOf(note: ParsedNote): Set<number> {
  const used = new Set<number>();
  note.tree.iterate({
    enter({ name, node }) {
      const definition = name === 'Reference' || name === 'ImageReference' ? note.definitionOf(node) : null;
      if (definition !== null) used.add(definition.from);
    },
  });
  return used;
}

/** Reads a `FencedCode` or a `CodeBlock`. `label`: the text after the opening fence. */
export function codeOf(block: SyntaxNode, note: ParsedNote): { readonly label: string; readonly code: string } {
  const joined = (name: string): string => block.getChildren(name).reduce((text, part) => text + note.textOf(part), '');
  return { label: joined('CodeInfo'), code: joined('CodeText') };
}

/** Returns the text that decides the direction of a block. The type of a callout and the label of a footnote are English in any text. */
export function directedTextOf(block: SyntaxNode): SourceRange {
  const label =
    block.getChild('CalloutTitle')?.firstChild ?? block.getChild('CalloutMark') ?? block.getChild('FootnoteLabel');
  return { from: label?.to ?? block.from, to: block.to };
}
