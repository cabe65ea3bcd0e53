/** Converts text in symbol fonts to Unicode. In the Symbol font, for example, `m` is drawn as `μ`. */
import { codePoint } from 'dingbat-to-unicode';
import type { WordElement } from './xml.ts';

/** Marks the place of something that could not be read, so that a sentence does not look complete without it. */
export const replacementCharacter = '\ufffd';

const symbolFont = /^(?:symbol|webdings|wingdings.*|.*dingbats|marlett|mt extra|monotype sorts)$/i;
/** A symbol font has each glyph twice: at its code, and at that code plus U+F000. */
const allCodes = /[!-~¡-ÿ\uf020-\uf0ff]/g;
const shiftedCodes = /[\uf020-\uf0ff]/g;

/**
 * Widely supported substitutes for rare dingbats. Few fonts have the exact characters, so a ticked and an empty box
 * could both render as a missing glyph.
 */
const lookalikes = {
  '☐': '🞎🞏🞐❑❒□⬜',
  '☑': '🗹',
  '☒': '🗷🗵⮽⌧',
  '✓': '🗸',
  '✗': '🗶🗴',
  '○': '⭘🔾🞅🞆',
  '◉': '🞊',
  '←': '🡨🡸',
  '→': '🡪🡺',
  '↑': '🡩🡹',
  '↓': '🡫🡻',
};

/** Private-use characters mean nothing without their font. */
export const hasUnknownSymbols = (text: string): boolean => text.includes(replacementCharacter) || /\p{Co}/u.test(text);

/** Converts any symbol-font characters to Unicode. `fonts` is the text's `rFonts` element. */
export function decodeSymbolText(text: string, fonts: WordElement | undefined): string {
  const { ascii = '', hAnsi = ascii } = fonts?.attributes ?? {};
  const [font, codes] = symbolFont.test(ascii) ? [ascii, allCodes] : [hAnsi, shiftedCodes];
  return text.replace(codes, (sign) => symbolOf(font, sign.charCodeAt(0)));
}

/** Reads a `sym` element. */
export function insertedSymbol({ attributes: { font = '', char = '' } }: WordElement): string {
  return symbolOf(font, Number.parseInt(char, 16));
}

export function symbolOf(font: string, code: number): string {
  const firstUnicode = symbolFont.test(font) ? 0x100 : 0x20;
  if (code >= firstUnicode && code < 0xd800) return String.fromCharCode(code);
  const sign = codePoint(font, code % 0xf000)?.string ?? replacementCharacter;
  return Object.entries(lookalikes).find(([, rare]) => rare.includes(sign))?.[0] ?? sign;
}
