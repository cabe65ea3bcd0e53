/**
 * The intermediate representation for converting pasted HTML or a Word file to Markdown. It covers only what a note can
 * show.
 */
import { isOpenableUrl } from '../addresses.ts';

export type Mark = 'bold' | 'italic' | 'struck' | 'highlighted' | 'raised' | 'lowered';

export interface TextStyle {
  readonly marks: readonly Mark[];
  readonly link: string | null;
}

export interface Picture {
  readonly description: string;
  /** The `src` of the HTML, or the path within a Word file. */
  readonly source: string;
}

/** A span of uniformly formatted content. A line break is the text `\n`. */
export type Run = TextStyle &
  (
    | { readonly type: 'text' | 'code' | 'formula'; readonly text: string }
    /** `text` is the Markdown of the reference, such as `[^1]`. */
    | { readonly type: 'footnote'; readonly text: string }
    | { readonly type: 'picture'; readonly picture: Picture }
  );

export const lineBreak: Run = { type: 'text', text: '\n', marks: [], link: null };

export interface Item {
  readonly type: 'item';
  /** The item's number, or null for a bullet. */
  readonly number: number | null;
  /** Null if the item is not a task. */
  readonly isTicked: boolean | null;
  /** The nesting depth. Office applications store lists flat, with a depth on each item. */
  readonly level: number;
  readonly blocks: readonly Block[];
}

export type ColumnAlignment = 'left' | 'center' | 'right';

export interface Table {
  readonly type: 'table';
  /** All rows have the same number of cells. The first row is the header. */
  readonly rows: readonly (readonly CellContent[])[];
  readonly alignments: readonly ColumnAlignment[];
}

export type CellContent = readonly Block[];

export type Block =
  | { readonly type: 'paragraph'; readonly runs: readonly Run[] }
  | { readonly type: 'heading'; readonly level: number; readonly runs: readonly Run[] }
  | { readonly type: 'code'; readonly language: string; readonly text: string }
  | { readonly type: 'formula'; readonly text: string }
  | { readonly type: 'quote'; readonly blocks: readonly Block[] }
  | { readonly type: 'rule' }
  | Item
  | Table;

/** The kinds of content that can be lost in conversion. */
export type Loss = 'pictures' | 'webPictures' | 'media' | 'comments' | 'formatting';

export interface Content {
  readonly blocks: readonly Block[];
  readonly pictures: readonly Picture[];
  readonly losses: ReadonlySet<Loss>;
}

/** Returns the URL escaped for Markdown, or null if the app cannot open it. */
export function toOpenableUrl(address: string): string | null {
  if (!isOpenableUrl(address.trim())) return null;
  const encoded = (sign: string): string =>
    /[()]/.test(sign) ? `%${sign.charCodeAt(0).toString(16)}` : encodeURIComponent(sign);
  return address.trim().replace(/[\s()<>|\\`]/g, encoded);
}

/** Moves each item with a higher level into the item before it. */
export function nestItems(blocks: readonly Block[]): Block[] {
  const nested: Block[] = [];
  let open: { readonly level: number; readonly blocks: Block[] }[] = [];
  for (const block of blocks) {
    open = block.type === 'item' ? open.filter(({ level }) => level < block.level) : [];
    const siblings = open.at(-1)?.blocks ?? nested;
    if (block.type !== 'item') siblings.push(block);
    else {
      const item = { ...block, level: Math.min(block.level, deepestLevel), blocks: [...block.blocks] };
      siblings.push(item);
      if (item.level < deepestLevel) open.push(item);
    }
  }
  return nested;
}

const deepestLevel = 20;
