import { promisify } from 'node:util';
import * as zlib from 'node:zlib';

/** Runs Brotli. Tests in virtual time run it synchronously, because their clock cannot wait for another thread. */
export interface Compression {
  compress(plain: Uint8Array, options: zlib.BrotliOptions): Promise<Buffer>;
  decompress(stored: Uint8Array, options: zlib.BrotliOptions): Promise<Buffer>;
}

/** Runs on the thread pool, so that it does not block heartbeats or keystrokes. */
export const threadPoolCompression: Compression = {
  compress: promisify<Uint8Array, zlib.BrotliOptions, Buffer>(zlib.brotliCompress),
  decompress: promisify<Uint8Array, zlib.BrotliOptions, Buffer>(zlib.brotliDecompress),
};

export function compressChunk(compression: Compression, plain: Uint8Array, quality = 1): Promise<Buffer> {
  const { BROTLI_PARAM_QUALITY, BROTLI_PARAM_SIZE_HINT } = zlib.constants;
  // Use one large output buffer, or every 16 KiB of output would need a round trip to the thread pool.
  return compression.compress(plain, {
    chunkSize: Math.max(4096, plain.length),
    params: { [BROTLI_PARAM_QUALITY]: quality, [BROTLI_PARAM_SIZE_HINT]: plain.length },
  });
}

/**
 * Decompresses a chunk, and rejects unless the result is exactly `plainBytes` long. That size also limits the
 * allocation.
 */
export async function decompressChunk(
  compression: Compression,
  stored: Uint8Array,
  plainBytes: number,
): Promise<Buffer> {
  const plain = await compression.decompress(stored, {
    // Node allocates a second buffer of this size as soon as the first one is full.
    chunkSize: Math.max(4096, plainBytes + 1),
    maxOutputLength: Math.max(plainBytes, 1),
  });
  if (plain.length !== plainBytes) throw new Error(`a chunk has ${plain.length} instead of ${plainBytes} bytes`);
  return plain;
}
