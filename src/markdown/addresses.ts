/**
 * Decides what the address of a Markdown link means, for the editor, imports, exports and renames. Which note a title
 * opens is decided in `src/text/link-owners.ts`.
 */
import type { NoteLink } from '../notes/text/tags-and-links.ts';
import { startsWithHost } from './host-names.ts';
import { decodeUrl } from './places.ts';

/** The title is empty for a place in the same note. */
export type NotePlace = Pick<NoteLink, 'title' | 'heading'>;

/** A colon alone makes no scheme, because `Re:%20offer.md` is a file. Only these schemes come without a slash. */
const opaqueSchemes =
  'about|blob|callto|cid|data|doi|facetime|file|geo|javascript|magnet|mailto|message|ms-[a-z-]+|onenote|sip|skype|sms|spotify|tel|urn|vbscript|xmpp';
const scheme = new RegExp(String.raw`^(?:[a-z][a-z\d+.-]+:/|(?:${opaqueSchemes}):(?! |%20)|//)`, 'i');

const mailbox = /^[\w.+-]+@[a-z\d-]+(?:\.[a-z\d-]+)+$/i;

const noteExtension = /\.(?:md|markdown)$/i;
const fileExtension =
  /\.(?:txt|csv|pdf|html?|docx?|xlsx?|pptx?|od[tsp]|zip|png|jpe?g|gif|svg|webp|bmp|tiff?|heic|avif|mp[34]|m4a|mov|wav)$/i;

/** Whether an address is a complete URL, and so cannot be a path. */
export const hasScheme = (address: string): boolean => scheme.test(address);

/** Returns the URL that an address stands for, as in `example.com` or `ana@example.com`, or null for a path. */
export function urlAtAddress(written: string): string | null {
  const address = written.trim();
  if (hasScheme(address)) return address;
  if (mailbox.test(address) && !fileExtension.test(address)) return `mailto:${address}`;
  const isMarkdownFile = noteExtension.test(address.split(/[?#]/, 1).join());
  return startsWithHost(address, isMarkdownFile) ? `https://${address}` : null;
}

/** Like `urlAtAddress`, but null unless the URL may be opened. */
export function openableUrlAt(address: string): string | null {
  const url = urlAtAddress(address);
  return url !== null && isOpenableUrl(url) ? url : null;
}

/**
 * Returns the note that an address names, as in `Trips/Day%201.md#dates` or `Plan`, or null. Notes have no folders, so
 * only the file name counts.
 */
export function noteAtAddress(written: string): NotePlace | null {
  if (urlAtAddress(written) !== null) return null;
  const [path = '', fragment] = written.trim().split(/#(.*)/s);
  const heading = fragment === undefined ? null : decodeUrl(fragment);
  if (path === '') return heading === null ? null : { title: '', heading };
  const [, name] = splitPath(path);
  if (path.startsWith('attachments/') || fileExtension.test(name) || /^\.*$/.test(name)) return null;
  const title = decodeUrl(name.replace(noteExtension, ''));
  return title.trim() === '' ? null : { title, heading: heading || null };
}

/** The inverse of `noteAtAddress`. The result is safe in a link, a definition and a table cell. */
export function addressOfNote({ title, heading }: NotePlace): string {
  const encoded = (text: string): string => text.replace(/[\s"#$%&()/:<>?@[\\\]^`{|}]/g, percentEncoded);
  const file = `${encoded(title)}.md`;
  return `${urlAtAddress(file) === null ? '' : './'}${file}${heading === null ? '' : `#${encoded(heading)}`}`;
}

/** Replaces the file name in an address that names a note, and keeps its folders and heading. */
export function withNoteTitle(written: string, title: string): string {
  const [path = '', fragment] = written.trim().split(/(#.*)/s);
  const [folders] = splitPath(path);
  return escapeUrl(folders) + addressOfNote({ title, heading: null }) + escapeUrl(fragment ?? '');
}

/** Completes what was entered as a link's URL. There, a host name need not be a familiar one. */
export function addUrlScheme(text: string): string {
  const address = text.trim();
  const [start = ''] = address.split(/[/?#]/);
  const isFile = noteExtension.test(start) || fileExtension.test(start);
  const isHost = !isFile && /^\S+(?:\.\p{L}{2,}|:\d+)$/u.test(start);
  return urlAtAddress(address) ?? (isHost ? `${start.includes('@') ? 'mailto:' : 'https://'}${address}` : address);
}

/** Only web and mail links may be opened, never schemes such as `javascript:` and `file:`. */
export const isOpenableUrl = (address: string): boolean => /^(?:https?:\/\/|mailto:)/i.test(address);

/** Whether the text is unmistakably a URL. */
export const isUrl = (text: string): boolean => /^(?:https?:\/\/|mailto:|www\.)\S+$/i.test(text);

/** Percent-encodes the characters that would end a Markdown link destination or a table cell. */
export const escapeUrl = (address: string): string => address.replace(/[\s<>()|\\]/g, percentEncoded);

const percentEncoded = (sign: string): string => ({ '(': '%28', ')': '%29' })[sign] ?? encodeURIComponent(sign);

/** Returns the folders and the file name, without a query such as `?raw=true`. Any other `?` belongs to the name. */
function splitPath(path: string): [folders: string, name: string] {
  const [bare = ''] = path.split(/\?\w+=/, 1);
  const nameFrom = bare.lastIndexOf('/') + 1;
  return [bare.slice(0, nameFrom), bare.slice(nameFrom)];
}
