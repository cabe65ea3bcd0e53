import { ChangeSet, Text } from '@codemirror/state';
import { expect } from 'vitest';
import type { CheckedMerge } from '../../src/merge/gate/gate.ts';
import { mergeNotes } from '../../src/merge/merge-notes.ts';
import { mergeRuleBased } from '../../src/merge/merge-rule-based.ts';
import type { ConflictSigner } from '../../src/merge/passages/settle-passage.ts';
import { logWriter, nextStamp } from '../../src/notes/stamps/version-vector.ts';
import type { EditRef } from '../../src/notes/stamps/lines.ts';
import { stampedLinesOf, stampWhole, type StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../src/notes/stamps/steps.ts';

/** One edit, written as the text around it: `at {nine>ten}` replaces “nine” after the first “at ”. */
export type Change = string;

export const log = logWriter(1);
export const boHeading = '> **Bo · 2026-03-14 09:30**';
export const sign: ConflictSigner = ({ editor }) => ({ name: editor, time: '2026-03-14 09:30' });
let sequence = 0;

export function committed(text: string): StampedNote {
  return stampWhole('', Text.of(text.split('\n')), { writer: log, step: 1 });
}

/** Bo's edits are later than Ana's, so his version is the quoted one. */
export function editBy(editor: string): EditRef {
  sequence += 1;
  return { editor, sequence, atMs: (editor === 'Bo' ? 2e9 : 1e9) + sequence * 5_000 };
}

export function changesOf(note: StampedNote, change: Change): ChangeSet {
  const [, before = '', old = '', insert = '', after = ''] = /^([^{]*)\{([^>]*)>([^}]*)\}([^]*)$/.exec(change)!;
  const at = note.text.toString().indexOf(before + old + after);
  if (at < 0) throw new Error(`The text has no place for ${change}`);
  return ChangeSet.of({ from: at + before.length, to: at + before.length + old.length, insert }, note.text.length);
}

export function edited(note: StampedNote, editor: string, changes: readonly Change[], writer = editor): StampedNote {
  return changes.reduce(
    (each, change) => applyStep(each, changesOf(each, change), nextStamp(each.vector, writer), editBy(editor)),
    note,
  );
}

/** Makes each replacement as a step of its own. Unlike a `Change`, a replacement may contain braces. */
export function replaced(
  start: StampedNote,
  by: string,
  ...replacements: [old: string, insert: string][]
): StampedNote {
  return replacements.reduce((note, [old, insert]) => {
    const from = note.text.toString().indexOf(old);
    const changes = ChangeSet.of({ from, to: from + old.length, insert }, note.text.length);
    return applyStep(note, changes, nextStamp(note.vector, by), editBy(by === 'Bo' ? 'Bo' : 'Ana'));
  }, start);
}

/** Merges two versions as a laptop does, without the checks of `merge`. */
export function mergedBy(writer: string, a: StampedNote, b: StampedNote): StampedNote {
  return mergeNotes(a, b, { nextStamp: () => ({ writer, step: 1 }), sign, wasDeleted: () => false, arrived: [] }).note;
}

/**
 * Merges two versions, and fails the test if the gate had to correct the result. `lost` contains lines previously
 * deleted from the note.
 */
export function merge(a: StampedNote, b: StampedNote, merger = 'merger', lost = ''): CheckedMerge {
  const result = mergeBothWays(a, b, merger, lost);
  expect(result.isCorrected, 'The gate has stepped in, so a rule is broken').toBe(false);
  return result;
}

/** Merges two versions, checking that the result depends neither on their order nor on which laptop merges. */
export function mergeBothWays(a: StampedNote, b: StampedNote, merger: string, lost = ''): CheckedMerge {
  const by = (writer: string, theirs: StampedNote, own: StampedNote): CheckedMerge =>
    mergeRuleBased(
      theirs,
      own,
      () => ({ writer, step: Math.max(...[a, b].map(({ vector }) => nextStamp(vector, writer).step)) }),
      sign,
      (line) => lost.split('\n').includes(line),
    );
  const contentOf = ({ note, findings }: CheckedMerge): string =>
    [
      ...stampedLinesOf(note).map(({ id, text, edit }) => `${id} ${edit?.sequence ?? 0} ${text}`),
      JSON.stringify(findings),
    ].join('\n');
  const result = by(merger, a, b);
  expect(contentOf(by('another', b, a))).toBe(contentOf(result));
  return result;
}
