import { afterEach, describe, expect, it } from 'vitest';
import { decodeCommand, encodeCommand } from '../../../src/replica/raft/command-codec.ts';
import { walkRevisions } from '../../../src/notes/revisions/versions.ts';
import { covers } from '../../../src/notes/stamps/version-vector.ts';
import { stampedLinesOf, newNote } from '../../../src/notes/stamps/stamped-note.ts';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { retitle } from '../../../src/notes/stamps/steps.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { limits } from '../../../src/notes/types.ts';
import type { Command } from '../../../src/notes/types.ts';
import { raftpad } from '../../../src/wire/generated/raftpad.js';
import { machineWithNote, noEffect, note, otherNote, raiseLevel } from '../support/commands.ts';
import { bytesOf, snapshotOf } from '../support/snapshots.ts';
import { StampedLog } from '../support/stamped-log.ts';
import { appending, laptops } from '../support/stamps.ts';

const usualLimits = { ...limits };
afterEach(() => void Object.assign(limits, usualLimits));

const authorsOf = (version: StampedNote): unknown[] => stampedLinesOf(version).map(({ edit }) => edit?.editor);
const minutes = 60_000;

function versionsOf(log: StampedLog): { text: string; authors: string[]; atMs: number }[] {
  const past = log.find(note)!.past();
  const steps = [...walkRevisions(past)].reverse();
  expect(new Set(steps.map(({ revision }) => revision.index)).size).toBe(steps.length);
  return steps.map(({ revision: { authors, atMs }, after }) => {
    return { text: after.toString(), authors: authors.map(({ editor }) => past.editors[editor]!), atMs };
  });
}

describe('upgrading from feature level 1', () => {
  it('gives authorless stamps to all notes, including those in the bin', () => {
    const machine = machineWithNote('Plan', 1);
    machine.edit('ben', 1, 0, [[0, 'tent', 'rope']]);
    machine.delete();
    expect(machine.find(note)?.stamped() ?? null).toBeNull();
    raiseLevel(machine);
    machine.edit('ben', 2, 1, [9, [0, 's']]);
    expect(
      authorsOf(
        restoreState([snapshotOf(machine)])
          .find(note)!
          .stamped()!,
      ),
    ).toEqual([undefined, 'ben']);
  });

  it('is required before a draft can be merged', () => {
    const log = new StampedLog('List');
    const [command] = log.bringing(laptops().ana.append(log.committed, '!'));
    const { body = new Uint8Array() } = raftpad.CommandEnvelope.decode(encodeCommand(command!));
    expect(() => decodeCommand(raftpad.CommandEnvelope.encode({ featureLevel: 2, body }), 1)).toThrow(
      'needs feature level 2',
    );
    expect(machineWithNote('Plan', 1).run(command!)).toEqual(noEffect('bad-command'));
  });
});

