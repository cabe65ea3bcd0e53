import type { NoteLink } from '../notes/text/tags-and-links.ts';
import { decodeUrl } from './places.ts';

/** Matches `plan.md#dates` and `trips/map.pdf`, but not `example.com/plan.md`. */
const relativeFile =
  /^(?!www\.)(?:[^/:?#]+|[^./:?#]+\/[^?#]+)\.(?:md|markdown|txt|csv|pdf|docx?|xlsx?|pptx?|od[tsp]|png|jpe?g|gif|svg|webp)(?:[?#]|$)/i;

/** Adds a missing URL scheme: `example.com` becomes a web link, and `ana@example.com` a mail link. */
export function addUrlScheme(text: string): string {
  const address = text.trim();
  if (/^(?:mailto:)?[^\s:/?#]+@[^\s:/?#]+$/i.test(address)) return address.replace(/^(?:mailto:)?/i, 'mailto:');
  // Don't mistake the host in `localhost:3000` for a scheme. Relative URLs point into the same note or folder.
  const isComplete = /^[a-z][a-z\d+.-]*:(?!\d)/i.test(address);
  const isRelative = /^(?:[./?#]|attachments\/)/.test(address) || relativeFile.test(address);
  return address === '' || isComplete || isRelative ? address : `https://${address}`;
}

/**
 * Returns the note that the address of a Markdown link names, as in `Trips/Day%201.md#dates`, or null. Notes have no folders, so only
 * the file name counts. The title is empty for a heading of the same note.
 */
export function noteAtAddress(written: string): Pick<NoteLink, 'title' | 'heading'> | null {
  const [path = '', fragment] = addUrlScheme(written).split(/#(.*)/s);
  const heading = fragment === undefined ? null : decodeUrl(fragment);
  if (path === '') return heading === null ? null : { title: '', heading };
  const isElsewhere = /^(?:[a-z][a-z\d+.-]*:|\/\/|attachments\/)/i.test(path);
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (isElsewhere || !/.\.(?:md|markdown)$/i.test(name)) return null;
  return { title: decodeUrl(name.slice(0, name.lastIndexOf('.'))), heading: heading || null };
}

/** Only web and mail links may be opened, never schemes such as `javascript:` and `file:`. */
export const isOpenableUrl = (address: string): boolean => /^(?:https?:\/\/|mailto:)/i.test(address);

/** Whether the text is unmistakably a URL. */
export const isUrl = (text: string): boolean => /^(?:https?:\/\/|mailto:|www\.)\S+$/i.test(text);

/** Percent-encodes the characters that would end a Markdown link destination or a table cell. */
export const escapeUrl = (address: string): string =>
  address.replace(/[\s<>()|\\]/g, (char) => ({ '(': '%28', ')': '%29' })[char] ?? encodeURI(char));
