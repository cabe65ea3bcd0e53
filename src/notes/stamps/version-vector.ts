/** Writers, stamps and version vectors. docs/development/merging.md explains them. */

/**
 * Identifies something that orders edits: one epoch's log, or a laptop under a random name. Consists of 1 to 32
 * letters, digits, `-` or `_`.
 */
export type Writer = string;

/** Identifies one of a writer's steps in a note: an edit, a rename or a merge. Steps are numbered from 1. */
export interface Stamp {
  readonly writer: Writer;
  readonly step: number;
  /**
   * The log step that committed this step (from feature level 3). A version vector that includes the log step also
   * includes this one, even if it has pruned the writer.
   */
  readonly logged?: Stamp;
}

/** Maps each writer to the last of its steps that a version has seen. The writer of the newest step comes last. */
export type VersionVector = ReadonlyMap<Writer, number>;

/** The stamp of a new note. Every version vector has seen step 0. */
export const firstStamp: Stamp = { writer: '-', step: 0 };

/** A draft step prunes the oldest writers beyond this number. */
const usualWriters = 256;
/** The hard limit on the size of a version vector. */
export const maxWriters = 2 * usualWriters;

const logPrefix = 'log-';

/** Returns the log's writer name. `epoch` must be unique to each epoch. */
export function logWriter(epoch: number): Writer {
  return logPrefix + epoch.toString(36);
}

/**
 * Returns the name of a log that vouches for the steps it commits (feature level 3). Level 2 rejects such names, so a
 * version vector itself shows which rules apply to it, even in a draft that predates the new level or on a laptop that
 * hasn't seen it yet.
 */
export function vouchingLogWriter(epoch: number): Writer {
  return `${logWriter(epoch)}+`;
}

export function isVouchingLog(writer: string): boolean {
  return writer.endsWith('+') && isLogWriter(writer) && isWriter(writer.slice(0, -1));
}

export function isLogWriter(writer: Writer): boolean {
  return writer.startsWith(logPrefix);
}

export function isWriter(writer: string): boolean {
  return /^[\w-]{1,32}$/.test(writer);
}

export function hasSeen(clock: VersionVector, { writer, step, logged }: Stamp): boolean {
  return (clock.get(writer) ?? 0) >= step || (logged !== undefined && hasSeen(clock, logged));
}

/** Returns true if `clock` has seen all steps of `other`. */
export function covers(clock: VersionVector, other: VersionVector): boolean {
  for (const [writer, step] of other) {
    // `clock` may have pruned this writer. Having seen the newest step implies all earlier ones (rule 1).
    if (!hasSeen(clock, { writer, step })) return hasSeen(clock, newestStamp(other)) && hasVouchingLog(clock);
  }
  return true;
}

function hasVouchingLog(clock: VersionVector): boolean {
  for (const writer of clock.keys()) if (isVouchingLog(writer)) return true;
  return false;
}

/** Compares two stamps, ignoring `logged`, which a draft's copy of the same stamp may lack. */
export function sameStamp(a: Stamp, b: Stamp): boolean {
  return a.step === b.step && a.writer === b.writer;
}

/** Returns a map key for a stamp, consistent with `sameStamp`. */
export function stampKey({ writer, step }: Stamp): string {
  return `${writer} ${step}`;
}

/** Returns a writer's next step, provided that `clock` includes all its earlier steps. */
export function nextStamp(clock: VersionVector, writer: Writer): Stamp {
  return { writer, step: (clock.get(writer) ?? 0) + 1 };
}

/** Returns the step that made a version. A version vector that has seen this step has seen the whole version. */
export function newestStamp(clock: VersionVector): Stamp {
  let writer: Writer | undefined;
  for (writer of clock.keys());
  return writer === undefined ? firstStamp : { writer, step: clock.get(writer) ?? 0 };
}

/**
 * Returns the version vector after a step. For a merge, `merged` is the other version's vector.
 *
 * Pruning a writer can resurrect a deleted line, but never loses one: pruning only happens in a new step, which no
 * other version has seen.
 */
export function clockAfter(clock: VersionVector, stamp: Stamp, merged?: VersionVector): VersionVector {
  const result = new Map(clock);
  const setLast = (writer: Writer, step: number): void => {
    result.delete(writer);
    result.set(writer, step);
  };
  for (const [writer, step] of merged ?? []) if (!hasSeen(clock, { writer, step })) setLast(writer, step);
  setLast(stamp.writer, Math.max(stamp.step, result.get(stamp.writer) ?? 0));
  if (result.size > usualWriters) forgetOldest(result, stamp.writer, merged);
  return result;
}

function forgetOldest(clock: Map<Writer, number>, newest: Writer, merged: VersionVector | undefined): void {
  const forget = (limit: number, isKept: (writer: Writer) => boolean): void => {
    for (const writer of clock.keys()) {
      if (clock.size <= limit) return;
      if (writer !== newest && !isKept(writer)) clock.delete(writer);
    }
  };
  if (hasVouchingLog(clock)) {
    // The log remembers twice as many writers as a draft, so a draft does not reintroduce those that the log has just forgotten.
    forget(isLogWriter(newest) ? maxWriters : usualWriters, isLogWriter);
  } else {
    // At level 2, a merge only covers the incoming version if it keeps all of that version's writers.
    forget(usualWriters, (writer) => isLogWriter(writer) || merged?.has(writer) === true);
  }
  forget(maxWriters, () => false);
}
