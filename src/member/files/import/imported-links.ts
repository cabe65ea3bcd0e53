/** Writes the references of an imported file so that they work in a note. `written` is the source of the reference. */
import { posix } from 'node:path';
import {
  attachmentAddress,
  attachmentMarkdown,
  fileMarkdown,
  isImageName,
} from '../../../api/attachments/attachments.ts';
import { titleInLink, titleKey } from '../../../notes/text/tags-and-links.ts';
import type { FileReference } from '../shared/references.ts';

export interface LinkedNote {
  readonly title: string;
  /** Used if the reference has none. */
  readonly label?: string | undefined;
  readonly heading?: string;
}

export function linkToNote(reference: FileReference, written: string, note: LinkedNote): string {
  const { syntax, address, place, isEmbedded } = reference;
  const { title } = note;
  if (syntax === 'definition' || (syntax === 'wiki' && titleKey(address) === titleKey(title))) return written;
  if (syntax === 'wiki' && note.label === undefined && note.heading === undefined)
    return written.replace(`[[${address}`, () => `[[${titleInLink(title)}`);
  const heading = reference.heading ?? note.heading;
  const label = reference.label === '' ? (note.label ?? '') : reference.label;
  const section = heading === undefined ? '' : `#${titleInLink(heading)}`;
  const shown = label === '' || label === title ? '' : `${place === 'table' ? '\\|' : '|'}${titleInLink(label)}`;
  return `${syntax === 'wiki' && isEmbedded ? '!' : ''}[[${titleInLink(title)}${section}${shown}]]`;
}

export function linkToAttachment(reference: FileReference, written: string, name: string): string {
  const { syntax, address, path, place } = reference;
  if (place === 'front matter') return attachmentAddress(name);
  // In Obsidian, the label of an image may end with its size.
  const [ending = '', size] = /(?:^|\\?\|) *(\d{1,4}(?:x\d{1,4})?)$/.exec(reference.label) ?? [];
  const label = reference.label.slice(0, reference.label.length - ending.length);
  const isImage = isImageName(name);
  const hasOwnSyntax = syntax === 'wiki' || syntax === 'html';
  // The address has no name any more, so a file without a label gets its name as the label.
  if (!isImage && (hasOwnSyntax || (syntax === 'inline' && reference.label.trim() === '')))
    return fileMarkdown(name, (reference.isEmbedded ? label : reference.label).trim() || posix.basename(path));
  if (hasOwnSyntax) {
    const image = attachmentMarkdown(name, label || posix.parse(path).name);
    return size === undefined ? image : image.replace('](', `${place === 'table' ? '\\|' : '|'}${size}](`);
  }
  const start = written.indexOf(address, written.indexOf(syntax === 'inline' ? '](' : ']:'));
  return written.slice(0, start) + attachmentAddress(name) + written.slice(start + address.length);
}
