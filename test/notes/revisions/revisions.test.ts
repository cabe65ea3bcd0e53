import { ChangeSet } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { NoteSession } from '../../../src/sync/session/note-session.ts';
import { describeRevision } from '../../../src/text/history/describe-revision.ts';
import { walkRevisions } from '../../../src/notes/revisions/versions.ts';
import { changesToJson } from '../../../src/notes/text/change-json.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { comment } from '../../markdown/review/support/reports.ts';
import { type Machine, machineWithNote, note } from '../support/commands.ts';

const startMs = Date.UTC(2026, 0);

/** Replaces the last `old` in the note. Without `old`, appends the text. */
function write(machine: Machine, member: string, minute: number, insert: string, old = ''): void {
  const from = machine.text.lastIndexOf(old);
  const changes = changesToJson(ChangeSet.of({ from, to: from + old.length, insert }, machine.text.length));
  const numbers = { base: machine.note(note)!.version, sequence: machine.lastSequence(note, member) + 1 };
  const { outcome } = machine.run(
    { type: 'edit-note', note, ...numbers, changes, atMs: startMs + minute * 60_000 },
    member,
  );
  expect(outcome.type).toBe('edited');
}

const stepsOf = (machine: Machine) => [...walkRevisions(machine.find(note)!.past())].reverse();
const versionsOf = (machine: Machine) => stepsOf(machine).map(({ after }) => after.toString());

it('a revision lists all its authors, and ends after a five-minute pause', () => {
  const machine = machineWithNote();
  write(machine, 'ann', 0, 'a');
  write(machine, 'ben', 4.5, 'b');
  write(machine, 'ann', 9, 'c');
  write(machine, 'ben', 14, 'd');
  expect(versionsOf(machine)).toEqual(['abc', 'abcd']);
  expect(stepsOf(machine).map(({ revision }) => revision.authors.map(({ editor }) => editor))).toEqual([[0, 1], [1]]);
});

it('a revision ends after an hour, even if another author has taken over', () => {
  const machine = machineWithNote();
  for (let minute = 0; minute < 70; minute += 1) write(machine, minute < 50 ? 'ann' : 'ben', minute, 'x');
  expect(versionsOf(machine).map(({ length }) => length)).toEqual([61, 70]);
});

it('edits by two people are grouped into the same revisions even if their clocks differ by hours', () => {
  const machine = machineWithNote();
  for (let minute = 0; minute < 90; minute += 1) {
    write(machine, 'ann', minute, 'a');
    write(machine, 'ben', minute - 300, 'b');
  }
  // Ben's clock skew makes his first edit look as if it followed a pause.
  expect(versionsOf(machine).map(({ length }) => length)).toEqual([1, 123, 180]);
});

it('edits by three people with skewed clocks form one revision, whichever clock is ahead', () => {
  for (const offsets of [
    [0, 300, 600],
    [0, 600, 300],
    [600, 300, 0],
  ]) {
    const machine = machineWithNote();
    for (let minute = 0; minute < 30; minute += 1)
      for (const offset of offsets) write(machine, `clock ${offset}`, minute + offset, 'x');
    expect(versionsOf(machine).filter(({ length }) => length > 6)).toEqual([machine.text]);
  }
});

it("an edit that was pending for days does not join and backdate someone else's later revision", () => {
  const machine = machineWithNote();
  write(machine, 'ann', 0, 'a');
  write(machine, 'ben', 2 * 24 * 60, 'b');
  write(machine, 'ann', 1, 'c');
  expect(versionsOf(machine)).toEqual(['a', 'ab', 'abc']);
});

it('a delayed edit does not backdate a revision that others continued without its author', () => {
  const machine = machineWithNote();
  write(machine, 'ann', 0, 'a');
  for (const minute of [4, 8, 12]) write(machine, 'ben', minute, 'b');
  write(machine, 'ann', 1, 'c');
  expect(versionsOf(machine)).toEqual(['abbb', 'abbbc']);
});

it('a time in the far future or an invalid time does not affect later revisions', () => {
  const machine = machineWithNote();
  for (const minute of [0, 1e10, Number.NaN, 1, 2, 10]) write(machine, 'ann', minute, 'x');
  expect(versionsOf(machine).map(({ length }) => length)).toEqual([1, 2, 3, 5, 6]);
});

