import { isDeepStrictEqual } from 'node:util';
import { makeDirectoryDurably, removeTemporaries } from '../files/durable-file.ts';
import { DiskFullError, LogDamagedError } from '../errors.ts';
import type { HardState, LogEntry, LogIndex } from '../../raft/types.ts';
import { systemClock, type Clock } from '../../system/clock.ts';
import { closeOnFailure } from '../files/close-on-failure.ts';
import { nodeFiles } from '../files/file-layer.ts';
import type { FileLayer } from '../files/file-layer.ts';
import { GroupCommit } from '../files/group-commit.ts';
import { hasSeal, listSegments, sealPath, segmentPath } from './segment-list.ts';
import type { SegmentList } from './segment-list.ts';
import { readLog } from './log-reader.ts';
import type { LoadedLog, LoadedSegment } from './log-reader.ts';
import { LogMaintenance } from './log-maintenance.ts';
import { FrameEncoder, MemberNumbers } from './frame-encoder.ts';
import { SealFile, type OnSealed } from './log-seal.ts';
import type { Seal } from './log-seal.ts';
import type { LogSequence } from './log-sequence.ts';
import { DiskSpace } from '../files/disk-space.ts';
import { SegmentWriter } from './segment-writer.ts';
import type { SegmentWriterOptions } from './segment-writer.ts';
import type { LogContents, LogPosition, LogStore, LogWrite, SpaceState } from '../types.ts';

export interface LogStoreOptions {
  /** The size at which a new segment is started. */
  readonly segmentBytes?: number;
  /** The amount of disk space to preallocate at a time. At least half of it is still available when the disk fills up. */
  readonly spareBytes?: number;
  readonly files?: FileLayer;
  readonly clock?: Clock;
  readonly onSpace?: (space: SpaceState) => void;
  readonly onSealed?: OnSealed | undefined;
  /** Time between a write and its seal. */
  readonly sealAfterMs?: number;
  /** The retry interval for writes to a full disk. */
  readonly retryAfterMs?: number;
  /** Treats a missing log as damage instead of creating one. */
  readonly mustExist?: boolean;
}

export const defaultSpareBytes = 512 * 1024;

export interface OpenedLog {
  readonly store: LogStore;
  /** The durable content. The store keeps no reference to it. */
  readonly restored: LogContents;
}

/**
 * Opens or creates the log in the `log/` folder of a locked data directory. The log consists of segments
 * (segment-format.ts), whose frames contain records (record-format.ts).
 *
 * Writes are atomic. A torn write at the end is truncated, since it was never acknowledged, and any other error is
 * corruption. The seal (log-seal.ts) detects a missing tail.
 *
 * @throws LogDamagedError, NewerFormatError, without modifying anything
 */
export async function openLogStore(directory: string, options: LogStoreOptions = {}): Promise<OpenedLog> {
  const { files = nodeFiles } = options;
  await makeDirectoryDurably(directory, files);
  if (!(await hasSeal(directory, files))) {
    const hasSegments = (await listSegments(directory, files)).length > 0;
    if (hasSegments) throw new LogDamagedError(sealPath(directory), 0, 'the seal is missing');
    if (options.mustExist === true) throw new LogDamagedError(sealPath(directory), 0, 'the log is missing');
    // The seal is created before the first segment, so segments without a seal are always damage.
    const seal = await SealFile.create(sealPath(directory), emptySeal, files);
    await seal.close();
  }
  const found = await readLog(directory, files);

  // The log is valid, so it is now safe to modify files.
  await removeTemporaries(directory, '', files);
  const store = await SegmentedLogStore.start(directory, found, options, files);
  const { sequence, entries } = found;
  return { store, restored: { base: sequence.base, hardState: sequence.hardState, entries } };
}

/** A queued write, and the state of the log after it. */
interface PendingWrite {
  readonly write: LogWrite;
  readonly last: LogPosition;
  readonly hardState: HardState;
  /** The write only repeats what the log already contains, so it is skipped on a full disk. */
  readonly isRewrite?: true;
}

class SegmentedLogStore implements LogStore {
  readonly #directory: string;
  readonly #segmentBytes: number;
  readonly #writerOptions: SegmentWriterOptions;
  readonly #encoder: FrameEncoder;
  readonly #group: GroupCommit<PendingWrite>;
  readonly #maintenance: LogMaintenance;
  readonly #segments: SegmentList;
  readonly #space: DiskSpace;
  /** The state of the log after all queued writes. */
  readonly #sequence: LogSequence;
  /** The state of the log on the disk. */
  #durable: { readonly last: LogPosition; readonly hardState: HardState };
  #writer: SegmentWriter;
  #members: MemberNumbers;
  #closed: Promise<void> | null = null;

