/** Turns a note from an abandoned log into a draft that merges like offline work. */
import {
  covers,
  hasSeen,
  isLogWriter,
  isVouchingLog,
  logWriter,
  newestStamp,
  vouchingLogWriter,
  type Stamp,
  type VersionVector,
  type Writer,
} from '../../notes/stamps/version-vector.ts';
import { mergeEarlierLines } from '../../notes/stamps/earlier-lines.ts';
import { LineRuns } from '../../notes/stamps/line-runs.ts';
import { derivedId, sameEdit, type EditRef, type Stamped } from '../../notes/stamps/lines.ts';
import { alignLines, replacedLines } from '../../notes/stamps/merge.ts';
import { fromLines, stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { withoutLinks } from './changed-by.ts';

/**
 * Adds the lines that the version has replaced since `base`. A three-way merge by word needs them, and a committed note keeps none.
 *
 * @param deleter is credited with the deleted lines, whose real deleter is not recorded
 */
export function withMergeBase(version: StampedNote, base: StampedNote, deleter: EditRef): StampedNote {
  const lines = stampedLinesOf(version);
  const edits = new Map(lines.map(({ id, edit }) => [id, edit]));
  const recorded = new Set(version.earlier.filter(({ stamp }) => hasSeen(base.vector, stamp)).map(({ id }) => id));
  const replaced = replacedLines([base], lines, newestStamp(version.vector))
    .filter(({ id, stamp }) => !recorded.has(id) && hasSeen(version.vector, stamp))
    .map((line) => ({ ...line, replacedBy: edits.get(line.id) ?? deleter }));
  return { ...version, earlier: mergeEarlierLines(replaced, version.earlier) };
}

/**
 * Reverts lines whose only change is a link update by the log, unless `known` includes that step. A merge would
 * otherwise treat them as someone's edits.
 */
export function withoutLinkUpdates(version: StampedNote, base: StampedNote, known: VersionVector): StampedNote {
  const originals = new Map(stampedLinesOf(base).map((line) => [line.id, line]));
  const lines = stampedLinesOf(version).map((line) => {
    const original = originals.get(line.id);
    if (original === undefined || !isLogWriter(line.stamp.writer) || hasSeen(known, line.stamp)) return line;
    const isUpdate = sameEdit(original.edit, line.edit) && withoutLinks(original.text) === withoutLinks(line.text);
    return isUpdate ? original : line;
  });
  return { ...version, ...fromLines(lines, newestStamp(version.vector)) };
}

/**
 * Reconstructs a merge base after the log was compacted: where only one side has changed a line, the other side still has the
 * original. Returns null if both sides have changed the same line or adjacent ones. It also does for a line that looks new, because
 * that may be an edited line which the other side has moved or deleted.
 */
export function inferredBase(theirs: StampedNote, own: StampedNote): StampedNote | null {
  if (covers(own.vector, theirs.vector)) return theirs;
  const stamp = newestStamp(own.vector);
  let previous: 'theirs' | 'own' | null = null;
  for (const each of alignLines(theirs, own, stamp)) {
    if (each.type === 'conflict' || each.type === 'unseen') return null;
    const changer = each.type === 'deleted' ? opposite[each.side] : each.side;
    if (changer !== null && previous === opposite[changer]) return null;
    previous = changer;
  }
  const originals = stampedLinesOf(theirs).filter((line) => hasSeen(own.vector, line.stamp));
  return { ...theirs, ...fromLines(originals, stamp) };
}

const opposite = { theirs: 'own', own: 'theirs' } as const;

/**
 * Reassigns the steps that `shared.writer` made after `shared.step` to a new log writer derived from `id`. Two logs
 * that fork within an epoch use the same stamps for different edits, so each would mistake the other's new lines for
 * ones it had deleted.
 */
export function withForkedWriter(version: StampedNote, shared: Stamp, id: number): StampedNote {
  const alias = forkedWriter(shared.writer, id);
  const isForked = ({ writer, step }: Stamp): boolean => writer === shared.writer && step > shared.step;
  const renamed = (stamp: Stamp): Writer => (isForked(stamp) ? alias : stamp.writer);
  const vector = new Map<Writer, number>();
  for (const [writer, step] of version.vector) {
    if (isForked({ writer, step }) && shared.step > 0) vector.set(writer, shared.step);
    const name = renamed({ writer, step });
    vector.set(name, Math.max(step, vector.get(name) ?? 0));
  }
  return { ...withWriters(version, renamed), vector };
}

/**
 * Like `withForkedWriter`, for all log steps that `applied` lacks. The version still counts the original steps as seen,
 * because other drafts from `epoch` use those.
 */
export function withUnappliedStepsAliased(version: StampedNote, applied: VersionVector, epoch: number): StampedNote {
  // An earlier attempt at the recovery may have left aliases.
  const aliases = Array.from(version.vector.keys(), (writer) => forkedWriter(writer, derivedId(writer, epoch)));
  let result = version;
  for (const [writer, step] of version.vector) {
    if (!isLogWriter(writer) || aliases.includes(writer) || hasSeen(applied, { writer, step })) continue;
    const forked = withForkedWriter(result, { writer, step: applied.get(writer) ?? 0 }, derivedId(writer, epoch));
    result = { ...forked, vector: new Map([...forked.vector, [writer, step]]) };
  }
  return result;
}

/** Undoes `withForkedWriter` for the steps up to `last`. */
export function withRestoredWriter(version: StampedNote, last: Stamp, id: number): StampedNote {
  const alias = forkedWriter(last.writer, id);
  const restored = Math.min(version.vector.get(alias) ?? 0, last.step);
  if (restored === 0) return version;
  // Keep the newest step's writer last in the version vector.
  const vector = new Map(version.vector.has(last.writer) ? version.vector : [[last.writer, 0], ...version.vector]);
  vector.set(last.writer, Math.max(restored, version.vector.get(last.writer) ?? 0));
  const renamed = ({ writer, step }: Stamp): Writer => (writer === alias && step <= last.step ? last.writer : writer);
  return { ...withWriters(version, renamed), vector };
}

/** Stamps the lines that `shared.writer` wrote after `shared.step` with that step, so that the other log counts them as seen. */
export function withBackdatedLines(version: StampedNote, shared: Stamp): StampedNote {
  const backdated = <Part extends Pick<Stamped, 'stamp'>>(part: Part): Part =>
    part.stamp.writer === shared.writer && part.stamp.step > shared.step ? { ...part, stamp: shared } : part;
  return {
    ...version,
    runs: LineRuns.of(version.runs.slice().map(backdated)),
    earlier: version.earlier.map(backdated),
  };
}

/** Renames the writers in a version's stamps. The caller must update the version vector. */
function withWriters(version: StampedNote, writerOf: (stamp: Stamp) => Writer): StampedNote {
  const renamed = (stamp: Stamp): Stamp => ({
    writer: writerOf(stamp),
    step: stamp.step,
    ...(stamp.logged && { logged: renamed(stamp.logged) }),
  });
  const restamped = <Part extends Pick<Stamped, 'stamp'>>(part: Part): Part => ({
    ...part,
    stamp: renamed(part.stamp),
  });
  return {
    ...version,
    title: restamped(version.title),
    runs: LineRuns.of(version.runs.slice().map(restamped)),
    earlier: version.earlier.map((line) => ({ ...restamped(line), until: renamed(line.until) })),
    warnings: version.warnings.map(restamped),
  };
}

/** Returns the writer that `withForkedWriter` substitutes for `writer`. */
export function forkedWriter(writer: Writer, id: number): Writer {
  // A `logged` stamp is only valid with a vouching writer.
  return isVouchingLog(writer) ? vouchingLogWriter(id) : logWriter(id);
}

/**
 * Clears `wasProposed` on unacknowledged edits. Their sequence numbers belong to the abandoned log, and would refer to
 * different edits in another one.
 */
export function withoutProposals(version: StampedNote): StampedNote {
  return { ...version, repeated: version.repeated.map((each) => ({ ...each, wasProposed: false })) };
}
