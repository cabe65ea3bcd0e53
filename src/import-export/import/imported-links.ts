/** Rewrites an imported file's references so that they work in a note. `written` is always the reference's source text. */
import { posix } from 'node:path';
import { attachmentAddress, attachmentMarkdown, fileMarkdown, isImageName } from '../../api/attachments/attachments.ts';
import { ParsedNote } from '../../markdown/parsed-note.ts';
import { VisibleText } from '../../markdown/visible-text.ts';
import { titleInLink, titleKey } from '../../notes/text/tags-and-links.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { FileReference } from '../shared/references.ts';

export interface LinkedNote {
  readonly title: string;
  /** The link text to use if the original link has none of its own. */
  readonly label?: string | undefined;
  readonly heading?: string;
}

export function linkToNote(reference: FileReference, written: string, note: LinkedNote): string {
  const { syntax, address, place, isEmbedded } = reference;
  const { title } = note;
  // A link definition cannot point to a note, so the links that use it are inlined instead.
  if (syntax === 'definition') return reference.isUsed === true ? '' : written;
  if (syntax === 'wiki' && titleKey(address) === titleKey(title)) return written;
  if (syntax === 'wiki' && note.label === undefined && note.heading === undefined)
    return written.replace(`[[${address}`, () => `[[${titleInLink(title)}`);
  const heading = reference.heading ?? note.heading;
  const label = (syntax === 'wiki' ? reference.label : wordsOf(reference)) || (note.label ?? '');
  const section = heading === undefined ? '' : `#${titleInLink(heading)}`;
  const shown = label === '' || label === title ? '' : `${place === 'table' ? '\\|' : '|'}${titleInLink(label)}`;
  return `${syntax === 'wiki' && isEmbedded ? '!' : ''}[[${titleInLink(title)}${section}${shown}]]`;
}

export function linkToAttachment(reference: FileReference, written: string, name: string): string {
  const { syntax, address, path, place } = reference;
  if (place === 'front matter') return attachmentAddress(name);
  // Only the definition needs the new address.
  if (syntax === 'reference' && reference.content === undefined) return written;
  if (reference.content !== undefined || (syntax === 'html' && !reference.isEmbedded))
    return fileMarkdown(name, wordsOf(reference) || posix.basename(path));
  // In Obsidian, the label of an image may end with its size.
  const [ending = '', size] = /(?:^|\\?\|) *(\d{1,4}(?:x\d{1,4})?)$/.exec(reference.label) ?? [];
  const label = reference.label.slice(0, reference.label.length - ending.length);
  const isImage = isImageName(name);
  const hasOwnSyntax = syntax === 'wiki' || syntax === 'html';
  // The new address no longer shows the file name, so use that as the default label.
  if (!isImage && (hasOwnSyntax || (syntax === 'inline' && reference.label.trim() === '')))
    return fileMarkdown(name, (reference.isEmbedded ? label : reference.label).trim() || posix.basename(path));
  if (hasOwnSyntax) {
    const image = attachmentMarkdown(name, label || posix.parse(path).name);
    return size === undefined ? image : image.replace('](', `${place === 'table' ? '\\|' : '|'}${size}](`);
  }
  const start = written.indexOf(
    address,
    syntax === 'inline' ? written.indexOf('](', reference.label.length) : written.indexOf(']:'),
  );
  return written.slice(0, start) + attachmentAddress(name) + written.slice(start + address.length);
}

/** Returns a link's label as plain text, or '' if the label is kept next to the link instead. */
function wordsOf({ label, content }: FileReference): string {
  return content === undefined ? toPlainLabel(label) : '';
}

/** Converts a label to a single line of plain text, which is all that a `[[link]]` can contain. */
export function toPlainLabel(label: string): string {
  const line = label.replace(/\n[\s>]*/g, ' ');
  if (!/[\\*_~=`<[&$]/.test(line)) return line;
  // The `a` stops the line from being parsed as a list or heading.
  return new VisibleText(ParsedNote.of(`a ${line}`), undefined, ['HTMLTag']).text
    .slice('a '.length)
    .replace(/<\/\w+>/g, '');
}

interface Replacement extends TextRange {
  readonly text: string;
}

/** A file's text with its references rewritten. */
export class ConvertedText {
  readonly #text: string;
  readonly #replacements: Replacement[] = [];

  constructor(text: string) {
    this.#text = text;
  }

  /**
   * Replaces a reference with `link`. Neither a `[[link]]` nor a file attachment can contain a picture, so any picture
   * in the label is kept and the link goes after it.
   */
  replace({ from, to, content, syntax }: FileReference, link: string): void {
    if (link === this.#text.slice(from, to)) return;
    const wasLine = link === '' && syntax === 'definition' && /^\n?$/.test(this.#text.charAt(from - 1));
    if (content === undefined) this.#replacements.push({ from, to: wasLine ? to + 1 : to, text: link });
    else this.#replacements.push({ from, to: content.from, text: '' }, { from: content.to, to, text: ` ${link}` });
  }

  toString(): string {
    let result = '';
    let end = 0;
    for (const { from, to, text } of this.#replacements.sort((a, b) => a.from - b.from)) {
      // If links overlap, as in `<a href="a.md">[b</a>](b.md)`, only the first is converted.
      if (from < end) continue;
      result += this.#text.slice(end, from) + text;
      end = to;
    }
    return result + this.#text.slice(end);
  }
}
