/** Converts clipboard HTML to Markdown. */
import type { Block, Content, Loss, Picture } from '../../../src/markdown/writing/content.ts';
import { toOpenableUrl } from '../../../src/markdown/writing/content.ts';
import { writeCell, writeMarkdown } from '../../../src/markdown/writing/write-markdown.ts';
import { readHtml } from './html/read-html.ts';

export interface ClipboardContent {
  readonly markdown: string;
  /** True if the Markdown needs lines of its own. */
  readonly isBlock: boolean;
  /** The Markdown of each cell, if the content is one table. */
  readonly cells: readonly (readonly string[])[] | null;
  /** Returns the Markdown to use when pasting into a single cell. */
  readonly inCell: () => string;
  readonly losses: ReadonlySet<Loss>;
}

/** The longest HTML to convert, in characters, excluding embedded images. */
const longest = 8_000_000;

/** Returns `unformatted` if the HTML adds nothing to the clipboard's plain text, which may itself be Markdown. */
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
  // Code editors copy everything with syntax colours, even if it isn't code.
  if (blocks.length === 1 && blocks[0]?.type === 'code' && !/<pre[\s>]/i.test(html)) return false;
  const isPlain = (block: Block): boolean =>
    block.type === 'paragraph' &&
    block.runs.every(({ type, marks, link }) => type === 'text' && marks.length === 0 && link === null);
  // Word's plain text has no blank lines between paragraphs.
  return !blocks.every(isPlain) || (blocks.length > 1 && /<p[\s>]/i.test(html));
}

/** `stored` maps each image that was saved as an attachment to its URL. */
export function toMarkdown(content: Content, stored: ReadonlyMap<Picture, string> = new Map()): ClipboardContent {
  const { blocks, pictures } = content;
  const addresses = new Map(stored);
  const losses = new Set(content.losses);
  for (const picture of pictures.filter((each) => !stored.has(each))) {
    const address = toOpenableUrl(picture.source);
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
