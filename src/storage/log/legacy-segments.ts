/**
 * Recognises a log written by 0.1. Its frames and records match the current format but its commands don't, so only the
 * conversion may read it.
 *
 *     header = magic (8 bytes) · 2 u32 · number u32 · salt u32 · CRC-32C of the 20 bytes before u32
 *              · last check of the previous segment u32 · CRC-32C of the 28 bytes before u32
 *
 * The next release restarted format numbers at 1, so this header is identified by its checksums as well as its number.
 */
import { nullIfMissing } from '../errors.ts';
import { crc32c } from '../files/crc32c.ts';
import type { FileLayer } from '../files/file-layer.ts';
import { segmentHeaderBytes, type HeaderReadResult } from './segment-format.ts';
import { listSegments, segmentPath } from './segment-list.ts';

/** Returns false if the directory is missing. Changes nothing. */
export async function isLegacyLog(directory: string, files: FileLayer): Promise<boolean> {
  const numbers = await listSegments(directory, files).catch(nullIfMissing);
  for (const number of numbers ?? []) {
    const header = new Uint8Array(segmentHeaderBytes);
    const file = await files.open(segmentPath(directory, number), 'read');
    await file.read(header, 0).finally(() => file.close());
    if (readLegacyHeader(header).type === 'header') return true;
  }
  return false;
}

export function readLegacyHeader(bytes: Uint8Array): HeaderReadResult {
  const header = Buffer.from(bytes.subarray(0, segmentHeaderBytes));
  const hasChecksumAt = (at: number): boolean => header.readUInt32LE(at) === crc32c(header.subarray(0, at));
  if (header.length < segmentHeaderBytes || !hasChecksumAt(20) || !hasChecksumAt(28)) {
    return { type: 'bad', reason: 'the checksum of the header is wrong' };
  }
  if (header.toString('latin1', 0, 8) !== 'RAFTLOG\n' || header.readUInt32LE(8) !== 2) {
    return { type: 'bad', reason: 'the file has another type' };
  }
  const number = header.readUInt32LE(12);
  const salt = header.readUInt32LE(16);
  return { type: 'header', header: { number, salt, previousCheck: header.readUInt32LE(24) } };
}
