import { Tree, type SyntaxNodeRef } from '@lezer/common';
import { isOneOf, type NodeNames } from './node-kinds.ts';
import type { ParsedNote } from './parsed-note.ts';

/**
 * Returns the display number of a `FootnoteReference`, `FootnoteLabel` or `InlineFootnote`. As in Word, footnotes are
 * numbered in reading order regardless of their labels: `a[^b] c^[d] e[^1] f[^b]` shows 1, 2, 3 and 1. Those not
 * referenced in the body come last.
 *
 * Returns null for an undefined reference, or for an inline footnote in a note that has no other kind.
 */
export function footnoteNumberOf(node: SyntaxNodeRef, note: ParsedNote): number | null {
  const numbers = numbersOfNotes.get(note) ?? numbersIn(note);
  numbersOfNotes.set(note, numbers);
  return numbers.get(node.name === 'InlineFootnote' ? node.from : labelOf(node, note)) ?? null;
}

/** A label, or the position of an inline footnote. */
type FootnoteKey = string | number;

interface SectionFootnotes {
  /** Positions are relative to the section. */
  readonly mentioned: readonly FootnoteKey[];
  readonly defined: readonly string[];
}

const numbersOfNotes = new WeakMap<ParsedNote, ReadonlyMap<FootnoteKey, number>>();
/** Cached per section. The editor reuses unchanged sections, so a keystroke rescans only one. */
const footnotesOfSections = new WeakMap<Tree, SectionFootnotes>();
const outsideOfBody: NodeNames = ['Comment', 'FootnoteDefinition', 'InlineFootnote'];

function numbersIn(note: ParsedNote): Map<FootnoteKey, number> {
  const mentioned = new Set<FootnoteKey>();
  const defined = new Set<string>();
  for (const [index, section] of note.tree.children.entries()) {
    if (!(section instanceof Tree)) continue;
    const start = note.tree.positions[index] ?? 0;
    const found = footnotesOfSections.get(section) ?? footnotesBetween(start, start + section.length, note);
    footnotesOfSections.set(section, found);
    for (const key of found.mentioned) mentioned.add(typeof key === 'number' ? start + key : key);
    for (const label of found.defined) defined.add(label);
  }
  const counted = [...mentioned].filter((key) => (typeof key === 'number' ? defined.size > 0 : defined.has(key)));
  return new Map([...new Set([...counted, ...defined])].map((key, index) => [key, index + 1]));
}

function footnotesBetween(start: number, end: number, note: ParsedNote): SectionFootnotes {
  const mentioned: FootnoteKey[] = [];
  const defined: string[] = [];
  let bodyFrom = start;
  const enter = (node: SyntaxNodeRef): void => {
    if (node.from < start || node.from >= end) return;
    if (node.name === 'FootnoteLabel') defined.push(labelOf(node, note));
    if (node.from < bodyFrom) return;
    if (node.name === 'FootnoteReference') mentioned.push(labelOf(node, note));
    if (node.name === 'InlineFootnote') mentioned.push(node.from - start);
    if (isOneOf(node.name, outsideOfBody)) bodyFrom = node.to;
  };
  if (note.slice(start, end).includes('^')) note.tree.iterate({ from: start, to: end, enter });
  return { mentioned, defined };
}

/** Case-insensitive, like `ParsedNote.definitionOf`. */
const labelOf = (node: SyntaxNodeRef, note: ParsedNote): string =>
  note.textOf(node).replace(/:$/, '').toLowerCase().toUpperCase();
