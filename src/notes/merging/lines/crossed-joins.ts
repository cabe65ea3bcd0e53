/**
 * Two sides have joined one line to different neighbours, and two merges have chosen differently. The base then has that line twice,
 * and each side seems to delete another copy:
 *
 *     base                side 0            side 1               result
 *     Pack up. Pay Bo.    Pack up.          Pack up. Pay Bo.     Pack up.
 *     Pay Bo.             Pay Bo. Go on.    Go on now.           Pay Bo.
 *     Go on.                                                     Go on now.
 *
 * Both sides still have these words, so they stay as a line, with a notice.
 */
import { derivedId } from '../../stamps/lines.ts';
import { textOf } from '../passages/merge-passage.ts';
import type { Passage } from '../passages/passages.ts';
import type { AlignedLines } from '../places/places.ts';
import type { Effort } from '../words/effort.ts';
import { WordBag } from '../words/word-bag.ts';

/** A single word is in another line by chance. */
const fewestWords = 2;

export function keepCrossedJoins(alignment: AlignedLines, passages: readonly Passage[], effort: Effort): void {
  for (const { host, places, lines } of passages) {
    for (const { id, base } of places) {
      if (base === null || textOf(host.result).includes(base)) continue;
      const joined = lines.flat().find(({ text }) => text !== base && text.includes(base));
      if (joined === undefined || !isLostOnBothSides(base, alignment, effort)) continue;
      const line = { id: derivedId('crossed', id), text: base, stamp: alignment.stamp, edit: null };
      host.result = joined.text.startsWith(base) ? [line, ...host.result] : [...host.result, line];
      host.finding ??= 'doubt';
    }
  }
}

/** Returns true if both sides have the text, and if the result lacks all its words compared with each of them. */
function isLostOnBothSides(text: string, { notes, places }: AlignedLines, effort: Effort): boolean {
  const words = WordBag.of(text);
  if (words.size < fewestWords || !effort.spend(notes[0].text.length + notes[1].text.length)) return false;
  const wholeTexts = notes.map((note) => note.text.toString());
  if (!wholeTexts.every((whole) => whole.includes(text))) return false;
  const result = textOf(places.flatMap((place) => [...place.result, ...place.appended]));
  if (result.includes(text)) return false;
  const kept = WordBag.of(result);
  return wholeTexts.every((whole) => WordBag.of(whole).without(kept).shared(words) === words.size);
}
