import { posix } from 'node:path';

/** An imported file, interpreted by its source app's conventions. */
export interface AppPage {
  readonly title: string;
  readonly text: string;
  /** The path of user-created folders, separated by `/`. Empty at the root. */
  readonly folder: string;
  /** Set if this app links by title rather than by file name. */
  readonly linksByTitle?: true;
  /** Other names that links may use for the page, each with an optional default link label. */
  readonly aliases?: readonly { readonly name: string; readonly label?: string }[];
  /** The dates that the app recorded outside the front matter, as written. */
  readonly updated?: string | undefined;
  readonly created?: string | undefined;
  readonly isPinned?: boolean | undefined;
}

/** Returns the text of the heading on the first line, or null if there is none. */
export function firstHeading(text: string): string | null {
  return /^\s*#[ \t]+(\S.*)/.exec(text)?.[1]?.trim() ?? null;
}

/** Drops punctuation and spaces, which apps replace in different ways when they name a file after a title. */
export function lettersOf(text: string): string {
  return text.replace(/[^\p{L}\p{N}]/gu, '');
}

/** Returns an address for a link from one file of the import to another, which is safe anywhere in Markdown. */
export function relativeAddressOf(file: string, from: string): string {
  const path = posix.relative(posix.dirname(`/${from}`), `/${file}`);
  return `./${encodeURIComponent(path).replaceAll('(', '%28').replaceAll(')', '%29')}`;
}
