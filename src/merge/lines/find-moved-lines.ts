/**
 * Finds old lines among a side's new ones. `- [ ] Pay the farm` is matched first exactly, then by its words (`- [x] Pay
 * the **farm**`), and then with an added sentence (`- [ ] Pay the farm. Ask Eva.`). `- [ ] Pay the old farm` doesn't
 * match: it is merely similar, and may be about something else.
 */
import { newLine, textOn, type LinePlace } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isRow, hasBodyText } from '../words/line-syntax.ts';
import type { Side } from '../words/sides.ts';
import { sentencesOf, WordBag } from '../words/word-bag.ts';

interface OldText {
  readonly text: string;
}

/** Each new line is the destination of at most one old text. */
export function findMovedLines(
  oldTexts: readonly OldText[],
  order: readonly LinePlace[],
  side: Side,
  budget: DiffBudget,
): Map<OldText, LinePlace> {
  const found = new Map<OldText, LinePlace>();
  const free = new Set(order.filter((place) => hasBodyText(newLine(place, side)?.text ?? '')));
  const missing = (): OldText[] => (free.size === 0 ? [] : oldTexts.filter((old) => !found.has(old)));
  const pair = (old: OldText, place: LinePlace | undefined): void => {
    if (place !== undefined && free.delete(place)) found.set(old, place);
  };
  const pairEqual = (keyOf: (text: string) => string): void => {
    const byKey = Map.groupBy([...free].reverse(), (place) => keyOf(textOn(place, side)));
    for (const old of missing()) pair(old, byKey.get(keyOf(old.text))?.pop());
  };
  if (oldTexts.length === 0) return found;
  pairEqual((text) => text);
  pairEqual((text) => WordBag.of(text).words.join(' '));

  const sentences = [...free].flatMap((place) => sentencesOf(textOn(place, side)).map((key) => ({ key, place })));
  const bySentence = Map.groupBy(sentences, ({ key }) => key);
  for (const old of missing()) {
    const candidates = sentencesOf(old.text).flatMap((key) => bySentence.get(key) ?? []);
    if (!budget.spend(candidates.length * old.text.length)) break;
    const places = [...new Set(candidates.map(({ place }) => place))];
    const [only, ...more] = places.filter((place) => keepsAll(old.text, textOn(place, side)));
    if (more.length === 0) pair(old, only);
  }
  return found;
}

/** Whether `text` contains all the words of `old`. For a table row, every cell must be unchanged. */
function keepsAll(old: string, text: string): boolean {
  const cells = sentencesOf(text);
  if (isRow(old)) return sentencesOf(old).every((cell) => cells.includes(cell));
  return WordBag.of(old).without(WordBag.of(text)).size === 0;
}
