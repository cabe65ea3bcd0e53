import { firstStamp, hasSeen, type Stamp, type VersionVector, type Writer } from '../../notes/stamps/version-vector.ts';
import { unseenClosings } from '../../notes/stamps/draft-closings.ts';
import { LineRuns } from '../../notes/stamps/line-runs.ts';
import { derivedId, type Stamped } from '../../notes/stamps/lines.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';

const rescuedPrefix = 'was-';

/**
 * Converts a draft of a permanently deleted note into a draft of its replacement. Writers are renamed, because they
 * never made these steps in the new note. Every laptop derives the same names, so two rescued drafts merge like any
 * others: the old lines are not duplicated, and both sides' changes are kept.
 *
 * @param purged the deleted note's version vector. Any of its lines that the draft has replaced lose their author (see
 * `withoutPurgedLines`)
 */
export function rescuedVersion(version: StampedNote, purged: VersionVector): StampedNote {
  const { title, formerTitles, runs, vector, repeated, earlier, warnings, closings } = version;
  return {
    ...version,
    title: restamped(title),
    formerTitles: formerTitles?.map(restamped),
    runs: LineRuns.of(runs.slice().map(restamped)),
    vector: new Map(Array.from(vector, ([writer, step]) => [renamed(writer), step])),
    repeated: repeated.map((each) => ({ ...each, wasProposed: false })),
    earlier: earlier.map((line) => ({
      ...restamped(line),
      edit: hasSeen(purged, line.stamp) ? null : line.edit,
      until: renamedStamp(line.until),
    })),
    warnings: warnings.map((warning) => ({ ...warning, stamp: renamedStamp(warning.stamp) })),
    closings:
      closings && unseenClosings(closings, purged).map((each) => ({ ...each, stamp: renamedStamp(each.stamp) })),
  };
}

/**
 * Drops the replaced lines that come from a permanently deleted note. A merge needs them as its base, but committing
 * them would bring deleted text back in the new note's history.
 */
export function withoutPurgedLines(version: StampedNote): StampedNote {
  const earlier = version.earlier.filter(({ edit, stamp }) => edit !== null || !stamp.writer.startsWith(rescuedPrefix));
  return { ...version, earlier };
}

/** Whether `writer` made this step in the permanently deleted note. */
export function isRescuedFrom(stamp: Stamp, writer: Writer): boolean {
  return stamp.writer === renamed(writer);
}

function restamped<Part extends Stamped>(part: Part): Part {
  return { ...part, stamp: renamedStamp(part.stamp) };
}

function renamedStamp({ writer, step }: Stamp): Stamp {
  return step === 0 ? firstStamp : { writer: renamed(writer), step };
}

function renamed(writer: Writer): Writer {
  return rescuedPrefix + derivedId(writer).toString(36);
}
