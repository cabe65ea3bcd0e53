import type { EntryRun, HardState, LogIndex, Term } from '../../raft/types.ts';
import { LogDamagedError, NewerFormatError } from '../errors.ts';
import { readWholeFile } from '../files/file-layer.ts';
import type { FileLayer } from '../files/file-layer.ts';
import { listSegments, sealPath, SegmentList, segmentPath } from './segment-list.ts';
import { readSeal } from './log-seal.ts';
import type { LoadedSeal, Seal } from './log-seal.ts';
import { LogSequence } from './log-sequence.ts';
import { readRecords } from './record-reader.ts';
import type { RecordReader } from './record-reader.ts';
import { logFormatVersion, readSegmentHeader, segmentHeaderBytes } from './segment-format.ts';
import type { SegmentHeader } from './segment-format.ts';
import { SegmentImage } from './segment-image.ts';
import type { SegmentEnd } from './segment-writer.ts';
import { StoredEntries } from './stored-entries.ts';
import type { LogPosition } from '../types.ts';

/** A valid log as read from the disk. */
export interface LoadedLog {
  readonly entries: EntryRun;
  readonly sequence: LogSequence;
  readonly segments: SegmentList;
  readonly seal: LoadedSeal;
  /** The newest segment; null for a new log. */
  readonly last: LoadedSegment | null;
  /** The numbers of obsolete segments whose deletion was interrupted by a crash. */
  readonly obsolete: readonly number[];
}
export interface LoadedSegment {
  readonly path: string;
  readonly header: SegmentHeader;
  readonly end: SegmentEnd;
  readonly length: number;
  /** True if an interrupted write follows `end`. */
  readonly isTorn: boolean;
  readonly image: SegmentImage;
}

/**
 * Reads and checks the log, from the first segment named by the seal to the last. Changes nothing.
 *
 * @throws LogDamagedError, NewerFormatError
 */
export async function readLog(directory: string, files: FileLayer, readHeader = readSegmentHeader): Promise<LoadedLog> {
  const found = await readSeal(sealPath(directory), files);
  const { seal } = found;
  const numbers = await listSegments(directory, files);
  const obsolete = numbers.filter((number) => number < seal.firstSegment);
  const present = numbers.filter((number) => number >= seal.firstSegment);
  const lastNumber = Math.max(seal.segment, ...present);
  const reader = new LogReader();
  let last: LoadedSegment | null = null;
  let reading = startReading(directory, seal.firstSegment, present, files);

  for (let number = seal.firstSegment; number <= lastNumber; number += 1) {
    const path = segmentPath(directory, number);
    if (!present.includes(number)) throw reader.damage(path, 0, 'the segment is missing');
    const read = await reading;
    // Prefetch the next segment while this one is being processed.
    reading = startReading(directory, number + 1, present, files);
    const image = imageOf(path, number, read, reader, readHeader);
    if (last !== null && image.header.previousCheck !== last.end.check) {
      throw reader.damage(last.path, last.end.end, 'the next segment continues another one');
    }
    last = readSegment(path, image, reader, { seal, isFirst: last === null, isLast: number === lastNumber });
  }
  if (reader.segments.first !== null && reader.segments.first > seal.firstSegment) {
    obsolete.push(...present.filter((number) => number < (reader.segments.first ?? 0)));
  }
  return { entries: reader.entries, sequence: reader.sequence, segments: reader.segments, seal: found, last, obsolete };
}

type FileRead = { readonly bytes: Uint8Array } | { readonly error: unknown };

/** Starts reading a segment. Never rejects, because an earlier error may mean that the promise is never awaited. */
function startReading(
  directory: string,
  number: number,
  present: readonly number[],
  files: FileLayer,
): Promise<FileRead> {
  if (!present.includes(number)) return Promise.resolve({ error: new Error(`segment ${number} is missing`) });
  return readWholeFile(segmentPath(directory, number), files).then(
    (bytes) => ({ bytes }),
    (error: unknown) => ({ error }),
  );
}

