/** The tags of a note and its links to other notes. */
import type { SyntaxNode } from '@lezer/common';
import { runToCompletion } from '../notes/text/run-to-completion.ts';
import { tagKey, type NoteLink } from '../notes/text/tags-and-links.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { noteAtAddress } from './addresses.ts';
import { urlNodeOf, type ParsedNote } from './parsed-note.ts';
import { SelectiveParser } from './selective-parser.ts';
import { positionedTags } from './tags/lines-of-tags.ts';
import { mayHaveTags, propertyTags, textTags, type TagOccurrence } from './tags/tag-occurrences.ts';

/** A `[[link]]`, or a Markdown link or link definition whose address names a note. */
export interface WrittenLink extends NoteLink {
  /** Absent for a `[[link]]`. `text` is the address without its escapes. */
  readonly address?: TextRange & { readonly text: string };
}

export interface TagsAndLinks {
  /** The distinct tags, normalised by `tagKey`. Includes those in front matter. */
  readonly tags: readonly string[];
  /** The distinct spellings of these tags. */
  readonly tagNames: readonly string[];
  /** The `tags` that look like `#1a1a1a` and appear only in running text. Absent if there are none. */
  readonly colours?: readonly string[];
  /** In document order. Includes embeds (`![[…]]`), without the exclamation mark. */
  readonly links: readonly WrittenLink[];
}

export const mayHaveNoteLinks = (text: string): boolean =>
  /\[\[|\][(:](?! ?<?(?:https?:\/\/|attachments\/|#))/.test(text);

const mayHaveAny = (text: string): boolean => mayHaveNoteLinks(text) || mayHaveTags(text);
const parser = new SelectiveParser(mayHaveAny);

export function tagsAndLinksOf(text: string): TagsAndLinks {
  return runToCompletion(findTagsAndLinksIncrementally(text));
}

export function* findTagsAndLinksIncrementally(text: string): Generator<void, TagsAndLinks> {
  const properties = propertyTags(text);
  if (!mayHaveAny(text)) return contents(text, properties, []);
  const note = yield* parser.parse(text);
  return contents(text, [...properties, ...(yield* textTags(note))], linksIn(note));
}

/** See `TagsAndLinks.links`. */
export function linksIn(note: ParsedNote): WrittenLink[] {
  const links: WrittenLink[] = [];
  note.tree.iterate({
    enter(node) {
      const isMarkdown = node.name === 'Link' || node.name === 'Image' || node.name === 'LinkReference';
      const link = isMarkdown
        ? markdownLinkOf(node.node, note)
        : node.name === 'NoteLink'
          ? note.noteLinkOf(node)
          : null;
      if (link !== null) links.push(link);
    },
  });
  return links;
}

function markdownLinkOf(node: SyntaxNode, note: ParsedNote): WrittenLink | null {
  const text = note.destinationOf(node)?.address ?? '';
  const place = noteAtAddress(text);
  const url = place === null || place.title === '' ? null : urlNodeOf(node);
  if (place === null || url === null) return null;
  return { from: node.from, to: node.to, ...place, label: null, address: { from: url.from, to: url.to, text } };
}

function contents(text: string, written: readonly TagOccurrence[], links: readonly WrittenLink[]): TagsAndLinks {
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
