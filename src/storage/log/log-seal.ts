import { crc32c } from '../files/crc32c.ts';
import { writeFileDurably } from '../files/durable-file.ts';
import { LogDamagedError, NewerFormatError } from '../errors.ts';
import { closeOnFailure } from '../files/close-on-failure.ts';
import type { FileLayer, OpenFile } from '../files/file-layer.ts';

/**
 * A seal records how much of the log was durable. A log that ends before its seal, or differs from it, is corrupt, and
 * the member may have acknowledged the missing entries. The seal also names the oldest segment, so that missing
 * segments are detected.
 */
export interface Seal {
  readonly firstSegment: number;
  /** The last segment; 0 before the first seal. */
  readonly segment: number;
  /** The end offset and checksum of the segment's last frame. */
  readonly end: number;
  readonly check: number;
  /** The last entry, and the term of the member. A repair must restore at least these. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly term: number;
}

/**
 * The file `log/seal` has two slots in different sectors and pages, which are written alternately. A crash during a
 * write leaves the other slot intact.
 *
 *     slot = "RAFTSEAL" · format version u32 · first segment u32 · segment u32 · check u32 · counter f64 · end f64
 *            · last index f64 · last term f64 · term f64 · CRC-32C of the bytes before u32
 */
export class SealFile {
  readonly #file: OpenFile;
  readonly #onSealed: OnSealed | undefined;
  #counter: number;
  #seal: Seal;

  private constructor(file: OpenFile, { counter, seal }: LoadedSeal, onSealed?: OnSealed) {
    this.#file = file;
    this.#onSealed = onSealed;
    this.#counter = counter;
    this.#seal = seal;
  }

  static async create(path: string, seal: Seal, files: FileLayer): Promise<SealFile> {
    const bytes = Buffer.alloc(2 * slotDistance);
    encode(seal, 0).copy(bytes, 0);
    encode(seal, 1).copy(bytes, slotDistance);
    await writeFileDurably(path, bytes, files);
    return new SealFile(await files.open(path, 'write'), { seal, counter: 1 });
  }

  static async open(path: string, found: LoadedSeal, files: FileLayer, onSealed?: OnSealed): Promise<SealFile> {
    const file = await files.open(path, 'write');
    // The last write of a killed process may not be on the disk yet.
    await closeOnFailure(file, () => file.sync());
    return new SealFile(file, found, onSealed);
  }

  get seal(): Seal {
    return this.#seal;
  }

  async write(seal: Seal): Promise<void> {
    const counter = this.#counter + 1;
    await this.#file.writeDurably(encode(seal, counter), (counter % 2) * slotDistance);
    this.#counter = counter;
    this.#seal = seal;
    await this.#onSealed?.(counter);
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}

/** Called with the counter of each new durable seal. Must not reject. */
export type OnSealed = (counter: number) => Promise<void>;

export interface LoadedSeal {
  readonly seal: Seal;
  readonly counter: number;
}

/** @throws LogDamagedError, NewerFormatError */
export async function readSeal(path: string, files: FileLayer): Promise<LoadedSeal> {
  await using file = await files.open(path, 'read');
  const bytes = Buffer.alloc(2 * slotDistance);
  const length = await file.read(bytes, 0);
  const slots = [0, 1].map((slot) => {
    const at = slot * slotDistance;
    if (length < at + slotBytes) throw new LogDamagedError(path, length, 'the seal is incomplete');
    return decode(path, bytes.subarray(at, at + slotBytes), at, slot);
  });
  return slots.reduce((newest, next) => (next.counter > newest.counter ? next : newest));
}

const magic = 'RAFTSEAL';
const formatVersion = 1;
const slotBytes = 68;
/** The slots are a full page apart, so that a torn write cannot damage both. */
const slotDistance = 4096;

function encode(seal: Seal, counter: number): Buffer {
  const slot = Buffer.alloc(slotBytes);
  slot.write(magic, 0, 8, 'latin1');
  slot.writeUInt32LE(formatVersion, 8);
  slot.writeUInt32LE(seal.firstSegment, 12);
  slot.writeUInt32LE(seal.segment, 16);
  slot.writeUInt32LE(seal.check, 20);
  slot.writeDoubleLE(counter, 24);
  slot.writeDoubleLE(seal.end, 32);
  slot.writeDoubleLE(seal.lastIndex, 40);
  slot.writeDoubleLE(seal.lastTerm, 48);
  slot.writeDoubleLE(seal.term, 56);
  slot.writeUInt32LE(crc32c(slot.subarray(0, 64)), 64);
  return slot;
}

function decode(path: string, bytes: Buffer, offset: number, slot: number): LoadedSeal {
  if (crc32c(bytes.subarray(0, 64)) !== bytes.readUInt32LE(64) || bytes.toString('latin1', 0, 8) !== magic) {
    throw new LogDamagedError(path, offset, 'the checksum of the seal is wrong');
  }
  const version = bytes.readUInt32LE(8);
  if (version > formatVersion) throw new NewerFormatError(path, version, formatVersion);
  const counter = bytes.readDoubleLE(24);
  if (counter % 2 !== slot) throw new LogDamagedError(path, offset, 'a slot of the seal is in the wrong place');
  return {
    counter,
    seal: {
      firstSegment: bytes.readUInt32LE(12),
      segment: bytes.readUInt32LE(16),
      check: bytes.readUInt32LE(20),
      end: bytes.readDoubleLE(32),
      lastIndex: bytes.readDoubleLE(40),
      lastTerm: bytes.readDoubleLE(48),
      term: bytes.readDoubleLE(56),
    },
  };
}
