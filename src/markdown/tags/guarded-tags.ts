/** Tags that an edit may neither add to a note nor remove from it. A nested tag counts as its parent. */
import { ChangeSet, type Text } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { splicesOf } from '../../text/allowed-part.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { frontMatterOf } from '../grammar/front-matter.ts';
import { isWithin } from './tag-names.ts';
import { findTagOccurrences, type TagOccurrence } from './tag-occurrences.ts';

/** A range that an edit must leave alone, and the separator that it needs next to other text. */
interface KeptRange extends TextRange {
  readonly separator: ' ' | '\n';
}

/** Filters `guarded` down to the tags that occur in the text. */
export function* guardedTagsOf(text: Text, guarded: readonly string[]): Generator<void, string[]> {
  const written = yield* findTagOccurrences(text.toString());
  return guarded.filter((tag) => written.some(({ name }) => isWithin(name, tag)));
}

/**
 * Corrects the common ways in which an edit changes guarded tags, while keeping what the user typed. With `work`
 * guarded:
 *
 *     before        edited          result
 *     a #wor        a #work         a work
 *     a #work       a #workx        a #work x
 *     a #work b     new             #work new
 *
 * There are other ways, such as opening a code fence above the tag, so callers must check the result.
 */
export function* preserveGuardedTags(
  before: Text,
  changes: ChangeSet,
  guarded: readonly string[],
): Generator<void, ChangeSet> {
  const source = before.toString();
  const written = yield* findTagOccurrences(source);
  const had = guarded.filter((tag) => written.some(({ name }) => isWithin(name, tag)));
  const remaining = yield* guardedTagsOf(changes.apply(before), had);
  const lost = had.filter((tag) => !remaining.includes(tag));
  const ranges = lost.flatMap((tag) => keptRangeOf(source, written, tag) ?? []);
  const spared = ranges.reduce((rest, range) => sparing(before, rest, range), changes);
  const absent = guarded.filter((tag) => !had.includes(tag));
  return spared.compose(yield* removalOfNewTags(spared, spared.apply(before), absent));
}

function keptRangeOf(source: string, written: readonly TagOccurrence[], tag: string): KeptRange | null {
  const first = written.find(({ name }) => isWithin(name, tag));
  if (first?.isProperty === true) return { from: 0, to: frontMatterOf(source)?.source.length ?? 0, separator: '\n' };
  const range = first?.range ?? null;
  return range === null ? null : { from: range.from - '#'.length, to: range.to, separator: ' ' };
}

/** Drops the changes inside a range. Text that replaces an overlapping selection is moved after it. */
function sparing(before: Text, changes: ChangeSet, { from, to, separator }: KeptRange): ChangeSet {
  const isFrontMatter = separator === '\n';
  const outside = splicesOf(changes).flatMap((splice): Splice[] => {
    // Front matter counts only at the very start.
    if ((splice.to <= from && !isFrontMatter) || splice.from >= to) return [splice];
    // Characters typed inside a tag or property would be meaningless anywhere else.
    if (splice.from > from && splice.to < to) return [];
    const inFront = { from: Math.min(splice.from, from), to: from, insert: '' };
    return [inFront, { from: to, to: Math.max(splice.to, to), insert: splice.insert }];
  });
  const spared = ChangeSet.of(outside, before.length);
  const text = spared.apply(before);
  const start = spared.mapPos(from, 1);
  const end = spared.mapPos(to, -1);
  const isApart = (neighbour: string): boolean => ['', '\n', separator].includes(neighbour);
  const separators = [
    isApart(text.sliceString(Math.max(0, start - 1), start)) ? [] : { from: start, insert: separator },
    isApart(text.sliceString(end, end + 1)) ? [] : { from: end, insert: separator },
  ];
  return spared.compose(ChangeSet.of(separators, text.length));
}

/** Removes the `#` from each of these tags that `changes` typed into. In a property, removes the whole name. */
function* removalOfNewTags(changes: ChangeSet, text: Text, tags: readonly string[]): Generator<void, ChangeSet> {
  const isTyped = new Uint8Array(text.length);
  changes.desc.iterChangedRanges((_fromA, _toA, from, to) => isTyped.fill(1, from, to));
  const removals = (yield* findTagOccurrences(text.toString())).flatMap(({ name, isProperty, range }) => {
    if (range === null || !tags.some((tag) => isWithin(name, tag))) return [];
    if (!isTyped.subarray(range.from - 1, range.to).includes(1)) return [];
    return isProperty ? range : { from: range.from - 1, to: range.from };
  });
  return ChangeSet.of(removals, text.length);
}
