import type { ChangeDesc, ChangeSet, Text } from '@codemirror/state';

/** A selection in a text. The cursor is at `head`. */
export interface TextSelection {
  readonly anchor: number;
  readonly head: number;
}

/**
 * Maps a selection through a change. Text inserted at the cursor only moves it if the selection's owner typed it.
 * Positions are clamped to the end of the text.
 */
export function mapSelection({ anchor, head }: TextSelection, changes: ChangeDesc, isByOwner: boolean): TextSelection {
  const from = Math.min(anchor, head, changes.length);
  const to = Math.min(Math.max(anchor, head), changes.length);
  const end = changes.mapPos(to, isByOwner ? 1 : -1);
  if (from === to || (isByOwner && isReplaced(from, to, changes))) return { anchor: end, head: end };
  const start = Math.min(changes.mapPos(from, 1), end);
  return anchor < head ? { anchor: start, head: end } : { anchor: end, head: start };
}

/**
 * Maps a position in a line that `changes` moved (deleted and reinserted), or returns null if the line didn't move.
 * Merges cause such moves, because they can reorder new lines.
 */
export function mapIntoMovedLine(position: number, changes: ChangeSet, before: Text): number | null {
  const line = before.lineAt(position);
  if (line.length === 0 || !isReplaced(line.from, line.to, changes.desc)) return null;
  const after = changes.apply(before);
  let found: number | null = null;
  changes.desc.iterChangedRanges((_fromA, _toA, from, to) => {
    for (let number = after.lineAt(from).number; found === null && number <= after.lineAt(to).number; number += 1) {
      const each = after.line(number);
      if (from <= each.from && each.to <= to && each.text === line.text) found = each.from + position - line.from;
    }
  });
  return found;
}

function isReplaced(from: number, to: number, changes: ChangeDesc): boolean {
  let found = false;
  changes.iterChangedRanges((fromA, toA) => (found ||= fromA <= from && toA >= to));
  return found;
}