describe('a draft', () => {
  it('is applied once, whoever proposes it and however often, even after its line is deleted', () => {
    const log = new StampedLog('List');
    const draft = laptops().ana.append(log.committed, '\nmilk');
    const commands = log.bringing(draft);
    expect(log.runAll(commands, 'bo').outcome).toEqual({ type: 'edited', version: 2 });
    expect([log.text, covers(log.find(note)!.vector!, draft.vector)]).toEqual(['List\nmilk', true]);
    log.type('bo', { from: 4, to: 9 });
    log.restart();
    expect(log.runAll(commands, 'ana')).toEqual(noEffect('duplicate-edit'));
    expect(log.text).toBe('List');
  });

  it('of a long note is proposed with only the lines that the log has not seen', () => {
    const log = new StampedLog(Array.from({ length: 10_000 }, (_, i) => `line ${i}`).join('\n'));
    const commands = log.bringing(laptops().ana.edit(log.committed, { from: 50_000, insert: '!' }));
    expect(commands.map((command) => encodeCommand(command).length < 300)).toEqual([true]);
    log.type('bo', { from: 0, to: 13, insert: 'first' });
    log.runAll(commands);
    expect([log.text.slice(0, 12), log.text.indexOf('!')]).toEqual(['first\nline 2', 49_992]);
  });

  it('with onlyIfCovers is rejected if the note has changed', () => {
    const log = new StampedLog('List');
    const commands = log.bringing(laptops().ana.append(log.committed, '\nmilk'), { onlyIfCovers: true });
    log.type('bo', { from: 0, insert: 'Our ' });
    expect(log.runAll(commands)).toEqual(noEffect('note-changed'));
  });

  it('causes an edit made before its arrival to be rebased', () => {
    const { ana } = laptops();
    const log = new StampedLog('tent\nrope');
    const late = log.editing(log.nextEdit('bo'), [
      { from: 4, insert: 's' },
      { from: 9, insert: 's' },
    ]);
    log.bring(
      ana.edit(log.committed, [
        { from: 0, insert: 'List\ntwo ' },
        { from: 4, insert: '\nmap' },
        { from: 9, insert: '\nmilk' },
      ]),
    );
    log.restart();
    log.run({ ...late, continues: true } as Command, 'bo');
    expect(log.text).toBe('List\ntwo tents\nmap\nropes\nmilk');
  });

  it('creates its note if necessary, and keeps its title when the create command arrives late', () => {
    const { ana } = laptops();
    const log = new StampedLog('');
    const draft = ana.append(newNote('Trip', null), 'tent');
    expect(log.runAll(log.bringing(draft, { id: otherNote })).events.map(({ type }) => type)).toEqual([
      'note-created',
      'note-edited',
    ]);
    const renamed = retitle(draft, 'Camp', ana.nextStamp(), ana.nextEdit());
    expect(log.runAll(log.bringing(renamed, { id: otherNote })).events[0]!.type).toBe('note-renamed');
    expect(log.run({ type: 'create-note', note: otherNote, title: 'Trip' })).toEqual(noEffect('note-exists'));
    expect(log.summary(otherNote)).toMatchObject({ title: 'Camp', preview: 'tent', changedBy: 'ana' });
  });

  it('keeps a title that was committed in the meantime', () => {
    const log = new StampedLog('List');
    const draft = laptops().ana.append(log.committed, '!');
    log.run({ type: 'rename-note', note, title: 'Trip', sequence: 1 }, 'bo');
    log.bring(draft);
    expect(log.note(note)).toMatchObject({ title: 'Trip', text: 'List!' });
  });

  it('restores a note from the bin only if it has unseen changes', () => {
    const { ana, bo } = laptops();
    const log = new StampedLog('List');
    const draft = ana.append(log.committed, '\nmilk');
    log.bring(draft);
    log.delete();
    log.bring(draft);
    log.bring(bo.edit(draft, []));
    expect(log.isDeleted(note)).toBe(true);
    expect(log.bring(ana.append(draft, '\neggs')).events[0]).toEqual({
      type: 'note-returned',
      note,
      changedBy: 'ana',
      deletedBy: 'ann',
    });
    log.delete();
    log.run({ type: 'empty-bin', upTo: 1_000 });
    expect(log.bring(bo.append(draft, '!'))).toEqual(noEffect('note-deleted'));
  });

  it('consumes the sequence number of an edit that it repeats, but not later ones', () => {
    const { ana, bo } = laptops();
    const log = new StampedLog('List');
    const name = log.nextEdit('ana');
    const edit = appending(log.committed, '\nmilk');
    const late = log.editing(name, edit);
    log.bring(ana.repeat(log.committed, edit, name, true));
    expect(log.run(late, 'ana')).toEqual(noEffect('duplicate-edit'));
    log.bring(bo.repeat(log.committed, [], { ...name, sequence: 1e9 }, true));
    log.bring(bo.repeat(log.committed, [], { ...name, sequence: 2 }, false));
    expect([log.text, log.lastSequence(note, 'ana')]).toEqual(['List\nmilk', 1]);
  });
});

