import type { WordSource } from '../../../src/word/types.ts';
import { buildWordFile } from '../../../src/word/word-file.ts';
import { elementsIn, paragraphsIn, partsOf, valuesIn } from './word-parts.ts';

/** Exports a single text as a note titled "Plan", or several texts keyed by title. */
export async function exported(texts: string | Record<string, string>, more: Partial<WordSource> = {}) {
  const notes = Object.entries(typeof texts === 'string' ? { Plan: texts } : texts).map(([title, text]) => ({
    note: `id of ${title}`,
    title,
    text,
  }));
  const source = {
    title: 'Camp',
    notes,
    links: { targets: notes },
    pictures: new Map(),
    diagrams: new Map(),
    hasComments: false,
    paper: 'A4' as const,
  };
  const { bytes, losses } = await buildWordFile({ ...source, ...more });
  const parts = await partsOf(bytes);
  const body = parts['word/document.xml']!;
  return {
    parts,
    body,
    losses,
    lost: Object.fromEntries(losses.map(({ kind, count }) => [kind, count])),
    /** Skip the first paragraph, which is the title. */
    paragraphs: elementsIn(body, 'w:p').slice(1),
    lines: paragraphsIn(body).slice(1),
    addresses: valuesIn(parts['word/_rels/document.xml.rels'], 'Relationship', 'Target').filter((each) =>
      /:/.test(each),
    ),
  };
}

export const comment = (name: string, text: string, thread = 'k3f9x2'): string =>
  `{>>${name} · 2026-03-14T09:30:00Z · ${thread}: ${text}<<}`;
