/** The input and result of a Word export. Both are plain data, so they can be passed to and from a worker. */
import type { Paper } from '../api/shared/region.ts';
import type { LinkTable } from '../text/link-owners.ts';

export interface WordNote {
  readonly note: string;
  readonly title: string;
  /** Whether a remark was removed from `title`. */
  readonly hadTitleRemark?: boolean;
  readonly text: string;
}

export interface WordPicture {
  readonly type: 'png' | 'jpg' | 'gif';
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** In CSS pixels, after applying the Exif orientation. */
  readonly width: number;
  readonly height: number;
}

export interface WordDiagram extends WordPicture {
  readonly description: string;
}

export interface WordSource {
  readonly title: string;
  readonly notes: readonly WordNote[];
  readonly links: LinkTable;
  /** Keyed by attachment name. Omits pictures that this laptop does not have. */
  readonly pictures: ReadonlyMap<string, WordPicture | 'unconverted'>;
  /** Keyed by source. Omits diagrams that were not rendered. */
  readonly diagrams: ReadonlyMap<string, WordDiagram>;
  readonly hasComments: boolean;
  readonly paper: Paper;
}

/** What an export can lose, in report order. docs/api.md explains what happens to each. */
export const wordLossKinds = [
  'missing-pictures',
  'unconverted-pictures',
  'web-pictures',
  'files',
  'diagrams',
  'formulas',
  'links',
  'comments',
  'suggestions',
  'remarks',
  'properties',
] as const;

export type WordLossKind = (typeof wordLossKinds)[number];

export interface WordLoss {
  readonly kind: WordLossKind;
  readonly count: number;
  /** The titles of the notes that are affected. */
  readonly notes: readonly string[];
}

export interface WordFile {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly losses: readonly WordLoss[];
}

/** Size limits for an export. The `docx` library builds the whole file in memory, using about 3 kB per element. */
export const wordLimits = { characters: 10_000_000, elements: 400_000, pictureBytes: 300 * 1024 * 1024 } as const;

export class TooLargeForWordError extends Error {
  override readonly name = 'TooLargeForWordError';

  constructor() {
    super('The notes and their pictures do not fit into one Word file.');
  }
}

/** The largest file that can be imported. */
export const maxWordFileBytes = 512 * 2 ** 20;