describe('a large draft', () => {
  const large = '帐篷 and a tent\n'.repeat(5_000);

  it("is applied when its last part arrives, even if a snapshot or another member's parts come in between", () => {
    const log = new StampedLog('List\n');
    const commands = log.bringing(laptops().ana.append(log.committed, large));
    expect(commands.map((command) => encodeCommand(command).length < 33 * 1024)).toEqual([true, true, true]);
    log.runAll(commands.slice(0, 2));
    log.run(commands[0]!, 'bo');
    const digest = log.digest();
    log.restart();
    expect([log.text, log.digest()]).toEqual(['List\n', digest]);
    log.run(commands[2]!, 'chen');
    log.restart();
    expect(log.text === `List\n${large}`).toBe(true);
  });

  it('has no effect if a part is missing, belongs to another draft, or was dropped for lack of room', () => {
    const { ana } = laptops();
    const log = new StampedLog('List\n');
    const [a, b] = ['a', 'b'].map((letter) => log.bringing(ana.append(log.committed, letter.repeat(75_000)))) as [
      Command[],
      Command[],
    ];
    expect(log.runAll([a[0]!, a[2]!])).toEqual(noEffect('edit-out-of-order'));
    expect(log.runAll([a[0]!, a[1]!, b[2]!])).toEqual(noEffect('edit-out-of-order'));
    Object.assign(limits, { stagedMerges: 1 });
    log.runAll(a.slice(0, 2));
    log.run(b[0]!, 'bo');
    expect(log.run(a[2]!, 'chen')).toEqual(noEffect('edit-out-of-order'));
  });
});

describe('a rejected draft changes nothing', () => {
  function expectRejection(
    log: StampedLog,
    commands: readonly Command[],
    reason: Parameters<typeof noEffect>[0],
  ): void {
    const before = log.digest();
    expect(log.runAll(commands)).toEqual(noEffect(reason));
    expect(log.digest()).toBe(before);
  }

  it('if it would exceed the limit on note length or note count', () => {
    const { ana } = laptops();
    const log = new StampedLog('List');
    Object.assign(limits, { noteLength: 12, notes: 1 });
    const draft = ana.append(log.committed, '\nmilk');
    log.type('bo', { from: 4, insert: '\neggs' });
    expectRejection(log, log.bringing(draft), 'too-large');
    expectRejection(log, log.bringing(ana.append(newNote('Trip', null), 'a'), { id: otherNote }), 'too-many');
  });

  it('if it claims log steps that do not exist', () => {
    const log = new StampedLog('List');
    const draft = laptops().ana.append(log.committed, '!');
    const vector = new Map([...draft.vector, [log.logWriter!, 1_000]]);
    expectRejection(log, log.bringing({ ...draft, vector }), 'false-clock');
    expectRejection(log, log.bringing(draft, { id: otherNote }), 'false-clock');
  });

  it('if it is corrupt, and no corruption makes the snapshot unreadable', () => {
    const { ana } = laptops();
    const log = new StampedLog('帐篷😀\nrope');
    const first = ana.edit(log.committed, { from: 4, insert: '\n😀map' });
    ana.nowMs += 60 * minutes;
    const commands = log.bringing(ana.edit(first, { from: 0, to: 7 })) as Extract<Command, { type: 'merge-note' }>[];
    expectRejection(
      log,
      commands.map((command) => ({ ...command, data: command.data.subarray(1) })),
      'bad-change',
    );
    const snapshot = snapshotOf(log);
    for (const { data, part } of commands)
      for (let at = 0; at < data.length; at += 1)
        for (const flip of [1, 2, 64]) {
          log.replaceWith(restoreState([snapshot]));
          const damaged = data.map((byte, i) => (i === at ? byte ^ flip : byte));
          log.runAll(commands.map((command) => (command.part === part ? { ...command, data: damaged } : command)));
          expect(restoreState([snapshotOf(log)]).digest()).toBe(log.digest());
        }
  });
});

