/** Removes the attachments that permanently deleted notes leave behind in a mirror. All functions throw I/O errors. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, readlink, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { attachmentAddress, isAttachmentName, maxAddressLength } from '../../api/attachments/attachments.ts';
import { nullIfMissing } from '../../storage/errors.ts';
import { nodeFiles } from '../../storage/files/file-layer.ts';

/** The name of an attachment starts with the SHA-256 of its content. */
const hashLength = 64;
const hashes = new RegExp(`[0-9a-f]{${hashLength},}`, 'g');

export async function mirroredAttachments(folder: string): Promise<string[]> {
  const entries = await readdir(join(folder, attachmentAddress('')), { withFileTypes: true }).catch(nullIfMissing);
  return (entries ?? []).filter((entry) => entry.isFile() && isAttachmentName(entry.name)).map(({ name }) => name);
}

/** Removes each of these attachments unless it has been modified, or a file in the folder mentions it. */
export async function removeUnusedAttachments(folder: string, names: readonly string[]): Promise<void> {
  if (names.length === 0) return;
  const unused = new Set(names.map((name) => name.slice(0, hashLength)));
  for await (const text of textsIn(folder))
    for (const hash of text.match(hashes) ?? []) unused.delete(hash.slice(-hashLength));
  for (const name of names) {
    const path = join(folder, attachmentAddress(name));
    const hash = name.slice(0, hashLength);
    if (unused.has(hash) && (await hashOfFile(path).catch(nullIfMissing)) === hash) await rm(path, { force: true });
  }
  await nodeFiles.syncDirectory(join(folder, attachmentAddress('')));
}

/** Yields text files and link targets. Skips hidden folders, where tools such as git list every file, and those of other accounts. */
async function* textsIn(folder: string): AsyncGenerator<string> {
  for (const entry of await readdir(folder, { withFileTypes: true }).catch(emptyIfForbidden)) {
    const path = join(folder, entry.name);
    if (entry.isSymbolicLink()) yield await readlink(path);
    if (entry.isDirectory()) {
      if (!entry.name.startsWith('.')) yield* textsIn(path);
    } else if (!isAttachmentName(entry.name) && (await stat(path).catch(nullIfMissing))?.isFile() === true) {
      yield* overlappingChunks(path);
    }
  }
}

function emptyIfForbidden(error: NodeJS.ErrnoException): [] {
  if (error.code === 'EACCES' || error.code === 'EPERM') return [];
  throw error;
}

/** Reads a file in overlapping chunks. Stops early if it is binary, because the folder may also hold gigabytes of video. */
async function* overlappingChunks(path: string): AsyncGenerator<string> {
  let text = '';
  for await (const chunk of createReadStream(path, 'latin1') as AsyncIterable<string>) {
    // UTF-16 pads ASCII with zeros, but never has four in a row.
    text = text.slice(-maxAddressLength) + chunk.replaceAll('\0', '');
    yield text;
    if (chunk.includes('\0\0\0\0')) return;
  }
}

async function hashOfFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) hash.update(chunk);
  return hash.digest('hex');
}
