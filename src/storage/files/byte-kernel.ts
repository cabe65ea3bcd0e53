/**
 * CRC-32C and masking in WebAssembly, for every byte of a log. WebAssembly is fast from the first byte, while
 * JavaScript starts slowly until the engine has optimised the loops. Without the kernel, opening a log of 300,000 entries
 * takes 15 % more CPU time (`bench reopen`), and receiving and reading a snapshot of 100 MB about 0.15 s more.
 * `crc32c.ts` and `segment-format.ts` contain the same loops in JavaScript,
 * for short inputs, for engines without WebAssembly, and for the tests to compare.
 */
import {
  add,
  and,
  constant,
  get,
  isAbove,
  loadByte,
  loadLong,
  loadWord,
  set,
  shiftLeft,
  shiftRight,
  storeLong,
  wasmModule,
  whileTrue,
  xor,
  xorLong,
} from './wasm-code.ts';
import type { Code } from './wasm-code.ts';

interface ByteKernel {
  /** Continues the CRC-32C state (not inverted) `crc` over `bytes`. */
  crc(bytes: Uint8Array, crc: number): number;
  /** XORs `bytes` in place with the repeated `pad`, starting at byte `fileOffset` of the pad. */
  mask(bytes: Uint8Array, fileOffset: number, pad: Int32Array): void;
}

/** For fewer bytes, the call into WebAssembly takes longer than the loop in JavaScript. */
export const minKernelBytes = 512;

/** Table `k` contains the checksum of each byte value followed by `k` zero bytes. */
const tableCount = 16;
/** The polynomial with reversed bits. */
const castagnoli = 0x82f63b78;

// Memory layout: the tables, the pad, and one block of input that is small enough for the processor's L1 cache.
const tablesAt = 0;
const padAt = tableCount * 256 * 4;
const padBytes = 512;
const blockAt = 32 * 1024;
const blockBytes = 32 * 1024;
const pages = 2;

export const crcTables: Int32Array = buildTables();

/** Null if the engine has no WebAssembly or too little memory. */
export const byteKernel: ByteKernel | null = startKernel();

function buildTables(): Int32Array {
  const built = new Int32Array(tableCount * 256);
  for (let byte = 0; byte < 256; byte += 1) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit += 1) crc = crc & 1 ? (crc >>> 1) ^ castagnoli : crc >>> 1;
    built[byte] = crc;
  }
  for (let at = 256; at < built.length; at += 1) {
    const shorter = built[at - 256] ?? 0;
    built[at] = (shorter >>> 8) ^ (built[shorter & 0xff] ?? 0);
  }
  return built;
}

/** Processes 16 bytes at a time ("slicing-by-16"), then single bytes. */
function crcCode(): readonly Code[] {
  const [at, end, crc] = [0, 1, 2];
  const words = [3, 4, 5, 6];
  const lookUp = (zeroBytes: number, byte: Code): Code => loadWord(shiftLeft(byte, 2), tablesAt + zeroBytes * 1024);
  const lowByte = (word: Code): Code => and(word, constant(0xff));
  return [
    whileTrue(
      isAbove(get(end), add(get(at), constant(15))),
      ...words.map((word, i) => {
        const loaded = loadWord(get(at), 4 * i);
        return set(word, i === 0 ? xor(get(crc), loaded) : loaded);
      }),
      set(
        crc,
        words
          .map((word, i) => {
            const zeroBytes = 12 - 4 * i;
            return xor(
              lookUp(zeroBytes + 3, lowByte(get(word))),
              lookUp(zeroBytes + 2, lowByte(shiftRight(get(word), 8))),
              lookUp(zeroBytes + 1, lowByte(shiftRight(get(word), 16))),
              lookUp(zeroBytes, shiftRight(get(word), 24)),
            );
          })
          .reduce((a, b) => xor(a, b)),
      ),
      set(at, add(get(at), constant(16))),
    ),
    whileTrue(
      isAbove(get(end), get(at)),
      set(crc, xor(shiftRight(get(crc), 8), lookUp(0, lowByte(xor(get(crc), loadByte(get(at))))))),
      set(at, add(get(at), constant(1))),
    ),
    get(crc),
  ];
}

/** Processes eight bytes at a time, and so may change up to seven bytes after the end. */
function maskCode(): readonly Code[] {
  const [at, end, padOffset] = [0, 1, 2];
  const padHere = and(get(padOffset), constant(padBytes - 1));
  return [
    whileTrue(
      isAbove(get(end), get(at)),
      storeLong(get(at), xorLong(loadLong(get(at)), loadLong(padHere, padAt))),
      set(padOffset, add(get(padOffset), constant(8))),
      set(at, add(get(at), constant(8))),
    ),
    get(at),
  ];
}

/** The types of Node do not contain WebAssembly. */
declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object) => { readonly exports: KernelExports };
};
type Loop = (at: number, end: number, start: number) => number;
interface KernelExports {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly crc: Loop;
  readonly mask: Loop;
}

function startKernel(): ByteKernel | null {
  const bytes = wasmModule(pages, [
    { name: 'crc', parameters: 3, locals: 4, body: crcCode() },
    { name: 'mask', parameters: 3, locals: 0, body: maskCode() },
  ]);
  try {
    return kernelOf(new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports);
  } catch {
    return null; // the JavaScript loops are enough
  }
}

function kernelOf({ memory, crc: runCrc, mask: runMask }: KernelExports): ByteKernel {
  new Int32Array(memory.buffer, tablesAt, crcTables.length).set(crcTables);
  const block = new Uint8Array(memory.buffer, blockAt, blockBytes);
  // The first two words are repeated at the end, because eight bytes are read from any position.
  const padWords = new Int32Array(memory.buffer, padAt, padBytes / 4 + 2);
  return {
    crc(bytes, from) {
      let crc = from;
      for (let at = 0; at < bytes.length; at += blockBytes) {
        const part = bytes.subarray(at, at + blockBytes);
        block.set(part);
        crc = runCrc(blockAt, blockAt + part.length, crc);
      }
      return crc;
    },
    mask(bytes, fileOffset, pad) {
      padWords.set(pad);
      padWords.set(pad.subarray(0, 2), padBytes / 4);
      for (let at = 0; at < bytes.length; at += blockBytes) {
        const part = bytes.subarray(at, at + blockBytes);
        block.set(part);
        runMask(blockAt, blockAt + part.length, (fileOffset + at) % padBytes);
        part.set(block.subarray(0, part.length));
      }
    },
  };
}
