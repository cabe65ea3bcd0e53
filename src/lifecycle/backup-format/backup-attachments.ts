/**
 * The attachments in a backup. They are not compressed, because most large files are compressed already.
 *
 *     attachments = (image | file)* · eight zero bytes
 *     image       = length u32 · CRC-32C of the content u32 · content
 *     file        = length + 2³¹ u32 · CRC-32C of type and content u32 · type, padded to 16 bytes with spaces · content
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { crc32c } from '../../storage/files/crc32c.ts';
import type { OpenFile } from '../../storage/files/file-layer.ts';

export interface BackupAttachment {
  /** Digits and lower-case letters. Null for an image, whose content is never empty and identifies its type. */
  readonly type: string | null;
  readonly content: Uint8Array;
}

const prefixBytes = 8;
const typeBytes = 16;
const fileFlag = 2 ** 31;
/** Limits how much memory a corrupt length can make us allocate. */
const maxContentBytes = 128 * 1024 * 1024;
/** Checksums are computed in chunks of this size, so that they do not hold up heartbeats. */
const pieceBytes = 4 * 1024 * 1024;

export async function* encodeAttachments(
  attachments: AsyncIterable<BackupAttachment> | Iterable<BackupAttachment>,
): AsyncGenerator<Uint8Array> {
  for await (const { type, content } of attachments) {
    const typeField = Buffer.from(type?.padEnd(typeBytes) ?? '', 'latin1');
    const prefix = Buffer.concat([Buffer.alloc(prefixBytes), typeField]);
    prefix.writeUInt32LE(content.length + (type === null ? 0 : fileFlag), 0);
    prefix.writeUInt32LE(await checksumOf(typeField, content), 4);
    yield prefix;
    yield content;
  }
  yield Buffer.alloc(prefixBytes);
}

/** Reads the next attachment (null at the end of the list) and the offset after it. Returns null if the data is corrupt. */
export async function readAttachment(
  file: OpenFile,
  at: number,
): Promise<{ readonly attachment: BackupAttachment | null; readonly end: number } | null> {
  const prefix = Buffer.alloc(prefixBytes);
  if ((await file.read(prefix, at)) < prefixBytes) return null;
  const isFile = prefix.readUInt32LE(0) >= fileFlag;
  const length = prefix.readUInt32LE(0) % fileFlag;
  if (length > maxContentBytes) return null;
  const body = Buffer.alloc((isFile ? typeBytes : 0) + length);
  const typeField = body.subarray(0, body.length - length);
  const content = body.subarray(body.length - length);
  if ((await file.read(body, at + prefixBytes)) < body.length) return null;
  if ((await checksumOf(typeField, content)) !== prefix.readUInt32LE(4)) return null;
  const type = isFile ? typeField.toString('latin1').trimEnd() : null;
  // Validate the type, because it becomes part of a path.
  if (type !== null && !/^[0-9a-z]{1,12}$/.test(type)) return null;
  return { attachment: body.length === 0 ? null : { type, content }, end: at + prefixBytes + body.length };
}

/** Returns the position after the attachments without reading their content, or null if the file ends first. */
export async function skipAttachments(file: OpenFile, start: number): Promise<number | null> {
  const prefix = Buffer.alloc(prefixBytes);
  for (let at = start; (await file.read(prefix, at)) === prefixBytes;) {
    const field = prefix.readUInt32LE(0);
    at += prefixBytes + (field >= fileFlag ? typeBytes : 0) + (field % fileFlag);
    if (field === 0) return at;
  }
  return null;
}

async function checksumOf(typeField: Uint8Array, content: Uint8Array): Promise<number> {
  let checksum = crc32c(typeField);
  for (let at = 0; at < content.length; at += pieceBytes) {
    if (at > 0) await nextTurn();
    checksum = crc32c(content.subarray(at, at + pieceBytes), checksum);
  }
  return checksum;
}
