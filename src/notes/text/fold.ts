/**
 * Makes texts comparable for a search or a mention: without case, accents, character width and Unicode composition. Each character is
 * folded on its own, so that parts of a text can be folded separately, and a found place has one place in the original text.
 */

/** Positions in UTF-16 units. */
export type TextRange = readonly [from: number, to: number];

/** All characters that can change, except for the letters A to Z. Most Han characters have no variants. */
const foldable = /[^\0-\x7f\u4e00-\u9fff]/gu;

/** Accents, and characters without a shape, for example the variation selector of an emoji. Vowel signs are no accents. */
const ignored = /(?=\p{M})\p{Diacritic}|\p{Default_Ignorable_Code_Point}/gu;

/** Letters whose accent is part of the letter in Unicode, and the quotation marks that a keyboard lacks. */
const plainForms: Readonly<Record<string, string>> = {
  ...{ đ: 'd', ł: 'l', ø: 'o' },
  ...{ '‘': "'", '’': "'", ʼ: "'", '“': '"', '”': '"', '„': '"', '「': '"', '」': '"', '‐': '-' },
};

export function fold(text: string): string {
  return text.replace(foldable, foldCharacter).toLowerCase();
}

function foldCharacter(character: string): string {
  let folded = cache.get(character);
  if (folded !== undefined) return folded;
  // Upper case first: only this turns "ß" into "ss", and the two small sigmas into one.
  folded = character.normalize('NFKD').replace(ignored, '').toUpperCase().toLowerCase();
  folded = plainForms[folded] ?? folded;
  if (cache.size < maxCached) cache.set(character, folded);
  return folded;
}
const cache = new Map<string, string>();
/** More than the characters of any real group of notes. */
const maxCached = 20_000;

/** Returns the range of `text` for a range of `fold(text)`. Contains whole characters with their accents. */
export function unfoldRange(text: string, [from, to]: TextRange): TextRange {
  let start: number | null = null;
  /** The position in the text minus the position in the folded text. */
  let shift = 0;
  for (const { 0: character, index } of text.matchAll(foldable)) {
    const foldedFrom = index - shift;
    const { length } = foldCharacter(character);
    const foldedTo = foldedFrom + length;
    if (foldedFrom > from) start ??= from + shift;
    // An accent directly after the range belongs to its last letter.
    if (foldedFrom > to || (foldedFrom === to && length > 0)) break;
    if (foldedTo > from) start ??= index;
    if (foldedTo > to) return [start ?? index, index + character.length];
    shift += character.length - length;
  }
  return [start ?? from + shift, to + shift];
}
