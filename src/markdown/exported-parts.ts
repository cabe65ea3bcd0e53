/** Rules shared by the HTML and Word exports, so that both contain the same text. */
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../notes/text/text-range.ts';
import { frontMatterOf } from './grammar/front-matter.ts';
import type { ParsedNote } from './parsed-note.ts';
import { VisibleText } from './visible-text.ts';

/**
 * Caps the total length of link targets, because thousands of short links can each repeat the long URL of one
 * definition or heading. Links beyond the cap are exported as plain text.
 */
export const maxTotalUrlLength = 5_000_000;

/**
 * Exports omit generated block IDs, such as `^x5i5de`. Anything else may be real text: `2 ^10`, `press ^C`, `the
 * pattern ^start`.
 */
export const isGeneratedId = (id: string): boolean => /^\^(?=.*\d)[a-z\d]{6}$/.test(id);

/** Exports omit front matter unless it is malformed, in which case it may be ordinary text between two horizontal rules. */
export function showsProperties(frontMatter: SyntaxNode, note: ParsedNote): boolean {
  return frontMatterOf(note.textOf(frontMatter))?.syntax === 'broken';
}

/** Returns the start positions of the link definitions that are in use. Exports omit these. */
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

/** Returns the text of an image or a link without its remarks, for places that take no markup. */
export function labelWithoutRemarks(node: SyntaxNode, note: ParsedNote): string {
  return new VisibleText(note, node, ['Comment']).text;
}

/** Reads a `FencedCode` or a `CodeBlock`. `label` is the info string after the opening fence. */
export function codeOf(
  block: SyntaxNode,
  note: ParsedNote,
  clip = (range: TextRange): TextRange => range,
): { readonly label: string; readonly code: string } {
  const joined = (name: string): string =>
    block.getChildren(name).reduce((text, part) => text + note.textOf(clip(part)), '');
  return { label: joined('CodeInfo'), code: joined('CodeText') };
}

/**
 * Returns the range that determines a block's direction. Skips callout types and footnote labels, which are in English
 * whatever the note's language.
 */
export function directedTextOf(block: SyntaxNode): TextRange {
  const label =
    block.getChild('CalloutTitle')?.firstChild ?? block.getChild('CalloutMark') ?? block.getChild('FootnoteLabel');
  return { from: label?.to ?? block.from, to: block.to };
}