function imageOf(
  path: string,
  number: number,
  file: FileRead,
  reader: LogReader,
  readHeader: typeof readSegmentHeader,
): SegmentImage {
  if ('error' in file) throw file.error;
  const { bytes } = file;
  const read = readHeader(bytes);
  switch (read.type) {
    case 'header':
      if (read.header.number === number) return new SegmentImage(read.header, bytes);
      throw reader.damage(path, 0, `the header says number ${read.header.number}, the file name says ${number}`);
    case 'newer-version':
      throw new NewerFormatError(path, read.version, logFormatVersion);
    case 'bad':
      throw reader.damage(path, 0, read.reason);
    default:
      return read satisfies never;
  }
}

interface SegmentContext {
  readonly seal: Seal;
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

function readSegment(
  path: string,
  image: SegmentImage,
  reader: LogReader,
  { seal, isFirst, isLast }: SegmentContext,
): LoadedSegment {
  const { header } = image;
  let end = segmentHeaderBytes;
  let check = header.salt;
  let isSealFound = seal.segment !== header.number;
  reader.startSegment(header.number, isFirst);
  for (let frame = image.frameAt(end, check); frame !== null; frame = image.frameAt(end, check)) {
    try {
      readRecords(image, frame, reader);
      reader.endFrame();
    } catch (error) {
      throw reader.damage(path, end, error instanceof Error ? error.message : String(error), error);
    }
    end = frame.end;
    check = frame.check;
    if (end === seal.end && check === seal.check) isSealFound = true;
  }
  const tail = image.tailAt(end);
  if (tail.type === 'damaged') throw reader.damage(path, end, tail.reason);
  if (!isSealFound)
    throw reader.damage(path, end, `the log was durable up to byte ${seal.end}, but its end is missing or changed`);
  // A segment is created together with its first frame, and is complete before the next one is created.
  if (end === segmentHeaderBytes) throw reader.damage(path, end, 'the checkpoint is missing');
  if (tail.type === 'torn' && !isLast) throw reader.damage(path, end, `${tail.reason}, and another segment follows`);
  return { path, header, end: { end, check }, length: image.bytes.length, isTorn: tail.type === 'torn', image };
}

/** Collects the entries and the state of the log from its records. */
class LogReader implements RecordReader {
  readonly entries = new StoredEntries();
  readonly sequence = new LogSequence();
  readonly segments = new SegmentList();
  #segment = 0;
  #startsLog = false;
  #expectsCheckpoint = false;

  damage(path: string, offset: number, reason: string, cause?: unknown): LogDamagedError {
    const lastEntry = this.entries.length === 0 ? null : this.sequence.last;
    const hardState = this.segments.first === null ? null : this.sequence.hardState;
    return new LogDamagedError(path, offset, reason, { lastEntry, hardState }, cause);
  }

  startSegment(number: number, isFirst: boolean): void {
    this.#segment = number;
    this.#startsLog = isFirst;
    this.#expectsCheckpoint = true;
  }

  checkpoint(isReset: boolean, last: LogPosition): void {
    if (!this.#expectsCheckpoint) throw new Error('a checkpoint is in the middle of a segment');
    this.#expectsCheckpoint = false;
    if (isReset || this.#startsLog) {
      this.sequence.reset(last);
      this.entries.clear(last.index);
      this.segments.clear();
    } else {
      const { index, term } = this.sequence.last;
      if (last.index !== index || last.term !== term) {
        throw new Error(
          `the segment continues after entry ${last.index}, but the previous one ends with entry ${index}`,
        );
      }
    }
    this.segments.add(this.#segment, last.index);
  }

  position(lastIndex: LogIndex): void {
    if (this.#expectsCheckpoint) throw new Error('the segment does not start with a checkpoint');
    if (lastIndex !== this.sequence.last.index) {
      throw new Error(`a write continues after entry ${lastIndex}, but the log ends with ${this.sequence.last.index}`);
    }
  }

  truncate(from: LogIndex): void {
    this.sequence.truncate(from);
    this.segments.truncate(from);
    this.entries.truncate(from - 1 - this.sequence.base.index);
  }

  hardState(hardState: HardState): void {
    this.sequence.setHardState(hardState);
  }

  entry(image: SegmentImage, at: number, term: Term): void {
    this.sequence.append(this.sequence.nextIndex, term);
    this.entries.add(image, at);
  }

  endFrame(): void {
    if (this.#expectsCheckpoint) throw new Error('the segment does not start with a checkpoint');
    this.sequence.endWrite();
  }
}
