/** Encrypts backups in the age format (age-encryption.org/v1), so that the `age` command opens them too. */
import { createHmac, hkdfSync } from 'node:crypto';
import type { Decrypter, Encrypter } from 'age-encryption';
import { isPostQuantumKey } from '../../api/import-export/backup-key.ts';
import { BackupError, isIoError } from '../../storage/errors.ts';
import { readWholeFile, type FileLayer, type OpenFile } from '../../storage/files/file-layer.ts';
import { DecryptedFile, readPayload, sealedBytes } from './age-file.ts';
import { damagedBackupError, lockedBackupError } from './backup-errors.ts';

export type ReadableFiles = Pick<FileLayer, 'open'>;
export type BackupPieces = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** How the files of a backup are named and stored. */
export interface BackupCodec {
  readonly isEncrypted: boolean;
  /** Returns the 32 hex digits that stand for a hash in a file's name. */
  idOf(hash: string): string;
  storedBytes(plainBytes: number): number;
  /** Writes strictly from start to end, which is all that some cloud drives allow. Does not sync. */
  write(file: OpenFile, content: BackupPieces): Promise<void>;
  /**
   * Returns a layer in which the file at `path` has its plain content.
   *
   * @throws BackupError `locked` or `damaged`, or a system error if the file is unreadable
   */
  unlock(path: string, files: ReadableFiles): Promise<ReadableFiles>;
}

const ageMagic = 'age-encryption.org/';
/** The length of a header with one recipient. */
const ageHeaderBytes = { classic: 168, postQuantum: 1_627 };
/** Each piece waits for the disk, which lets heartbeats and keystrokes run. */
const pieceBytes = 256 * 1024;

export const plainCodec: BackupCodec = {
  isEncrypted: false,
  idOf: (hash) => hash.slice(0, 32),
  storedBytes: (plainBytes) => plainBytes,
  write: writeInOrder,
  unlock: (_path, files) => Promise.resolve(files),
};

/** @param key an age identity, or undefined for readable files */
export function codecFor(key: string | undefined): BackupCodec {
  return key === undefined ? plainCodec : new AgeCodec(key);
}

/** Returns a file's plain content. Throws like `BackupCodec.unlock`. */
export async function readWithCodec(codec: BackupCodec, path: string, files: ReadableFiles): Promise<Uint8Array> {
  return await readWholeFile(path, await codec.unlock(path, files));
}

export async function isEncryptedFile(path: string, files: ReadableFiles): Promise<boolean> {
  const start = Buffer.alloc(ageMagic.length);
  const file = await files.open(path, 'read');
  await file.read(start, 0).finally(() => file.close());
  return start.toString('latin1') === ageMagic;
}

/** Unlocks a file with whichever key fits, unless it needs none. Throws like `BackupCodec.unlock`. */
export async function unlockWithAnyKey(
  path: string,
  keys: Iterable<string>,
  files: ReadableFiles,
): Promise<{ readonly codec: BackupCodec; readonly files: ReadableFiles }> {
  if (!(await isEncryptedFile(path, files))) return { codec: plainCodec, files };
  for (const codec of Array.from(keys, codecFor)) {
    try {
      return { codec, files: await codec.unlock(path, files) };
    } catch (error) {
      if (!(error instanceof BackupError) || error.problem !== 'locked') throw error;
    }
  }
  throw lockedBackupError(path);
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
    return ageHeaderBytes[isPostQuantumKey(this.#key) ? 'postQuantum' : 'classic'] + sealedBytes(plainBytes);
  }

  async write(file: OpenFile, content: BackupPieces): Promise<void> {
    const { encrypter } = await this.#load();
    await writeInOrder(file, await encrypter.encrypt(ReadableStream.from(inSmallPieces(content))));
  }

  async unlock(path: string, files: ReadableFiles): Promise<ReadableFiles> {
    const { decrypter } = await this.#load();
    await using file = await files.open(path, 'read');
    const payload = await readPayload(path, file, decrypter).catch((error: unknown) => {
      if (isIoError(error)) throw error;
      throw error instanceof OtherKeyError
        ? lockedBackupError(path)
        : damagedBackupError(path, 'it cannot be decrypted');
    });
    return { open: async () => new DecryptedFile(await files.open(path, 'read'), payload) };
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

async function writeInOrder(file: OpenFile, content: BackupPieces): Promise<void> {
  let at = 0;
  for await (const piece of content) {
    await file.write(piece, at);
    at += piece.length;
  }
}

async function* inSmallPieces(content: BackupPieces): AsyncGenerator<Uint8Array> {
  for await (const piece of content)
    for (let at = 0; at < piece.length; at += pieceBytes) yield piece.subarray(at, at + pieceBytes);
}
