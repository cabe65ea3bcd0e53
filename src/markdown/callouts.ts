/** The callout types of Obsidian and GitHub, grouped by colour. */
import type { SyntaxNode } from '@lezer/common';
import type { ParsedNote } from './parsed-note.ts';

const typesByTone = {
  note: ['note', 'info', 'todo'],
  tip: ['tip', 'hint', 'important', 'success', 'check', 'done', 'abstract', 'summary', 'tldr'],
  warning: ['warning', 'caution', 'attention', 'question', 'help', 'faq'],
  danger: ['danger', 'error', 'failure', 'fail', 'missing', 'bug'],
  example: ['example'],
  quote: ['quote', 'cite'],
};

export type CalloutTone = keyof typeof typesByTone;

const tones = new Map(
  Object.entries(typesByTone).flatMap(([tone, types]) => types.map((type) => [type, tone as CalloutTone] as const)),
);

function knownTone(title: SyntaxNode, note: ParsedNote): CalloutTone | undefined {
  const [, type = ''] = /^\[!([^\]|]*)/.exec(note.textOf(title.firstChild ?? title)) ?? [];
  return tones.get(type.toLowerCase());
}

/** Returns null if the `Blockquote` is not a callout. */
export function calloutToneOf(quote: SyntaxNode, note: ParsedNote): CalloutTone | null {
  const title = quote.firstChild?.nextSibling;
  return title?.name === 'CalloutTitle' ? (knownTone(title, note) ?? 'note') : null;
}

/** A `CalloutTitle` displays its type if it has no other text, or if the type has no colour of its own. */
export function showsCalloutType(title: SyntaxNode, note: ParsedNote): boolean {
  return note.slice(title.firstChild?.to ?? title.to, title.to).trim() === '' || knownTone(title, note) === undefined;
}
