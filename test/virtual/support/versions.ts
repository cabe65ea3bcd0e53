/** Parses the conflicts in a merged text as a reader would, independently of the code that wrote them. */

export interface ParsedConflicts {
  /** The lines that are not in a conflict's quoted version. */
  readonly plain: readonly string[];
  /** The lines of all quoted conflict versions, without their `>` markers. */
  readonly quoted: readonly string[];
  readonly secondVersions: number;
  readonly hasNestedVersions: boolean;
}

const heading = /\*\*\w+ · \d{4}-\d\d-\d\d \d\d:\d\d\*\*/;

/** Nobody writes block quotes in these tests, so every quote is the second version of a conflict. */
export function parseConflicts(text: string): ParsedConflicts {
  const all = text.split('\n');
  const lines = all.filter((line) => !heading.test(line));
  return {
    plain: lines.filter((line) => !line.startsWith('>')),
    quoted: lines.filter((line) => line.startsWith('>')).map((line) => line.replace(/^(> ?)+/, '')),
    secondVersions: all.length - lines.length,
    hasNestedVersions: all.some((line) => line.startsWith('> >')),
  };
}

/** Splits lines into words, counting each Chinese character as one. */
export function wordsIn(lines: readonly string[]): string[] {
  return lines.join('\n').match(/[a-z\d]+|\p{Script=Han}/giu) ?? [];
}

export function countOf(word: string, words: readonly string[]): number {
  return words.filter((each) => each === word).length;
}
