/** Gives a picture the orientation that it has in a Word file, by rewriting its Exif data. No pixel changes. */
import crc32 from 'crc-32';
import { exifOrientationOf, inSequence, turnOf, withoutExif, type Turn } from '../../../api/files/orientation.ts';
import { blocksOf, photoFormatOf } from '../../../api/files/photo-blocks.ts';
import { identifyImage } from '../../../notebook/attachments/identify-image.ts';
import type { PendingPicture } from '../../../word/pending-pictures.ts';

/**
 * Word ignores Exif data: when it inserts a photo, it copies the orientation into the drawing. LibreOffice applies it
 * instead, which shows in a frame that only fits the upright photo.
 */
export async function turnInDocument(bytes: Uint8Array, { turn, isTall, crop }: PendingPicture): Promise<Turn> {
  const own = turnOf(bytes);
  if (own.degrees % 180 === 0 || isTall === null || crop !== null) return turn;
  const { width = 0, height = 0 } = (await identifyImage(bytes).catch(() => null)) ?? {};
  return width !== height && isTall === height > width ? inSequence(own, turn) : turn;
}

/** Returns null if the picture needs turning, but is neither a PNG nor a JPEG. */
export function withTurn(bytes: Uint8Array, turn: Turn): Uint8Array | null {
  const orientation = exifOrientationOf(turn);
  if (orientation === exifOrientationOf(turnOf(bytes))) return bytes;
  const plain = withoutExif(bytes);
  if (orientation === 1) return plain;
  const format = photoFormatOf(bytes);
  if (format !== 'png' && format !== 'jpg') return null;
  // A PNG's header and a JPEG's JFIF segment must come first.
  const [first] = blocksOf(plain);
  const at = first?.kind === 'IHDR' || first?.kind === 'e0' ? first.to : 2;
  const block = (format === 'png' ? pngChunk : jpegSegment)(exifWith(orientation));
  return Buffer.concat([plain.subarray(0, at), block, plain.subarray(at)]);
}

/** A big-endian TIFF header, and a directory whose only entry is the orientation (tag 0x112). */
function exifWith(orientation: number): Buffer {
  const entry = [0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation, 0, 0];
  return Buffer.from([...Buffer.from('MM'), 0, 42, 0, 0, 0, 8, 0, 1, ...entry, 0, 0, 0, 0]);
}

function pngChunk(exif: Buffer): Buffer {
  const chunk = Buffer.concat([Buffer.alloc(4), Buffer.from('eXIf'), exif, Buffer.alloc(4)]);
  chunk.writeUInt32BE(exif.length);
  chunk.writeInt32BE(crc32.buf(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}

function jpegSegment(exif: Buffer): Buffer {
  const segment = Buffer.concat([Buffer.of(0xff, 0xe1, 0, 0), Buffer.from('Exif\0\0'), exif]);
  segment.writeUInt16BE(segment.length - 2, 2);
  return segment;
}
