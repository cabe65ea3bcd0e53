/** Follows a note without its comments. Marks are removed line by line, so line numbers match and a keystroke reads only its own line. */
import { Text, type Transaction } from '@codemirror/state';
import { commonTokenEnds } from '../../../../src/notes/text/common-ends.ts';
import { mayHaveCriticMarks, withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import type { Splice } from '../../../../src/notes/text/splices.ts';
import { wordSplices } from '../../../../src/text/word-diff.ts';

interface ChangedLines {
  readonly from: number;
  to: number;
  readonly newFrom: number;
  newTo: number;
  /** Relative to `from`. */
  readonly splices: Splice[];
}

export const commentFreeLines = (source: string): Text => Text.of(source.split('\n').map(withoutCriticMarks));

/** Translates a transaction into changes of `bare`, which holds the `commentFreeLines` of its start state. */
export function commentFreeChanges(transaction: Transaction, bare: Text): Splice[] {
  const { startState, newDoc } = transaction;
  return changedLines(transaction).flatMap((lines) => {
    const before = startState.doc.sliceString(lines.from, lines.to);
    const after = newDoc.sliceString(lines.newFrom, lines.newTo);
    const compare = lines.splices.length === 1 ? singleSplice : wordSplices;
    const splices = [before, after].some(mayHaveCriticMarks)
      ? compare(commentFreeLines(before).toString(), commentFreeLines(after).toString())
      : lines.splices;
    const start = bare.line(startState.doc.lineAt(lines.from).number).from;
    return splices.map(({ from, to, insert }) => ({ from: start + from, to: start + to, insert }));
  });
}

function changedLines({ changes, startState: { doc }, newDoc }: Transaction): ChangedLines[] {
  const groups: ChangedLines[] = [];
  changes.iterChanges((from, to, newFrom, newTo, inserted) => {
    let group = groups.at(-1);
    if (group === undefined || group.to < from) {
      group = { from: doc.lineAt(from).from, to, newFrom: newDoc.lineAt(newFrom).from, newTo, splices: [] };
      groups.push(group);
    }
    group.to = doc.lineAt(to).to;
    group.newTo = newDoc.lineAt(newTo).to;
    group.splices.push({ from: from - group.from, to: to - group.from, insert: inserted.toString() });
  });
  return groups;
}

function singleSplice(before: string, after: string): Splice[] {
  if (before === after) return [];
  const { start, end } = commonTokenEnds(Array.from(before), Array.from(after));
  return [{ from: start, to: before.length - end, insert: after.slice(start, after.length - end) }];
}
