import crc32 from 'crc-32';
import { imageSize } from 'image-size';
import jpeg from 'jpeg-js';
import { PNG } from 'pngjs';
import { expect, it } from 'vitest';
import { blocksOf } from '../../../src/api/files/photo-blocks.ts';
import { cropPicture } from '../../../src/import-export/import/word/crop-picture.ts';

const crop = (bytes: Buffer): Buffer =>
  Buffer.from(cropPicture(bytes, { left: 0.375, top: 0.375, right: 0.375, bottom: 0.375 }));
const contentsOf = (file: Buffer, kind: string): Buffer[] =>
  blocksOf(file).flatMap((block) => (block.kind === kind ? [Buffer.from(block.data)] : []));

function segment(marker: number, ...parts: (string | number[])[]): Buffer {
  const data = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.of(0xff, marker, (data.length + 2) >> 8, (data.length + 2) & 255), data]);
}

/** Encodes a plain picture of the YCbCr colour (100, 128, 128), a grey, with `segments` instead of the JFIF header. */
function greyJpeg(...segments: Buffer[]): Buffer {
  const { data } = jpeg.encode({ width: 32, height: 32, data: Buffer.alloc(32 * 32 * 4, 100) }, 100);
  return Buffer.concat([data.subarray(0, 2), ...segments, data.subarray(blocksOf(data)[0]!.to)]);
}

function withComponentsNamedRgb(photo: Buffer): Buffer {
  const [frame, scan] = ['c0', 'da'].map((kind) => blocksOf(photo).find((block) => block.kind === kind)!.data);
  for (const [index, id] of Buffer.from('RGB').entries()) frame![6 + 3 * index] = scan![1 + 2 * index] = id;
  return photo;
}

const adobe = (transform: number): Buffer => segment(0xee, 'Adobe', [0, 100, 0, 0, 0, 0, transform]);
const profile = (space: string): Buffer[] => [
  segment(0xe2, 'ICC_PROFILE\0', [1, 2], `${'-'.repeat(16)}${space}`),
  segment(0xe2, 'ICC_PROFILE\0', [2, 2], 'the rest'),
];

it.each([
  ['YCbCr', greyJpeg(adobe(1)), [100, 100, 100]],
  ['YCbCr, without an end marker', greyJpeg().subarray(0, -2), [100, 100, 100]],
  ['RGB, by its Adobe segment', greyJpeg(adobe(0)), [100, 128, 128]],
  ['RGB, by its components', withComponentsNamedRgb(greyJpeg()), [100, 128, 128]],
])('a JPEG in %s keeps its colour', (_coding, photo, colour) => {
  const { data } = jpeg.decode(crop(photo));
  for (const [index, value] of colour.entries()) expect(Math.abs(data[index]! - value)).toBeLessThan(4);
});

it('a JPEG keeps an RGB profile, but no profile that misdescribes the new pixels, and no other metadata', () => {
  const photo = greyJpeg(...profile('RGB '));
  expect(contentsOf(crop(photo), 'e2')).toEqual(contentsOf(photo, 'e2'));
  expect(contentsOf(crop(greyJpeg(...profile('CMYK'), segment(0xe2, 'MPF\0'))), 'e2')).toEqual([]);
});

it.each([0, 2, 4, 6] as const)('a PNG of colour type %i keeps that type and its profile', (colorType) => {
  const plain = PNG.sync.write(new PNG({ width: 32, height: 32 }), { colorType });
  const chunk = Buffer.from('\0\0\0\x07iCCPprofile....');
  chunk.writeInt32BE(crc32.buf(chunk.subarray(4, -4)), chunk.length - 4);
  const part = crop(Buffer.concat([plain.subarray(0, 33), chunk, plain.subarray(33)]));
  expect(PNG.sync.read(part)).toMatchObject({ width: 8, colorType });
  expect(contentsOf(part, 'iCCP').join()).toBe('profile');
});

it('a photo of more than 50 megapixels can be cropped', () => {
  const width = 8_192;
  const height = 6_144;
  const onlyCode = [1, ...Array<number>(16).fill(0)];
  const photo = Buffer.concat([
    Buffer.of(0xff, 0xd8),
    segment(0xdb, [0, ...Array<number>(64).fill(1)]),
    segment(0xc0, [8, height >> 8, 0, width >> 8, 0, 1, 1, 0x11, 0]),
    segment(0xc4, [0x00, ...onlyCode, 0x10, ...onlyCode]),
    segment(0xda, [1, 1, 0, 0, 63, 0]),
    Buffer.alloc((width * height) / 64 / 4), // two bits for each flat block
    Buffer.of(0xff, 0xd9),
  ]);
  expect(imageSize(crop(photo))).toMatchObject({ width: 2_048, height: 1_536 });
});
