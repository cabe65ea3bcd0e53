/** The input and the result of an export to Word. Both are plain data, so they can pass to a worker. */

export interface WordNote {
  readonly note: string;
  readonly title: string;
  readonly text: string;
}

export interface WordPicture {
  readonly type: 'png' | 'jpg' | 'gif';
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** In CSS pixels, after the turn that the Exif data asks for. */
  readonly width: number;
  readonly height: number;
}

export interface WordDiagram extends WordPicture {
  readonly description: string;
}

export interface WordSource {
  readonly title: string;
  readonly notes: readonly WordNote[];
  /** The titles that `[[links]]` can name, as `links.targets` returns them. */
  readonly targets: readonly { readonly title: string; readonly note: string }[];
  /** By the name of the attachment. Lacks the pictures that this laptop does not have. */
  readonly pictures: ReadonlyMap<string, WordPicture | 'unconverted'>;
  /** By their source. Lacks the diagrams that nobody has drawn. */
  readonly diagrams: ReadonlyMap<string, WordDiagram>;
  readonly hasComments: boolean;
}

/** The things that a Word file does not carry, in the order of the report. docs/reference/import-export.md says what becomes of each. */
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

/** The library builds the whole file in memory, with about 3 kB for each element. */
export const wordLimits = { characters: 10_000_000, elements: 400_000, pictureBytes: 300 * 1024 * 1024 } as const;

export class TooLargeForWordError extends Error {
  override readonly name = 'TooLargeForWordError';

  constructor() {
    super('The notes and their pictures do not fit into one Word file.');
  }
}
