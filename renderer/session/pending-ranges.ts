/** Underlines uncommitted text. */
import { StateEffect, StateField } from '@codemirror/state';
import type { ChangeSet, Extension, TransactionSpec } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { DecorationSet } from '@codemirror/view';
import { IndexedChanges } from '../../src/text/indexed-changes.ts';
import type { Range } from './editor-positions.ts';

/** `label` returns the underline's tooltip. */
export function pendingRanges(label: () => string): Extension {
  return StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update(marks, transaction) {
      for (const effect of transaction.effects) {
        if (effect.is(setPending)) return underline(effect.value, label());
      }
      return transaction.docChanged && marks.size > 0 ? moved(marks, transaction.changes, label) : marks;
    },
    provide: (field) => EditorView.decorations.from(field),
  });
}

export function showPending(ranges: readonly Range[]): TransactionSpec {
  return { effects: setPending.of(ranges) };
}

const setPending = StateEffect.define<readonly Range[]>();

/** CodeMirror maps each mark through all changed ranges, which took a second when a format was removed from a long table. */
function moved(marks: DecorationSet, changes: ChangeSet, label: () => string): DecorationSet {
  const moves = IndexedChanges.of(changes);
  if (moves.touching(0, changes.length).length === 1) return marks.map(changes);
  const ranges: Range[] = [];
  marks.between(0, changes.length, (from, to) => void ranges.push([moves.mapPos(from, -1), moves.mapPos(to, 1)]));
  return underline(
    ranges.filter(([from, to]) => from < to),
    label(),
  );
}

function underline(ranges: readonly Range[], title: string): DecorationSet {
  // Inclusive, because text typed at the edges is uncommitted too.
  const mark = Decoration.mark({
    class: 'cm-pending',
    attributes: { 'data-testid': 'pending-mark', title },
    inclusive: true,
  });
  return Decoration.set(
    joined(ranges).map(([from, to]) => mark.range(from, to)),
    true,
  );
}

/** Sorts the ranges, and joins those that touch. */
function joined(ranges: readonly Range[]): Range[] {
  const result: Range[] = [];
  for (const [from, to] of [...ranges].sort((a, b) => a[0] - b[0])) {
    const last = result.at(-1);
    if (last !== undefined && from <= last[1]) result[result.length - 1] = [last[0], Math.max(last[1], to)];
    else result.push([from, to]);
  }
  return result;
}