  static async start(
    directory: string,
    found: LoadedLog,
    options: LogStoreOptions,
    files: FileLayer,
  ): Promise<LogStore> {
    const { clock = systemClock } = options;
    const space = new DiskSpace(clock, options);
    const writerOptions: SegmentWriterOptions = {
      files,
      spareBytes: options.spareBytes ?? defaultSpareBytes,
      onReserve: (hasSpace) => space.report(hasSpace),
    };
    const encoder = new FrameEncoder();
    const members = new MemberNumbers(found.last?.image.members);
    const { sequence, segments, last } = found;
    let writer: SegmentWriter;
    if (last === null) {
      const number = found.seal.seal.firstSegment;
      const frame = encoder.encode({ isReset: false, last: sequence.last, hardState: sequence.hardState }, [], members);
      writer = await SegmentWriter.create(segmentPath(directory, number), number, 0, frame, writerOptions);
      segments.add(number, sequence.last.index);
    } else {
      writer = await reopen(last, writerOptions);
      // If the process was killed, a new segment's directory entry may not be durable yet.
      await closeOnFailure(writer, () => files.syncDirectory(directory));
    }
    const seal = await closeOnFailure(writer, () =>
      SealFile.open(sealPath(directory), found.seal, files, options.onSealed),
    );
    const maintenance = new LogMaintenance(clock, directory, seal, files, options.sealAfterMs ?? 200);
    const store = new SegmentedLogStore(
      directory,
      found,
      { writer, members, encoder, writerOptions, space },
      maintenance,
      options,
    );
    maintenance.markObsolete(found.obsolete);
    await closeOnFailure(store, () => maintenance.deleteObsolete());
    return store;
  }

  private constructor(
    directory: string,
    { sequence, segments }: LoadedLog,
    parts: {
      readonly writer: SegmentWriter;
      readonly members: MemberNumbers;
      readonly encoder: FrameEncoder;
      readonly writerOptions: SegmentWriterOptions;
      readonly space: DiskSpace;
    },
    maintenance: LogMaintenance,
    options: LogStoreOptions,
  ) {
    this.#directory = directory;
    this.#segmentBytes = options.segmentBytes ?? 8 * 1024 * 1024;
    this.#writerOptions = parts.writerOptions;
    this.#encoder = parts.encoder;
    this.#writer = parts.writer;
    this.#members = parts.members;
    this.#space = parts.space;
    this.#maintenance = maintenance;
    this.#segments = segments;
    this.#sequence = sequence;
    this.#durable = { last: sequence.last, hardState: sequence.hardState };
    this.#group = new GroupCommit(options.clock ?? systemClock, directory, (batch) => this.#commit(batch));
    this.#space.onRetry = () => this.#writer.reserveSpace({ always: true });
    this.#maintenance.attach({ currentSeal: () => this.#currentSeal(), fail: (error) => this.#group.fail(error) });
  }

  get space(): SpaceState {
    return this.#space.space;
  }

