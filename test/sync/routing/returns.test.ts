import { afterEach, describe, expect, it } from 'vitest';
import { limits } from '../../../src/notes/types.ts';
import { note, otherNote } from '../../notes/support/commands.ts';
import { Office } from './support/office.ts';
import type { TestLaptop } from './support/test-laptop.ts';

const { noteLength, notes } = limits;
afterEach(() => void Object.assign(limits, { notes }));

const plan = 'Chen writes the text on Monday\nCatering 800\n';

/** Returns five laptops that were in sync, and are now partitioned into these rooms. */
function officeIn(rooms: string[], featureLevel?: number) {
  const office = new Office({ laptops: 5, text: plan, ...(featureLevel === undefined ? {} : { featureLevel }) });
  move(office, 'ABCDE');
  move(office, ...rooms);
  const [ana, bo, chen] = office.laptops as [TestLaptop, TestLaptop, TestLaptop];
  return { office, ana, bo, chen };
}

function move(office: Office, ...rooms: string[]): void {
  office.arrange(...rooms);
  office.wait(8_000);
}

/** Replaces the first `old` that follows `before`, in one edit. */
function change(laptop: TestLaptop, before: string, old: string, insert: string): void {
  const from = laptop.text(note)!.indexOf(before + old) + before.length;
  laptop.edit(note, { from, to: from + old.length, insert });
}

function type(office: Office, laptop: TestLaptop, before: string, letters: string): void {
  for (const [i, letter] of Array.from(letters).entries()) {
    change(laptop, before + letters.slice(0, i), '', letter);
    office.wait(200, 100);
  }
}

/** Returns each conflict version of the line containing `word`, sorted. */
const versions = (laptop: TestLaptop, word: string): string[] =>
  (laptop.text(note)!.match(new RegExp(`${word}.*`, 'g')) ?? []).sort();
const noticesOf = (laptop: TestLaptop): string[] => laptop.notices.map(({ type }) => type);

describe.each([2, 3])('reconnecting at feature level %i', (level) => {
  it('merges once, even if the entries arrive before the laptop learns of the leader', () => {
    const { office, ana, bo } = officeIn(['ACD'], level);
    change(bo, 'on ', 'Monday', 'Friday');
    type(office, ana, 'Chen ', 'or the agency ');
    while (bo.stepLog()) expect(bo.text(note)).toBe('Chen writes the text on Friday\nCatering 800\n');
    move(office, 'ABCDE');
    expect(ana.text(note)).toBe('Chen or the agency writes the text on Friday\nCatering 800\n');
  });

  it.each([
    ['with the leader', ['ABCD']],
    ['with a neighbour of the leader', ['ACD', 'BD']],
  ])('%s waits while a colleague types in the same line', (_name, rooms) => {
    const { office, ana, bo } = officeIn(['ACD'], level);
    change(bo, 'Catering ', '800', '950');
    change(ana, 'Catering ', '800', '7');
    office.drain();
    office.arrange(...rooms);
    type(office, ana, 'Catering 7', '00 with drinks and a cake');
    expect(versions(bo, 'Catering')).toEqual(['Catering 950']);
    office.wait(8_000);
    expect(versions(ana, 'Catering')).toEqual(['Catering 700 with drinks and a cake', 'Catering 950']);
  });
});

