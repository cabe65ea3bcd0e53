/**
 * The same edit can reach both sides by different routes, and must then appear only once. Words that merely happen to
 * match must both be kept.
 */
import { ChangeSet } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { mergeChecked } from '../../src/merge/gate/gate.ts';
import { positionMerger } from '../../src/merge/merge-by-position.ts';
import { ruleBasedMerger } from '../../src/merge/merge-rule-based.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep, repeatEdit } from '../../src/notes/stamps/steps.ts';
import { changesOf, committed, editBy, log, merge, sign, type Change } from './apart.ts';
import { brokenMerger } from './broken-merger.ts';
import { formatConflicts, typed } from './typing.ts';

const stampOfMerge = () => ({ writer: 'merger', step: 1 });

function rewriting({ text }: StampedNote, insert: string): ChangeSet {
  return ChangeSet.of({ from: 0, to: text.length, insert }, text.length);
}

function rewritten(note: StampedNote, editor: string, text: string, writer = editor): StampedNote {
  return applyStep(note, rewriting(note, text), nextStamp(note.vector, writer), editBy(editor));
}

describe('an unacknowledged edit by Bo', () => {
  function returnOfBo(text: string, sent: Change, ofAna: Change, hasArrived: boolean): string {
    const base = committed(text);
    const changes = changesOf(base, sent);
    const edit = editBy('Bo');
    const inLog = hasArrived ? applyStep(base, changes, nextStamp(base.vector, log), edit) : base;
    const bo = repeatEdit(base, changes, nextStamp(base.vector, 'Bo'), edit, true);
    // `mergeNotes` would merge such short stories by position, without the rules.
    const rules = ruleBasedMerger(sign, () => false, hasArrived ? [edit] : []);
    return formatConflicts(mergeChecked(typed(inLog, 'Ana', [ofAna], log), bo, stampOfMerge, sign, rules).note);
  }

  it.each([
    ['Bring tea.', 'tea{> and milk}', '{tea>coffee}', 'Bring coffee and milk.'],
    ['Bring tea now.', '{>green }tea', '{tea>beans}', 'Bring green beans now.'],
    ['We all meet at ten.', 'all{> must}', '{We all>You}', 'You must meet at ten.'],
  ])('appears once in %j if it did arrive and Ana replaces the adjacent word', (text, sent, ofAna, result) => {
    expect(returnOfBo(text, sent, ofAna, true)).toBe(result);
  });

  it('is kept if it never arrived and Ana types the same word nearby', () => {
    const result = returnOfBo('It is safe today.', 'is{> not}', '{safe>cheap but not fast}', false);
    expect(result).toContain('is not');
  });

  it('causes no conflict if he and Ana each finish the same half-typed word on their own lines', () => {
    const base = committed('Ana: t\n\nBo: ');
    const changes = changesOf(base, 'Bo: {>t}');
    const edit = editBy('Bo');
    const inLog = applyStep(base, changes, nextStamp(base.vector, log), edit);
    const bo = typed(repeatEdit(base, changes, nextStamp(base.vector, 'Bo'), edit, true), 'Bo', ['Bo: t{>arp}']);
    const ana = typed(inLog, 'Ana', ['Ana: t{>ent}'], log);

    const { note, isCorrected } = mergeChecked(
      ana,
      bo,
      stampOfMerge,
      sign,
      positionMerger(ana, bo, [edit]) ?? ruleBasedMerger(sign, () => false, [edit]),
    );
    expect([formatConflicts(note), isCorrected]).toEqual(['Ana: tent\n\nBo: tarp', false]);
  });

  it('is merged by position, without waiting for a typing pause, if it was committed and is his only edit', () => {
    const base = committed('Bring tea.');
    const changes = changesOf(base, 'tea{> and milk}');
    const edit = editBy('Bo');
    const inLog = applyStep(base, changes, nextStamp(base.vector, log), edit);
    const bo = repeatEdit(base, changes, nextStamp(base.vector, 'Bo'), edit, true);
    const ana = typed(inLog, 'Ana', ['{Bring>Buy}'], log);

    const merger = positionMerger(ana, bo, [edit]);
    expect(merger).not.toBeNull();
    expect(formatConflicts(mergeChecked(ana, bo, stampOfMerge, sign, merger!).note)).toBe('Buy tea and milk.');
  });
});

const suggested = 'We meet at {==nine==}{>>Bo · 2026-03-14T09:30:00Z · k3f9x2: "nine" → "nine sharp"<<} in the hall.';

it('a suggestion is applied once if both sides accept it and keep typing', () => {
  const base = committed(suggested);
  const ana = rewritten(base, 'Ana', 'We meet at nine sharp today in the hall.', log);
  const bo = rewritten(base, 'Bo', 'We meet at nine o’clock sharp in the hall.');
  expect(formatConflicts(merge(ana, bo).note)).toBe('We meet at nine o’clock sharp today in the hall.');
});

describe('a suggestion by Bo that reached the log without being acknowledged', () => {
  /** Both continue from the text with the suggestion: Ana in the log, and Bo in his draft. */
  function returnOfBo(ofAna: string, ofBo: string): string {
    const base = committed('We meet at nine in the hall.');
    const changes = rewriting(base, suggested);
    const edit = editBy('Bo');
    const inLog = applyStep(base, changes, nextStamp(base.vector, log), edit);
    const draft = repeatEdit(base, changes, nextStamp(base.vector, 'Bo'), edit, true);
    return formatConflicts(merge(rewritten(inLog, 'Ana', ofAna, log), rewritten(draft, 'Bo', ofBo)).note);
  }

  it('does not reappear after he withdraws it while Ana edits the same line', () => {
    const result = returnOfBo(suggested.replace('hall', 'big hall'), 'We meet at nine in the hall.');
    expect(result).toBe('We meet at nine in the big hall.');
  });

  it('is applied once if both accept it and keep typing', () => {
    const result = returnOfBo('We meet at nine sharp today in the hall.', 'We meet at nine o’clock sharp in the hall.');
    expect(result).toBe('We meet at nine o’clock sharp today in the hall.');
  });
});

describe('a suggestion that Ana accepts and Bo rejects', () => {
  const base = committed('It {==is==}{>>Chen · 2026-03-14T09:30:00Z · k3f9x2: "is" → "is not"<<} safe. Call me.');
  const ana = rewritten(base, 'Ana', 'It is not safe. Call me.');

  it.each([', or leave a note', ', not Bo'])('is applied even if Bo adds %j', (words) => {
    const { note } = merge(ana, rewritten(base, 'Bo', `It is safe. Call me${words}.`));
    expect(formatConflicts(note)).toBe(`It is not safe. Call me${words}.`);
  });

  it('is kept by the gate if a rule drops it', () => {
    const merger = brokenMerger((lines) => lines.map((line) => ({ ...line, text: line.text.replace(' not', '') })));
    const { note } = mergeChecked(ana, rewritten(base, 'Bo', 'It is safe. Call Bo.'), stampOfMerge, sign, merger);
    expect(formatConflicts(note)).toContain('is not safe');
  });
});
