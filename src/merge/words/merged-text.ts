import type { PerSide } from './sides.ts';

/** The result of merging two concurrent changes to a text. */
export interface MergedText {
  /** Each side's text plus the other side's non-conflicting changes. The two are equal if nothing conflicts. */
  readonly versions: PerSide<string>;
  /** The result says something that neither author has read, so both get a notice. */
  readonly needsReading: boolean;
  /** The versions are two list entries rather than a conflict, so each gets its own line. */
  readonly areTwoEntries?: true;
}

export function cleanMerge(text: string): MergedText {
  return { versions: [text, text], needsReading: false };
}

/** Reports a conflict, leaving both texts unchanged for the user to choose between. */
export function conflictingMerge(texts: PerSide<string>): MergedText {
  return { versions: texts, needsReading: false };
}

export function isCleanMerge({ versions }: MergedText): boolean {
  return versions[0] === versions[1];
}
