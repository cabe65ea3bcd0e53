import type { HardState, LogEntry, LogIndex } from '../../raft/types.ts';
import { asLogIndex } from '../../raft/types.ts';
import { nodeFiles, readWholeFile } from '../files/file-layer.ts';
import type { FileLayer } from '../files/file-layer.ts';
import { listSegments, sealPath, segmentPath } from './segment-list.ts';
import { readEntry, readRecords } from './record-reader.ts';
import type { RecordReader } from './record-reader.ts';
import { readSeal } from './log-seal.ts';
import { readSegmentHeader, segmentHeaderBytes, type HeaderReadResult } from './segment-format.ts';
import { SegmentImage } from './segment-image.ts';
import type { LogPosition } from '../types.ts';
import { isIoError } from '../errors.ts';

/** The readable entries of a damaged log. Entries may be missing, so a member must not continue with this log. */
export interface SalvagedLog {
  /** Sorted by index. */
  readonly entries: readonly LogEntry[];
  /** The readable hard state with the highest term. A later vote may be lost. */
  readonly hardState: HardState | null;
  /** The highest known index of the log. A repair must restore all entries up to here. */
  readonly reachedIndex: LogIndex;
  /** Descriptions of the unreadable parts. */
  readonly problems: readonly string[];
}

/** Reads as much as possible of a damaged log, including entries after the corruption. Doesn't modify it. */
export async function salvageLog(
  directory: string,
  files: FileLayer = nodeFiles,
  readHeader = readSegmentHeader,
): Promise<SalvagedLog> {
  const salvage = new Salvage();
  let firstSegment = 0;
  try {
    const { seal } = await readSeal(sealPath(directory), files);
    firstSegment = seal.firstSegment;
    salvage.reached(seal.lastIndex);
  } catch (error) {
    if (isIoError(error)) throw error;
    salvage.problem(sealPath(directory), 0, error);
  }
  for (const number of await listSegments(directory, files)) {
    if (number < firstSegment) continue;
    const path = segmentPath(directory, number);
    try {
      const bytes = await readWholeFile(path, files);
      salvageSegment(path, bytes, readHeader(bytes), salvage);
    } catch (error) {
      if (isIoError(error)) throw error;
      salvage.problem(path, 0, error);
    }
  }
  return salvage.result();
}

function salvageSegment(path: string, bytes: Uint8Array, read: HeaderReadResult, salvage: Salvage): void {
  if (read.type !== 'header') {
    salvage.problem(path, 0, read.type === 'bad' ? read.reason : `the file has format ${read.version}`);
    return;
  }
  const image = new SegmentImage(read.header, bytes);
  for (let at: number | null = segmentHeaderBytes; at !== null;) {
    const frame = image.frameAt(at, null);
    if (frame !== null) {
      try {
        readRecords(image, frame, salvage);
      } catch (error) {
        salvage.problem(path, at, error);
      }
      at = frame.end;
    } else {
      const tail = image.tailAt(at);
      if (tail.type !== 'unwritten') salvage.problem(path, at, tail.reason);
      at = image.nextFrameAfter(at);
    }
  }
}

class Salvage implements RecordReader {
  readonly #entries = new Map<number, LogEntry>();
  readonly #problems: string[] = [];
  #lastIndex = 0;
  #reachedIndex = 0;
  #hardState: HardState | null = null;

  checkpoint(isReset: boolean, last: LogPosition): void {
    if (isReset) this.#entries.clear();
    this.position(last.index);
  }

  position(lastIndex: LogIndex): void {
    this.#lastIndex = lastIndex;
    this.reached(lastIndex);
  }

  truncate(from: LogIndex): void {
    for (const index of this.#entries.keys()) if (index >= from) this.#entries.delete(index);
    this.#lastIndex = from - 1;
  }

  hardState(hardState: HardState): void {
    if (this.#hardState === null || hardState.term >= this.#hardState.term) this.#hardState = hardState;
    this.reached(hardState.commitIndex);
  }

  entry(image: SegmentImage, at: number): void {
    this.#lastIndex += 1;
    this.#entries.set(this.#lastIndex, readEntry(image, at, asLogIndex(this.#lastIndex)));
    this.reached(this.#lastIndex);
  }

  reached(index: number): void {
    this.#reachedIndex = Math.max(this.#reachedIndex, index);
  }

  problem(path: string, offset: number, cause: unknown): void {
    this.#problems.push(`${path} at byte ${offset}: ${cause instanceof Error ? cause.message : String(cause)}`);
  }

  result(): SalvagedLog {
    return {
      entries: [...this.#entries.values()].sort((a, b) => a.index - b.index),
      hardState: this.#hardState,
      reachedIndex: asLogIndex(this.#reachedIndex),
      problems: this.#problems,
    };
  }
}
