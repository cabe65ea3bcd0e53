/**
 * The three-way merge of two versions of a note. A laptop performs it as a step of its own, and the log stores only the
 * result, so any release can improve it without a new feature level.
 *
 * If the two sides edited different words of a paragraph, their changes are simply applied by position
 * (merge-by-position.ts). Otherwise the merge rules take over (merge-rule-based.ts). Either strategy only proposes lines:
 * the gate (gate/gate.ts) stamps them, and corrects any result that would lose or invent words. Incompatible changes
 * are both kept as a conflict, and uncertain results get a merge warning. See docs/development/merging.md.
 */
import type { Stamp } from '../notes/stamps/version-vector.ts';
import type { EditRef } from '../notes/stamps/lines.ts';
import { mergeRepeatedEdits } from '../notes/stamps/repeated-edits.ts';
import type { StampedNote } from '../notes/stamps/stamped-note.ts';
import { mergeChecked, needsRuleBasedMerge, type CheckedMerge } from './gate/gate.ts';
import { mergeIgnoringComments } from './ignoring-comments.ts';
import { positionMerger } from './merge-by-position.ts';
import { ruleBasedMerger } from './merge-rule-based.ts';
import type { ConflictSigner } from './passages/settle-passage.ts';
import type { DeletionPredicate } from './places/places.ts';
import { withSupersededEdits } from './superseded-edits.ts';

export interface MergeContext {
  /** Allocates the merge's stamp. Not called for a fast-forward, where one version covers the other. */
  readonly nextStamp: () => Stamp;
  readonly sign: ConflictSigner;
  readonly wasDeleted: DeletionPredicate;
  /** See `commonText`. */
  readonly arrived: readonly EditRef[];
}

export function mergeNotes(theirs: StampedNote, own: StampedNote, context: MergeContext): CheckedMerge {
  const { nextStamp, sign, wasDeleted, arrived } = context;
  const merge = (a: StampedNote, b: StampedNote, stamp: () => Stamp): CheckedMerge => {
    const merger = positionMerger(a, b, arrived) ?? ruleBasedMerger(sign, wasDeleted, arrived);
    return mergeChecked(a, b, stamp, sign, merger);
  };
  if (!needsRuleBasedMerge(theirs, own)) return merge(theirs, own, nextStamp);
  const sides = [withSupersededEdits(theirs, own, arrived), withSupersededEdits(own, theirs, [])] as const;
  const merged = mergeIgnoringComments(...sides, nextStamp, merge);
  // The superseded edits only matter to this merge.
  return { ...merged, note: { ...merged.note, repeated: mergeRepeatedEdits(theirs.repeated, own.repeated) } };
}
