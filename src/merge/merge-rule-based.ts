/**
 * The rule-based merge, which works word by word and cell by cell, and tracks moved, split and joined lines. See
 * docs/development/merge-rules.md for the rules. Each folder depends only on those listed below it:
 *
 *     gate/       the invariants, which hold whatever the rules do
 *     warnings/   reviews the merged text, producing notices and merge warnings
 *     structure/  whole-note rules: tags, footnotes and properties
 *     lines/      whole-line rules: moves, joins, columns, duplicates and new lines
 *     passages/   text that both sides changed, and conflicts
 *     places/     aligns each line's base with its text on both sides
 *     words/      merges two strings by word and by cell
 */
import type { Stamp } from '../notes/stamps/version-vector.ts';
import type { EditRef } from '../notes/stamps/lines.ts';
import type { StampedNote } from '../notes/stamps/stamped-note.ts';
import { review } from './warnings/review.ts';
import { mergeChecked, type CheckedMerge } from './gate/gate.ts';
import { proposedLines, type Merger, type ProposedMerge } from './gate/proposal.ts';
import { mergeIgnoringComments } from './ignoring-comments.ts';
import { alignColumns } from './lines/columns.ts';
import { preserveAuthorOrder } from './lines/crossed-edits.ts';
import { undoEarlyMerges } from './lines/early-merges.ts';
import { dropRepeatedChanges, keepBothPredicate } from './lines/equal-lines.ts';
import { followJoins } from './lines/joins.ts';
import { pairMoves } from './lines/moves.ts';
import { arrangeGaps, followMoves } from './lines/new-lines.ts';
import { reopenOppositeChoices } from './lines/opposite-choices.ts';
import { deduplicateRestoredText } from './lines/restored-text.ts';
import { withoutRepeatedQuotes } from './passages/quotes.ts';
import { resolvePassages, type ConflictSigner } from './passages/settle-passage.ts';
import { align } from './places/align.ts';
import { parentsOnSides, type AlignedLines, type DeletionPredicate } from './places/places.ts';
import { renumberFootnotes } from './structure/footnotes.ts';
import { keepChangedProperties, keepPropertiesValid, putPropertiesFirst } from './structure/properties.ts';
import { pairProperties } from './structure/property-pairs.ts';
import { applyTagChanges, setAsideTagEdits } from './structure/tags.ts';
import { DiffBudget } from './words/diff-budget.ts';

/** Merges without trying a merge by position first. */
export function mergeRuleBased(
  theirs: StampedNote,
  own: StampedNote,
  nextStamp: () => Stamp,
  sign: ConflictSigner,
  wasDeleted: DeletionPredicate = () => false,
): CheckedMerge {
  const merger = ruleBasedMerger(sign, wasDeleted);
  return mergeIgnoringComments(theirs, own, nextStamp, (a, b, stamp) => mergeChecked(a, b, stamp, sign, merger));
}

export function ruleBasedMerger(
  sign: ConflictSigner,
  wasDeleted: DeletionPredicate,
  arrived: readonly EditRef[] = [],
): Merger {
  return (notes, stamp) => applyRules(align(notes, stamp, wasDeleted, arrived), sign);
}

/**
 * Each rule updates the alignment for the next. Moves and columns are handled before texts are merged, and line order
 * afterwards.
 */
function applyRules(alignment: AlignedLines, sign: ConflictSigner): ProposedMerge {
  const budget = new DiffBudget();
  preserveAuthorOrder(alignment);
  undoEarlyMerges(alignment, budget);
  const tagChanges = setAsideTagEdits(alignment);
  renumberFootnotes(alignment);
  const moved = pairMoves(alignment, budget);
  const parents = parentsOnSides(alignment);
  alignColumns(alignment);
  const properties = pairProperties(alignment);
  const passages = resolvePassages(alignment, properties.blocks.flat(), sign, budget);
  putPropertiesFirst(alignment, properties);
  keepChangedProperties(alignment, properties);
  const areTwoAmounts = keepBothPredicate(alignment, parents, budget);
  deduplicateRestoredText(alignment, parents, areTwoAmounts, budget);
  dropRepeatedChanges(alignment, parents);
  followJoins(alignment, passages, sign, budget);
  const unarranged = alignment.places;
  arrangeGaps(alignment, areTwoAmounts);
  followMoves(alignment, moved, parents);
  keepPropertiesValid(alignment, properties, sign);
  reopenOppositeChoices(alignment, sign);
  applyTagChanges(alignment, tagChanges);

  const { places, histories, stamp } = alignment;
  const lines = places.flatMap(({ result, appended }) => [...result, ...appended]);
  return {
    lines: proposedLines(withoutRepeatedQuotes(lines, stamp, histories), stamp),
    review: (merged) => review(alignment, { passages, parents, unarranged, properties: properties.contested }, merged),
  };
}
