/**
 * Reviews a finished merge for passages that someone should check. The note is final by then, so no rule here can
 * change it.
 */
import type { Stamp } from '../../notes/stamps/version-vector.ts';
import type { MergeFinding } from '../../notes/stamps/findings.ts';
import type { EditRef } from '../../notes/stamps/lines.ts';
import { stampedLinesOf, type DraftWarning, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { Passage } from '../passages/passages.ts';
import type { AlignedLines, LinePlace, Parents } from '../places/places.ts';
import type { PerSide } from '../words/sides.ts';
import { flagCommentsInCode, flagAdjacentCodeEdits, flagDuplicateDefinitions } from './broken-structure.ts';
import { flagDisplacedLines, flagEqualLines, flagLinesInSplits } from './displaced-lines.ts';
import { repeatedRange } from './warning-ranges.ts';
import { collectMergeWarnings, finishWarnings, warningsForRange } from './merge-warnings.ts';
import { overlap, repetitionsIn } from './repetitions.ts';

/** The facts about a merge that its finished alignment no longer shows. */
export interface MergeRecord {
  readonly passages: readonly Passage[];
  readonly parents: PerSide<Parents>;
  /** The places before new lines were arranged, with the deleted ones. */
  readonly unarranged: readonly LinePlace[];
  /** The properties that were merged as a whole. */
  readonly properties: readonly { readonly places: ReadonlySet<LinePlace> }[];
}

export interface Review {
  /** The merge warnings to store with the note. */
  readonly warnings: readonly DraftWarning[];
  /** The findings to notify the authors about. */
  readonly findings: readonly MergeFinding[];
}

export function review(alignment: AlignedLines, record: MergeRecord, merged: StampedNote): Review {
  const { passages, parents, unarranged, properties } = record;
  flagAdjacentCodeEdits(unarranged, parents);
  flagEqualLines(alignment, parents);
  flagDisplacedLines(alignment, parents, new Set(properties.flatMap(({ places }) => [...places])));
  flagLinesInSplits(alignment);
  flagDuplicateDefinitions(alignment);
  flagCommentsInCode(alignment);
  const warnings = collectMergeWarnings(alignment, passages, merged);
  return { warnings, findings: alignment.places.flatMap(findingsAt) };
}

/**
 * Reviews a merge by position. It involves no guesswork, so this only checks whether both sides wrote nearly the same
 * thing. `edits` holds each side's last edit.
 */
export function reviewRepetitions(
  notes: PerSide<StampedNote>,
  edits: PerSide<EditRef | null>,
  stamp: Stamp,
  merged: StampedNote,
): Review {
  const lines = stampedLinesOf(merged);
  const editors = edits.flatMap((edit) => edit?.editor ?? []);
  const warnings: DraftWarning[] = [];
  const findings: MergeFinding[] = [];
  const marked: TextRange[] = [];
  const texts = [notes[0].text, notes[1].text] as const;
  for (const copies of repetitionsIn(merged.text, texts)) {
    const range = repeatedRange(merged.text, copies, marked);
    const line = lines[merged.text.lineAt(range.from).number - 1]?.id;
    if (line === undefined || marked.some((each) => overlap(each, range))) continue;
    marked.push(range);
    warnings.push(...warningsForRange(range, { line, edits, stamp }, merged));
    findings.push({ kind: 'warning', line, editors });
  }
  return { warnings: finishWarnings(warnings, merged.text, texts), findings };
}

function findingsAt({ finding: kind, result, lines }: LinePlace): MergeFinding[] {
  if (kind === null || result[0] === undefined) return [];
  return [{ kind, line: result[0].id, editors: lines.flatMap((line) => line?.edit?.editor ?? []) }];
}
