import type { Both } from './sides.ts';

/** The result of merging two changes of one text. */
export interface MergedText {
  /** For each side, its text with the changes of the other side that fit. Equal if all changes fit. */
  readonly versions: Both<string>;
  /** The result says something that neither author has read, so both get a notice. */
  readonly needsReading: boolean;
  /** The versions are no choice, but two entries of a list. Each gets a line of its own. */
  readonly areTwoEntries?: true;
}

export function agreed(text: string): MergedText {
  return { versions: [text, text], needsReading: false };
}

/** Returns both texts as they are, for a person to choose. */
export function unmerged(texts: Both<string>): MergedText {
  return { versions: texts, needsReading: false };
}

export function isAgreed({ versions }: MergedText): boolean {
  return versions[0] === versions[1];
}
