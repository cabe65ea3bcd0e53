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
