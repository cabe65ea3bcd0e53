/** Splits text so that a card can highlight words that the other side lacks: `not` and `opened` in `may not be opened`. */
export function markUniqueWords(
  text: string,
  other: string | null,
): { readonly text: string; readonly isOwn: boolean }[] {
  const words = new Intl.Segmenter(undefined, { granularity: 'word' });
  const common = new Set(Array.from(words.segment(other ?? text), ({ segment }) => segment));
  return Array.from(words.segment(text), ({ segment }) => ({ text: segment, isOwn: !common.has(segment) }));
}
