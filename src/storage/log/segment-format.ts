/**
 * The format of a log segment.
 *
 *     segment = header frame* zeros
 *     header  = magic (8 bytes) · format version u32 · number u32 · salt u32 · last check of the previous segment u32
 *               · CRC-32C of the 24 bytes before u32 · 4 zeros
 *     frame   = length of payload u32 · check of the previous frame u32 · check u32 · CRC-32C of the 12 bytes before u32
 *               · payload, padded with zeros to a multiple of 8
 *
 * All numbers are little-endian. The check of a frame is the CRC-32C of its payload, continued from the check of the
 * previous frame (the first frame: from the salt). So the checks form a chain, which a missing or foreign frame breaks.
 * Each frame repeats the previous check, so that it can be verified alone.
 *
 * All bytes after the header are masked: XORed by file offset with a pad made from the salt. So a written sector is
 * never all zeros, and an unwritten one always is. This distinguishes an interrupted write from damage
 * (segment-image.ts). Free space after the frames is reserved as zeros.
 */
import { crc32c } from '../files/crc32c.ts';

/** The next version must be 3, because release 0.1 used 2 (legacy-segments.ts). */
export const logFormatVersion = 1;
export const segmentHeaderBytes = 32;
export const frameHeaderBytes = 16;
/** Disks write a sector completely or not at all. */
export const sectorBytes = 512;

const magic = 'RAFTLOG\n';

export interface SegmentHeader {
  readonly number: number;
  readonly salt: number;
  /** The checksum of the previous segment's last frame, or 0. */
  readonly previousCheck: number;
}

/** One sector of words, repeated to mask a segment. */
export type Pad = Int32Array;

export function encodeSegmentHeader({ number, salt, previousCheck }: SegmentHeader, into: Uint8Array): void {
  const header = Buffer.from(into.buffer, into.byteOffset, segmentHeaderBytes);
  header.write(magic, 0, 8, 'latin1');
  header.writeUInt32LE(logFormatVersion, 8);
  header.writeUInt32LE(number, 12);
  header.writeUInt32LE(salt, 16);
  header.writeUInt32LE(previousCheck, 20);
  header.writeUInt32LE(crc32c(header.subarray(0, 24)), 24);
  header.writeUInt32LE(0, 28);
}

export type HeaderReadResult =
  | { readonly type: 'header'; readonly header: SegmentHeader }
  | { readonly type: 'newer-version'; readonly version: number }
  | { readonly type: 'bad'; readonly reason: string };

export function readSegmentHeader(bytes: Uint8Array): HeaderReadResult {
  const header = Buffer.from(bytes.buffer, bytes.byteOffset, Math.min(bytes.length, segmentHeaderBytes));
  if (header.length < segmentHeaderBytes) return { type: 'bad', reason: 'the header is incomplete' };
  if (header.readUInt32LE(24) !== crc32c(header.subarray(0, 24)) || header.readUInt32LE(28) !== 0) {
    return { type: 'bad', reason: 'the checksum of the header is wrong' };
  }
  if (header.toString('latin1', 0, 8) !== magic) return { type: 'bad', reason: 'the file has another type' };
  const version = header.readUInt32LE(8);
  if (version > logFormatVersion) return { type: 'newer-version', version };
  return {
    type: 'header',
    header: {
      number: header.readUInt32LE(12),
      salt: header.readUInt32LE(16),
      previousCheck: header.readUInt32LE(20),
    },
  };
}

/**
 * Fills in the header of a frame and masks the frame.
 *
 * @param bytes free space for the header, followed by the payload
 * @param fileOffset the offset of the frame in the segment
 * @returns the check of the frame
 */
export function finishFrame(
  bytes: Uint8Array,
  fileOffset: number,
  { salt, pad, previousCheck }: { readonly salt: number; readonly pad: Pad; readonly previousCheck: number },
): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, frameHeaderBytes);
  const check = crc32c(bytes.subarray(frameHeaderBytes), previousCheck);
  view.setUint32(0, bytes.length - frameHeaderBytes, true);
  view.setUint32(4, previousCheck, true);
  view.setUint32(8, check, true);
  view.setUint32(12, headerChecksum(bytes, salt), true);
  mask(bytes, fileOffset, pad);
  return check;
}

/** Returns the checksum of the first 12 bytes of `frame`. */
export function headerChecksum(frame: Uint8Array, salt: number): number {
  return crc32c(frame.subarray(0, 12), salt);
}

/** Returns non-zero pseudorandom words (mulberry32). */
export function padOf(salt: number): Pad {
  const pad = new Int32Array(sectorBytes / 4);
  let state = salt | 0;
  for (let i = 0; i < pad.length;) {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    mixed ^= mixed >>> 14;
    if (mixed !== 0) pad[i++] = mixed;
  }
  return pad;
}

/** Masks or unmasks bytes in place. `fileOffset` and the offset of the bytes in their buffer must be multiples of 4. */
export function mask(bytes: Uint8Array, fileOffset: number, pad: Pad): void {
  const words = new Int32Array(bytes.buffer, bytes.byteOffset, bytes.length >>> 2);
  const shift = fileOffset >>> 2;
  const wrap = pad.length - 1; // a power of two
  for (let i = 0; i < words.length; i += 1) words[i] = (words[i] ?? 0) ^ (pad[(i + shift) & wrap] ?? 0);
  for (let at = words.length * 4; at < bytes.length; at += 1) {
    bytes[at] = (bytes[at] ?? 0) ^ padByte(pad, fileOffset + at);
  }
}

/** Returns the unmasked value of an unwritten byte. */
export function padByte(pad: Pad, fileOffset: number): number {
  return ((pad[(fileOffset >>> 2) & (pad.length - 1)] ?? 0) >>> (8 * (fileOffset & 3))) & 0xff;
}
