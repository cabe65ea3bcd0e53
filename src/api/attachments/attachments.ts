/**
 * Attachments are the images and other files in notes. They are stored outside the log, and the text links to them:
 * `![plan](attachments/<name>)` or `[Offer.pdf](attachments/<name>)`. A name consists of the content's SHA-256 in hex,
 * a dot, and the type. A file only gets an image type if a member has recognised it as an image.
 */
import { safeFileName } from '../files/file-names.ts';
import { withoutEffect } from './file-kinds.ts';

export const attachmentLimits = {
  /** The maximum file size and pixel count of an image. */
  bytes: 20 * 1024 * 1024,
  pixels: 50_000_000,
  /** The same for a JPEG. Cameras with "64 megapixels" have up to 9,280 × 6,944. */
  photoBytes: 32 * 1024 * 1024,
  photoPixels: 64_500_000,
  /** The maximum size of any other file. */
  fileBytes: 100 * 1024 * 1024,
  /** A dropped or pasted text file up to this size is inserted as text instead. */
  insertedTextBytes: 1_000_000,
  /** The maximum total size and number of attachments in a cluster. */
  totalBytes: 2 * 1024 * 1024 * 1024,
  count: 50_000,
  /**
   * The chunk size of `files.read` and `images.addPiece`. A multiple of three, so that base64 chunks can be
   * concatenated.
   */
  pieceBytes: 192 * 1024,
} as const;

/** Media types by image type. */
export const attachmentTypes: Readonly<Record<string, string>> = {
  png: 'image/png',
  jpg: 'image/jpeg',
  gif: 'image/gif',
  webp: 'image/webp',
};

const maxTypeLength = 12;
const typePattern = `[0-9a-z]{1,${maxTypeLength}}`;
const namePattern = `[0-9a-f]{64}\\.${typePattern}`;
const wholeName = new RegExp(`^${namePattern}$`);
const fileExtension = new RegExp(`\\.(${typePattern})$`);
const prefix = 'attachments/';
const addresses = new RegExp(prefix + namePattern, 'g');
/** The type of a file without a usable extension. */
const unknownType = 'bin';

export const maxAddressLength = prefix.length + 64 + '.'.length + maxTypeLength;

export function isAttachmentName(text: string): boolean {
  return wholeName.test(text);
}

export function typeOfAttachment(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}

/** The same content can have several names, which differ in their type. */
export function hashOfAttachment(name: string): string {
  return name.slice(0, name.lastIndexOf('.'));
}

export function isImageType(type: string): boolean {
  return Object.hasOwn(attachmentTypes, type);
}

export function isImageName(name: string): boolean {
  return isImageType(typeOfAttachment(name));
}

/** Derives the type from the file name, for a file that was not accepted as an image. */
export function typeOfFile(fileName: string): string {
  const type = fileExtension.exec(fileName.trim().toLowerCase())?.[1];
  return type === undefined || isImageType(type) ? unknownType : type;
}

/** Returns the URL used in notes. It also resolves relative to the window's page and to the data directory. */
export function attachmentAddress(name: string): string {
  return prefix + name;
}

/** Returns the name of the attachment that `address` points to, or null if it points to something else. */
export function attachmentAt(address: string): string | null {
  const name = address.slice(prefix.length);
  return address.startsWith(prefix) && isAttachmentName(name) ? name : null;
}

/** Like `attachmentAt`, but only for images. */
export function imageAt(address: string): string | null {
  const name = attachmentAt(address);
  return name !== null && isImageName(name) ? name : null;
}

/** Returns the Markdown that shows an image. Removes characters that would end the description or a table cell. */
export function attachmentMarkdown(name: string, description: string): string {
  return `![${description.replace(/[[\]\\`<>|$\s]+/g, ' ').trim()}](${attachmentAddress(name)})`;
}

/** Control characters that break a line or reverse the text direction, which could disguise a program as `exe.pdf`. */
const invisible = /[\p{Cc}\p{Cs}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]+/gu;
/** Characters that could be parsed as Markdown syntax. An underscore inside a word is safe. */
const marks = /[[\]\\`<>|$*~^=%#&{}]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu;

/** Returns the Markdown that shows a file as a chip, with the label escaped. */
export function fileMarkdown(name: string, label: string): string {
  return `[${label.replace(invisible, ' ').trim().replace(marks, '\\$&')}](${attachmentAddress(name)})`;
}

/** Returns the file name to save an attachment under. Anyone can edit the label, so the type determines the extension. */
export function savedFileName(name: string, label: string): string {
  const type = typeOfAttachment(name);
  const [, stem = label, ending = ''] = /^(.*)(\.[0-9a-z]{1,12})$/is.exec(label.trim()) ?? [];
  const given = ending.slice(1).toLowerCase();
  const fits = type === unknownType || type === given || (type === 'jpg' && given === 'jpeg');
  return withoutEffect((safeFileName(fits ? stem : label) || 'Raftpad') + (fits ? ending : `.${type}`));
}

/** Returns the distinct attachment names that a text refers to, including those in code and in malformed Markdown. */
export function attachmentsIn(text: string): string[] {
  return Array.from(new Set(text.match(addresses)), (address) => address.slice(prefix.length));
}

/** Like `attachmentsIn`, for a text that has been cut off. An address at its very end is left out: `.pn` may be `.png`. */
export function attachmentsBeforeCut(text: string): string[] {
  return [...text.matchAll(addresses)]
    .filter(({ 0: address, index }) => index + address.length < text.length)
    .map(([address]) => address.slice(prefix.length));
}