describe('after a recovery', () => {
  function recoveredAndLost(): { recovered: StampedLog; lost: StampedLog } {
    const recovered = new StampedLog('List');
    const lost = new StampedLog('List');
    lost.type('bo', { from: 4, insert: '\nmilk' });
    recovered.beginEpoch({ index: 3, member: 'ana' }, 2);
    recovered.restart();
    recovered.type('ana', { from: 0, insert: 'Trip\n' });
    return { recovered, lost };
  }

  it('a draft keeps the lines that only the earlier log had', () => {
    const { recovered, lost } = recoveredAndLost();
    recovered.bring(laptops().ana.append(lost.committed, '\neggs'));
    expect(recovered.text).toBe('Trip\nList\nmilk\neggs');
  });

  it("a delta based on the previous epoch's log is rejected", () => {
    const { recovered, lost } = recoveredAndLost();
    expect(recovered.runAll(lost.bringing(laptops().ana.append(lost.committed, '\neggs')))).toEqual(
      noEffect('bad-base'),
    );
  });
});

it('a backup keeps the authors of lines', () => {
  const log = new StampedLog('List');
  log.bring(laptops().ana.append(log.committed, '\nmilk'));
  expect(
    authorsOf(
      restoreState([bytesOf(log.capture().forBackup())])
        .find(note)!
        .stamped()!,
    ),
  ).toEqual(['ann', 'ana']);
});

describe('the history', () => {
  it('shows a draft with its authors and times, even if a third laptop proposes it', () => {
    const { ana, bo } = laptops();
    const log = new StampedLog('List\nold rope\nend');
    let draft = ana.edit(log.committed, { from: 4, insert: '\nmilk' });
    bo.nowMs += minutes;
    draft = bo.edit(draft, { from: 9, to: 18 });
    const evening = (ana.nowMs += 600 * minutes);
    log.bring(ana.edit(draft, { from: 9, insert: ' and eggs' }), 'chen');
    log.restart();
    expect(versionsOf(log).slice(1)).toEqual([
      { text: 'List\nmilk\nend', authors: ['ana', 'bo'], atMs: bo.nowMs },
      { text: 'List\nmilk and eggs\nend', authors: ['ana'], atMs: evening },
    ]);
    expect(log.summary(note)).toMatchObject({ changedBy: 'ana', changedAtMs: evening });
  });

  const written = Array.from({ length: 8 }, (_, i) => `Point ${i} of the minutes, in a few words`).join('\n');

  it.each([1, 7, written.length])(
    'keeps a text that a draft wrote and then deleted, %i characters at a time',
    (size) => {
      const { ana } = laptops();
      const log = new StampedLog('Minutes\n\nEnd');
      let draft = log.committed;
      for (const [i, letter] of Array.from(written).entries()) {
        ana.nowMs += 100;
        draft = ana.edit(draft, { from: 8 + i, insert: letter });
      }
      ana.nowMs += 3_000;
      for (let left = written.length; left > 0; left -= size) {
        ana.nowMs += 30;
        draft = ana.edit(draft, { from: 8 + Math.max(0, left - size), to: 8 + left });
      }
      log.bring(draft);
      expect(versionsOf(log).map(({ text }) => text)).toEqual([
        'Minutes\n\nEnd',
        `Minutes\n${written}\nEnd`,
        'Minutes\n\nEnd',
      ]);
    },
  );

  it('keeps the committed text from before a draft that merges with other changes and deletes a lot', () => {
    const log = new StampedLog(`Minutes\n${written}`);
    const draft = laptops().ana.edit(log.committed, { from: 7, to: 8 + written.length });
    log.type('ann', { from: 0, insert: 'Our ' });
    log.bring(draft);
    expect(versionsOf(log).slice(-2)).toMatchObject([
      { text: `Our Minutes\n${written}` },
      { text: 'Our Minutes', authors: ['ana'] },
    ]);
  });

  it('credits the proposer instead of an author who was never a member', () => {
    const log = new StampedLog('List', ['chen']);
    log.bring(laptops().ana.append(log.committed, '!'));
    expect(versionsOf(log).at(-1)!.authors).toEqual(['chen']);
  });
});
