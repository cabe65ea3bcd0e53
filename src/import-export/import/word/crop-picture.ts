/**
 * Cuts off the parts of a picture that its author has cropped in Word. Only the colour space is carried
 * over, because other metadata can contain a thumbnail of the whole picture.
 */
import { imageSize } from 'image-size';
import jpeg from 'jpeg-js';
import { PNG } from 'pngjs';
import { attachmentLimits } from '../../../api/attachments/attachments.ts';
import { blocksOf, textOf, type PhotoBlock } from '../../../api/files/photo-blocks.ts';
import type { PictureCrop } from '../../../word/pending-pictures.ts';

interface RgbaImage {
  readonly width: number;
  readonly height: number;
  readonly data: Buffer;
}

const bytesPerPixel = 4;
/** The encoder does not subsample colours, so a large photo may only fit the limit at a lower quality. */
const jpegQualities = [90, 75, 50];
/** The decoder counts up to 24 bytes per pixel, for a CMYK photo. */
const maxDecodingMegabytes = (25 * attachmentLimits.photoPixels) / 2 ** 20;
const endOfJpeg = Buffer.of(0xff, 0xd9);
const pngColourChunks = ['iCCP', 'sRGB', 'gAMA', 'cHRM', 'cICP'];

/** Throws unless the picture is an intact PNG or JPEG within the limits for attachments. */
export function cropPicture(bytes: Buffer, crop: PictureCrop): Uint8Array {
  const { type, width, height } = imageSize(bytes);
  const maxPixels = type === 'jpg' ? attachmentLimits.photoPixels : attachmentLimits.pixels;
  if (width * height > maxPixels) throw new Error('The picture is too large to crop.');
  return type === 'png' ? cropPng(bytes, crop) : cropJpeg(bytes, crop);
}

function cropPng(bytes: Buffer, crop: PictureCrop): Buffer {
  const blocks = blocksOf(bytes);
  // Some screenshot tools leave data after the last chunk, which the decoder rejects.
  const whole = PNG.sync.read(bytes.subarray(0, blocks.find(({ kind }) => kind === 'IEND')?.to));
  // A greyscale profile is only valid for greyscale pixels.
  const colorType = whole.color ? (whole.alpha ? 6 : 2) : whole.alpha ? 4 : 0;
  const part = PNG.sync.write(Object.assign(new PNG(), cropped(whole, crop)), { colorType });
  const colours = blocks.filter(({ kind }) => pngColourChunks.includes(kind)).map((block) => bytesOf(block, bytes));
  return withBlocks(part, colours);
}

function cropJpeg(bytes: Buffer, crop: PictureCrop): Buffer {
  const blocks = blocksOf(bytes);
  // Viewers accept a photo without its end marker, but the decoder does not.
  const whole = jpeg.decode(Buffer.concat([bytes, endOfJpeg]), {
    maxMemoryUsageInMB: maxDecodingMegabytes,
    ...(isRgbCoded(blocks) && { colorTransform: false }),
  });
  const photo = cropped(whole, crop);
  const profile = rgbProfileIn(blocks).map((block) => bytesOf(block, bytes));
  for (const quality of jpegQualities) {
    const part = withBlocks(jpeg.encode(photo, quality).data, profile);
    if (part.length <= attachmentLimits.photoBytes) return part;
  }
  throw new Error('The cropped picture is too large.');
}

/** Decides as libjpeg does, and therefore as browsers do. The decoder assumes that three components are always YCbCr. */
function isRgbCoded(blocks: readonly PhotoBlock[]): boolean {
  const frame = blocks.find(({ kind }) => /^c[012]$/.test(kind))?.data;
  if (frame?.[5] !== 3 || blocks.some((block) => isSegment(block, 'e0', 'JFIF\0'))) return false;
  const adobe = blocks.find((block) => isSegment(block, 'ee', 'Adobe'));
  if (adobe !== undefined) return adobe.data[11] === 0;
  return String.fromCharCode(...[6, 9, 12].map((at) => frame[at] ?? 0)) === 'RGB';
}

/** Returns the segments of the ICC profile. A greyscale or CMYK profile does not apply to the RGB pixels that we write. */
function rgbProfileIn(blocks: readonly PhotoBlock[]): PhotoBlock[] {
  const segments = blocks.filter((block) => isSegment(block, 'e2', 'ICC_PROFILE\0'));
  // The name is followed by the segment's number and their count. The profile names its colour space at byte 16.
  const head = segments.find(({ data }) => data[12] === 1)?.data.subarray(14);
  return head !== undefined && textOf(head.subarray(16, 20)) === 'RGB ' ? segments : [];
}

function isSegment({ kind, data }: PhotoBlock, marker: string, name: string): boolean {
  return kind === marker && textOf(data.subarray(0, name.length)) === name;
}

function cropped(image: RgbaImage, crop: PictureCrop): RgbaImage {
  const left = Math.round(image.width * crop.left);
  const top = Math.round(image.height * crop.top);
  const width = Math.round(image.width * (1 - crop.right)) - left;
  const height = Math.round(image.height * (1 - crop.bottom)) - top;
  if (width < 1 || height < 1) throw new Error('Nothing is left of the picture.');
  const rows = Array.from({ length: height }, (_, row) => {
    const start = ((top + row) * image.width + left) * bytesPerPixel;
    return image.data.subarray(start, start + width * bytesPerPixel);
  });
  return { width, height, data: Buffer.concat(rows) };
}

const bytesOf = ({ from, to }: PhotoBlock, file: Buffer): Buffer => file.subarray(from, to);

/** Inserts blocks after a PNG's header, or after a JPEG's JFIF segment. */
function withBlocks(file: Buffer, blocks: readonly Buffer[]): Buffer {
  const at = blocksOf(file).find(({ kind }) => kind === 'IHDR' || kind === 'e0')?.to;
  return Buffer.concat([file.subarray(0, at), ...blocks, file.subarray(at)]);
}
