import { Text } from '@codemirror/state';
import { TreeFragment, type ChangedRange } from '@lezer/common';
import { tagKey } from '../../notes/text/tags-and-links.ts';
import { parserSkipping } from '../grammar/note-parser.ts';
import { defaultSectionSize } from '../grammar/sectioned-parser.ts';
import { ParsedNote } from '../parsed-note.ts';
import { hasTag } from './tag-names.ts';
import { mayHaveTags, propertyTags, textTags, type TagOccurrence } from './tag-occurrences.ts';

type TagKeys = readonly string[];

interface ReadText {
  readonly text: Text;
  readonly source: string;
  readonly fragments: readonly TreeFragment[];
  /** The tags of the front matter and of each section. */
  readonly keys: readonly TagKeys[];
}

/**
 * Reads a note's tags incrementally, reparsing only the sections that changed. Parsing a whole 100 kB note on every
 * keystroke took 40 ms.
 */
export class TagReader {
  readonly #parser;
  readonly #keysOfSections = new WeakMap<object, TagKeys>();
  #last: ReadText = { text: Text.empty, source: '', fragments: [], keys: [] };

  constructor(sectionSize = defaultSectionSize) {
    this.#parser = parserSkipping((text) => !mayHaveTags(text), sectionSize);
  }

  /** Filters `wanted` down to the tags that occur in the text. A nested tag counts as its parent. */
  *tagsAmong(text: Text, wanted: readonly string[]): Generator<void, string[]> {
    const read = text === this.#last.text ? this.#last : yield* this.#read(text, this.#last);
    this.#last = read;
    return wanted.filter((tag) => read.keys.some((keys) => hasTag(keys, tagKey(tag))));
  }

  *#read(text: Text, last: ReadText): Generator<void, ReadText> {
    const source = text.toString();
    if (source === last.source) return { ...last, text };
    const keys = [keysOf(propertyTags(source))];
    if (!mayHaveTags(source)) return { text, source, fragments: [], keys };
    const fragments = TreeFragment.applyChanges(last.fragments, [changedRange(last.source, source)]);
    const note = yield* ParsedNote.inSteps(source, this.#parser, fragments);
    for (const [index, section] of note.tree.children.entries()) {
      const from = note.tree.positions[index] ?? 0;
      const known =
        this.#keysOfSections.get(section) ?? keysOf(yield* textTags(note, { from, to: from + section.length }));
      this.#keysOfSections.set(section, known);
      keys.push(known);
    }
    return { text, source, fragments: TreeFragment.addTree(note.tree), keys };
  }
}

function keysOf(tags: readonly TagOccurrence[]): TagKeys {
  return Array.from(new Set(tags.map(({ name }) => name)), tagKey);
}

function changedRange(before: string, after: string): ChangedRange {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  let end = 0;
  while (start < shorter && before.charCodeAt(start) === after.charCodeAt(start)) start += 1;
  while (
    start + end < shorter &&
    before.charCodeAt(before.length - end - 1) === after.charCodeAt(after.length - end - 1)
  )
    end += 1;
  return { fromA: start, toA: before.length - end, fromB: start, toB: after.length - end };
}
