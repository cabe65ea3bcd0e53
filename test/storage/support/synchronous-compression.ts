import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import type { Compression } from '../../../src/storage/snapshot/compression.ts';

/** Compresses on the calling thread, because virtual time does not wait for the thread pool. */
export const synchronousCompression: Compression = {
  compress: async (plain, options) => brotliCompressSync(plain, options),
  decompress: async (stored, options) => brotliDecompressSync(stored, options),
};