  write(write: LogWrite): Promise<void> {
    try {
      const late = !write.mustSync && !this.#sequence.needsSync(write);
      this.#sequence.accept(write);
      const { last, hardState } = this.#sequence;
      return this.#group.submit({ write, last, hardState }, sizeOf(write), { late });
    } catch (error) {
      return Promise.reject(this.#group.fail(error)); // no write may follow an invalid one
    }
  }

  compact(through: LogIndex): Promise<void> {
    const first = this.#segments.firstNeededAfter(through);
    if (first === null) return Promise.resolve();
    this.#markObsoleteBefore(first);
    return this.#maintenance.deleteObsolete();
  }

  async rewrite(base: LogPosition, entries: readonly LogEntry[]): Promise<void> {
    const { last, hardState } = this.#sequence;
    if (base.index + entries.length !== last.index) throw new RangeError(`A rewrite must end with entry ${last.index}`);
    const write = { resetTo: base, truncateFrom: null, entries, hardState: null, mustSync: true };
    // A rewrite gets its own frame, so its size doesn't count towards the batch.
    await this.#group.submit({ write, last, hardState, isRewrite: true }, 0);
    if (this.#segments.baseIndex < base.index) throw new DiskFullError(this.#directory, null);
    await this.#maintenance.deleteObsolete();
  }

  close(): Promise<void> {
    this.#closed ??= this.#finish();
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #finish(): Promise<void> {
    this.#space.close();
    await this.#group.close();
    await this.#maintenance.close();
    await this.#writer.close();
  }

  async #commit(batch: readonly PendingWrite[]): Promise<void> {
    // The core may ask to sync a commit index that a delayed write has already made durable.
    if (batch.every(({ write }) => changesNothing(write, this.#durable.hardState))) return;
    for (const run of splitAtResets(batch)) {
      if (run[0]?.isRewrite) await this.#writeRun(run).catch(ignoreFullDisk);
      else await this.#space.retryWhileFull(() => this.#writeRun(run));
    }
    this.#maintenance.sealSoon();
  }

  /** Writes one frame. Only the first write may be a reset. */
  async #writeRun(run: readonly PendingWrite[]): Promise<void> {
    const writes = run.map(({ write }) => write);
    const after = run[run.length - 1];
    const resetTo = writes[0]?.resetTo ?? null;
    if (resetTo !== null) {
      await this.#startSegment(resetTo, true, writes);
      this.#markObsoleteBefore(this.#writer.number);
      void this.#maintenance.deleteObsolete().catch(() => undefined); // repeated with the next deletion
    } else if (this.#writer.end.end < this.#segmentBytes || !(await this.#tryStartSegment(writes))) {
      await this.#append(writes);
    }
    for (const { truncateFrom } of writes) if (truncateFrom !== null) this.#segments.truncate(truncateFrom);
    if (after !== undefined) this.#durable = { last: after.last, hardState: after.hardState };
  }

  async #append(writes: readonly LogWrite[]): Promise<void> {
    const memberCount = this.#members.count;
    try {
      await this.#writer.append(this.#encoder.encode(this.#durable.last.index, writes, this.#members));
    } catch (error) {
      this.#members.truncate(memberCount);
      throw error;
    }
  }

  /** Returns false if the disk is full, in which case writing continues in the current segment's reserved space. */
  async #tryStartSegment(writes: readonly LogWrite[]): Promise<boolean> {
    if (!this.#space.isAvailable) return false;
    try {
      await this.#startSegment(this.#durable.last, false, writes);
      return true;
    } catch (error) {
      if (!(error instanceof DiskFullError)) throw error;
      this.#space.report(false);
      return false;
    }
  }

  async #startSegment(last: LogPosition, isReset: boolean, writes: readonly LogWrite[]): Promise<void> {
    const members = new MemberNumbers();
    const frame = this.#encoder.encode({ isReset, last, hardState: this.#durable.hardState }, writes, members);
    const before = this.#writer;
    const number = before.number + 1;
    const path = segmentPath(this.#directory, number);
    this.#writer = await SegmentWriter.create(path, number, before.end.check, frame, this.#writerOptions);
    this.#members = members;
    this.#segments.add(number, last.index);
    this.#maintenance.run(() => before.close({ isComplete: true }));
  }

  #markObsoleteBefore(number: number): void {
    const obsolete: number[] = [];
    for (let old = this.#segments.first ?? number; old < number; old += 1) obsolete.push(old);
    this.#segments.removeBefore(number);
    this.#maintenance.markObsolete(obsolete);
  }

  #currentSeal(): Seal {
    const { last, hardState } = this.#durable;
    return {
      firstSegment: this.#segments.first ?? this.#writer.number,
      segment: this.#writer.number,
      ...this.#writer.end,
      lastIndex: last.index,
      lastTerm: last.term,
      term: hardState.term,
    };
  }
}

async function reopen(found: LoadedSegment, options: SegmentWriterOptions): Promise<SegmentWriter> {
  const file = await options.files.open(found.path, 'write');
  await closeOnFailure(file, async () => {
    if (found.isTorn) await file.truncate(found.end.end);
    // Always sync: after the process was killed, its last frames may not be on the disk yet, and the core treats
    // restored entries as durable.
    await file.sync();
  });
  const length = found.isTorn ? found.end.end : found.length;
  return new SegmentWriter(found.path, file, found.header, found.end, length, options);
}

function changesNothing({ resetTo, truncateFrom, entries, hardState }: LogWrite, durable: HardState): boolean {
  return resetTo === null && truncateFrom === null && entries.length === 0 && isDeepStrictEqual(hardState, durable);
}

function ignoreFullDisk(error: unknown): void {
  if (!(error instanceof DiskFullError)) throw error;
}

/** A reset starts a new segment, and therefore a new frame. A rewrite may be skipped, so no other write shares its frame. */
function splitAtResets(batch: readonly PendingWrite[]): readonly (readonly PendingWrite[])[] {
  if (batch.every(({ write }) => write.resetTo === null)) return [batch];
  const runs: PendingWrite[][] = [];
  for (const placed of batch) {
    const run = runs[runs.length - 1];
    if (run === undefined || placed.write.resetTo !== null || run[0]?.isRewrite) runs.push([placed]);
    else run.push(placed);
  }
  return runs;
}

/** Estimates the size of a write on the disk. */
function sizeOf({ entries }: LogWrite): number {
  let bytes = 64;
  for (const entry of entries) bytes += 32 + (entry.kind === 'command' ? entry.payload.length : 256);
  return bytes;
}

const emptySeal: Seal = { firstSegment: 1, segment: 0, end: 0, check: 0, lastIndex: 0, lastTerm: 0, term: 0 };
