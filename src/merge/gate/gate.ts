/**
 * Every merge that a laptop performs passes through this gate, which enforces four invariants whatever the rules
 * propose:
 *
 * 1. Every line that differs from the plain, stamp-based merge carries this merge's stamp.
 * 2. Words that both sides have, or that one side added, are kept. No word appears that neither side has.
 * 3. Lines that both sides have in the same order keep that order.
 * 4. Each side's line IDs keep their order.
 */
import { combineDraftWarnings } from '../../notes/stamps/draft-warnings.ts';
import { covers, isLogWriter, newestStamp, type VersionVector, type Stamp } from '../../notes/stamps/version-vector.ts';
import { mergeEarlierLines } from '../../notes/stamps/earlier-lines.ts';
import { maxFindingsPerKind, type MergeFinding, type VersionWithFindings } from '../../notes/stamps/findings.ts';
import { derivedId, type LineId, type StampedLine } from '../../notes/stamps/lines.ts';
import { mergedVersion, mergeVersions } from '../../notes/stamps/merge.ts';
import type { DraftWarning, StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { ConflictSigner } from '../passages/settle-passage.ts';
import { sides, type PerSide } from '../words/sides.ts';
import { LineOrder } from './line-order.ts';
import { repairMerge } from './repair.ts';
import { PlainMerge } from './plain-merge.ts';
import type { Merger, ProposedLine } from './proposal.ts';

export interface CheckedMerge extends VersionWithFindings {
  /** Whether the gate corrected a result that would have lost or invented a word, or swapped two lines. */
  readonly isCorrected: boolean;
}

/**
 * Longer notes get the plain merge, because the rules take about three times as long and block the member while they
 * run.
 */
const maxLines = 50_000;

export function mergeChecked(
  theirs: StampedNote,
  own: StampedNote,
  nextStamp: () => Stamp,
  sign: ConflictSigner,
  merger: Merger,
): CheckedMerge {
  if (!needsRuleBasedMerge(theirs, own))
    return { note: mergeVersions(theirs, own, nextStamp), findings: [], isCorrected: false };
  const notes = orderSides(theirs, own);
  const stamp = nextStamp();
  const proposal = merger(notes, stamp);

  const plain = new PlainMerge(notes, stamp);
  const stamped = withUniqueIds(withStamps(proposal.lines, plain), stamp);
  const order = new LineOrder(plain);
  const reordered = order.restore(stamped);
  const repair = repairMerge(reordered ?? stamped, plain, sign);
  const lines = repair === null ? (reordered ?? stamped) : withUniqueIds(repair.lines, stamp);
  const checked = mergedVersion(theirs, own, lines, stamp);
  // The review refers to lines by their proposed IDs.
  const review = proposal.review(checked);
  const newIds = order.newIds(lines);
  const note = newIds.size === 0 ? checked : mergedVersion(theirs, own, withNewIds(lines, newIds, stamp), stamp);

  const findings = firstOfEachKind([...(repair?.findings ?? []), ...review.findings]).map((finding) => ({
    ...finding,
    line: newIds.get(finding.line) ?? finding.line,
  }));
  return {
    note: completed(note, review.warnings, plain),
    findings,
    isCorrected: reordered !== null || repair !== null,
  };
}

/**
 * Builds the merge of `[theirs, own]` from lines that already passed the gate with their comments stripped. Still
 * enforces invariant 1.
 */
export function restampedVersion(
  [theirs, own]: PerSide<StampedNote>,
  lines: readonly ProposedLine[],
  warnings: readonly DraftWarning[],
  plain: PlainMerge,
): StampedNote {
  return completed(mergedVersion(theirs, own, withStamps(lines, plain), plain.stamp), warnings, plain);
}

/** Adds this merge's warnings, and the earlier texts that the next merge will need. */
function completed(
  note: StampedNote,
  warnings: readonly DraftWarning[],
  { histories, stamp }: PlainMerge,
): StampedNote {
  const replacedInLog = sides.flatMap((side) => histories.replacedInLog(side));
  const earlier = replacedInLog.length === 0 ? note.earlier : mergeEarlierLines(replacedInLog, note.earlier);
  return { ...note, earlier, warnings: combineDraftWarnings(note.warnings, warnings, note.text, stamp) };
}

/** Returns false if one version covers the other, or if the note is too long. */
export function needsRuleBasedMerge(a: StampedNote, b: StampedNote): boolean {
  return !covers(a.vector, b.vector) && !covers(b.vector, a.vector) && Math.max(a.text.lines, b.text.lines) <= maxLines;
}

/**
 * Decides which version is side 0, which breaks ties and determines the order of common lines. The choice must not
 * depend on who merges. The version that has seen more of the log wins, because reordering committed lines would make
 * an in-flight keystroke miss its line.
 */
export function orderSides(a: StampedNote, b: StampedNote): PerSide<StampedNote> {
  const logSteps = (vector: VersionVector): number =>
    [...vector].reduce((sum, [writer, step]) => (isLogWriter(writer) ? sum + step : sum), 0);
  const lead = logSteps(a.vector) - logSteps(b.vector);
  const isInOrder = lead === 0 ? newestStamp(a.vector).writer < newestStamp(b.vector).writer : lead > 0;
  return isInOrder ? [a, b] : [b, a];
}

/**
 * Enforces invariant 1. Suppose Bo cuts `- insulin` and pastes it elsewhere, and a rule keeps the old line instead of
 * the pasted one. If Dee has seen the cut, the line's old stamp would make it look deleted when she returns.
 */
function withStamps(lines: readonly ProposedLine[], plain: PlainMerge): StampedLine[] {
  return lines.map(({ id, text, edit, isChosen }) => {
    const kept = plain.keptLine(id);
    return kept?.text === text && !isChosen ? kept : { id, text, edit, stamp: plain.stamp };
  });
}

/** Like `fromLines`, but the new IDs do not depend on who merges. Another merge may have quoted the same line with the same IDs. */
function withUniqueIds(lines: readonly StampedLine[], stamp: Stamp): StampedLine[] {
  if (lines.length === 0) return [{ id: derivedId('empty'), text: '', stamp, edit: null }];
  const used = new Set<LineId>();
  return lines.map((line) => {
    let { id } = line;
    while (used.has(id)) id = derivedId(id);
    used.add(id);
    return id === line.id ? line : { ...line, id, stamp };
  });
}

function withNewIds(lines: readonly StampedLine[], newIds: ReadonlyMap<LineId, LineId>, stamp: Stamp): StampedLine[] {
  const renamed = lines.map((line) => {
    const id = newIds.get(line.id);
    return id === undefined ? line : { ...line, id, stamp };
  });
  return withUniqueIds(renamed, stamp);
}

function firstOfEachKind(findings: readonly MergeFinding[]): MergeFinding[] {
  return ['two-versions', 'warning'].flatMap((kind) =>
    findings.filter((each) => each.kind === kind).slice(0, maxFindingsPerKind),
  );
}
