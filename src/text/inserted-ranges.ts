import { ChangeSet, RangeSet, RangeValue } from '@codemirror/state';
import type { AcceptedEdit, EditorId } from '../notes/types.ts';

/** A part of a text, with the editor that inserted it. */
export interface InsertedRange {
  readonly from: number;
  readonly to: number;
  readonly by: EditorId;
}

/** Returns the ranges that consecutive `edits` inserted and that survive the last one, excluding those by `self`. */
export function insertedRanges(edits: readonly AcceptedEdit[], self: EditorId): readonly InsertedRange[] {
  let marks = RangeSet.of<InsertedBy>([]);
  for (const { changes: json, editor } of edits) {
    const changes = ChangeSet.fromJSON(json);
    marks = marks.map(changes);
    if (editor === self) continue;
    const author = new InsertedBy(editor);
    const added: ReturnType<typeof author.range>[] = [];
    changes.desc.iterChangedRanges((_fromA, _toA, from, to) => {
      if (from < to) added.push(author.range(from, to));
    }, true);
    marks = marks.update({ add: added });
  }
  return joined(marks);
}

class InsertedBy extends RangeValue {
  readonly id: EditorId;
  /** Text inserted at either boundary does not extend the range. */
  override startSide = 1;
  override endSide = -1;

  constructor(id: EditorId) {
    super();
    this.id = id;
  }
}

/** Merges adjacent ranges by the same author, since most edits are single keystrokes. */
function joined(marks: RangeSet<InsertedBy>): readonly InsertedRange[] {
  const ranges: InsertedRange[] = [];
  for (const cursor = marks.iter(); cursor.value !== null; cursor.next()) {
    const { from, to } = cursor;
    const by = cursor.value.id;
    const last = ranges.at(-1);
    if (last?.by === by && from <= last.to)
      ranges[ranges.length - 1] = { by, from: last.from, to: Math.max(last.to, to) };
    else ranges.push({ by, from, to });
  }
  return ranges;
}
