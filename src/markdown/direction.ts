/** Text direction. As in browsers, it is determined by the first letter. */

export type Direction = 'ltr' | 'rtl';

const rightToLeft = /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{1e900}-\u{1e95f}]/u;
const letterOrDirectionMark = /[\p{L}\u200e\u200f]/u;

/** Bidirectional control characters, which can make `Offer fdp.exe` display as `Offer exe.pdf`. */
export const directionControls = /[\u202a-\u202e\u2066-\u2069]+/g;

export const hasRightToLeft = (text: string): boolean => rightToLeft.test(text);

/** Returns null for text without letters, which inherits the surrounding direction. */
export function directionOf(text: string): Direction | null {
  const [first] = letterOrDirectionMark.exec(text) ?? [];
  if (first === undefined) return null;
  return hasRightToLeft(first) ? 'rtl' : 'ltr';
}

export interface DirectedText {
  readonly text: string;
  readonly direction: Direction;
}

/**
 * Splits text into directional runs. Neutral characters take the `outer` direction unless they lie between two letters
 * or digits of the opposite one. In a right-to-left paragraph,
 * `שלום Ana & Bo.` gives `שלום `, `Ana & Bo` and `.`.
 */
export function directionalRunsOf(text: string, outer: Direction): DirectedText[] {
  const inner: Direction = outer === 'ltr' ? 'rtl' : 'ltr';
  const ranges: { from: number; to: number }[] = [];
  let open: { from: number; to: number } | null = null;
  for (const { 0: character, index } of text.matchAll(/[\p{L}\p{N}]\p{M}*/gu)) {
    const direction: Direction = directionOf(character) ?? (open === null ? outer : inner);
    if (direction === outer) open = null;
    else if (open === null) ranges.push((open = { from: index, to: index + character.length }));
    else open.to = index + character.length;
  }
  const stretches = ranges.flatMap(({ from, to }, index) => [
    { text: text.slice(ranges[index - 1]?.to ?? 0, from), direction: outer },
    { text: text.slice(from, to), direction: inner },
  ]);
  stretches.push({ text: text.slice(ranges.at(-1)?.to ?? 0), direction: outer });
  return stretches.filter((stretch) => stretch.text !== '');
}
