/**
 * A Word file, reduced to what a note can show. Its *original* text is the text with all tracked changes rejected.
 * It is read straight from the XML, because converting through HTML would lose who inserted or deleted each run.
 */
import type { WordSimplification } from '../../api/import-export/word-import.ts';
import type { ColumnAlignment, Item, Picture, Run } from '../../markdown/writing/content.ts';
import type { PendingPicture } from '../pending-pictures.ts';
import type { WordElement } from './xml.ts';

export interface WordDocument {
  readonly blocks: readonly WordBlock[];
  /** Footnotes and endnotes, in the order of their references. The first one is `[^1]`. */
  readonly footnotes: readonly (readonly WordBlock[])[];
  readonly comments: readonly WordComment[];
  /** The address of each picture. */
  readonly pictures: ReadonlyMap<Picture, string>;
  readonly pendingPictures: readonly PendingPicture[];
  readonly simplified: ReadonlySet<WordSimplification>;
  /** See `fingerprints.ts`. */
  readonly exported: ReadonlySet<string>;
}

export interface Attribution {
  readonly author: string;
  /** The author's local time as `2026-03-14T09:30`, or empty. Word drops the seconds. */
  readonly minute: string;
}

export interface Tracking {
  readonly inserted?: Attribution | undefined;
  readonly deleted?: Attribution | undefined;
}

export type ParagraphRole =
  | { readonly type: 'paragraph' | 'title' | 'quote' | 'code' | 'rule' }
  | { readonly type: 'heading'; readonly level: number }
  | Omit<Item, 'blocks'>;

export interface RunSpan extends Tracking {
  readonly type: 'run';
  readonly run: Run;
  /** True for text that the export adds to a note, such as the type of an attached file. */
  readonly isLabel?: boolean;
  /** Whether this is a list label, such as `2.1`, which Word computes. */
  readonly isNumbering?: boolean;
}

export type WordSpan =
  | RunSpan
  /** One end of a comment's passage. */
  | { readonly type: 'anchor'; readonly comment: string }
  /** A reviewer has split the paragraph here. */
  | { readonly type: 'split'; readonly role: ParagraphRole; readonly inserted: Attribution };

/** A paragraph. Its `Tracking` fields describe the paragraph mark at its end, rather than its text. */
export interface WordParagraph extends Tracking {
  readonly type: 'paragraph';
  readonly role: ParagraphRole;
  readonly restyled?: { readonly role: ParagraphRole; readonly by: Attribution } | undefined;
  readonly spans: readonly WordSpan[];
}

export interface WordRow extends Tracking {
  /** Each cell's content. Markdown cells cannot contain blocks, so paragraphs are separated by line breaks. */
  readonly cells: readonly (readonly WordSpan[])[];
}

export interface WordTable {
  readonly type: 'table';
  readonly rows: readonly WordRow[];
  readonly alignments: readonly ColumnAlignment[];
}

export type WordBlock = WordParagraph | WordTable;

export interface WordComment extends Attribution {
  readonly id: string;
  /** The ID of the comment that this one replies to. Undefined if the file does not record replies. */
  readonly parent: string | null | undefined;
  readonly text: string;
}

export const plainRun = (text: string): Run => ({ type: 'text', text, marks: [], link: null });

export const isOriginal = (span: WordSpan): span is RunSpan => span.type === 'run' && span.inserted === undefined;
export const isBlankRun = (run: Run): boolean => run.type !== 'picture' && run.text.trim() === '';

export const textOfSpans = (spans: readonly RunSpan[]): string =>
  spans.map(({ run }) => (run.type === 'picture' || run.type === 'footnote' ? '' : run.text)).join('');

export function attributionOf({ attributes: { author = '', date = '' } }: WordElement): Attribution {
  return { author, minute: date.slice(0, 16) };
}

/** Extends `outer` with any tracked changes among `elements`. A move counts as a deletion plus an insertion. */
export function withTracking(outer: Tracking, elements: readonly WordElement[] = []): Tracking {
  let { inserted, deleted } = outer;
  for (const element of elements) {
    if (element.name === 'ins' || element.name === 'moveTo') inserted = attributionOf(element);
    if (element.name === 'del' || element.name === 'moveFrom') deleted = attributionOf(element);
  }
  return { inserted, deleted };
}
