import { createHash } from 'node:crypto';
import {
  attachmentLimits,
  isImageName,
  isImageType,
  typeOfAttachment,
  typeOfFile,
} from '../../api/attachments/attachments.ts';
import { turnedSize, turnOf } from '../../api/files/orientation.ts';
import { ApiError } from '../../rpc/errors.ts';
import { nextTurn, systemClock } from '../../system/clock.ts';

export interface Attachment {
  readonly name: string;
  readonly bytes: number;
  /** In pixels, after applying the EXIF orientation. 0 if the file is not an image. */
  readonly width: number;
  readonly height: number;
}

/**
 * Recognises an image by its content, without decoding the pixels.
 *
 * @throws ApiError `not-an-image`, `image-too-large`
 */
export async function identifyImage(content: Uint8Array): Promise<Attachment> {
  const header = await readHeader(content);
  if (content.length > limitsOf(header?.type).bytes) throw imageTooLargeError();
  if (header === null || header.width * header.height === 0) {
    throw new ApiError('not-an-image', 'The file is not a PNG, JPEG, GIF or WebP image. Nothing was added.');
  }
  const { type, width, height } = header;
  if (width * height > limitsOf(type).pixels) throw imageTooLargeError();
  return { name: `${await hashOf(content)}.${type}`, bytes: content.length, width, height };
}

/**
 * Identifies a file that the user adds. Unless it is a supported image, its type comes from `fileName`.
 *
 * @throws ApiError `file-too-large`
 */
export function identifyFile(content: Uint8Array, fileName: string): Promise<Attachment> {
  return identifyImage(content).catch(() => identifyAs(content, typeOfFile(fileName)));
}

/** Identifies content whose type is already known. Throws like the two functions above. */
export async function identifyAs(content: Uint8Array, type: string): Promise<Attachment> {
  if (isImageType(type)) return identifyImage(content);
  if (content.length > attachmentLimits.fileBytes) throw fileTooLargeError();
  return { name: `${await hashOf(content)}.${type}`, bytes: content.length, width: 0, height: 0 };
}

/** Validates metadata received from another member. */
export function isWithinLimits({ name, bytes, width, height }: Attachment): boolean {
  if (!isImageName(name)) return bytes <= attachmentLimits.fileBytes;
  const limits = limitsOf(typeOfAttachment(name));
  return bytes > 0 && bytes <= limits.bytes && width * height > 0 && width * height <= limits.pixels;
}

function limitsOf(type: string | undefined): { readonly bytes: number; readonly pixels: number } {
  return type === 'jpg'
    ? { bytes: attachmentLimits.photoBytes, pixels: attachmentLimits.photoPixels }
    : attachmentLimits;
}

/** How much to hash before yielding to heartbeats and keystrokes. This takes about 2 ms. */
export const hashChunkBytes = 1024 * 1024;

export async function hashOf(content: Uint8Array): Promise<string> {
  const hash = createHash('sha256');
  for (let at = 0; at < content.length; at += hashChunkBytes) {
    if (at > 0) await nextTurn(systemClock);
    hash.update(content.subarray(at, at + hashChunkBytes));
  }
  return hash.digest('hex');
}

export const imageTooLargeError = (): ApiError =>
  new ApiError(
    'image-too-large',
    'An image can be up to 20 MB and 50 megapixels, and a JPEG 32 MB and 64 megapixels if all laptops are up to date. Nothing was added. Use a smaller copy.',
  );

export const fileTooLargeError = (): ApiError =>
  new ApiError('file-too-large', 'A file can be at most 100 MB. Nothing was added. Split or compress the file.');

async function readHeader(content: Uint8Array): Promise<{ type: string; width: number; height: number } | null> {
  const { imageSize, disableTypes, types } = await import('image-size');
  disableTypes(types.filter((type) => !isImageType(type)));
  try {
    const head = headOf(content);
    const { type = '', ...size } = imageSize(head);
    // PNG and WebP files can have their Exif data at the end.
    return { type, ...turnedSize(size, turnOf(type === 'jpg' ? head : content)) };
  } catch {
    return null;
  }
}

const maxSegments = 1_000;
const searchedBytes = 256 * 1024;

/**
 * Returns the prefix of a file to search for its image header. The library scans a malformed JPEG byte by byte, which
 * blocked the member for 0.9 s on 20 MB. A fixed limit would reject photos with megabytes of metadata, so well-formed
 * JPEG segments (0xff · type · length u16) do not count towards it.
 */
function headOf(content: Uint8Array): Uint8Array {
  let end = 2;
  for (let count = 0; count < maxSegments && content[end] === 0xff; count += 1) {
    end += 2 + 256 * (content[end + 2] ?? 0) + (content[end + 3] ?? 0);
  }
  return content.subarray(0, end + searchedBytes);
}
