// The state machine uses this file, so its results change only with a feature level.
/**
 * Merges edits that were made to the same text at the same time. The state machine, the member and the window must all
 * use these functions, with one accepted edit at a time. Rebasing over the composition of `a` and `b` can place an
 * insertion elsewhere than rebasing over `a` and then `b`, and the texts would differ.
 */
import { ChangeSet } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import { movedAuthors, type WithAuthors } from './edit-authors.ts';

export interface Edit extends WithAuthors {
  readonly changes: ChangeSet;
  /** True if each insertion starts directly after text that the same editor has inserted. */
  readonly continues: boolean;
}

/**
 * Adapts `edit` to the text after `accepted`, which was made to the same text and comes first in the log.
 *
 * If both insert at the same position, the accepted text comes first, unless only `edit` continues: its letters then
 * remain next to their word. If both make the same replacement (for example tick a task or fix a typo), it counts once.
 */
export function rebaseOver<Own extends Edit>(edit: Own, accepted: Edit): Own {
  const isFirst = edit.continues && !accepted.continues;
  const changes = withoutCommonReplacements(edit.changes, accepted.changes).map(accepted.changes, isFirst);
  return { ...edit, changes, ...movedAuthors(edit, accepted.changes) };
}

/** Rebases consecutive `edits` over `accepted`, and `accepted` over all of them. */
export function rebaseAll<Own extends Edit, Accepted extends Edit>(
  edits: readonly Own[],
  accepted: Accepted,
): { readonly edits: readonly Own[]; readonly accepted: Accepted } {
  let other = accepted;
  const rebased = edits.map((edit) => {
    const own = rebaseOver(edit, other);
    other = { ...other, changes: acceptedAfter(other, edit) };
    return own;
  });
  return { edits: rebased, accepted: other };
}

/**
 * Returns the change that leads from the text after `edit` to the text that `rebaseOver` gives. Of a replacement that both
 * make, that text has the accepted copy, with its neighbours. If both mend "teh", and the accepted edit also adds " end",
 * the result is "the end" in either order.
 */
function acceptedAfter(accepted: Edit, edit: Edit): ChangeSet {
  const isFirst = !(edit.continues && !accepted.continues);
  const rest = withoutCommonReplacements(edit.changes, accepted.changes);
  const afterRest = accepted.changes.map(rest, isFirst);
  if (rest === edit.changes) return afterRest;

  const copies = commonReplacements(edit.changes, accepted.changes);
  const { newLength } = edit.changes;
  // The replaced text is unknown here. Spaces can stand in for it, because the accepted edit deletes it again.
  const takenBack = copies.map(({ from, to, made }) => ({ ...made, insert: ' '.repeat(to - from) }));
  const exchange = ChangeSet.of(takenBack, newLength).compose(afterRest);
  // A copy that stays in its place is left alone, so that later edits can still change it.
  const unmoved = copies.map(({ made, insert }) => ({ ...made, insert }));
  return withoutCommonReplacements(exchange, ChangeSet.of(unmoved, newLength));
}

interface Range {
  readonly from: number;
  readonly to: number;
}

interface Replacement extends Range {
  readonly insert: Text;
  /** The place of `insert` in the changed text. */
  readonly made: Range;
}

function withoutCommonReplacements(changes: ChangeSet, others: ChangeSet): ChangeSet {
  // A fast path for almost all edits: comparing texts takes several times as long.
  if (!deleteAtSamePlace(changes, others)) return changes;
  const common = new Set(commonReplacements(changes, others).map(({ from }) => from));
  if (common.size === 0) return changes;
  const rest = partsOf(changes).filter((part) => !(isReplacement(part) && common.has(part.from)));
  return ChangeSet.of(rest, changes.length);
}

function commonReplacements(changes: ChangeSet, others: ChangeSet): readonly Replacement[] {
  const theirs = new Map<number, Replacement>();
  for (const part of partsOf(others)) if (isReplacement(part)) theirs.set(part.from, part);
  return partsOf(changes).filter((part) => {
    const same = theirs.get(part.from);
    return same !== undefined && isReplacement(part) && same.to === part.to && same.insert.eq(part.insert);
  });
}

function deleteAtSamePlace(a: ChangeSet, b: ChangeSet): boolean {
  const places = new Set<number>();
  // `desc` avoids that CodeMirror joins the inserted texts.
  b.desc.iterChangedRanges((from, to) => void (from < to && places.add(from)), true);
  let found = false;
  if (places.size > 0) a.desc.iterChangedRanges((from, to) => (found ||= from < to && places.has(from)), true);
  return found;
}

/** Returns the changed places in order. A deletion followed by an insertion at the same place is one replacement. */
function partsOf(changes: ChangeSet): readonly Replacement[] {
  const parts: Replacement[] = [];
  changes.iterChanges((from, to, fromB, toB, insert) => {
    const last = parts.at(-1);
    const completes =
      last?.to === from && (last.from === last.to ? insert.length === 0 : last.insert.length === 0 && from === to);
    if (last !== undefined && completes)
      parts[parts.length - 1] = {
        from: last.from,
        to,
        insert: insert.length === 0 ? last.insert : insert,
        made: { from: last.made.from, to: toB },
      };
    else parts.push({ from, to, insert, made: { from: fromB, to: toB } });
  }, true);
  return parts;
}

function isReplacement({ from, to, insert }: Replacement): boolean {
  return from < to && insert.length > 0;
}

/** Returns the positions of insertions that replace nothing. Only there, the order of two edits matters. */
export function insertionsOf(changes: ChangeSet): readonly number[] {
  const positions: number[] = [];
  changes.desc.iterChangedRanges((fromA, toA) => {
    if (fromA === toA) positions.push(fromA);
  }, true);
  return positions;
}
