import assert from 'node:assert/strict';
import { ChangeSet } from '@codemirror/state';
import { describe, expect, it, onTestFinished } from 'vitest';
import { rulesOf } from '../../../src/notes/feature-levels.ts';
import { supportedFeatureLevel } from '../../../src/notes/supported-level.ts';
import { NoteSession } from '../../../src/sync/session/note-session.ts';
import { walkRevisions } from '../../../src/notes/revisions/versions.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { changesToJson } from '../../../src/notes/text/change-json.ts';
import { byVisitor, composeAuthors } from '../../../src/notes/text/edit-authors.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { limits } from '../../../src/notes/types.ts';
import { type Machine, machineWithNote, note, raiseLevel } from '../support/commands.ts';
import { Random, seeds } from '../support/random.ts';
import { snapshotOf } from '../support/snapshots.ts';
import { sampleSize } from '../../support/thorough.ts';

const line = (n: number): string => `- Decision ${n}: we agreed on something.\n`;
const minutes = Array.from({ length: 40 }, (_, n) => line(n)).join('');

/** Simulates people writing in one note, at ten keystrokes per second. */
class Writing {
  readonly machine: Machine;
  nowMs = Date.UTC(2026, 0);

  constructor(level?: number) {
    this.machine = machineWithNote('Minutes', level);
  }

  get length(): number {
    return this.machine.document(note)!.text.length;
  }

  /** The text of each version, oldest first. */
  get versions(): string[] {
    return [...walkRevisions(this.machine.find(note)!.past())].map(({ after }) => after.toString()).reverse();
  }

  edit(member: string, ...splices: Splice[]): void {
    const { machine } = this;
    const changes = changesToJson(ChangeSet.of(splices, this.length));
    const numbers = { base: machine.document(note)!.version, sequence: machine.lastSequence(note, member) + 1 };
    machine.run({ type: 'edit-note', note, ...numbers, changes, atMs: (this.nowMs += 100) }, member);
  }

  type(member: string, text: string): void {
    for (const insert of text) this.edit(member, { from: this.length, to: this.length, insert });
  }

  backspace(member: string, count: number): void {
    for (let n = 0; n < count; n += 1) this.edit(member, { from: this.length - 1, to: this.length, insert: '' });
  }

  announceRestore(member: string): void {
    const sequence = this.machine.lastSequence(note, member) + 1;
    this.machine.run({ type: 'begin-revision', note, sequence, atMs: (this.nowMs += 100) }, member);
  }

  /** Edits on a laptop without a majority, then sends the pending commands. Returns how many there were. */
  apart(member: string, work: (session: NoteSession, edit: (splice: Splice) => void) => void): number {
    const opened = NoteSession.open(this.machine, { note, editor: member, epoch: '', saved: null });
    assert(opened.type === 'open');
    const { session } = opened;
    work(session, (splice) => session.edit([splice], (this.nowMs += 100)));
    let count = 0;
    for (let command = session.log.takeForSending(); command !== null; command = session.log.takeForSending()) {
      const [event] = this.machine.run(command, member).events;
      if (event?.type === 'note-edited') session.log.applied(event);
      else assert(session.log.settled(command));
      count += 1;
    }
    return count;
  }

  replaceAll(member: string, insert: string): void {
    this.apart(member, (_, edit) => edit({ from: 0, to: this.length, insert }));
  }
}

/** Ann types the minutes, and corrects a typo in each line. */
function withMinutes(): Writing {
  const writing = new Writing();
  for (const each of minutes.split(/(?<=\n)/)) {
    writing.type('ann', `${each.slice(0, -3)}xx`);
    writing.backspace('ann', 2);
    writing.type('ann', each.slice(-3));
  }
  return writing;
}

it('any single edit that deletes most of a note preserves the previous text as a version', () => {
  for (const seed of seeds(sampleSize(300))) {
    const random = new Random(seed);
    const writing = new Writing();
    for (let step = 0; step < 40; step += 1) {
      const member = random.pick(['ann', 'ben']);
      writing.nowMs += random.pick([-100, 0, 0, 0, 0, 0, 60_000, 400_000, -3e7]);
      if (random.chance(0.1)) writing.announceRestore(member);
      if (random.chance(0.2)) writing.nowMs -= 100;
      const before = writing.machine.text;
      const cuts = Array.from({ length: 4 }, () => random.below(before.length + 1)).sort((a, b) => a - b);
      const reach = random.pick([0, 1, 1, 10, Infinity, Infinity]);
      const splices = [0, 2].map((i) => {
        const insert = random.pick(['', '', 'a', '帐篷', line(step), minutes.slice(0, random.below(400))]);
        return { from: cuts[i]!, to: Math.min(cuts[i + 1]!, cuts[i]! + reach), insert };
      });
      writing.edit(member, ...splices);
      if (splices.reduce((sum, { from, to }) => sum + to - from, 0) > before.length / 2)
        assert(writing.versions.includes(before), `Repeat with RAFTPAD_SEED=${seed}`);
    }
    const restored = restoreState(writing.machine.capture().chunks());
    expect(restored.digest(), `seed ${seed}`).toBe(writing.machine.digest());
  }
});

