/** Converts the HTML of a clipboard to Markdown. */
import type { Block, Content, Loss, Picture } from '../../../src/notes/markdown/writing/content.ts';
import { openableAddress } from '../../../src/notes/markdown/writing/content.ts';
import { writeCell, writeMarkdown } from '../../../src/notes/markdown/writing/write-markdown.ts';
import { readHtml } from './html/read-html.ts';

export interface Pasted {
  readonly markdown: string;
  /** True if the Markdown needs lines of its own. */
  readonly isBlock: boolean;
  /** The Markdown of each cell, if the content is one table. */
  readonly cells: readonly (readonly string[])[] | null;
  /** The Markdown for a single cell. */
  readonly inCell: () => string;
  readonly losses: ReadonlySet<Loss>;
}

/** In characters, without embedded pictures. */
const longest = 8_000_000;

/** Returns `unformatted` if the plain text of the clipboard says the same, and may be Markdown itself. */
export function readClipboardHtml(html: string): Content | 'unformatted' | 'too-large' {
  if (html.length > longest && html.replace(/"data:[^"]*"/g, '').length > longest) return 'too-large';
  try {
    const content = readHtml(html);
    return isFormatted(content.blocks, html) || content.losses.size > 0 ? content : 'unformatted';
  } catch (error) {
    if (error instanceof RangeError) return 'too-large';
    throw error;
  }
}

function isFormatted(blocks: readonly Block[], html: string): boolean {
  // A code editor copies its colours, whatever the text is.
  if (blocks.length === 1 && blocks[0]?.type === 'code' && !/<pre[\s>]/i.test(html)) return false;
  const isPlain = (block: Block): boolean =>
    block.type === 'paragraph' &&
    block.runs.every(({ type, marks, link }) => type === 'text' && marks.length === 0 && link === null);
  // The plain text of Word has no empty line between paragraphs.
  return !blocks.every(isPlain) || (blocks.length > 1 && /<p[\s>]/i.test(html));
}

/** `stored` has the address of each picture that has become an attachment. */
export function toMarkdown(content: Content, stored: ReadonlyMap<Picture, string> = new Map()): Pasted {
  const { blocks, pictures } = content;
  const addresses = new Map(stored);
  const losses = new Set(content.losses);
  for (const picture of pictures.filter((each) => !stored.has(each))) {
    const address = openableAddress(picture.source);
    if (address !== null) addresses.set(picture, address);
    losses.add(address === null ? 'pictures' : 'webPictures');
  }
  const [first, second] = blocks;
  const table = second === undefined && first?.type === 'table' ? first : null;
  return {
    markdown: writeMarkdown(blocks, addresses),
    isBlock: blocks.some(({ type }) => type !== 'paragraph'),
    cells: table?.rows.map((row) => row.map((cell) => writeCell(cell, addresses))) ?? null,
    inCell: () => writeCell(blocks, addresses),
    losses,
  };
}
