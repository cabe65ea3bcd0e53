/**
 * Guesses the encoding of the names in a ZIP file. macOS uses UTF-8 without declaring it, and Windows uses its locale's
 * code page. A handful of names is too little text for chardet, which does not support DOS code pages anyway.
 *
 * Instead, we decode the names once per language, and score each character by its surprisal in bits. The lowest total
 * wins.
 */
import { decoderFor } from './code-pages.ts';

interface Language {
  readonly encodings: readonly string[];
  /** The prior cost of the language, which breaks ties between equally plausible decodings. */
  readonly bits: number;
  /** Returns the cost of a lower-case letter, or null if the language hardly uses it. */
  bitsOf(letter: string): number | null;
}

const costs = {
  ascii: 5,
  /** A letter that also appears in the archive's notes, for example in their links. */
  seenLetter: 3,
  punctuation: 12,
  rareIdeograph: 18,
  foreign: 64,
  capitalWithinWord: 8,
  secondCapital: 2,
  secondAccent: 2,
  changeOfScript: 5,
} as const;

const using = (letters: RegExp, bitsOfLetter: number, bits: number, ...encodings: string[]): Language => ({
  encodings,
  bits,
  bitsOf: (letter) => (letters.test(letter) ? bitsOfLetter : null),
});

/** East Asian encodings group their common characters in one range of lead bytes. */
function usingBlock(encoding: string, [first, last]: [number, number], lowestSecond: number, bits: number): Language {
  let common: ReadonlySet<string> | undefined;
  const read = (): ReadonlySet<string> => {
    const decode = decoderFor(encoding);
    const characters = new Set<string>();
    for (let byte = first; byte <= last; byte += 1)
      for (let second = lowestSecond; second < 0xff; second += 1) characters.add(decode(Uint8Array.of(byte, second)));
    return characters;
  };
  const bitsOf = (letter: string): number | null => {
    if (/[ぁ-ヺー]/.test(letter)) return encoding === 'shift_jis' ? 7 : null;
    if (!/\p{sc=Han}/u.test(letter)) return null;
    common ??= read();
    return common.has(letter) ? Math.log2(common.size) : costs.rareIdeograph;
  };
  return { encodings: [encoding], bits, bitsOf };
}

/** Most Korean syllables consist of a plain consonant, a common vowel, and at most one final consonant. */
const commonSyllable =
  /^[\u1100\u1102\u1103\u1105-\u1107\u1109\u110b\u110c\u110e-\u1112][\u1161-\u1163\u1165-\u116a\u116c-\u116f\u1171-\u1175][\u11a8\u11ab\u11af\u11b7\u11b8\u11bc]?$/;

const korean: Language = {
  encodings: ['euc-kr'],
  bits: 11,
  bitsOf(letter) {
    if (!/\p{sc=Hangul}/u.test(letter)) return null;
    return commonSyllable.test(letter.normalize('NFD')) ? 10 : costs.rareIdeograph;
  },
};

/** Short Chinese names can be valid UTF-8 by chance, in which case they decode to phonetic or archaic Greek letters. */
const unicode = using(
  /[^\u0180-\u019f\u01a2-\u01ae\u01b1-\u01cc\u0220-\u0258\u025a-\u02af\u0370-\u0385]/,
  6,
  0,
  'utf-8',
);

