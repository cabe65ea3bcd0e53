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

export function hasSeen(vector: VersionVector, { writer, step, logged }: Stamp): boolean {
  return (vector.get(writer) ?? 0) >= step || (logged !== undefined && hasSeen(vector, logged));
}

/** Returns true if `vector` has seen all steps of `other`. */
export function covers(vector: VersionVector, other: VersionVector): boolean {
  for (const [writer, step] of other) {
    // `vector` may have pruned this writer. Having seen the newest step implies all earlier ones (rule 1).
    if (!hasSeen(vector, { writer, step })) return hasSeen(vector, newestStamp(other)) && hasVouchingLog(vector);
  }
  return true;
}

function hasVouchingLog(vector: VersionVector): boolean {
  for (const writer of vector.keys()) if (isVouchingLog(writer)) return true;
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

/** Returns a writer's next step, provided that `vector` includes all its earlier steps. */
export function nextStamp(vector: VersionVector, writer: Writer): Stamp {
  return { writer, step: (vector.get(writer) ?? 0) + 1 };
}

/** Returns the step that made a version. A version vector that has seen this step has seen the whole version. */
export function newestStamp(vector: VersionVector): Stamp {
  let writer: Writer | undefined;
  for (writer of vector.keys());
  return writer === undefined ? firstStamp : { writer, step: vector.get(writer) ?? 0 };
}

/**
 * Returns the version vector after a step. For a merge, `merged` is the other version's vector.
 *
 * Pruning a writer can resurrect a deleted line, but never loses one: pruning only happens in a new step, which no
 * other version has seen.
 */
export function vectorAfter(vector: VersionVector, stamp: Stamp, merged?: VersionVector): VersionVector {
  const result = new Map(vector);
  const setLast = (writer: Writer, step: number): void => {
    result.delete(writer);
    result.set(writer, step);
  };
  for (const [writer, step] of merged ?? []) if (!hasSeen(vector, { writer, step })) setLast(writer, step);
  setLast(stamp.writer, Math.max(stamp.step, result.get(stamp.writer) ?? 0));
  if (result.size > usualWriters) forgetOldest(result, stamp.writer, merged);
  return result;
}

function forgetOldest(vector: Map<Writer, number>, newest: Writer, merged: VersionVector | undefined): void {
  const forget = (limit: number, isKept: (writer: Writer) => boolean): void => {
    for (const writer of vector.keys()) {
      if (vector.size <= limit) return;
      if (writer !== newest && !isKept(writer)) vector.delete(writer);
    }
  };
  if (hasVouchingLog(vector)) {
    // The log remembers twice as many writers as a draft, so a draft does not reintroduce those that the log has just forgotten.
    forget(isLogWriter(newest) ? maxWriters : usualWriters, isLogWriter);
  } else {
    // At level 2, a merge only covers the incoming version if it keeps all of that version's writers.
    forget(usualWriters, (writer) => isLogWriter(writer) || merged?.has(writer) === true);
  }
  forget(maxWriters, () => false);
}
