/** The direction of writing. As in a browser, the first letter decides. */

export type Direction = 'ltr' | 'rtl';

const rightToLeft = /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{1e900}-\u{1e95f}]/u;
const letterOrDirectionMark = /[\p{L}\u200e\u200f]/u;

/** These characters can turn `Offer fdp.exe` into `Offer exe.pdf`. */
export const directionControls = /[\u202a-\u202e\u2066-\u2069]+/g;

export const hasRightToLeft = (text: string): boolean => rightToLeft.test(text);

/** Returns null for a text without letters, which follows the text around it. */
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
 * Splits a text where the direction of its letters changes. Signs belong to the direction `outer`, unless they stand between two
 * letters or digits of the other one: `שלום Ana & Bo.` in a paragraph from the right gives `שלום `, `Ana & Bo` and `.`.
 */
export function stretchesOf(text: string, outer: Direction): DirectedText[] {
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
