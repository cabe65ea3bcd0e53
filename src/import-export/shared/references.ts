/** Finds the places where a Markdown file refers to other files. */
import type { SyntaxNode } from '@lezer/common';
import { decodeHTMLAttribute } from 'entities/decode';
import { hasScheme } from '../../markdown/addresses.ts';
import { frontMatterOf } from '../../markdown/grammar/front-matter.ts';
import { isInTable } from '../../markdown/hidden-marks.ts';
import { headingNodes, isOneOf } from '../../markdown/node-kinds.ts';
import { urlNodeOf, linkTextOf, ParsedNote } from '../../markdown/parsed-note.ts';
import { decodeUrl } from '../../markdown/places.ts';
import { SelectiveParser } from '../../markdown/selective-parser.ts';
import type { TextRange } from '../../notes/text/text-range.ts';

export interface FileReference extends TextRange {
  /**
   * - `wiki`: `[[target#heading|label]]`
   * - `inline`: `[label](target#heading)`
   * - `html`: `<img src="target">` (how Joplin writes resized images), `<a href="target">label</a>`, or a media element
   * - `reference`: `[label][name]`, with the target of its definition
   * - `definition`: `[label]: target`
   * - `block`: `((uuid))`, a Logseq block reference
   * - `property`: `cover: target.png` in front matter
   */
  readonly syntax: 'wiki' | 'inline' | 'html' | 'reference' | 'definition' | 'block' | 'property';
  /** True for `![…]`, `<img>` and media elements. */
  readonly isEmbedded: boolean;
  readonly place: 'text' | 'table' | 'front matter';
  /** The target as written. */
  readonly address: string;
  /** The decoded path in the address. */
  readonly path: string;
  readonly heading: string | null;
  /** Includes the size of an image, as in `plan|300`. */
  readonly label: string;
  /** The range of the label, if it contains a picture or another reference: `[![Cover](cover.png)](Offer.pdf)`. */
  readonly content?: TextRange;
  /** True for a definition that a link uses. */
  readonly isUsed?: boolean;
}

export const imageExtension = /\.(?:png|jpe?g|gif|webp|svg|bmp|tiff?|heic|avif)$/i;

