/** Writes a PNG with at most 256 colours, which needs less than half the space of a screenshot and looks the same. */
import { crc32, deflateSync } from 'node:zlib';
import type { Picture } from '../support/png.ts';

type Colour = readonly [red: number, green: number, blue: number];

const signature = Buffer.from('89504e470d0a1a0a', 'hex');
const maxColours = 256;
/** A colour with this many pixels fills an area, so it stays exact. */
const areaPixels = 2_000;

export function palettePng({ width, height, pixels }: Picture): Buffer {
  const bytes = Buffer.from(pixels);
  const codes = Array.from({ length: width * height }, (_, pixel) => bytes.readUIntBE(4 * pixel, 3));
  const counts = new Map<number, number>();
  for (const code of codes) counts.set(code, (counts.get(code) ?? 0) + 1);
  const palette = paletteFor(counts);
  const indexes = new Map([...counts.keys()].map((code) => [code, nearestIn(palette, colourOf(code))]));

  // Each row begins with the number of its filter, and 0 is none.
  const rows = Buffer.alloc(height * (width + 1));
  for (const [pixel, code] of codes.entries()) rows[pixel + Math.floor(pixel / width) + 1] = indexes.get(code) ?? 0;
  const eightBitsWithPalette = Buffer.from([8, 3, 0, 0, 0]);
  return Buffer.concat([
    signature,
    chunk('IHDR', Buffer.concat([uint32(width), uint32(height), eightBitsWithPalette])),
    chunk('PLTE', Buffer.from(palette.flat())),
    chunk('IDAT', deflateSync(rows, { level: 9 })),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

/** Takes the most frequent colours first, and skips those that are close to a taken one. The gap grows until all fit. */
function paletteFor(counts: ReadonlyMap<number, number>): Colour[] {
  const byFrequency = [...counts].sort(([, a], [, b]) => b - a);
  for (let gap = 4; ; gap += 1) {
    const palette: Colour[] = [];
    for (const [code, count] of byFrequency) {
      const colour = colourOf(code);
      if (count >= areaPixels || palette.every((taken) => distance(taken, colour) >= gap)) palette.push(colour);
      if (palette.length > maxColours) break;
    }
    if (palette.length <= maxColours) return palette;
  }
}

function nearestIn(palette: readonly Colour[], colour: Colour): number {
  const distances = palette.map((each) => distance(each, colour));
  return distances.indexOf(Math.min(...distances));
}

const colourOf = (code: number): Colour => [code >> 16, (code >> 8) & 255, code & 255];

const distance = (a: Colour, b: Colour): number => Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]);

function chunk(type: string, data: Buffer): Buffer {
  const content = Buffer.concat([Buffer.from(type, 'latin1'), data]);
  return Buffer.concat([uint32(data.length), content, uint32(crc32(content))]);
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
