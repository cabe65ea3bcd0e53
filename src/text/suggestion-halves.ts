/**
 * A move is stored as a deletion and an insertion, and a footnote as a reference and a definition. Deciding only one
 * half would lose or repeat text, so this finds the suggestions that belong together.
 */
import { hasWords, wordsOf } from './tokens.ts';

/** What one suggestion does. */
export interface Half {
  readonly author: string;
  readonly removed: string;
  readonly added: string;
}

/** Returns each item's group, which includes the item itself. Only items of the same author belong together. */
export function groupHalves<Item>(items: readonly Item[], halfOf: (item: Item) => Half): Map<Item, readonly Item[]> {
  const groups = new Map(items.map((item) => [item, [item]]));
  const halves = items.map((item) => ({ item, ...halfOf(item) }));
  for (const [a, b] of [...moves(halves), ...footnotes(halves)]) {
    const [kept = [], joining = []] = [groups.get(a), groups.get(b)].sort((x = [], y = []) => y.length - x.length);
    if (kept === joining) continue;
    for (const item of joining) {
      kept.push(item);
      groups.set(item, kept);
    }
  }
  return groups;
}

type ItemHalf<Item> = Half & { readonly item: Item };

/** A phrase that an item adds. `size` is its number of word pairs. */
interface Target<Item> {
  readonly item: Item;
  readonly size: number;
}

/** A pair of words that more phrases than this share says nothing about a move. This also bounds the work. */
const maxSharing = 16;

/** Text counts as moved even if its author has also changed some of its words or sentences. */
function* moves<Item>(halves: readonly ItemHalf<Item>[]): Generator<[Item, Item]> {
  const targets = new Map<string, Target<Item>[]>();
  for (const { item, author, added } of halves)
    for (const pairs of phrasesOf(added, added.includes('\n'))) {
      const target = { item, size: pairs.length };
      for (const key of pairs.map((pair) => `${author} ${pair}`)) {
        const sharing = targets.get(key) ?? [];
        if (sharing.length < maxSharing) targets.set(key, [...sharing, target]);
      }
    }
  if (targets.size === 0) return;
  for (const { item, author, removed, added } of halves)
    for (const pairs of phrasesOf(removed, !hasWords(added))) {
      const shared = new Map<Target<Item>, number>();
      for (const target of pairs.flatMap((pair) => targets.get(`${author} ${pair}`) ?? []))
        shared.set(target, (shared.get(target) ?? 0) + 1);
      for (const [target, count] of shared)
        if (count * 2 > Math.max(pairs.length, target.size)) yield [item, target.item];
    }
}

/**
 * Returns the text and each of its sentences as pairs of adjacent words. The last word is paired with the first, because
 * a diff may start a deletion one word late.
 *
 * @param mayBeShort whether one or two words count, as they do for a list item. Elsewhere, they often recur by chance.
 */
function phrasesOf(text: string, mayBeShort: boolean): string[][] {
  const withoutMarkers = text.replace(/^[ >]*(?:\d+[.)] |[*+-] \[[ xX]\] )/gm, '');
  const isLong = (words: readonly string[]): boolean => words.length >= 3 && words.join('').length >= 6;
  const whole = wordsOf(withoutMarkers);
  if (!isLong(whole) && !mayBeShort) return [];
  const sentences = withoutMarkers.split(/[.!?]\s|[。！？\n]/).map(wordsOf);
  return [whole, ...sentences.filter((words) => isLong(words) && words.length < whole.length)].map((words) => [
    ...new Set(words.map((word, i) => `${words.at(i - 1)} ${word}`.toLowerCase())),
  ]);
}

/** Pairs each definition with the references that are added, or removed, along with it. */
function* footnotes<Item>(halves: readonly ItemHalf<Item>[]): Generator<[Item, Item]> {
  const labelsIn = (text: string): string[] => text.match(/\[\^[^[\]\s]+\]:?/g) ?? [];
  for (const [side, other] of [
    ['added', 'removed'],
    ['removed', 'added'],
  ] as const) {
    const uses = halves.flatMap((half) => {
      const unchanged = new Set(labelsIn(half[other]));
      return labelsIn(half[side]).flatMap((label) =>
        unchanged.has(label) ? [] : { item: half.item, key: `${half.author} ${label}` },
      );
    });
    const items = new Map(uses.map(({ key, item }) => [key, item]));
    for (const { key, item } of uses) {
      const definition = items.get(`${key}:`);
      if (definition !== undefined) yield [item, definition];
    }
  }
}