it("at feature level 1, a note's oldest revisions are dropped above 256 KiB", () => {
  const machine = machineWithNote('Plan', 1);
  for (const [i, letter] of ['一', '二', '三', '四', '五'].entries())
    write(machine, 'ann', 10 * i, letter.repeat(30_000), machine.text);
  expect(stepsOf(machine).map(({ before }) => before.sliceString(0, 1))).toEqual(['三', '四']);
  expect(machine.find(note)!.past().revisions.encode().length).toBeLessThan(256 * 1024);
});

it('a restore that had to wait for a line merge preserves the replaced text', () => {
  const machine = machineWithNote();
  write(machine, 'ann', 0, 'tents and boats');
  const opened = NoteSession.open(machine, { note, editor: 'ann', epoch: '', saved: null });
  if (opened.type !== 'open') throw new Error('the note is not open');
  const { session } = opened;
  session.beginRevision(startMs);
  session.edit([{ from: 10, to: 15, insert: 'pegs' }], startMs);
  write(machine, 'ben', 1, 'ropes', 'boats');
  session.lineMerge.require();
  session.lineMerge.merge(machine, { name: 'Ann', time: '' }, startMs + 120_000);
  for (let command = session.log.takeForSending(); command !== null; command = session.log.takeForSending()) {
    machine.run(command);
    session.log.settled(command);
  }
  expect(versionsOf(machine)).toEqual([
    'tents and boats',
    'tents and ropes',
    expect.stringContaining('tents and pegs'),
  ]);
});

it("a revision's summary quotes its largest change in whole words, with the heading above it", () => {
  const machine = machineWithNote();
  write(machine, 'ann', 0, 'Hello\n## Bring\nten ropes\n## Budget\n');
  write(machine, 'ann', 10, 'welve', 'en');
  write(machine, 'ann', 11, '!');
  expect(describeRevision(stepsOf(machine)[1]!)).toEqual({
    heading: 'Bring',
    removed: { start: 'ten', lines: 1 },
    added: { start: 'twelve', lines: 1 },
    otherPlaces: 1,
  });
});

it.each([
  ['21,000', '000', '800', '21,800'],
  ['1,200.50', '1', '3', '3,200.50'],
  ['9:30', '3', '0', '9:00'],
  ['4.75', '5', '', '4.7'],
  ['12', '2', '5', '15'],
])("a revision's summary quotes the number %s in full", (before, old, insert, after) => {
  const machine = machineWithNote();
  write(machine, 'ann', 0, `It says ${before}. Thanks.`);
  write(machine, 'ann', 10, insert, old);
  expect(describeRevision(stepsOf(machine)[1]!)).toMatchObject({ removed: { start: before }, added: { start: after } });
});

describe('comments', () => {
  const text = 'We meet at nine in the old town hall. The roof costs 4000 euros, and the door another 500.';
  const thread = (passage: string): string => `{==${passage}==}${comment('a', 'Are you sure? '.repeat(20))}`;
  function written(): Machine {
    const machine = machineWithNote();
    write(machine, 'ann', 0, text);
    return machine;
  }

  it('do not start a version, or change its authors or time', () => {
    const machine = written();
    write(machine, 'ben', 60, thread('nine'), 'nine');
    write(machine, 'cem', 120, 'nine', thread('nine'));
    expect(stepsOf(machine)).toMatchObject([{ revision: { atMs: startMs, authors: [{ editor: 0 }] } }]);
  });

  it('do not cause later edits to be added to an old version', () => {
    const machine = written();
    write(machine, 'ben', 60, thread('nine'), 'nine');
    write(machine, 'ben', 61, ' Bye.');
    expect(versionsOf(machine).map(withoutCriticMarks)).toEqual([text, `${text} Bye.`]);
  });

  it('do not create a version per suggestion when suggestions are accepted as they arrive', () => {
    const machine = written();
    for (const word of ['nine', 'town', '4000', '500']) {
      write(machine, 'ben', 1, thread(word), word);
      write(machine, 'ann', 1, 'x', thread(word));
    }
    expect(versionsOf(machine).map(withoutCriticMarks)).toEqual([text, machine.text]);
  });

  it('are ignored when detecting large deletions and summarising a revision', () => {
    const machine = written();
    write(machine, 'ben', 1, thread('nine'), 'nine');
    write(machine, 'ann', 60, '9', '4');
    write(machine, 'ann', 60, '', ' old');
    write(machine, 'ann', 60, 'nine', thread('nine'));
    write(machine, 'ann', 60, '', ',');
    expect(stepsOf(machine).slice(1).map(describeRevision)).toMatchObject([
      { removed: { start: '4000' }, added: { start: '9000' }, otherPlaces: 2 },
    ]);
  });
});
