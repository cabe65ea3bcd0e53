import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import type { Compression } from '../../../src/storage/snapshot/compression.ts';

/** For tests in virtual time, whose clock does not wait for another thread. */
export const synchronousCompression: Compression = {
  compress: async (plain, options) => brotliCompressSync(plain, options),
  decompress: async (stored, options) => brotliDecompressSync(stored, options),
};
