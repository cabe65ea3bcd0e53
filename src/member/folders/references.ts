/** Finds the places where a Markdown file refers to other files. */
import { frontMatterLength, linesOutsideCode, noteLinkAt } from '../../notes/text/tags-and-links.ts';

export interface FileReference {
  readonly from: number;
  readonly to: number;
  /**
   * - `wiki`: `[[target#heading|label]]`
   * - `inline`: `[label](target#heading)`
   * - `html`: `<img src="target">`, which Joplin writes for a resized image
   * - `definition`: `[label]: target`
   */
  readonly syntax: 'wiki' | 'inline' | 'html' | 'definition';
  /** True for `![…]` and `<img>`. */
  readonly isEmbedded: boolean;
  readonly isInTable: boolean;
  /** The target as written. */
  readonly address: string;
  /** The decoded path in the address. */
  readonly path: string;
  readonly heading: string | null;
  readonly label: string;
}

const patterns = [
  String.raw`\\.`,
  '(?<!`)(?<ticks>`{1,9})(?!`).*?(?<!`)\\k<ticks>(?!`)',
  String.raw`!?(?<wiki>\[\[[^[\]]{1,600}\]\])`,
  // Notion does not escape parentheses in addresses, or brackets in labels.
  String.raw`!?\[(?!<img\s)(?<label>(?:[^[\]]|\[[^[\]]{0,200}\](?!\()){0,600})\]\((?<inline><[^<>]{1,2000}>|(?:[^()"]|\([^()]{0,600}\)){1,2000})(?: ?"[^"]{0,600}")?\)`,
  String.raw`^ {0,3}\[[^\]^]+\]: +(?<definition>\S+\.\w+)(?!\S)`,
  String.raw`(?<image><img\s[^<>]{1,4000}>)`,
];
const pattern = new RegExp(patterns.join('|'), 'g');

/** Yields the references in the order of the text. Skips front matter, code, web addresses and links within the file. */
export function* referencesIn(text: string): Generator<FileReference> {
  const bodyStart = frontMatterLength(text);
  for (const { line, from: lineStart } of linesOutsideCode(text)) {
    if (lineStart < bodyStart) continue;
    const isInTable = /^[\s>]*\|/.test(line);
    for (const { 0: found, index, groups = {} } of line.matchAll(pattern)) {
      if (/^[\\`]/.test(found)) continue;
      const target = targetOf(groups);
      if (target === null || target.path === '') continue;
      const from = lineStart + index;
      yield { ...target, from, to: from + found.length, isEmbedded: /^[!<]/.test(found), isInTable };
    }
  }
}

function targetOf(
  groups: Partial<Record<string, string>>,
): Omit<FileReference, 'from' | 'to' | 'isEmbedded' | 'isInTable'> | null {
  const { wiki = '', label, inline, definition, image = '' } = groups;
  const link = noteLinkAt(wiki, 0);
  if (link !== null) {
    const { title, heading } = link;
    return { syntax: 'wiki', address: title, path: title.trim(), heading, label: link.label ?? '' };
  }
  const address = (inline ?? definition ?? attribute(image, 'src')).trim();
  const [path = '', heading] = address.replace(/^<|>$/g, '').split('#');
  if (/^(?!file:)(?:[a-z][a-z\d+.-]+:|\/\/|www\.)/i.test(path)) return null;
  return {
    syntax: inline !== undefined ? 'inline' : definition !== undefined ? 'definition' : 'html',
    address,
    path: decoded(path),
    heading: heading === undefined || heading === '' ? null : decoded(heading),
    label: label ?? attribute(image, 'alt'),
  };
}

function attribute(element: string, name: string): string {
  return new RegExp(`\\s${name}=(["'])(.*?)\\1`).exec(element)?.[2] ?? '';
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // Obsidian encodes only spaces, so a percent sign may stand for itself.
    return text.replaceAll('%20', ' ');
  }
}
