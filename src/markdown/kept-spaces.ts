/** HTML collapses spaces, but the editor shows them, and people indent and align text with them. */
import type { SyntaxNode } from '@lezer/common';
import type { ParsedNote } from './parsed-note.ts';

/** In a list, quote or footnote, the spaces before a line are syntax. */
export const showsIndentation = ({ name, parent }: SyntaxNode): boolean =>
  name === 'Paragraph' && parent?.name === 'Section';

/** A paragraph's node starts after its first spaces. Those before a tag or remark are dropped, as there may be no text to indent. */
export function startOfIndentation({ from }: SyntaxNode, note: ParsedNote): number {
  return from - (/ *(?=[^<%]$)/.exec(note.slice(from - 3, from + 1))?.[0].length ?? 0);
}

/** Protects the runs of spaces and tabs in escaped text, and with `indents` those at the start of a line. */
export function keepSpaces(html: string, indents: boolean, startsLine: boolean): string {
  return html.replace(/(?<=^|\n)[ \t]+|[ \t]{2,}|\t/g, (spaces: string, at: number) => {
    const isIndentation = at === 0 ? startsLine : html[at - 1] === '\n';
    const isKept = html[at + spaces.length] !== '\n' && (isIndentation ? indents : spaces !== ' ');
    return isKept ? `<span style="white-space: pre-wrap">${spaces}</span>` : spaces;
  });
}
