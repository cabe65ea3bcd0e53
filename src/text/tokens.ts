/**
 * A *token* is the smallest unit that a merge or word diff compares. Concatenating the tokens reproduces the text.
 * `Pay 1,200.50 at [[The bank]].` has the tokens `Pay`, `1,200.50`, `at`, `[[The bank]]`, the spaces and the full stop.
 */

/** Chinese and Japanese have no spaces between words. */
const unspaced = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー]/u.source;
const chineseStops = '，。';
const apostrophes = `'’`;
const letter = String.raw`(?:(?!${unspaced})[\p{L}\p{N}\p{M}\u200c\u200d])`;
const pictograph = String.raw`\p{Extended_Pictographic}[\p{M}\p{Emoji_Modifier}\u{e0020}-\u{e007f}]*`;

/** Every alternative that can fail has a bounded length, so tokenising takes linear time. */
const token = new RegExp(
  [
    '(?<ticks>`{1,9})[^`\\n].{0,500}?(?<!`)\\k<ticks>(?!`)', // code
    String.raw`\$[^\s\d$][^$\n]{0,500}(?<!\s)\$`, // a formula
    String.raw`\[\[[^\[\]\n]{1,600}\]\]`, // a link to a note
    String.raw`\[(?:[ xX]|\^[^\[\]\s]{1,50})\]`, // a checkbox or a footnote
    String.raw`\]\([^()\n]{0,1000}\)`, // a link's target
    String.raw`(?:https?://|www\.)[^\s|<>()${chineseStops}]*[^\s|<>()${chineseStops}.,;:!?*]`, // an address
    String.raw`</?[a-z]{1,10} ?/?>`, // an HTML tag
    String.raw`\\.`, // an escaped character
    String.raw`\p{Regional_Indicator}{2}|[#*]\ufe0f?\u20e3|${pictograph}(?:\u200d${pictograph})*`, // an emoji
    '[〇零一二两三四五六七八九十百千万亿]+', // a Chinese number
    String.raw`${unspaced}\p{M}*`, // a Chinese or Japanese character
    String.raw`[#@]?${letter}+(?:(?:[${apostrophes}./@_-]|(?<=\d)[,:](?=\d))${letter}+)*`, // a word, a tag or a number
    String.raw`[^\S\n]+`, // spaces
    String.raw`(?<mark>[*_~=%.-])\k<mark>*`, // a run of one mark
    String.raw`[^]\p{M}*`, // any other character
  ].join('|'),
  'gu',
);
const unspacedToken = new RegExp(`^${unspaced}`, 'u');

export function tokensOf(text: string): string[] {
  return text.match(token) ?? [];
}

export function wordsOf(text: string): string[] {
  return tokensOf(text).filter((each) => each !== ' ' && hasWords(each));
}

export function hasWords(text: string): boolean {
  return /[\p{L}\p{N}\p{Extended_Pictographic}\p{Regional_Indicator}]/u.test(text);
}

/** A word's length, capped so that one long word or URL doesn't outweigh the rest. */
export function wordWeightOf(word: string): number {
  return Math.min(word.length, 5);
}

/** Returns true for a token of Chinese or Japanese. */
export function isCjkToken(text: string): boolean {
  return unspacedToken.test(text);
}

export function endsSentence(text: string): boolean {
  return /^(?:\.+|[!?;。！？；|\n])$/.test(text);
}

/** Returns true for one half of a pair, such as `**` or a bracket. */
export function isPairedMark(text: string): boolean {
  return /^(?:[*_~`]+|==|%%|["“”()（）「」[\]]|\]\(.*|<\/?su[bp]>)$/.test(text);
}

/**
 * Whether concatenating the texts would run two words together. With `isStrict`, Chinese and Japanese characters count
 * too.
 */
export function wouldJoinWords(left: string, right: string, isStrict = false): boolean {
  const ends = [Array.from(left.slice(-2)).at(-1) ?? '', Array.from(right.slice(0, 2))[0] ?? ''];
  return ends.every((end) => /[\p{L}\p{N}\p{M}]/u.test(end) && (isStrict || !isCjkToken(end)));
}
