/**
 * After two laptops have merged the same split of a line, the base can hold both the whole line and its second part. This happens if
 * the split was a repeated edit (`stamps/repeated-edits.ts`). If one side then joins the parts again, each side seems to delete
 * another copy of that part:
 *
 *     base              side 0           side 1            result
 *     Pack up. Go.      Pack all up.     Pack up. Go.      Pack all up.
 *     Go.               Go.                                Go.
 *
 * Both sides still have these words, so the part stays, with a notice.
 */
import type { Passage } from '../passages/passages.ts';
import { resultText, textOn, type AlignedLines, type LinePlace } from '../places/places.ts';
import type { Effort } from '../words/effort.ts';
import { saysSomething } from '../words/line-syntax.ts';
import { otherSide, sides, type Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';

export function keepRejoinedLines({ places, stamp }: AlignedLines, passages: readonly Passage[], effort: Effort): void {
  if (passages.length === 0) return;
  for (const side of sides) {
    const other = otherSide(side);
    const deleted = places
      .filter((place) => isDeletedBy(side, place))
      .map((place) => ({ place, words: WordBag.of(textOn(place, other)) }));
    if (deleted.length === 0) continue;
    for (const { host, base, lines } of passages) {
      const removedByOtherSide = WordBag.of(base ?? '').without(wordsIn(lines[other]));
      const lostInMerge = wordsIn(lines[side]).without(wordsIn(host.result));
      if (lostInMerge.size === 0) continue;
      for (const { place, words } of deleted) {
        if (!effort.spend(words.size)) return;
        const line = place.lines[other];
        const isPartOfPassage = 3 * words.shared(removedByOtherSide) >= 2 * words.size;
        if (line === null || !isPartOfPassage || words.shared(lostInMerge) === 0) continue;
        // Under its old edit, the line would count as a copy and be deleted again by the next merge.
        place.result = [{ ...line, edit: lines[side][0]?.edit ?? null, stamp }];
        host.finding ??= 'doubt';
      }
    }
  }
}

/** Returns true if a side has deleted or emptied a line, and that is the result so far. */
function isDeletedBy(side: Side, place: LinePlace): boolean {
  const isGone = !saysSomething(textOn(place, side)) && !saysSomething(resultText(place));
  return isGone && saysSomething(textOn(place, otherSide(side)));
}

function wordsIn(lines: readonly { readonly text: string }[]): WordBag {
  return WordBag.of(lines.map(({ text }) => text).join('\n'));
}
