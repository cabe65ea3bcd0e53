/** Adds camera metadata to images. */
import { crc32 } from 'node:zlib';

export const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex');

/** 12° 34′ 56″. */
export const latitude = hex('0000000c 00000001 00000022 00000001 00000038 00000001');

/** Returns Exif data with an orientation and `latitude`. */
export function exif(orientation: number): Buffer {
  const main = `0002 0112 0003 00000001 000${orientation}0000 8825 0004 00000001 00000026 00000000`;
  const gps = '0002 0001 0002 00000002 4e000000 0002 0005 00000003 00000044 00000000';
  return Buffer.concat([hex(`4d4d002a 00000008 ${main} ${gps}`), latitude]);
}

/** Returns the image with an extra block. `kind` is a chunk name or a JPEG segment marker. */
export function withBlock(image: Buffer, kind: string, ...parts: readonly (Buffer | string)[]): Buffer<ArrayBuffer> {
  const data = Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)));
  const number = (value: number): Buffer => hex(value.toString(16).padStart(8, '0'));
  const insert = (at: number, ...block: Buffer[]) =>
    Buffer.concat([image.subarray(0, at), ...block, image.subarray(at)]);
  if (image[0] === 0xff) return insert(2, hex(`ff${kind}`), number(data.length + 2).subarray(2), data);
  const named = Buffer.concat([Buffer.from(kind), data]);
  if (image[0] === 0x89) return insert(33, number(data.length), named, number(crc32(named)));
  const webp = insert(
    image.length,
    Buffer.from(kind),
    number(data.length).reverse(),
    data,
    Buffer.alloc(data.length % 2),
  );
  webp.writeUInt32LE(webp.length - 8, 4);
  return webp;
}

/** Returns a JPEG, PNG or WebP image with `exif`. */
export function withExif(image: Buffer, orientation: number): Buffer<ArrayBuffer> {
  if (image[0] === 0xff) return withBlock(image, 'e1', 'Exif\0\0', exif(orientation));
  return withBlock(image, image[0] === 0x89 ? 'eXIf' : 'EXIF', exif(orientation));
}
