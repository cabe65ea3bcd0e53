import type { MatchRange } from '../../../../src/api/contract.ts';

export interface TextPart {
  readonly text: string;
  readonly isMatch: boolean;
}

/** Splits text at its matches, merging adjacent ones. */
export function splitByMatches(text: string, matches: readonly MatchRange[]): readonly TextPart[] {
  const parts: TextPart[] = [];
  let end = 0;
  for (const [from, to] of matches) {
    const adjacent = from === end ? (parts.pop()?.text ?? '') : '';
    parts.push(
      { text: text.slice(end, from), isMatch: false },
      { text: adjacent + text.slice(from, to), isMatch: true },
    );
    end = to;
  }
  return [...parts, { text: text.slice(end), isMatch: false }].filter((part) => part.text !== '');
}

/** The sidebar has room for about 30 letters, or half as many Chinese characters. */
const lengthBeforeMatch = 8;

/** Trims the start of the text, so that its first match is visible in a narrow row. */
export function trimToFirstMatch(
  text: string,
  matches: readonly MatchRange[],
): { readonly text: string; readonly matches: readonly MatchRange[] } {
  const [first = 0] = matches[0] ?? [];
  if (first <= lengthBeforeMatch + 1) return { text, matches };
  // Drop a partial word, or half of a surrogate pair.
  const before = text.slice(first - lengthBeforeMatch, first).replace(/^(?:\S*\s+|\p{Surrogate})/u, '');
  const shift = first - before.length - '…'.length;
  return { text: `…${before}${text.slice(first)}`, matches: matches.map(([from, to]) => [from - shift, to - shift]) };
}
