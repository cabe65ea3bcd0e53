/** The tags of a note and its links to other notes. */
import { runToCompletion } from '../notes/text/run-to-completion.ts';
import { tagKey, type NoteLink } from '../notes/text/tags-and-links.ts';
import { SelectiveParser } from './selective-parser.ts';
import { positionedTags } from './tags/lines-of-tags.ts';
import { mayHaveTags, propertyTags, textTags, type TagOccurrence } from './tags/tag-occurrences.ts';

export interface TagsAndLinks {
  /** The distinct tags, normalised by `tagKey`. Includes those in front matter. */
  readonly tags: readonly string[];
  /** The distinct spellings of these tags. */
  readonly tagNames: readonly string[];
  /** The `tags` that look like `#1a1a1a` and appear only in running text. Absent if there are none. */
  readonly colours?: readonly string[];
  /** In document order. Includes embeds (`![[…]]`), without the exclamation mark. */
  readonly links: readonly NoteLink[];
}

const mayHaveAny = (text: string): boolean => text.includes('[[') || mayHaveTags(text);
const parser = new SelectiveParser(mayHaveAny);

export function tagsAndLinksOf(text: string): TagsAndLinks {
  return runToCompletion(findTagsAndLinksIncrementally(text));
}

export function* findTagsAndLinksIncrementally(text: string): Generator<void, TagsAndLinks> {
  const properties = propertyTags(text);
  if (!mayHaveAny(text)) return contents(text, properties, []);
  const note = yield* parser.parse(text);
  const links: NoteLink[] = [];
  note.tree.iterate({
    enter(node) {
      const link = node.name === 'NoteLink' ? note.noteLinkOf(node) : null;
      if (link !== null) links.push(link);
    },
  });
  return contents(text, [...properties, ...(yield* textTags(note))], links);
}

function contents(text: string, written: readonly TagOccurrence[], links: readonly NoteLink[]): TagsAndLinks {
  const tagNames = [...new Set(written.map(({ name }) => name))];
  const colours = tagNames.some(looksLikeColour) ? coloursAmong(text, written) : [];
  return { tags: [...new Set(tagNames.map(tagKey))], tagNames, links, ...(colours.length > 0 && { colours }) };
}

/** Whether a tag looks like a hex colour. It must contain a digit, because `#facade` is a word. */
const looksLikeColour = (name: string): boolean => /^(?=.*\d)(?:[\da-f]{6}|[\da-f]{8})$/i.test(name);

function coloursAmong(text: string, written: readonly TagOccurrence[]): string[] {
  const tags = positionedTags(text, written).filter(({ name }) => looksLikeColour(name));
  const meant = new Set(tags.filter(({ isWord }) => !isWord).map(({ name }) => tagKey(name)));
  return [...new Set(tags.map(({ name }) => tagKey(name)))].filter((key) => !meant.has(key));
}
