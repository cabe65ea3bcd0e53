/** The syntax of `#tags`, as in Obsidian. The rest of the grammar decides where they are recognised. */

/** Letters and emoji. */
const letter = String.raw`\p{L}_\p{Extended_Pictographic}\p{Regional_Indicator}`;

/** Matches punctuation and control characters that some scripts use inside words. */
export const inWordPunctuation = [
  // Persian `کتاب‌ها`, Mongolian, Hebrew `צה״ל` and `תל־אביב`, and a soft hyphen
  String.raw`[\u200c\u180e\u05be\u05f4\u00ad](?=\p{L})`,
  // Tibetan `བོད་`, Hebrew `ג׳`, and the flag of Scotland
  String.raw`[\u0f0b\u05f3\u{e0020}-\u{e007f}]`,
  // Catalan `col·legi`, Chinese `马克·吐温`, and Japanese `ニュー・ヨーク`
  String.raw`(?<=[lL])\u00b7(?=[lL])`,
  String.raw`(?<=[\p{sc=Han}\p{sc=Katakana}\u30fc])[\u00b7\u30fb](?=[\p{sc=Han}\p{sc=Katakana}])`,
  // Ukrainian `сім’я`
  String.raw`(?<=\p{sc=Cyrillic})['\u2019](?=[\u044f\u044e\u0454\u0457])`,
].join('|');

const furtherCharacter = String.raw`[${letter}\p{M}\p{N}\p{Emoji_Modifier}\u200d/-]|${inWordPunctuation}`;
const tagName = String.raw`[${letter}\p{N}](?:${furtherCharacter}){0,99}(?<![/-])`;
const chinesePunctuation = '，。、；：！？（）';
/** Chinese has no spaces, so a tag may follow a Chinese character or punctuation mark. `#12` is a number. */
const tag = String.raw`#(?<=(?:^|[\s\p{sc=Han}${chinesePunctuation}*]|==|~~)#)(?=[\p{N}/-]{0,99}[${letter}])${tagName}`;
const tagHere = new RegExp(tag, 'uy');
const wholeTagName = new RegExp(`^${tagName}$`, 'u');

/** Returns the tag that starts at `position`, with its `#`, or null. */
export function tagAt(text: string, position: number): string | null {
  tagHere.lastIndex = position;
  return tagHere.exec(text)?.[0] ?? null;
}

export const isTagName = (name: string): boolean => wholeTagName.test(name);