const languages: readonly Language[] = [
  unicode,
  using(/[äöüß]/, 6, 8, 'cp850', 'windows-1252'), // German
  using(/[àâçèéêëîïôùû]/, 7, 8, 'cp850', 'windows-1252'), // French
  using(/[áàâãçéêíóôõú]/, 7, 9, 'cp850', 'windows-1252'), // Portuguese
  using(/[áéíñóúü]/, 6, 9, 'cp850', 'windows-1252'), // Spanish
  using(/[àèéìòù]/, 7, 10, 'cp850', 'windows-1252'), // Italian
  using(/[åäæöøé]/, 6, 10, 'cp850', 'windows-1252'), // Nordic languages
  using(/[ąćęłńóśźż]/, 6, 9, 'cp852', 'windows-1250'), // Polish
  using(/[áäčďéěíľňóôřšťúůýž]/, 7, 10, 'cp852', 'windows-1250'), // Czech, Slovak
  using(/[áéíóöőúüű]/, 6, 11, 'cp852'), // Hungarian
  using(/[ăâîşţčćđšž]/, 7, 11, 'cp852'), // Romanian, Croatian
  using(/[çğıöşüâ]|i\u0307/, 6, 10, 'cp857'), // Turkish
  using(/[āąčēęėģīįķļņõäöüšūųž]/, 7, 12, 'cp775'), // Baltic languages
  using(/[а-яёєї]/, 5, 9, 'ibm866', 'windows-1251'),
  using(/[ά-ώ]/, 5, 12, 'cp737'),
  using(/[\u05d0-\u05ea]/, 5, 12, 'cp862'),
  using(/[\u0621-\u064a]/, 5, 12, 'cp720'),
  using(/[\u0e01\u0e02\u0e04\u0e07-\u0e0a\u0e13-\u0e39\u0e40-\u0e4c]/, 6, 13, 'windows-874'),
  usingBlock('gb18030', [0xb0, 0xd7], 0xa1, 7),
  usingBlock('big5', [0xa4, 0xc6], 0x40, 9),
  usingBlock('shift_jis', [0x88, 0x98], 0x40, 9),
  korean,
];

/** How many bytes of file names to sample. More does not improve the guess. */
const sampleBytes = 4_096;

/**
 * Returns an encoding for `decoderFor`. `notes` is sample text from the archive, usually in the same language as the
 * names.
 */
export function guessNameEncoding(names: readonly Uint8Array[], notes: string): string {
  const sample = Buffer.concat(names.slice(0, 200).flatMap((name) => [name, Buffer.from('/')])).subarray(
    0,
    sampleBytes,
  );
  const seen = new Set(notes.normalize('NFC').toLowerCase());
  let best = { encoding: 'utf-8', bits: Infinity };
  for (const language of languages) {
    for (const [rank, encoding] of language.encodings.entries()) {
      // Penalise a language's second encoding, which few programs use.
      const bits = language.bits + 3 * rank + bitsOfText(decoderFor(encoding)(sample), language, seen);
      if (bits < best.bits) best = { encoding, bits };
    }
  }
  return best.encoding;
}

function bitsOfText(text: string, language: Language, seen: ReadonlySet<string>): number {
  let [bits, before] = [0, '/'];
  for (const character of text.normalize('NFC')) {
    bits += bitsOfCharacter(character, language, seen) + bitsOfPair(before + character);
    before = character;
  }
  return bits;
}

function bitsOfCharacter(character: string, language: Language, seen: ReadonlySet<string>): number {
  if (character < '\x80') return costs.ascii;
  if (/[\p{C}\ufffd]/u.test(character)) return costs.foreign;
  if (language !== unicode && /[°ªº§£©®´«»¿¡№·–—‘’“”…\u3000-\u301f\uff01-\uff20]/.test(character))
    return costs.punctuation;
  const letter = character.toLowerCase();
  const bits = language.bitsOf(letter);
  if (bits === null) return costs.foreign;
  return seen.has(letter) ? Math.min(bits, costs.seenLetter) : bits;
}

function bitsOfPair(pair: string): number {
  if (/^\p{ASCII}*$/u.test(pair)) return 0;
  if (/\p{Ll}\p{Lu}/u.test(pair)) return costs.capitalWithinWord;
  if (/^[\p{L}\p{M}]{2}$/u.test(pair) && /\p{sc=Latin}/u.test(pair) && /\P{sc=Latin}/u.test(pair))
    return costs.changeOfScript;
  if (/\p{Lu}{2}/u.test(pair)) return costs.secondCapital;
  return /^(?:(?!\p{ASCII})\p{sc=Latin}){2}$/u.test(pair) ? costs.secondAccent : 0;
}
