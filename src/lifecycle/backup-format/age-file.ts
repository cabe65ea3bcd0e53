/**
 * Reads an age file (age-encryption.org/v1) at any position. The library only decrypts from start to end, whereas a backup
 * has its notes behind up to gigabytes of attachments.
 *
 *     file  = header · nonce, 16 bytes · chunk*
 *     chunk = up to 64 KiB, sealed with ChaCha20-Poly1305 under its number and whether it is the last
 */
import { hkdfSync } from 'node:crypto';
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import type { Decrypter } from 'age-encryption';
import type { OpenFile } from '../../storage/files/file-layer.ts';
import { damagedBackupError } from './backup-errors.ts';

/** Where the chunks of one file are, and their key. */
export interface AgePayload {
  readonly path: string;
  readonly key: Uint8Array;
  readonly start: number;
  readonly bytes: number;
}

/** Each recipient in a header takes time to try, and anyone may have put a file into a shared folder. */
const maxHeaderBytes = 16 * 1024;
const nonceBytes = 16;
const chunkBytes = 65_536;
const tagBytes = 16;
const sealedChunkBytes = chunkBytes + tagBytes;

/** Returns the length of a file without its header. */
export function sealedBytes(plainBytes: number): number {
  return nonceBytes + plainBytes + tagBytes * Math.max(1, Math.ceil(plainBytes / chunkBytes));
}

/** Throws whatever the decrypter does for a header that is damaged or for another key. */
export async function readPayload(path: string, file: OpenFile, decrypter: Decrypter): Promise<AgePayload> {
  const front = Buffer.alloc(maxHeaderBytes);
  await file.read(front, 0);
  const header = /^.*?\n--- [^\n]*\n/s.exec(front.toString('latin1'))?.[0];
  if (header === undefined) throw new Error('the header is incomplete or too long');
  const start = header.length + nonceBytes;
  const bytes = (await file.size()) - start;
  if (bytes < tagBytes) throw new Error('the payload is missing');
  // Only an empty file ends with an empty chunk. Nothing would ever read one, and so notice that the rest is gone.
  const lastChunkBytes = bytes % sealedChunkBytes || sealedChunkBytes;
  if (bytes > sealedChunkBytes && lastChunkBytes <= tagBytes) throw new Error('the payload is cut short');
  const fileKey = await decrypter.decryptHeader(front.subarray(0, header.length));
  const key = new Uint8Array(hkdfSync('sha256', fileKey, front.subarray(header.length, start), 'payload', 32));
  return { path, key, start, bytes };
}

/** The plain content of an age file. Reading throws BackupError at a chunk that is not authentic. */
export class DecryptedFile implements OpenFile {
  readonly write = refuse;
  readonly writeDurably = refuse;
  readonly truncate = refuse;
  readonly sync = refuse;
  readonly #file: OpenFile;
  readonly #payload: AgePayload;
  readonly #chunks: number;
  #lastRead: { readonly number: number; readonly plain: Uint8Array } | null = null;

  constructor(file: OpenFile, payload: AgePayload) {
    this.#file = file;
    this.#payload = payload;
    this.#chunks = Math.ceil(payload.bytes / sealedChunkBytes);
  }

  size(): Promise<number> {
    return Promise.resolve(this.#payload.bytes - this.#chunks * tagBytes);
  }

  async read(into: Uint8Array, position: number): Promise<number> {
    const end = Math.min(position + into.length, await this.size());
    let at = position;
    while (at < end) {
      const chunk = await this.#chunk(Math.floor(at / chunkBytes));
      const piece = chunk.subarray(at % chunkBytes).subarray(0, end - at);
      into.set(piece, at - position);
      at += piece.length;
    }
    return at - position;
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Each chunk waits for the disk, which lets heartbeats and keystrokes run. */
  async #chunk(number: number): Promise<Uint8Array> {
    if (this.#lastRead?.number === number) return this.#lastRead.plain;
    const { path, key, start, bytes } = this.#payload;
    const offset = number * sealedChunkBytes;
    const sealed = new Uint8Array(Math.min(sealedChunkBytes, bytes - offset));
    await this.#file.read(sealed, start + offset);
    const nonce = Buffer.alloc(12);
    nonce.writeUInt32BE(number, 7);
    nonce.writeUInt8(number === this.#chunks - 1 ? 1 : 0, 11);
    try {
      this.#lastRead = { number, plain: chacha20poly1305(key, nonce).decrypt(sealed) };
    } catch {
      throw damagedBackupError(path, 'it cannot be decrypted');
    }
    return this.#lastRead.plain;
  }
}

function refuse(): Promise<never> {
  return Promise.reject(new Error('the file is read-only'));
}
