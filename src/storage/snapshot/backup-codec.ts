/** Encrypts automatic backups in the age format (age-encryption.org/v1), so that the `age` command opens them too. */
import { createHmac, hkdfSync } from 'node:crypto';
import type { Decrypter, Encrypter } from 'age-encryption';
import { isIoError } from '../errors.ts';
import { readWholeFile, type FileLayer, type OpenFile } from '../files/file-layer.ts';
import { BackupError, damagedBackupError } from './backup-file.ts';

/** How the files of an automatic backup are named and stored. */
export interface BackupCodec {
  readonly isEncrypted: boolean;
  /** Returns the 32 hex digits that stand for a hash in a file's name. */
  idOf(hash: string): string;
  storedBytes(plainBytes: number): number;
  /** Writes strictly from start to end, which is all that some cloud drives allow. Does not sync. */
  write(file: OpenFile, content: Uint8Array): Promise<void>;
  /** Throws BackupError `locked` or `damaged`, or a system error if the file is unreadable. */
  read(path: string, files: FileLayer): Promise<Uint8Array>;
}

const ageMagic = 'age-encryption.org/';
/** The header for one X25519 recipient, and the payload's nonce. */
const ageHeaderBytes = 184;
/** Each recipient in a header takes time to try, and anyone may have put a file into a shared folder. */
const maxHeaderBytes = 16 * 1024;
const headerEnd = '\n--- ';
const ageChunk = { plainBytes: 65_536, tagBytes: 16 };
/** Each piece waits for the disk, which lets heartbeats and keystrokes run. */
const pieceBytes = 256 * 1024;

export const plainCodec: BackupCodec = {
  isEncrypted: false,
  idOf: (hash) => hash.slice(0, 32),
  storedBytes: (plainBytes) => plainBytes,
  write: (file, content) => file.write(content, 0),
  read: readWholeFile,
};

/** @param key an age identity, or undefined for readable files */
export function codecFor(key: string | undefined): BackupCodec {
  return key === undefined ? plainCodec : new AgeCodec(key);
}

/** Verifies the key's checksum, which catches typing mistakes. */
export async function isValidBackupKey(key: string): Promise<boolean> {
  try {
    await (await import('age-encryption')).identityToRecipient(key);
    return true;
  } catch {
    // The error may quote the key.
    return false;
  }
}

export async function isEncryptedFile(path: string, files: FileLayer): Promise<boolean> {
  const start = Buffer.alloc(ageMagic.length);
  const file = await files.open(path, 'read');
  await file.read(start, 0).finally(() => file.close());
  return start.toString('latin1') === ageMagic;
}

/** Decrypts a file with whichever key fits. Throws like `BackupCodec.read`. */
export async function readWithAnyKey(path: string, keys: Iterable<string>, files: FileLayer): Promise<Uint8Array> {
  for (const key of keys) {
    try {
      return await new AgeCodec(key).read(path, files);
    } catch (error) {
      if (!(error instanceof BackupError) || error.problem !== 'locked') throw error;
    }
  }
  throw lockedError(path);
}

class AgeCodec implements BackupCodec {
  readonly isEncrypted = true;
  readonly #key: string;
  readonly #namingKey: Uint8Array;
  #ciphers: Promise<{ readonly encrypter: Encrypter; readonly decrypter: Decrypter }> | undefined;

  constructor(key: string) {
    this.#key = key;
    this.#namingKey = new Uint8Array(hkdfSync('sha256', key, '', 'raftpad backup names', 32));
  }

  /** An attachment's own hash would confirm that the folder holds a known file. */
  idOf(hash: string): string {
    return createHmac('sha256', this.#namingKey).update(hash).digest('hex').slice(0, 32);
  }

  storedBytes(plainBytes: number): number {
    return ageHeaderBytes + plainBytes + ageChunk.tagBytes * Math.max(1, Math.ceil(plainBytes / ageChunk.plainBytes));
  }

  async write(file: OpenFile, content: Uint8Array): Promise<void> {
    const { encrypter } = await this.#load();
    const plain = streamOf(content.length, (at) => Promise.resolve(content.subarray(at, at + pieceBytes)));
    let at = 0;
    for await (const piece of await encrypter.encrypt(plain)) {
      await file.write(piece, at);
      at += piece.length;
    }
  }

  async read(path: string, files: FileLayer): Promise<Uint8Array> {
    const { decrypter } = await this.#load();
    await using file = await files.open(path, 'read');
    try {
      const start = Buffer.alloc(maxHeaderBytes);
      await file.read(start, 0);
      if (!start.includes(headerEnd)) throw new Error('the header is incomplete or too long');
      const bytes = await file.size();
      const stored = streamOf(bytes, async (at) => {
        const piece = new Uint8Array(Math.min(pieceBytes, bytes - at));
        return piece.subarray(0, await file.read(piece, at));
      });
      const pieces = await decrypter.decrypt(stored);
      const plain = new Uint8Array(bytes);
      let length = 0;
      for await (const piece of pieces) {
        plain.set(piece, length);
        length += piece.length;
      }
      return plain.subarray(0, length);
    } catch (error) {
      if (isIoError(error)) throw error;
      throw error instanceof OtherKeyError ? lockedError(path) : damagedBackupError(path, 'it cannot be decrypted');
    }
  }

  #load(): Promise<{ readonly encrypter: Encrypter; readonly decrypter: Decrypter }> {
    this.#ciphers ??= import('age-encryption').then(async (age) => {
      const encrypter = new age.Encrypter();
      const decrypter = new age.Decrypter();
      encrypter.addRecipient(await age.identityToRecipient(this.#key));
      decrypter.addIdentity(this.#key);
      // Identities are tried in order, so this one is only asked if the header is intact and the key does not fit.
      decrypter.addIdentity({ unwrapFileKey: () => Promise.reject(new OtherKeyError()) });
      return { encrypter, decrypter };
    });
    return this.#ciphers;
  }
}

class OtherKeyError extends Error {}

function lockedError(path: string): BackupError {
  return new BackupError('locked', `The backup ${path} is encrypted, and needs its backup key. Nothing was changed.`);
}

function streamOf(bytes: number, pieceAt: (position: number) => Promise<Uint8Array>): ReadableStream<Uint8Array> {
  let at = 0;
  return new ReadableStream({
    async pull(controller) {
      if (at >= bytes) return controller.close();
      controller.enqueue(await pieceAt(at));
      at += pieceBytes;
    },
  });
}
