/** Finds the places where a Markdown file refers to other files. */
import type { SyntaxNode } from '@lezer/common';
import { isScalar } from 'yaml';
import { frontMatterOf } from '../../../notes/markdown/grammar/front-matter.ts';
import { isInTable } from '../../../notes/markdown/hidden-marks.ts';
import { addressNodeOf, linkTextOf, ParsedNote, type SourceRange } from '../../../notes/markdown/parsed-note.ts';
import { decodedAddress } from '../../../notes/markdown/places.ts';

export interface FileReference extends SourceRange {
  /**
   * - `wiki`: `[[target#heading|label]]`
   * - `inline`: `[label](target#heading)`
   * - `html`: `<img src="target">`, which Joplin writes for a resized image
   * - `definition`: `[label]: target`
   * - `block`: `((uuid))`, a block of Logseq
   * - `property`: `cover: target.png` in front matter
   */
  readonly syntax: 'wiki' | 'inline' | 'html' | 'definition' | 'block' | 'property';
  /** True for `![…]` and `<img>`. */
  readonly isEmbedded: boolean;
  readonly place: 'text' | 'table' | 'front matter';
  /** The target as written. */
  readonly address: string;
  /** The decoded path in the address. */
  readonly path: string;
  readonly heading: string | null;
  /** Includes the size of an image, as in `plan|300`. */
  readonly label: string;
}

export const imageEnding = /\.(?:png|jpe?g|gif|webp|svg|bmp|tiff?|heic|avif)$/i;

/** Returns the references in the order of the text, without overlaps. Skips code, web addresses and links within the file. */
export function referencesIn(text: string, note = ParsedNote.of(text)): FileReference[] {
  const found = [...propertyReferences(text), ...blockReferences(text, note)];
  note.tree.iterate({
    enter({ node }) {
      const target = targetOf(node, note);
      if (target === null || target.path === '') return true;
      const isEmbedded = /^[!<]/.test(text.charAt(node.from));
      const place = node.parent?.name === 'FrontMatter' ? 'front matter' : isInTable(node) ? 'table' : 'text';
      found.push({ from: node.from, to: node.to, isEmbedded, place, ...target });
      return true;
    },
  });
  // A link around an image stays as it is, so that the image can be converted.
  return found.sort((a, b) => a.from - b.from).filter(({ to }, index) => to <= (found[index + 1]?.from ?? to));
}

type ReferenceTarget = Omit<FileReference, 'from' | 'to' | 'isEmbedded' | 'place'> & { readonly to?: number };

function targetOf(node: SyntaxNode, note: ParsedNote): ReferenceTarget | null {
  const label = (): string => note.slice(linkTextOf(node).from, node.getChildren('LinkMark')[1]?.from ?? node.from);
  switch (node.name) {
    case 'NoteLink': {
      const { title = '', heading = null, label: shown = null } = note.noteLinkOf(node) ?? {};
      return { syntax: 'wiki', address: title, path: title.trim(), heading, label: shown ?? '' };
    }
    case 'Link':
    case 'Image':
    case 'LinkReference': {
      const url = addressNodeOf(node);
      if (url === null) return null;
      const [written, meant] = [note.textOf(url), note.destinationOf(node)?.address];
      return node.name === 'LinkReference'
        ? fileAt('definition', written, '', meant)
        : fileAt('inline', written, label(), meant);
    }
    case 'Reference':
    case 'ImageReference': {
      // Some apps leave spaces in an address. Such a link works after the import.
      const [rest, address] =
        /^\(((?:[^()"\n]|\([^()\n]*\))+(?:\.\w+|\]\]))\)/.exec(note.slice(node.to, node.to + 2_000)) ?? [];
      const target = address === undefined ? null : fileAt('inline', address.trim(), label());
      return target === null ? null : { ...target, to: node.to + (rest?.length ?? 0) };
    }
    case 'HTMLTag': {
      const tag = note.textOf(node);
      const attribute = (name: string): string => new RegExp(`\\s${name}=(["'])(.*?)\\1`).exec(tag)?.[2] ?? '';
      const size = /^\d{1,4}$/.test(attribute('width')) ? `|${attribute('width')}` : '';
      return /^<img\s/i.test(tag) ? fileAt('html', attribute('src').trim(), attribute('alt') + size) : null;
    }
    default:
      return null;
  }
}

function fileAt(
  syntax: ReferenceTarget['syntax'],
  address: string,
  label: string,
  meant = address,
): ReferenceTarget | null {
  // Logseq writes `[label]([[Page]])`.
  const [path = '', heading = ''] = meant.replace(/^\[\[(.+)\]\]$/, '$1').split('#');
  if (
    !meant.startsWith('[[') &&
    /^(?!file:|bear:\/\/x-callback-url\/open-note)(?:[a-z][a-z\d+.-]+:|\/\/|www\.)/i.test(path)
  )
    return null;
  return {
    syntax,
    address,
    path: decodedAddress(path),
    heading: heading === '' ? null : decodedAddress(heading),
    label,
  };
}

function blockReferences(text: string, note: ParsedNote): FileReference[] {
  return [...text.matchAll(/\(\([0-9a-f-]{36}\)\)/g)].flatMap(({ 0: path, index: from }) => {
    const node = note.tree.resolveInner(from, 1);
    if (!/^(?:Paragraph|Task|ATXHeading\d)$/.test(node.name)) return [];
    const target = { syntax: 'block', address: path, path, heading: null, label: '' } as const;
    return { ...target, from, to: from + path.length, isEmbedded: false, place: 'text' as const };
  });
}

function propertyReferences(text: string): FileReference[] {
  return (frontMatterOf(text)?.properties.items ?? []).flatMap(({ value }) => {
    if (!isScalar(value) || !value.range || !imageEnding.test(String(value.value))) return [];
    const target = fileAt('property', String(value.value), '');
    const [from, to] = value.range;
    return target === null ? [] : { ...target, from, to, isEmbedded: true, place: 'front matter' as const };
  });
}
