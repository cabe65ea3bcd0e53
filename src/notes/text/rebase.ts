// The state machine depends on this file, so changing its results requires a new feature level.
/**
 * Operational transformation of concurrent edits to the same text.
 *
 * The state machine, the member and the renderer must all use these functions, one accepted edit at a time. Rebasing
 * over the composition of `a` and `b` can put an insertion in a different position from rebasing over `a` and then `b`,
 * which would make the texts diverge.
 */
import { ChangeSet } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import { mapAuthors, type WithAuthors } from './edit-authors.ts';
import type { TextRange } from './text-range.ts';

export interface Edit extends WithAuthors {
  readonly changes: ChangeSet;
  /** True if each insertion starts directly after text that the same editor has inserted. */
  readonly continues: boolean;
}

/**
 * Transforms `edit` so that it applies after `accepted`, a concurrent edit that precedes it in the log.
 *
 * If both insert at the same position, the accepted text comes first, unless only `edit` has `continues` set, in which
 * case its characters stay attached to their word. Identical replacements (such as ticking a task or fixing a typo) are
 * applied once.
 */
export function rebaseOver<Own extends Edit>(edit: Own, accepted: Edit): Own {
  const isFirst = edit.continues && !accepted.continues;
  const changes = withoutCommonReplacements(edit.changes, accepted.changes).map(accepted.changes, isFirst);
  return { ...edit, changes, ...mapAuthors(edit, accepted.changes) };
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
 * Returns the change from the text after `edit` to the text that `rebaseOver` produces. Where both edits make the same
 * replacement, that text has the accepted copy and whatever was inserted next to it. If both fix "teh" and the accepted
 * edit also adds " end", the result is "the end" in either order.
 */
function acceptedAfter(accepted: Edit, edit: Edit): ChangeSet {
  const isFirst = !(edit.continues && !accepted.continues);
  const rest = withoutCommonReplacements(edit.changes, accepted.changes);
  const afterRest = accepted.changes.map(rest, isFirst);
  if (rest === edit.changes) return afterRest;

  const copies = commonReplacements(edit.changes, accepted.changes);
  const { newLength } = edit.changes;
  // The replaced text is unknown here. Spaces can stand in for it, because the accepted edit deletes it again.
  const undone = copies.map(({ from, to, made }) => ({ ...made, insert: ' '.repeat(to - from) }));
  const exchange = ChangeSet.of(undone, newLength).compose(afterRest);
  // A copy that doesn't move is left alone, so that later edits can still change it.
  const unmoved = copies.map(({ made, insert }) => ({ ...made, insert }));
  return withoutCommonReplacements(exchange, ChangeSet.of(unmoved, newLength));
}

interface Replacement extends TextRange {
  readonly insert: Text;
  /** The range of `insert` in the resulting text. */
  readonly made: TextRange;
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
  // Using `desc` stops CodeMirror from concatenating the inserted text.
  b.desc.iterChangedRanges((from, to) => void (from < to && places.add(from)), true);
  let found = false;
  if (places.size > 0) a.desc.iterChangedRanges((from, to) => (found ||= from < to && places.has(from)), true);
  return found;
}

/** Returns the changed ranges in order. A deletion followed by an insertion at the same position is one replacement. */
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

/** Returns the positions of pure insertions, the only places where the order of two edits matters. */
export function insertionsOf(changes: ChangeSet): readonly number[] {
  const positions: number[] = [];
  changes.desc.iterChangedRanges((fromA, toA) => {
    if (fromA === toA) positions.push(fromA);
  }, true);
  return positions;
}