it('correcting typos does not create versions', () => {
  expect(withMinutes().versions).toEqual([minutes]);
});

describe.each(['ann', 'ben'])("Ann's minutes are preserved as a version when %s", (member) => {
  it('replaces them with one character, then deletes that too', () => {
    const writing = withMinutes();
    writing.replaceAll(member, 'a');
    writing.backspace(member, 1);
    expect(writing.versions).toEqual([minutes, 'a', '']);
  });

  it('holds Backspace', () => {
    const writing = withMinutes();
    writing.backspace(member, minutes.length - 5);
    expect(writing.versions).toEqual([minutes, minutes.slice(0, 5)]);
  });

  it('holds Backspace while Eve types elsewhere', () => {
    const writing = withMinutes();
    for (let n = 0; n < 100; n += 1) {
      writing.backspace(member, 5);
      writing.edit('eve', { from: n, to: n, insert: 'e' });
    }
    expect(writing.versions[0]).toBe(minutes);
  });

  it('deletes a little, and then the rest', () => {
    const writing = withMinutes();
    writing.backspace(member, 50);
    writing.replaceAll(member, '');
    expect(writing.versions[0]).toBe(minutes);
  });

  it('replaces them line by line', () => {
    const writing = withMinutes();
    for (let n = 39; n >= 0; n -= 1) {
      const from = minutes.indexOf(line(n));
      writing.edit(member, { from, to: from + line(n).length, insert: '' });
      writing.type(member, 'Another text of about the same length.\n');
    }
    expect(writing.versions[0]).toBe(minutes);
  });
});

it.each([1, minutes.length])(
  'text written and then deleted offline, %i characters at a time, is kept as a version',
  (step) => {
    const writing = new Writing();
    const commands = writing.apart('ann', (_, edit) => {
      for (const [at, insert] of minutes.split('').entries()) {
        if (at % 20 === 19) {
          edit({ from: at, to: at, insert: 'x' });
          edit({ from: at, to: at + 1, insert: '' });
        }
        edit({ from: at, to: at, insert });
      }
      for (let to = minutes.length; to > 0; to -= step) edit({ from: to - step, to, insert: '' });
      edit({ from: 0, to: 0, insert: 'Oops' });
    });
    expect(writing.versions).toEqual([minutes, 'Oops']);
    expect(commands).toBe(2);
  },
);

it('a maximum-size text stays in the history after being overwritten, 100 days of edits and a snapshot', () => {
  const writing = new Writing();
  const texts = ['帐', '篷'].map((letter) => `${letter.repeat(99)}\n`.repeat(limits.noteLength / 100));
  for (const text of texts) {
    writing.replaceAll('ann', '');
    for (let at = 0; at < text.length; at += limits.editLength)
      writing.edit('ann', { from: at, to: at, insert: text.slice(at, at + limits.editLength) });
  }
  writing.replaceAll('ann', 'a');
  for (let day = 0; day < 100; day += 1) {
    writing.nowMs += 86_400_000;
    writing.replaceAll('ben', `${minutes}${day}`);
  }
  const restored = restoreState(writing.machine.capture().chunks());
  const versions = [...walkRevisions(restored.find(note)!.past())].map(({ after }) => after.toString());
  expect(texts.map((text) => versions.includes(text))).toEqual([true, true]);
});

it('repeatedly overwriting a note stays within the limits on revision size and count', () => {
  const usual = { ...rulesOf(supportedFeatureLevel) };
  onTestFinished(() => void Object.assign(rulesOf(supportedFeatureLevel), usual));
  // Reaching the real limit would take seconds.
  const { noteRevisions, noteRevisionBytes } = Object.assign(rulesOf(supportedFeatureLevel), { noteRevisions: 500 });
  const writing = new Writing();
  for (let n = 0; n < noteRevisions + 10; n += 1) writing.edit('eve', { from: 0, to: writing.length, insert: 'x' });
  expect(writing.versions).toHaveLength(noteRevisions);
  for (let n = 0; n < 25; n += 1)
    writing.edit('eve', { from: 0, to: writing.length, insert: '帐'.repeat(limits.editLength) });
  expect(writing.machine.find(note)!.past().revisions.encode().length).toBeLessThanOrEqual(noteRevisionBytes);
});

