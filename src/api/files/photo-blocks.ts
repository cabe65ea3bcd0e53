/** Splits JPEG, PNG and WebP files into their blocks, and finds the Exif data. Decodes no pixels, and accepts any bytes. */

export type PhotoFormat = 'jpg' | 'png' | 'webp';

export interface PhotoBlock {
  /** A chunk's four-character type, or a JPEG segment's marker in hex, such as `e1`. */
  readonly kind: string;
  readonly from: number;
  readonly to: number;
  /** The content, as a view into the file's bytes. */
  readonly data: Uint8Array;
}

/** Bounds the time spent on a malformed file. A 100 MB PNG has about 13,000 blocks. */
const maxBlocks = 30_000;

const singleBytes = new TextDecoder('latin1');
/** Returns one character for each byte. */
export const textOf = (bytes: Uint8Array): string => singleBytes.decode(bytes);

export const viewOf = ({ buffer, byteOffset, length }: Uint8Array): DataView =>
  new DataView(buffer, byteOffset, length);

export function photoFormatOf(bytes: Uint8Array): PhotoFormat | null {
  if (bytes[0] === 0xff && bytes[1] === 0xd8) return 'jpg';
  const head = textOf(bytes.subarray(0, 12));
  if (head.startsWith('PNG\r\n', 1)) return 'png';
  return head.startsWith('RIFF') && head.endsWith('WEBP') ? 'webp' : null;
}

/** A JPEG's last block is its `trailer`, where phones store extra pictures and videos. */
export function blocksOf(bytes: Uint8Array): PhotoBlock[] {
  const format = photoFormatOf(bytes);
  return format === null ? [] : format === 'jpg' ? segmentsOf(bytes) : chunksOf(bytes, format === 'png');
}

/** Returns a copy of the file without `blocks`, which must be in file order. */
export function withoutBlocks(bytes: Uint8Array, blocks: readonly PhotoBlock[]): Uint8Array<ArrayBuffer> {
  const result = new Uint8Array(blocks.reduce((length, { from, to }) => length - (to - from), bytes.length));
  let read = 0;
  let written = 0;
  for (const { from, to } of [...blocks, { from: bytes.length, to: bytes.length }]) {
    result.set(bytes.subarray(read, from), written);
    written += from - read;
    read = to;
  }
  if (photoFormatOf(result) === 'webp' && blocks.length > 0) viewOf(result).setUint32(4, result.length - 8, true);
  return result;
}

/** Returns a block's Exif data as a view into the file, or null if it contains something else. */
export function exifIn({ kind, data }: PhotoBlock): ExifData | null {
  const isNamed = textOf(data.subarray(0, 5)) === 'Exif\0';
  const isExif = kind === 'eXIf' || kind === 'EXIF' || (kind === 'e1' && isNamed);
  return isExif ? new ExifData(data.subarray(isNamed ? 6 : 0)) : null;
}

/** Returns the Exif orientation, from 1 (as stored) to 8. `turnOf` says what it means. */
export function orientationOf(bytes: Uint8Array): number {
  const [exif] = blocksOf(bytes).flatMap((block) => exifIn(block) ?? []);
  return exif?.orientation ?? 1;
}

const orientationTag = 0x0112;
const gpsTag = 0x8825;
const entryBytes = 12;
/** The size of a value, indexed by its TIFF type. */
const valueBytes = [0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8];

/** Exif data has the structure of TIFF: directories with entries of tag u16 · type u16 · count u32 · value or its offset u32. */
export class ExifData {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  readonly #isLittleEndian: boolean;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = viewOf(bytes);
    this.#isLittleEndian = bytes[0] === 0x49;
  }

  get orientation(): number {
    const entry = this.#entriesAt(this.#long(4)).find((at) => this.#short(at) === orientationTag);
    // Browsers only accept a single 16-bit value.
    const isValid = entry !== undefined && this.#short(entry + 2) === 3 && this.#long(entry + 4) === 1;
    const value = isValid ? this.#short(entry + 8) : 1;
    return value >= 1 && value <= 8 ? value : 1;
  }

  /** Zeroes the GPS directory and its values in place, so that all offsets remain valid. Returns false if there is none. */
  eraseLocation(): boolean {
    const pointer = this.#entriesAt(this.#long(4)).find((at) => this.#short(at) === gpsTag);
    const directory = pointer === undefined ? 0 : this.#long(pointer + 8);
    // The standard has 32 tags.
    const entries = this.#entriesAt(directory).slice(0, 64);
    for (const entry of entries) {
      const length = (valueBytes[this.#short(entry + 2)] ?? 0) * this.#long(entry + 4);
      const offset = this.#long(entry + 8);
      // A corrupt length must not erase the image data that follows.
      if (length > 4) this.#bytes.fill(0, offset, offset + Math.min(length, 1_024));
    }
    if (entries.length > 0) this.#bytes.fill(0, directory, directory + 2 + entries.length * entryBytes);
    return entries.length > 0;
  }

  #entriesAt(directory: number): number[] {
    const length = directory < 8 ? 0 : this.#short(directory);
    return Array.from({ length }, (_, index) => directory + 2 + index * entryBytes);
  }

  #short(at: number): number {
    return at + 2 > this.#bytes.length ? 0 : this.#view.getUint16(at, this.#isLittleEndian);
  }

  #long(at: number): number {
    return at + 4 > this.#bytes.length ? 0 : this.#view.getUint32(at, this.#isLittleEndian);
  }
}

/** A segment is 0xff · marker · length u16 · data. The compressed pixels between segments belong to no block. */
function segmentsOf(bytes: Uint8Array): PhotoBlock[] {
  const blocks: PhotoBlock[] = [];
  let from = bytes.indexOf(0xff, 2);
  while (from >= 0 && from + 4 <= bytes.length && blocks.length < maxBlocks) {
    const marker = bytes[from + 1] ?? 0;
    if (marker === 0xd9)
      return [...blocks, { kind: 'trailer', from: from + 2, to: bytes.length, data: bytes.subarray(from + 2) }];
    const hasLength = marker >= 0xc0 && marker !== 0xff && (marker < 0xd0 || marker > 0xd8);
    const to = hasLength ? Math.min(bytes.length, from + 2 + Math.max(2, viewOf(bytes).getUint16(from + 2))) : from + 1;
    if (hasLength) blocks.push({ kind: marker.toString(16), from, to, data: bytes.subarray(from + 4, to) });
    from = bytes.indexOf(0xff, to);
  }
  return blocks;
}

/** A PNG chunk is length · kind · data · CRC-32. A WebP chunk is kind · length · data, padded to an even length. */
function chunksOf(bytes: Uint8Array, isPng: boolean): PhotoBlock[] {
  const blocks: PhotoBlock[] = [];
  const view = viewOf(bytes);
  for (let from = isPng ? 8 : 12; from + 8 <= bytes.length && blocks.length < maxBlocks;) {
    const length = isPng ? view.getUint32(from) : view.getUint32(from + 4, true);
    const kind = String.fromCharCode(...bytes.subarray(from, from + 8)).slice(isPng ? 4 : 0, isPng ? 8 : 4);
    const to = Math.min(bytes.length, from + 8 + length + (isPng ? 4 : length % 2));
    blocks.push({ kind, from, to, data: bytes.subarray(from + 8, from + 8 + length) });
    from = to;
  }
  return blocks;
}
