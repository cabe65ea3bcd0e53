/** The part of a draft that the log lacks. */
import { firstStamp, hasSeen, newestStamp } from './version-vector.ts';
import type { VersionVector, Stamp } from './version-vector.ts';
import { unseenClosings } from './draft-closings.ts';
import { unseenWarnings } from './draft-warnings.ts';
import { draftVersions } from './draft-versions.ts';
import type { DraftVersion } from './draft-versions.ts';
import type { MergeFinding } from './findings.ts';
import { LineRuns } from './line-runs.ts';
import type { IdRun, LineRun, StampedLine, StampedText } from './lines.ts';
import type { RepeatedEdit } from './repeated-edits.ts';
import { stampedLinesOf } from './stamped-note.ts';
import type { DraftWarning, StampedNote } from './stamped-note.ts';

export interface NoteDelta {
  /** The newest step of the committed version that the sender knew. */
  readonly base: Stamp;
  readonly title: StampedText;
  readonly formerTitles?: StampedNote['formerTitles'];
  readonly vector: VersionVector;
  readonly repeated: readonly RepeatedEdit[];
  /** All the draft's lines. Those that `base` already includes are sent as just an ID, with step 0 as their stamp. */
  readonly runs: LineRuns;
  /** The texts of the lines that `base` does not include. */
  readonly texts: readonly string[];
  /** The versions to add to the note's history, oldest first. The last is the draft itself. */
  readonly versions: readonly DraftVersion[];
  /** The findings from the merges that produced the draft. The log only relays them to their authors. */
  readonly findings: readonly MergeFinding[];
  /** The warnings from the same merges. The log stores them from feature level 4 on. */
  readonly warnings: readonly DraftWarning[];
  readonly closings?: StampedNote['closings'];
}

/** Returns what a draft adds to the committed note. `committed` is null if the note is not in the log. */
export function deltaOf(
  draft: StampedNote,
  committed: StampedNote | null,
  findings: readonly MergeFinding[],
): NoteDelta {
  const known: VersionVector = committed?.vector ?? new Map();
  const lines = stampedLinesOf(draft);
  const runs = draft.runs.slice().map((run) => (hasSeen(known, run.stamp) ? onlyIds(run) : run));
  const { title, formerTitles, vector, repeated } = draft;
  const texts = lines.filter(({ stamp }) => !hasSeen(known, stamp)).map(({ text }) => text);
  return {
    base: newestStamp(known),
    title,
    formerTitles,
    vector,
    repeated,
    runs: LineRuns.of(runs),
    texts,
    versions: draftVersions(draft, committed),
    findings,
    warnings: unseenWarnings(draft.warnings, known),
    closings: draft.closings && unseenClosings(draft.closings, known),
  };
}

/**
 * Reconstructs the draft's lines for a merge with a version that has seen `base`. For each line sent without text, that
 * version has the same text, has a newer one, or has deleted the line.
 */
export function linesOfDelta({ runs, texts }: NoteDelta, committed: readonly StampedLine[]): StampedLine[] {
  const known = new Map(committed.map((line) => [line.id, line]));
  const lines: StampedLine[] = [];
  let next = 0;
  for (const { id, count, stamp, edit } of runs.slice())
    for (let i = 0; i < count; i += 1) {
      const line = stamp.step === 0 ? known.get(id + i) : { id: id + i, text: texts[next++] ?? '', stamp, edit };
      if (line !== undefined) lines.push(line);
    }
  return lines;
}

function onlyIds({ id, count }: IdRun): LineRun {
  return { id, count, stamp: firstStamp, edit: null };
}
