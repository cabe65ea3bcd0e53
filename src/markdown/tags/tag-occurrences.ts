/** Locates the tags in a note, ignoring code, formulas and URLs. */
import type { SyntaxNode } from '@lezer/common';
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { tagKey } from '../../notes/text/tags-and-links.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { tagPropertiesOf } from '../grammar/front-matter.ts';
import { parserSkipping } from '../grammar/note-parser.ts';
import type { PropertyValue } from '../grammar/properties.ts';
import { isTagName } from '../grammar/tag-spelling.ts';
import { hasBareWords, namesInList } from '../grammar/tag-values.ts';
import { isTag, ParsedNote } from '../parsed-note.ts';

export interface TagOccurrence {
  /** The name as written, without the `#`. */
  readonly name: string;
  readonly isProperty: boolean;
  /**
   * The name's source range, which excludes the `#` and may contain comment marks. Null if the name is escaped or
   * folded in YAML.
   */
  readonly range: TextRange | null;
}

/** A quick pre-check that avoids parsing the many paragraphs without tags. */
export const mayHaveTags = (text: string): boolean => text.includes('#') && /#[^\s#]/.test(text);
const parser = parserSkipping((text) => !mayHaveTags(text));

/** Returns the tags in document order. Yields after each block. */
export function* findTagOccurrences(text: string): Generator<void, TagOccurrence[]> {
  const inText = mayHaveTags(text) ? yield* textTags(yield* ParsedNote.inSteps(text, parser)) : [];
  return [...propertyTags(text), ...inText];
}

/** Returns the tags that begin `within` a part of the note. Yields after each tag, because a note can have 300,000. */
export function* textTags(
  note: ParsedNote,
  within: TextRange = { from: 0, to: note.tree.length },
): Generator<void, TagOccurrence[]> {
  const nodes: SyntaxNode[] = [];
  note.tree.iterate({
    ...within,
    enter(each) {
      if (each.name === 'NoteTag' && each.from >= within.from && each.from < within.to) nodes.push(each.node);
    },
  });
  const tags: TagOccurrence[] = [];
  for (const node of nodes) {
    const range = { from: node.from + 1, to: node.to };
    if (isTag(node)) tags.push({ name: withoutCriticMarks(note.textOf(range)), isProperty: false, range });
    yield;
  }
  return tags;
}

/** Reads `tags: a, b`, `tags: a b` and every kind of YAML list in the properties `tags` and `tag`. Spaces within a tag become hyphens. */
export function propertyTags(text: string): TagOccurrence[] {
  const { source, properties } = tagPropertiesOf(text);
  return properties.flatMap((property) => {
    const isSplitAtSpaces = hasBareWords(property, source);
    return property.values.flatMap((value) => tagsIn(value, source, isSplitAtSpaces));
  });
}

function tagsIn(
  { text, from: start, to: valueEnd }: PropertyValue,
  source: string,
  isSplitAtSpaces: boolean,
): TagOccurrence[] {
  // YAML treats `#travel` as a comment.
  const names = text || (/^#\S.*/.exec(source.slice(start))?.[0] ?? '');
  const end = Math.max(valueEnd, start + names.length);
  const tags: TagOccurrence[] = [];
  let position = start;
  for (const written of namesInList(names, isSplitAtSpaces)) {
    const from = source.indexOf(written, position);
    const range = from === -1 || from + written.length > end ? null : { from, to: from + written.length };
    position = range?.to ?? position;
    const name = written.replace(/\s+/g, '-');
    if (isTagName(tagKey(name))) tags.push({ name, isProperty: true, range });
  }
  return tags;
}
