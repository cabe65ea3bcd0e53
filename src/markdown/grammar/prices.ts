/**
 * Distinguishes a formula from the text between two prices. The dollar signs are not enough: `$3, or 2$` is text, but
 * `$1 - p$` is a formula.
 */

const number = /^[-+]?\d/;
const tex = /\\[a-z,;]|[\^_{]/i;

/** Text that matches any of these is not a formula. */
const signsOfProse = [
  // A word with no operator on either side: `$3, or 2$`, but not `$1 - np$`.
  /[^-+*/=<>| ] +\(?(?!(?:sin|cos|tan|log|ln|mod) )\p{L}{2,}[,.;:!?)]* +\(?[\p{L}\d]/u,
  // A script that formulas do not use: `$5或6$`.
  /(?![\p{sc=Latin}\p{sc=Greek}\p{sc=Common}])\p{L}|[，。、；（）]/u,
  // An ending that introduces the next dollar sign as a currency: `$5 ($)`, `$5/$`, `$5 (US$)`.
  /(?:[(/,;:]|\b(?:US|AU|CA|HK|MX|NT|NZ|SG))$/,
];

/** `text` is the content between two single dollar signs. */
export function isBetweenPrices(text: string): boolean {
  return number.test(text) && !tex.test(text) && signsOfProse.some((sign) => sign.test(text));
}
