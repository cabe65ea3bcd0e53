/** Reads the marks of a merged text as a person does, without the code that wrote them. */

export interface ReadText {
  /** The lines outside of second versions. */
  readonly plain: readonly string[];
  /** The lines of all second versions, without their quote marks. */
  readonly quoted: readonly string[];
  readonly secondVersions: number;
  readonly hasNestedVersions: boolean;
}

const heading = /\*\*\w+ · \d{4}-\d\d-\d\d \d\d:\d\d\*\*/;

/** The people of these tests write no quotes, so each quote is a second version. */
export function readVersions(text: string): ReadText {
  const all = text.split('\n');
  const lines = all.filter((line) => !heading.test(line));
  return {
    plain: lines.filter((line) => !line.startsWith('>')),
    quoted: lines.filter((line) => line.startsWith('>')).map((line) => line.replace(/^(> ?)+/, '')),
    secondVersions: all.length - lines.length,
    hasNestedVersions: all.some((line) => line.startsWith('> >')),
  };
}

/** Chinese counts by character. */
export function wordsIn(lines: readonly string[]): string[] {
  return lines.join('\n').match(/[a-z\d]+|\p{Script=Han}/giu) ?? [];
}

export function countOf(word: string, words: readonly string[]): number {
  return words.filter((each) => each === word).length;
}
