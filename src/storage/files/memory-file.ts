import type { OpenFile } from './file-layer.ts';

/** Presents bytes as a read-only file, such as the decrypted content of a real one. */
export function memoryFile(content: Uint8Array): OpenFile {
  const refuse = (): Promise<never> => Promise.reject(new Error('the file is read-only'));
  return {
    size: () => Promise.resolve(content.length),
    read(into, position) {
      const piece = content.subarray(position, position + into.length);
      into.set(piece);
      return Promise.resolve(piece.length);
    },
    write: refuse,
    writeDurably: refuse,
    truncate: refuse,
    sync: refuse,
    close: () => Promise.resolve(),
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}
