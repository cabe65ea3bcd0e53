/**
 * Attachments are the images and other files in notes. They are outside the log, and the text refers to them:
 * `![plan](attachments/<name>)` or `[Offer.pdf](attachments/<name>)`. A name is the SHA-256 of the content in hexadecimal
 * digits, a dot, and the type. Only an image that a member has recognised gets the type of an image.
 */
import { safeFileName } from '../files/file-names.ts';
import { withoutEffect } from './file-kinds.ts';

export const attachmentLimits = {
  /** The size and the pixels of an image. */
  bytes: 20 * 1024 * 1024,
  pixels: 50_000_000,
  /** The same for a JPEG, from feature level 2. Cameras with "64 megapixels" have up to 9,280 × 6,944. */
  photoBytes: 32 * 1024 * 1024,
  photoPixels: 64_500_000,
  /** The size of any other file. */
  fileBytes: 100 * 1024 * 1024,
  /** The size and the number of all attachments of a cluster. */
  totalBytes: 2 * 1024 * 1024 * 1024,
  count: 50_000,
  /** One call of `files.read` or `images.addPiece`. A multiple of three, so that the base64 of the pieces can be joined. */
  pieceBytes: 192 * 1024,
} as const;

/** The media type of each type of image. */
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

export function isImageType(type: string): boolean {
  return Object.hasOwn(attachmentTypes, type);
}

export function isImageName(name: string): boolean {
  return isImageType(typeOfAttachment(name));
}

/** Returns the type for a file that is no accepted image, from the name that people gave it. */
export function typeOfFile(fileName: string): string {
  const type = fileExtension.exec(fileName.trim().toLowerCase())?.[1];
  return type === undefined || isImageType(type) ? unknownType : type;
}

/** Returns the address in a note. The address is also relative to the window's page and to the data directory. */
export function attachmentAddress(name: string): string {
  return prefix + name;
}

/** Returns the name in an address. Null: the address is not that of an attachment. */
export function attachmentAt(address: string): string | null {
  const name = address.slice(prefix.length);
  return address.startsWith(prefix) && isAttachmentName(name) ? name : null;
}

/** Returns the name in an address. Null: the address is not that of an attached image. */
export function imageAt(address: string): string | null {
  const name = attachmentAt(address);
  return name !== null && isImageName(name) ? name : null;
}

/** Returns the Markdown that shows an image. Removes characters that would end the description or a table cell. */
export function attachmentMarkdown(name: string, description: string): string {
  return `![${description.replace(/[[\]\\`<>|$\s]+/g, ' ').trim()}](${attachmentAddress(name)})`;
}

/** Characters that break a line, or that reverse the text: `exe.pdf` could then be a program. */
const invisible = /[\p{Cc}\p{Cs}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]+/gu;
/** Characters that can be marks. An underscore within a word is none. */
const marks = /[[\]\\`<>|$*~^=%#&{}]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu;

/** Returns the Markdown that shows a file as a chip. Each character of the label stays text. */
export function fileMarkdown(name: string, label: string): string {
  return `[${label.replace(invisible, ' ').trim().replace(marks, '\\$&')}](${attachmentAddress(name)})`;
}

/** Returns the name under which people save an attachment. Anyone can edit the label, so the type decides the extension. */
export function savedFileName(name: string, label: string): string {
  const type = typeOfAttachment(name);
  const [, stem = label, ending = ''] = /^(.*)(\.[0-9a-z]{1,12})$/is.exec(label.trim()) ?? [];
  const given = ending.slice(1).toLowerCase();
  const fits = type === unknownType || type === given || (type === 'jpg' && given === 'jpeg');
  return withoutEffect((safeFileName(fits ? stem : label) || 'Raftpad') + (fits ? ending : `.${type}`));
}

/** Returns each name that a text refers to, once. Addresses in code and in broken Markdown count too. */
export function attachmentsIn(text: string): string[] {
  return Array.from(new Set(text.match(addresses)), (address) => address.slice(prefix.length));
}
