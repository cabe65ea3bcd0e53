import { writeFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import yazl from 'yazl';
import { readDocument } from '../../../src/word/reader/read-document.ts';
import type { WordSource } from '../../../src/word/types.ts';
import { exported } from './exported.ts';
import type { WordParts } from './word-parts.ts';

const brackets = {
  '⟦': ['ins', 'Bo'],
  '⟪': ['del', 'Bo'],
  '⌈': ['ins', 'Chen'],
  '⌊': ['del', 'Chen'],
} as const;
type Revision = (typeof brackets)[keyof typeof brackets];

const startTag = ([type, author]: Revision): string => `<w:${type} w:author="${author}" w:date="2026-05-01T10:00:00Z"`;

/**
 * Builds a Word file with tracked changes from Markdown. Brackets mark Bo's ⟦insertions⟧ and ⟪deletions⟫, and Chen's
 * ⌈insertions⌉ and ⌊deletions⌋.
 */
export async function reviewed(markdown: string, more: Partial<WordSource> = {}): Promise<WordParts> {
  const { parts, body } = await exported(markdown, { hasComments: true, ...more });
  return { ...parts, 'word/document.xml': tracked(body), 'word/footnotes.xml': tracked(parts['word/footnotes.xml']!) };
}

function tracked(xml: string): string {
  const open: Revision[] = [];
  const wrap = (run: string): string =>
    open.reduceRight((inner, each) => `${startTag(each)}>${inner}</w:${each[0]}>`, run);
  function split(run: string): string {
    const [, start, text, end] = /^(.*<w:t [^>]*>)([^<]*)(.*)$/s.exec(run) ?? [];
    if (text === undefined) return wrap(run);
    return text.replace(/([⟦⟪⌈⌊])|([⟧⟫⌉⌋])|[^⟦⟪⌈⌊⟧⟫⌉⌋]+/g, (words, opens?: keyof typeof brackets, closes?: string) => {
      if (opens !== undefined) open.push(brackets[opens]);
      else if (closes !== undefined) open.pop();
      else return wrap(start! + words + end!);
      return '';
    });
  }
  return xml.replace(/<w:p>.*?<\/w:p>/gs, (paragraph) => {
    const runs = paragraph.replace(/<w:r>.*?<\/w:r>/gs, split);
    return runs.replace('</w:pPr>', `<w:rPr>${open.map((each) => `${startTag(each)}/>`).join('')}</w:rPr></w:pPr>`);
  });
}

/** Returns a file with an export's styles and a different body. */
export async function withBody(xml: string, markdown = ''): Promise<WordParts> {
  const { parts, body } = await exported(markdown);
  return { ...parts, 'word/document.xml': body.replace(/<w:body>.*<\/w:body>/s, () => `<w:body>${xml}</w:body>`) };
}

/** Makes an export's comments look like a reviewer's, or like those exported by release 0.6. */
export const withoutFingerprints = (parts: WordParts): WordParts => ({
  ...parts,
  'docProps/custom.xml': '<Properties/>',
});

const entriesOf = (parts: WordParts) =>
  Object.entries(parts).map(
    ([path, text]) => [path, Buffer.from(text, path.includes('/media/') ? 'latin1' : 'utf8')] as const,
  );

export const documentOf = (parts: WordParts) =>
  readDocument(new Map(entriesOf(parts).map(([path, bytes]) => [path, { read: () => Promise.resolve(bytes) }])));

export async function saveWordFile(file: string, parts: WordParts): Promise<string> {
  const zip = new yazl.ZipFile();
  for (const [path, bytes] of entriesOf(parts)) zip.addBuffer(bytes, path);
  zip.end();
  await writeFile(file, await buffer(zip.outputStream));
  return file;
}
