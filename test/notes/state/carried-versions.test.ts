import { Text } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { versionsOf } from '../../../src/text/history/portable-versions.ts';
import { rebaseVersions } from '../../../src/text/history/rebase-versions.ts';
import { afterNewest, type CarriedVersion } from '../../../src/notes/state/carried-versions.ts';
import { historyCommands, type CarriedHistory } from '../../../src/notes/state/carried-history.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { aliasOf } from '../../../src/notes/text/author-ids.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';
import { machineWithNote, noEffect, note, type Machine } from '../support/commands.ts';

const zoe = aliasOf('zoe');
const versionsIn = (machine: Machine) => runToCompletion(versionsOf(machine.find(note)!.past()));
const textsIn = (machine: Machine) => versionsIn(machine).map(({ after }) => after.toString());

function machineWith(text: string, level?: number): Machine {
  const machine = machineWithNote('Plan', level);
  machine.edit('ann', 1, 0, [[0, ...text.split('\n')]]);
  return machine;
}

function version(precedes: number, from: number, to: number, insert: string, id = zoe): CarriedVersion {
  const origin = { atMs: 7, durationMs: 0, isRestore: false, authors: [{ id, startMs: 7 }] };
  return { ...origin, precedes, splices: [{ from, to, insert }] };
}

function commandsFor(machine: Machine, history: Partial<CarriedHistory>) {
  const { fingerprint } = machine.find(note)!.past().revisions;
  const names = [{ member: zoe, name: 'Zoe' }];
  const rest = { noteVersion: machine.document(note)!.version, versions: [], formerTitles: [], warnings: [] };
  return historyCommands(note, { fingerprint, names, ...rest, ...history }, 9);
}

const add = (machine: Machine, history: Partial<CarriedHistory>, sender = 'ann') =>
  commandsFor(machine, history)
    .map((command) => machine.run(command, sender))
    .at(-1)!;
const firstIndex = (machine: Machine) => versionsIn(machine)[0]!.index;

describe('Carried versions', () => {
  it('go before a revision without changing the note, even if they need several commands', () => {
    const machine = machineWith('tents');
    const summary = machine.summary(note);
    const first = firstIndex(machine);
    const long = 'x'.repeat(600_000);
    add(machine, { versions: [version(first, 0, 0, long), version(first, 0, long.length, 'huts')] });
    expect(textsIn(machine)).toEqual([long, 'huts', 'tents']);
    expect(versionsIn(machine).map(({ authors }) => authors[0]?.id)).toEqual([zoe, zoe, 'ann']);
    expect(machine.summary(note)).toEqual(summary);
    expect(machine.member(zoe)?.name).toBe('Zoe');
    expect(restoreState(machine.capture().chunks()).digest()).toBe(machine.digest());
  });

  it('keep the indexes ascending, even if there are more of them than log entries', () => {
    const machine = machineWith('tents');
    const first = firstIndex(machine);
    add(machine, { versions: Array.from({ length: 50 }, (_, i) => version(first, i, i, 'a')) });
    machine.run({ type: 'edit-note', note, base: 1, sequence: 2, changes: [5, [0, '!']], atMs: 1e9 });
    expect(versionsIn(machine).map(({ index }) => index)).toEqual(Array.from({ length: 52 }, (_, i) => i + 1));
  });

  it('return to the current text if they follow the newest revision', () => {
    const machine = machineWith('tents');
    add(machine, { versions: [version(afterNewest, 5, 5, ' 4711')] });
    expect(textsIn(machine)).toEqual(['tents', 'tents 4711', 'tents']);
  });

  it('are added once if two laptops send them at the same time', () => {
    const machine = machineWith('tents');
    const [command] = commandsFor(machine, { versions: [version(firstIndex(machine), 0, 0, 'huts')] });
    machine.run(command!);
    expect(machine.run(command!, 'bo')).toEqual(noEffect('note-changed'));
  });

  it('are refused if they follow a text that has changed since', () => {
    const machine = machineWith('tents');
    const [command] = commandsFor(machine, { versions: [version(afterNewest, 5, 5, '?')] });
    machine.edit('ann', 2, 1, [[0, 'two '], 5]);
    expect(machine.run(command!)).toEqual(noEffect('note-changed'));
  });

  it('change nothing if they do not fit or are damaged', () => {
    const machine = machineWith('😀');
    const digest = machine.digest();
    for (const bad of [version(999, 0, 0, 'a'), version(afterNewest, 0, 3, ''), version(afterNewest, 1, 1, 'a')])
      expect(add(machine, { versions: [bad] })).toEqual(noEffect('bad-change'));
    const [command] = commandsFor(machine, {});
    expect(machine.run({ ...command!, data: command!.data.subarray(1) })).toEqual(noEffect('bad-change'));
    expect(machine.digest()).toBe(digest);
  });

  it('name no laptop in the roster, and nobody at all if an observer sends them', () => {
    const machine = machineWith('tents');
    machine.configured(['ann', 'guest'], ['guest']);
    add(machine, { versions: [version(firstIndex(machine), 0, 0, 'a', 'bo')], names: [{ member: 'bo', name: 'Bo' }] });
    add(machine, { versions: [version(firstIndex(machine), 0, 0, 'b')] }, 'guest');
    expect(machine.roster().map(({ member }) => member)).toEqual(['ann']);
    expect(versionsIn(machine).map(({ authors }) => authors[0]?.id)).toEqual(['guest', 'ann', 'ann']);
  });

  it('do not exist at the released levels', () => {
    expect(add(machineWith('tents', 7), {})).toEqual(noEffect('bad-command'));
  });
});

it.each([
  ['another line', 'a\nB\nc', 'A\nb\nc', 'A\nB\nc'],
  ['the same line', 'a\nb one\nc', 'a\ntwo b\nc', 'a\nb one\nc'],
  ['a new line at the same place', 'a\nb\nc\nown', 'a\nb\nc\ntheirs', 'a\nb\nc\ntheirs\nown'],
  ['the same new line', 'a\nnew\nb\nc', 'a\nnew\nb\nc', 'a\nnew\nb\nc'],
  ['a deletion of the changed line', 'a\nB\nc', 'a\nc', 'a\nB\nc'],
  ['a deletion of another line', 'A\nb\nc', 'a\nb', 'A\nb'],
])('a version is rebased over %s', (_name, own, theirs, expected) => {
  const textOf = (text: string) => Text.of(text.split('\n'));
  const rebased = runToCompletion(rebaseVersions(versionsIn(machineWith(own)), textOf('a\nb\nc'), textOf(theirs)));
  expect(rebased.map(({ after }) => after.toString())).toEqual([expected]);
});
