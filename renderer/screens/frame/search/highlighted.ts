import type { MatchRange } from '../../../../src/api/contract.ts';

export interface TextPart {
  readonly text: string;
  readonly isMatch: boolean;
}

/** Divides a text at its matches. Adjacent matches become one. */
export function highlighted(text: string, matches: readonly MatchRange[]): readonly TextPart[] {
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
