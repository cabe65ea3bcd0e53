/** Builds the XML of small Word documents. */
import { documentToNote } from '../../../src/word/word-note.ts';
import { documentOf, withBody } from './reviewed.ts';
import type { WordParts } from './word-parts.ts';

export const run = (text: string, format = ''): string => `<w:r><w:rPr>${format}</w:rPr><w:t>${text}</w:t></w:r>`;
export const paragraph = (...content: string[]): string => `<w:p>${content.join('')}</w:p>`;
export const styled = (properties: string, content = ''): string => paragraph(`<w:pPr>${properties}</w:pPr>`, content);
export const row = (...cells: string[]): string =>
  `<w:tr>${cells.map((cell) => `<w:tc>${cell}</w:tc>`).join('')}</w:tr>`;
export const table = (...rows: string[]): string => `<w:tbl>${rows.join('')}</w:tbl>`;
export const setting = (name: string, value: string | number): string => `<w:${name} w:val="${value}"/>`;
export const byBo = (name: string, content: string): string => `<w:${name} w:author="Bo">${content}</w:${name}>`;
export const field = (type: string, data = ''): string =>
  `<w:r><w:fldChar w:fldCharType="${type}">${data}</w:fldChar></w:r>`;
export const instruction = (text: string): string => `<w:r><w:instrText>${text}</w:instrText></w:r>`;

/**
 * Imports a document with this body XML as a new note. `parts` overrides the file's other parts, which come from an
 * export.
 */
export async function importBody(body: string, parts: WordParts = {}) {
  const { text, simplified } = documentToNote(
    await documentOf({ ...(await withBody(body)), ...parts }),
    'Plan',
    new Date(),
  );
  return { text: text.trimEnd(), simplified };
}