/** Parses only the blocks that `fileReferencesIn` needs. Full parses took a tenth of an import's CPU time. */
export const referenceParser = new SelectiveParser((text) => /[[<]|\(\(/.test(text));

/**
 * Returns the references in document order, skipping code, complete URLs and links within the file. They can only nest
 * inside the outer one's `content`.
 */
export function fileReferencesIn(text: string, note = ParsedNote.of(text)): FileReference[] {
  const found = [...propertyReferences(text), ...blockReferences(text, note)];
  const usedDefinitions = new Set<number | undefined>();
  note.tree.iterate({
    enter({ node }) {
      const target = targetOf(node, note);
      if (target === null || target.path === '') return true;
      if (target.syntax === 'reference') usedDefinitions.add(note.definitionOf(node)?.from);
      const isEmbedded = /^(?:!|<(?!a\s))/i.test(text.slice(node.from, node.from + 3));
      const place = node.parent?.name === 'FrontMatter' ? 'front matter' : isInTable(node) ? 'table' : 'text';
      found.push({ from: node.from, to: node.to, isEmbedded, place, ...target });
      return true;
    },
  });
  found.sort((a, b) => a.from - b.from);
  return found.flatMap(({ content, ...reference }, index): FileReference | [] => {
    const next = found[index + 1];
    if (reference.syntax === 'definition') return { ...reference, isUsed: usedDefinitions.has(reference.from) };
    if (next === undefined || reference.to <= next.from) return reference;
    const isAround = content !== undefined && content.from <= next.from && next.to <= content.to;
    return isAround ? { ...reference, content } : [];
  });
}

/** Here, `content` is set for every label, whatever it contains. */
type ReferenceTarget = Omit<FileReference, 'from' | 'to' | 'isEmbedded' | 'place'> & { readonly to?: number };

function targetOf(node: SyntaxNode, note: ParsedNote): ReferenceTarget | null {
  switch (node.name) {
    case 'NoteLink': {
      const { title = '', heading = null, label: shown = null } = note.noteLinkOf(node) ?? {};
      return { syntax: 'wiki', address: title, path: title.trim(), heading, label: shown ?? '' };
    }
    case 'Link':
    case 'Image':
    case 'LinkReference': {
      const url = urlNodeOf(node);
      if (url === null) return null;
      const written = note.textOf(url);
      const meant = note.destinationOf(node)?.address;
      return node.name === 'LinkReference'
        ? fileAt('definition', written, '', meant)
        : withLabel(fileAt('inline', written, '', meant), node, note);
    }
    case 'Reference':
    case 'ImageReference':
      return withLabel(targetWithSpaces(node, note) ?? definedTarget(node, note), node, note);
    case 'HTMLTag':
      return targetOfTag(node, note);
    default:
      return null;
  }
}

function withLabel(target: ReferenceTarget | null, link: SyntaxNode, note: ParsedNote): ReferenceTarget | null {
  if (target === null) return null;
  const content = linkTextOf(link);
  return { ...target, content, label: note.slice(content.from, link.getChildren('LinkMark')[1]?.from ?? link.from) };
}

/** Some apps leave spaces in link targets unescaped. The import repairs those links. */
function targetWithSpaces({ to }: SyntaxNode, note: ParsedNote): ReferenceTarget | null {
  const [rest = '', address] = /^\(((?:[^()"\n]|\([^()\n]*\))+(?:\.\w+|\]\]))\)/.exec(note.slice(to, to + 2_000)) ?? [];
  const target = address === undefined ? null : fileAt('inline', address.trim(), '');
  return target === null ? null : { ...target, to: to + rest.length };
}

/** Cached because thousands of links can share one long address. */
const definedTargets = new WeakMap<object, ReferenceTarget | null>();

function definedTarget(link: SyntaxNode, note: ParsedNote): ReferenceTarget | null {
  const definition = note.definitionOf(link);
  if (definition === null) return null;
  if (!definedTargets.has(definition)) definedTargets.set(definition, fileAt('reference', definition.address, ''));
  return definedTargets.get(definition) ?? null;
}

function targetOfTag(node: SyntaxNode, note: ParsedNote): ReferenceTarget | null {
  const tag = note.textOf(node);
  const name = /^<(\w+)/.exec(tag)?.[1]?.toLowerCase() ?? '';
  const attribute = (key: string): string => {
    const [, double, single, bare] =
      new RegExp(String.raw`\s${key}\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))`, 'i').exec(tag) ?? [];
    return decodeHTMLAttribute(double ?? single ?? bare ?? '').trim();
  };
  if (name === 'img') {
    const size = /^\d{1,4}$/.test(attribute('width')) ? `|${attribute('width')}` : '';
    return fileAt('html', attribute('src'), attribute('alt') + size);
  }
  if (!/^(?:a|video|audio|source|embed|iframe|object)$/.test(name)) return null;
  const behind = note.slice(node.to, Math.min(node.parent?.to ?? node.to, node.to + 2_000));
  const [rest = '', label = ''] = new RegExp(`^((?:(?!<${name}\\s)[^])*?)</${name}>`, 'i').exec(behind) ?? [];
  if (name === 'a' && rest === '') return null;
  const target = fileAt('html', attribute('href') || attribute('src') || attribute('data'), name === 'a' ? label : '');
  // Text inside a media element is fallback content. It is kept, along with the closing tag.
  if (target === null || (name !== 'a' && label.trim() !== '')) return target;
  return { ...target, to: node.to + rest.length, content: { from: node.to, to: node.to + label.length } };
}

function fileAt(
  syntax: ReferenceTarget['syntax'],
  address: string,
  label: string,
  meant = address,
): ReferenceTarget | null {
  // Logseq writes `[label]([[Page]])`.
  const [path = '', heading = ''] = meant.replace(/^\[\[(.+)\]\]$/, '$1').split('#');
  if (!meant.startsWith('[[') && hasScheme(path) && !/^(?:file:|bear:\/\/x-callback-url\/open-note)/i.test(path))
    return null;
  return {
    syntax,
    address,
    path: decodeUrl(path),
    heading: heading === '' ? null : decodeUrl(heading),
    label,
  };
}

function blockReferences(text: string, note: ParsedNote): FileReference[] {
  return [...text.matchAll(/\(\([0-9a-f-]{36}\)\)/g)].flatMap(({ 0: path, index: from }) => {
    const node = note.tree.resolveInner(from, 1);
    if (!isOneOf(node.name, ['Paragraph', 'Task', ...headingNodes])) return [];
    const target = { syntax: 'block', address: path, path, heading: null, label: '' } as const;
    return { ...target, from, to: from + path.length, isEmbedded: false, place: 'text' as const };
  });
}

function propertyReferences(text: string): FileReference[] {
  const values = frontMatterOf(text)?.properties.flatMap((property) => (property.isList ? [] : property.values)) ?? [];
  return values.flatMap(({ text: address, from, to }) => {
    const target = imageExtension.test(address) ? fileAt('property', address, '') : null;
    return target === null ? [] : { ...target, from, to, isEmbedded: true, place: 'front matter' as const };
  });
}