describe('reconnecting', () => {
  it('does not wait for a colleague typing on another line', () => {
    const { office, ana, bo } = officeIn(['ACD']);
    change(bo, 'Catering ', '800', '950');
    type(office, ana, 'Chen ', 'or ');
    office.arrange('ABCD');
    type(office, ana, 'Chen or ', 'Eva ');
    expect(ana.text(note)).toBe('Chen or Eva writes the text on Monday\nCatering 950\n');
  });

  it('waits at most twenty seconds for a pause in typing', () => {
    const { office, ana, bo } = officeIn(['ACD']);
    change(bo, 'on ', 'Monday', 'Friday');
    type(office, ana, 'Chen ', 'or ');
    office.arrange('ABCD');
    type(office, ana, 'Chen or ', 'la '.repeat(36));
    expect(versions(ana, 'text on')).toEqual(['text on Friday']);
  });

  it('waits only a few seconds for a script that keeps adding lines at the same position, even across snapshots', () => {
    const { office, ana, bo } = officeIn(['ACD']);
    change(bo, '', '', 'Door open\n');
    change(ana, '', '', 'Reading 0\n');
    office.drain();
    office.arrange('ABCD');
    for (let second = 1; second <= 7; second += 1) {
      change(ana, '', '', `Reading ${second}\n`);
      office.wait(1_000);
      bo.installSnapshot();
    }
    expect(ana.text(note)).toContain('Door open');
  });

  it('does not fetch text from a neighbour that is still catching up', () => {
    const { office, ana, bo } = officeIn(['ACE']);
    const dee = office.laptop('D');
    change(bo, 'Catering ', '800', '950');
    change(ana, 'Catering ', '800', '7');
    type(office, ana, 'Catering 7', '00');
    dee.stepLog();
    dee.stepLog = () => false;
    move(office, 'ACDE');
    move(office, 'ACDE', 'BD');
    expect(versions(bo, 'Catering')).toEqual(['Catering 950']);
  });

  it('produces one notice per note, even if the sequencer merges twice', () => {
    const office = new Office({ laptops: 7, text: plan });
    move(office);
    const [ana, bo, chen] = office.laptops as [TestLaptop, TestLaptop, TestLaptop];
    change(ana, 'Catering ', '800', '700');
    change(ana, 'on ', 'Monday', 'Sunday');
    change(bo, 'Catering ', '800', '950');
    change(chen, 'on ', 'Monday', 'Friday');
    move(office, 'ABC');
    expect([ana, bo, chen].map(noticesOf)).toEqual([['merged'], ['merged'], ['merged']]);
  });
});

describe('a word edited just after the laptop wakes from sleep', () => {
  it.each([1, 2, 3])("is not run together with the majority's word, at feature level %i", (level) => {
    const { office, ana, bo } = officeIn(['ABCD'], level);
    bo.isAsleep = true;
    office.arrange('ACD');
    change(ana, 'Catering ', '800', '700');
    office.wait(30_000);
    bo.isAsleep = false;
    change(bo, 'Catering ', '800', '950');
    move(office, 'ABCD');
    expect(versions(ana, 'Catering')).toEqual(['Catering 700', 'Catering 950']);
  });

  it('is not run together with a word from the sequencer that never arrived', () => {
    const { office, ana, bo } = officeIn(['AB']);
    const { local } = bo;
    const received = local.received.bind(local);
    local.received = (peer, message) => (message.type === 'apart' ? received(peer, message) : undefined);
    change(ana, 'Catering ', '800', '700');
    office.wait(30_000);
    local.received = received;
    change(bo, 'Catering ', '800', '950');
    move(office, 'AB');
    expect(versions(ana, 'Catering')).toEqual(['Catering 700', 'Catering 950']);
  });
});

describe.each([1, 2, 3])('a word typed during a two-second outage, at feature level %i,', (level) => {
  function afterBreak(write: (ana: TestLaptop, bo: TestLaptop) => void) {
    const { office, ana, bo } = officeIn(['ABCD'], level);
    office.arrange('ACD');
    office.wait(500);
    write(ana, bo);
    office.wait(1_500);
    move(office, 'ABCD');
    return { office, ana };
  }

  it('is not joined to the line above if the majority has deleted its line', () => {
    const { ana } = afterBreak((ana, bo) => {
      change(ana, 'Monday', '\nCatering 800', '');
      change(bo, 'Catering ', '800', '950');
    });
    expect([...versions(ana, 'Monday'), ...versions(ana, 'Catering')]).toEqual(['Monday', 'Catering 950']);
  });

  it('is not run together with a word that the majority typed in the same place', () => {
    const { ana } = afterBreak((ana, bo) => {
      change(ana, 'Catering ', '800', '700');
      change(bo, 'Catering ', '800', '950');
    });
    expect(versions(ana, 'Catering')).toEqual(['Catering 700', 'Catering 950']);
  });

  it('is kept if the majority has changed another word', () => {
    const { ana } = afterBreak((ana, bo) => {
      change(ana, '', 'Chen', 'Eva');
      change(bo, 'on ', 'Monday', 'Friday');
    });
    expect(ana.text(note)).toBe('Eva writes the text on Friday\nCatering 800\n');
  });
});

it.each([
  [0, 1],
  [1, 0],
])(
  'the tag list merges if laptop %i adds a tag, laptop %i removes one, and both reconnect at once',
  (typist, remover) => {
    const text = '---\ntags: [food, winter]\n---\n';
    const office = new Office({ laptops: 2, text });
    move(office, 'AB');
    move(office, 'A', 'B');
    const ana = office.laptops[typist]!;
    const bo = office.laptops[remover]!;
    change(ana, 'winter', '', ', soup');
    const session = bo.session(note);
    const from = text.indexOf('food');
    bo.local.editMechanically(session, [{ from, to: from + 'food, '.length, insert: '' }], office.nowMs);
    bo.local.changed(session);
    office.wait(3_000);
    move(office, 'AB');
    expect(ana.text(note)).toBe('---\ntags: [winter, soup]\n---\n');
  },
);

