/** The link targets within a note: headings, blocks with an `^id`, and footnotes. */
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../notes/text/text-range.ts';
import { headingNodes, isOneOf } from './node-kinds.ts';
import type { ParsedNote } from './parsed-note.ts';
import { VisibleText } from './visible-text.ts';

export interface LinkAnchor extends TextRange {
  /** A heading's text, `^id` or `[^label]`. */
  readonly name: string;
  /** The URL fragment, unique within the note. Headings use the same slugs as GitHub. */
  readonly anchor: string;
}

/** Returns the link targets in document order. Each starts where its node does. */
export function linkAnchorsOf(note: ParsedNote): LinkAnchor[] {
  const places: LinkAnchor[] = [];
  const uses = new Map<string, number>();
  const add = ({ from, to }: TextRange, name: string, wanted: string): void => {
    const count = uses.get(wanted) ?? 0;
    uses.set(wanted, count + 1);
    places.push({ from, to, name, anchor: count === 0 ? wanted : `${wanted}-${count}` });
  };
  note.tree.iterate({
    enter({ name, from, to, node }) {
      if (isOneOf(name, headingNodes)) {
        const words = new VisibleText(note, node, ['Comment', 'BlockId']).text.trim();
        add(node, words, slugOf(words));
      } else if (name === 'BlockId') add(blockOf(node), note.slice(from, to), `block-${note.slice(from + 1, to)}`);
      else if (name === 'FootnoteLabel')
        add(node.parent ?? node, note.slice(from, to - 1), `footnote-${slugOf(note.slice(from, to))}`);
    },
  });
  return places;
}

/**
 * Resolves a link's fragment (the part after `#`). Obsidian drops some punctuation from headings and writes
 * `Chapter#Section`, whereas GitHub writes `day-2-boats`.
 */
export function findLinkAnchor(places: readonly LinkAnchor[], wanted: string): LinkAnchor | undefined {
  const index = indexes.get(places) ?? indexOf(places);
  indexes.set(places, index);
  const key = plainKey(wanted);
  const [exact] = index.get(`name ${key}`) ?? index.get(`anchor ${key}`) ?? [];
  if (exact !== undefined) return exact;
  const alike = (name: string): readonly LinkAnchor[] =>
    lettersOf(name) === '' ? [] : (index.get(`letters ${lettersOf(name)}`) ?? []);
  let found: LinkAnchor | undefined;
  for (const name of key.split('#')) {
    const start = found?.from ?? -1;
    found = alike(name).find(({ from }) => from > start);
  }
  return found ?? alike(key)[0];
}

/** A cached lookup table for each list of targets, because an export resolves every link. */
const indexes = new WeakMap<readonly LinkAnchor[], ReadonlyMap<string, readonly LinkAnchor[]>>();

function indexOf(places: readonly LinkAnchor[]): Map<string, LinkAnchor[]> {
  const index = new Map<string, LinkAnchor[]>();
  for (const place of places) {
    const name = plainKey(place.name);
    for (const key of [`name ${name}`, `anchor ${place.anchor}`, `letters ${lettersOf(name)}`]) {
      const known = index.get(key);
      if (known === undefined) index.set(key, [place]);
      else known.push(place);
    }
  }
  return index;
}

export function decodeUrl(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // Obsidian only encodes spaces, so a percent sign may be literal.
    return text.replaceAll('%20', ' ');
  }
}

const plainKey = (text: string): string => text.normalize('NFKC').trim().toLowerCase();
const lettersOf = (text: string): string => text.replace(/[^\p{L}\p{M}\p{N}]/gu, '');
export const slugOf = (text: string): string =>
  plainKey(text)
    .replace(/[^\p{L}\p{M}\p{N}\s_-]/gu, '')
    .replace(/\s/g, '-') || 'section';

/**
 * Returns the block that an `^id` refers to. An ID in a paragraph of its own refers to the block above, such as a
 * table.
 */
function blockOf(id: SyntaxNode): TextRange {
  let block = id;
  while (!block.type.is('Block') && block.parent !== null) block = block.parent;
  if (block.from < id.from) return block;
  // The block above may be in the section above.
  const cursor = block.cursor();
  while (cursor.prev(false)) if (cursor.type.is('Block') && cursor.to <= block.from) return cursor.node;
  return block;
}
