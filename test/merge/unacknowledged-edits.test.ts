import { describe, expect, it } from 'vitest';
import { mergeNotes } from '../../src/merge/merge-notes.ts';
import { applyStep, repeatEdit } from '../../src/notes/stamps/steps.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import { changesOf, committed, editBy, edited, log, sign } from './apart.ts';

describe.each([
  ['nobody else types', []],
  ['Ana types elsewhere', ['Plan{> for May}']],
  ['Ana splits another line', ['Plan{ >\n}']],
])('a new line that reached the log without an acknowledgement, while %s', (_name, ofAna) => {
  it.each([
    ['is deleted again', 'car{>\n}', ['car{\n>}']],
    ['is deleted, and the line above changes', 'car{>\n}', ['{car\n>cab van}']],
    ['is replaced by other lines', 'car{>\n}', ['{car\n>ca van\n- cab\n- ship}']],
    ['has a bullet, and is deleted', 'car{>\n- }', ['car{\n- >}', '{bus>van}']],
    ['has words, and is deleted', 'car{>\n- night train}', ['car{\n- night train>}']],
    ['is filled in', 'car{>\n}', ['car\n{>ship}']],
    ['stays empty', 'car{>\n}', ['{bus>van}']],
    ['is moved', 'car{>\n- ship}', ['car{\n- ship>}', 'End{>\n- ship}']],
  ])('%s', (_story, sent, rest) => {
    const base = committed('Plan the trip\n\nbus car\nEnd');
    const changes = changesOf(base, sent);
    const edit = editBy('Bo');
    const theirs = edited(applyStep(base, changes, nextStamp(base.vector, log), edit), 'Ana', ofAna, log);
    const own = edited(repeatEdit(base, changes, nextStamp(base.vector, 'Bo'), edit, true), 'Bo', rest);

    const { note, isCorrected } = mergeNotes(theirs, own, {
      nextStamp: () => nextStamp(own.vector, 'merger'),
      sign,
      wasDeleted: () => false,
      arrived: [edit],
    });
    expect(note.text.toString()).toBe(edited(own, 'Ana', ofAna).text.toString());
    expect(isCorrected).toBe(false);
  });
});