describe('an in-flight edit whose line is deleted concurrently', () => {
  function afterBoth(anas: [old: string, insert: string], bos: [old: string, insert: string]): string {
    const office = new Office({ laptops: 3, text: 'Tent\nRope\nGas' });
    move(office, 'ABC');
    const [ana, bo] = office.laptops as [TestLaptop, TestLaptop];
    change(ana, '', ...anas);
    change(bo, '', ...bos);
    office.wait(8_000);
    return ana.text(note)!;
  }

  it('stays on a line of its own', () => {
    expect(afterBoth(['\nRope', ''], ['pe', 'd'])).toBe('Tent\nRod\nGas');
  });

  it('does not join the adjacent lines if it deletes the same line but the other line break', () => {
    expect(afterBoth(['\nRope', ''], ['Rope\n', ''])).toBe('Tent\nGas');
  });
});

describe('when a colleague concurrently adds a line', () => {
  function officeWithTwo() {
    const office = new Office({ laptops: 3, text: 'Tent\nRope\nGas' });
    move(office, 'ABC');
    const [ana, bo] = office.laptops as [TestLaptop, TestLaptop];
    return { office, ana, bo };
  }

  it.each([
    ['above', 'Tent\n', 'Map\n', '\nRope'],
    ['below', 'Rope', '\nMap', 'Rope\n'],
  ])('%s a line being deleted, the new line stays intact', (_where, before, added, deleted) => {
    const { office, ana, bo } = officeWithTwo();
    change(ana, before, '', added);
    change(bo, '', deleted, '');
    office.wait(8_000);
    expect(ana.text(note)).toBe('Tent\nMap\nGas');
  });

  it('where the user has just pressed Enter, their text stays on a separate line', () => {
    const { office, ana, bo } = officeWithTwo();
    type(office, bo, 'Tent', '\n');
    change(ana, 'Tent\n', '', 'Map\n');
    change(bo, 'Tent\n', '', 'Soap');
    office.wait(8_000);
    expect(ana.text(note)!.split('\n').sort()).toEqual(['Gas', 'Map', 'Rope', 'Soap', 'Tent']);
  });
});

it('a word typed after a short outage, but before catching up, is not run together with another', () => {
  const { office, ana, bo } = officeIn(['ABCD']);
  office.arrange('ACD');
  office.wait(500);
  change(ana, 'Catering ', '800', '700');
  office.wait(1_000);
  office.arrange('ABCD');
  office.tick(100);
  change(bo, 'Catering ', '800', '950');
  office.wait(8_000);
  expect(versions(ana, 'Catering')).toEqual(['Catering 700', 'Catering 950']);
});

/** Commits the other laptops' changes. This one still follows the leader, but falls behind. */
function drainWithout(office: Office, laptop: TestLaptop): void {
  laptop.hearsLeader = false;
  office.drain();
  laptop.hearsLeader = true;
}

describe('an edit that is pending when a follower installs a snapshot', () => {
  function crossing(ofAna: readonly [string, string, string], ofBo: readonly [string, string, string]) {
    const { office, ana, bo } = officeIn(['ABCDE']);
    change(ana, '', '', 'Then ');
    drainWithout(office, bo);
    change(ana, ...ofAna);
    drainWithout(office, bo);
    change(bo, ...ofBo);
    bo.installSnapshot();
    const wasDrafted = bo.local.session(note)?.hasDraft;
    move(office, 'ABCDE');
    return { ana, wasDrafted };
  }

  it('becomes a conflict if a skipped edit replaces the same word', () => {
    const { ana } = crossing(['Catering ', '800', '700'], ['Catering ', '800', '950']);
    expect(versions(ana, 'Catering')).toEqual(['Catering 700', 'Catering 950']);
  });

  it('keeps a line that a skipped edit deletes', () => {
    const { ana } = crossing(['Monday\n', 'Catering 800\n', ''], ['Catering 800', '', ' euros']);
    expect(versions(ana, 'Catering')).toEqual(['Catering 800 euros']);
  });

  it('is simply rebased over edits of other words', () => {
    const { ana, wasDrafted } = crossing(['on ', 'Monday', 'Friday'], ['Catering ', '800', '950']);
    expect([ana.text(note), wasDrafted]).toEqual(['Then Chen writes the text on Friday\nCatering 950\n', false]);
  });
});

