/** A file as the app that wrote it means it. */
export interface AppPage {
  readonly title: string;
  readonly text: string;
  /** The folders that a person made, with `/`. Empty at the root. */
  readonly folder: string;
  /** Present if the links of this app name titles instead of files. */
  readonly linksByTitle?: true;
  /** Further names by which links refer to the page, each with the label for such a link, if it has none. */
  readonly aliases?: readonly { readonly name: string; readonly label?: string }[];
  /** The dates that the app recorded outside the front matter, as written. */
  readonly updated?: string | undefined;
  readonly created?: string | undefined;
}

/** Returns the text of a heading in the first line, or null. */
export function firstHeading(text: string): string | null {
  return /^\s*#[ \t]+(\S.*)/.exec(text)?.[1]?.trim() ?? null;
}

/** Drops punctuation and spaces, which apps replace in different ways when they name a file after a title. */
export function lettersOf(text: string): string {
  return text.replace(/[^\p{L}\p{N}]/gu, '');
}
