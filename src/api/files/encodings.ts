/** What is known about encodings without their tables, which are in `text-encoding.ts`. */

/** The encodings that the import preview offers, by the writing system that they are for. */
export const commonEncodings = {
  unicode: ['utf-8', 'utf-16le', 'utf-16be'],
  western: ['windows-1252', 'iso-8859-15', 'macintosh', 'cp850'],
  centralEuropean: ['windows-1250', 'iso-8859-2'],
  simplifiedChinese: ['gb18030'],
  traditionalChinese: ['big5'],
  japanese: ['shift_jis', 'euc-jp'],
  korean: ['euc-kr'],
  cyrillic: ['windows-1251', 'koi8-r', 'cp866'],
  greek: ['windows-1253'],
  turkish: ['windows-1254'],
  hebrew: ['windows-1255'],
  arabic: ['windows-1256'],
  baltic: ['windows-1257'],
  vietnamese: ['windows-1258'],
  thai: ['windows-874'],
} as const;

export type WritingSystem = keyof typeof commonEncodings;

/** Returns the encoding that a byte order mark declares. It takes precedence over the user's choice. */
export function declaredEncodingOf([first, second, third]: Uint8Array): string | null {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : null;
}

export const unknownEncodingMessage = (name: string): string =>
  `“${name}” is not a known encoding. Use a name such as utf-8, utf-16le, windows-1252, gb18030 or shift_jis.`;
