/**
 * Normalises text for search and mentions, ignoring case, accents, character width and Unicode composition. Each
 * character is folded independently, so text can be folded in chunks, and every match maps back to one range in the
 * original.
 */

/** Positions in UTF-16 code units. */
export type TextBounds = readonly [from: number, to: number];

/** All characters that can change, except for the letters A to Z. Most Han characters have no variants. */
const foldable = /[^\0-\x7f\u4e00-\u9fff]/gu;

/** Accents and invisible characters, such as an emoji's variation selector. Vowel signs don't count as accents. */
const ignored = /(?=\p{M})\p{Diacritic}|\p{Default_Ignorable_Code_Point}/gu;

/** Accented letters that Unicode doesn't decompose, and typographic punctuation that keyboards lack. */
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
  // Convert to upper case first, which is what maps "ß" to "ss" and unifies the two lower-case sigmas.
  folded = character.normalize('NFKD').replace(ignored, '').toUpperCase().toLowerCase();
  folded = plainForms[folded] ?? folded;
  if (cache.size < maxCached) cache.set(character, folded);
  return folded;
}
const cache = new Map<string, string>();
/** The cache size, which exceeds the number of distinct characters in any realistic set of notes. */
const maxCached = 20_000;

/** Maps a range of `fold(text)` back to `text`, widened to whole characters with their accents. */
export function unfoldRange(text: string, [from, to]: TextBounds): TextBounds {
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
