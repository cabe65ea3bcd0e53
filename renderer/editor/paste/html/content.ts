/** Pasted content between its HTML and its Markdown. It contains only what a note can show. */

export type Mark = 'bold' | 'italic' | 'struck' | 'highlighted' | 'raised' | 'lowered';

export interface Look {
  readonly marks: readonly Mark[];
  readonly link: string | null;
}

export interface Picture {
  readonly description: string;
  /** The `src` of the HTML. */
  readonly source: string;
}

/** A part of a line with one look. A line break is the text `\n`. */
export type Run = Look &
  (
    | { readonly type: 'text' | 'code' | 'formula'; readonly text: string }
    | { readonly type: 'picture'; readonly picture: Picture }
  );

export const lineBreak: Run = { type: 'text', text: '\n', marks: [], link: null };

export interface Item {
  readonly type: 'item';
  /** Null: a bullet. */
  readonly number: number | null;
  /** Null: not a task. */
  readonly isTicked: boolean | null;
  /** Office programs write all items one below the other, and name their depth. */
  readonly level: number;
  readonly blocks: readonly Block[];
}

export type Alignment = 'left' | 'center' | 'right';

export interface Table {
  readonly type: 'table';
  /** All rows have the same number of cells. The first row is the header. */
  readonly rows: readonly (readonly Cell[])[];
  readonly alignments: readonly Alignment[];
}

export type Cell = readonly Block[];

export type Block =
  | { readonly type: 'paragraph'; readonly runs: readonly Run[] }
  | { readonly type: 'heading'; readonly level: number; readonly runs: readonly Run[] }
  | { readonly type: 'code'; readonly language: string; readonly text: string }
  | { readonly type: 'formula'; readonly text: string }
  | { readonly type: 'quote'; readonly blocks: readonly Block[] }
  | { readonly type: 'rule' }
  | Item
  | Table;

/** The things that could not come along. */
export type Loss = 'pictures' | 'webPictures' | 'media' | 'comments' | 'formatting';

export interface Content {
  readonly blocks: readonly Block[];
  readonly pictures: readonly Picture[];
  readonly losses: ReadonlySet<Loss>;
}