describe('a deletion', () => {
  const remove = (laptop: TestLaptop): void => laptop.change(note, (session, atMs) => session.delete(atMs));

  it.each([
    ['the sequencer', 'A', 'B'],
    ['its neighbour', 'B', 'A'],
  ])(
    'by %s is overridden by a concurrent edit, even one that the deleting laptop forwards to the log',
    (_name, deleterName, writerName) => {
      const { office } = officeIn([]);
      const deleter = office.laptop(deleterName);
      const writer = office.laptop(writerName);
      remove(deleter);
      change(writer, 'Catering ', '800', '950');
      move(office, 'AB');
      expect(deleter.notices).toContainEqual({ type: 'returned', note, title: 'Plan', changedBy: writerName });
      move(office, `${deleterName}CD`);
      expect(office.laptop('C').notes.note(note)?.text).toContain('Catering 950');
    },
  );

  it('is overridden by a concurrent rename', () => {
    const { office, ana, bo } = officeIn(['ACD']);
    remove(bo);
    ana.change(note, (session, atMs) => session.rename('Final plan', atMs));
    move(office, 'ACD');
    move(office, 'ABCD');
    expect(ana.notes.note(note)?.title).toBe('Final plan');
  });

  it.each([false, true])('that was withdrawn leaves no recovered text after an erasure (crash: %s)', (crashes) => {
    const { office, ana, bo } = officeIn(['ABCDE']);
    ana.change(note, (session, atMs) => session.rename('Final plan', atMs));
    drainWithout(office, bo);
    remove(bo);
    while (bo.stepDisk());
    while (bo.stepLog());
    while (bo.stepDisk());
    expect(noticesOf(bo)).toEqual(['returned']);
    office.log.push({ command: { type: 'erase-notes', notes: [note], upTo: office.log.length }, member: 'A' });
    if (crashes) office.crash(bo);
    move(office, 'ABCDE');
    expect([ana.notes.texts(), bo.found]).toEqual([[], []]);
  });

  it('takes effect if the deleter has seen the change', () => {
    const { office, ana, bo } = officeIn(['AB']);
    change(bo, 'Catering ', '800', '950');
    office.wait(1_000);
    remove(ana);
    move(office, 'ABC');
    expect(bo.notes.inBin(note)?.note.text.toString()).toContain('Catering 950');
  });
});

it('offline edits by two laptops to a permanently deleted note become recovered text on each', () => {
  const { office, ana, bo, chen } = officeIn(['CDE', 'AB']);
  change(ana, 'Catering 800', '', '\nFlowers 50');
  move(office, 'CDE');
  change(ana, 'on ', 'Monday', 'Friday');
  change(bo, 'Catering ', '800', '950');
  chen.change(note, (session, atMs) => session.delete(atMs));
  office.drain();
  office.log.push({ command: { type: 'empty-bin', upTo: office.log.length }, member: 'C' });
  move(office, 'ACDE');
  move(office, 'ABCDE');
  expect([chen.notes.texts(), ana.found, bo.found]).toEqual([
    [],
    ['Chen writes the text on Friday\nCatering 800\nFlowers 50\n'],
    ['Chen writes the text on Monday\nCatering 950\n'],
  ]);
});

it('a rejected draft becomes recovered text only once, even if a neighbour offers it again after a restart', () => {
  const { office, ana, bo, chen } = officeIn(['CDE', 'AB']);
  Object.assign(limits, { notes: 2 });
  ana.create(otherNote, 'Flowers');
  ana.edit(otherNote, { from: 0, to: 0, insert: 'Roses' });
  chen.create('c'.repeat(32), 'The last note that fits');
  move(office, 'CDE', 'AB');
  move(office, 'ACDE');
  expect(ana.found).toHaveLength(1);
  office.crash(ana);
  move(office, 'CDE', 'AB');
  expect(bo.text(otherNote)).toBe('Roses');
  move(office, 'ACDE');
  expect(ana.found).toHaveLength(1);
});

it('a rejected attempt to restore a version leaves no pending command', () => {
  const { office, ana } = officeIn(['ABC']);
  const session = ana.session(note);
  const result = session.edit([{ from: 0, to: 0, insert: 'x'.repeat(noteLength) }], office.nowMs, {
    beginsRevision: true,
  });
  expect([result.type, session.isWaiting]).toEqual(['refused', false]);
});