it('the rules of level 2 apply from the entry that raises the level', () => {
  const writing = new Writing(1);
  for (const text of [minutes, 'Lost at level 1', 'Kept at level 2']) writing.replaceAll('ann', text);
  raiseLevel(writing.machine);
  writing.replaceAll('ann', 'a');
  expect(writing.versions).toEqual(['Kept at level 2', 'a']);
});

describe('a restored version', () => {
  const kindsOf = ({ machine }: Writing) =>
    [...walkRevisions(machine.find(note)!.past())].map(({ revision }) => revision.kind);

  it('remains a version when its author keeps typing, even if it was queued', () => {
    const writing = withMinutes();
    writing.apart('ann', (session, edit) => {
      session.beginRevision(writing.nowMs + 100);
      edit({ from: 0, to: 0, insert: 'x'.repeat(1_000) });
      edit({ from: 0, to: 0, insert: 'y' });
    });
    writing.apart('ann', (session, edit) => {
      session.beginRevision(writing.nowMs + 100);
      for (const at of [0, 1]) edit({ from: at, to: at, insert: 'z' });
    });
    expect(kindsOf(writing)).toEqual(['writing', 'restore', 'writing', 'restore', 'writing']);
  });

  it('does not swallow what someone else typed at the same moment', () => {
    const writing = withMinutes();
    writing.announceRestore('ann');
    writing.type('ben', 'Bye');
    writing.edit('ann', { from: minutes.length, to: minutes.length + 3, insert: '.' });
    expect(writing.versions).toEqual([minutes, `${minutes}Bye`, `${minutes}.`]);
    expect(kindsOf(writing)[0]).toBe('restore');
  });
});

describe('words that another person deletes', () => {
  const report = 'The summer issue sold 950 copies, and the winter issue sold more.';
  const figure = { from: 22, to: 25, insert: '905' };

  it.each([
    [4, 1],
    [5, 2],
  ])('at feature level %i, leave the note with %i versions', (level, count) => {
    const writing = new Writing(level);
    writing.type('ann', report);
    writing.edit('bob', figure);
    writing.backspace('bob', 6);
    expect(writing.versions.slice(0, -1)).toEqual([report].slice(0, count - 1));
  });

  it('are kept even if they were typed before the feature level was raised', () => {
    const writing = new Writing(4);
    writing.type('ann', report);
    writing.type('bob', '!');
    raiseLevel(writing.machine);
    writing.edit('bob', figure);
    expect(writing.versions[0]).toBe(`${report}!`);
  });

  it("reach the log, even though a host coalesces its visitors' keystrokes", () => {
    const typed = (visitor: string, changes: ChangeSet) => ({ changes, ...byVisitor(visitor, changes) });
    const words = typed('Mia', ChangeSet.of({ from: 0, insert: 'Tents' }, 0));
    const areJoined = ['Mia', 'Leo'].map(
      (name) => composeAuthors(words, typed(name, ChangeSet.of({ from: 4, to: 5 }, 5))) !== null,
    );
    expect(areJoined).toEqual([true, false]);
  });

  it("do not include people's corrections of their own typos", () => {
    const writing = new Writing();
    writing.type('ann', report);
    writing.type('bob', 'Godo');
    writing.backspace('bob', 2);
    writing.edit('ann', figure);
    expect(writing.versions).toHaveLength(1);
  });

  it.each(seeds(sampleSize(100)))(
    'all appear in some version, and a snapshot records who typed them (seed %i)',
    (seed) => {
      const random = new Random(seed);
      const writing = new Writing();
      const letters: { letter: string; by: string }[] = [];
      const cut: string[] = [];
      for (let step = 0, code = 0x4e00; step < 200; step += 1) {
        const by = random.pick(['ann', 'ann', 'bob', 'eve']);
        const from = random.below(letters.length + 1);
        const added = Array.from({ length: random.below(6) }, () => ({ letter: String.fromCharCode(code++), by }));
        const deleted = letters.splice(from, random.pick([0, 0, 0, 1, 1, 8]), ...added);
        cut.push(...deleted.filter((each) => each.by !== by).map(({ letter }) => letter));
        writing.edit(by, { from, to: from + deleted.length, insert: added.map(({ letter }) => letter).join('') });
        if (step % 20 === 0)
          expect(restoreState([snapshotOf(writing.machine)]).digest()).toBe(writing.machine.digest());
      }
      const kept = writing.versions.join('');
      expect(cut.filter((letter) => !kept.includes(letter))).toEqual([]);
    },
  );
});
