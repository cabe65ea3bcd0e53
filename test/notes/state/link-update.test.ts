import { expect, it } from 'vitest';
import { decodeCommand, encodeCommand } from '../../../src/replica/raft/command-codec.ts';
import { walkRevisions } from '../../../src/notes/revisions/versions.ts';
import { stampedLinesOf } from '../../../src/notes/stamps/stamped-note.ts';
import type { LinksCommand } from '../../../src/notes/state/link-update.ts';
import { linkOwners } from '../../../src/text/link-owners.ts';
import type { Command } from '../../../src/notes/types.ts';
import { machineWithNote, noEffect, note, otherNote, raiseLevel, type Machine } from '../support/commands.ts';
import { StampedLog } from '../support/stamped-log.ts';

const text = 'See [[Map]] and [[Map|this]], not [[Maps]]';

function rename(log: Machine, title: string, id = otherNote): void {
  log.run({ type: 'rename-note', note: id, title, sequence: log.lastSequence(id, 'bo') + 1 }, 'bo');
}

/** Bo has renamed “Map” to “Route”, and his link update is in flight. */
function renamed(): { log: StampedLog; update: LinksCommand } {
  const log = new StampedLog(text);
  log.run({ type: 'create-note', note: otherNote, title: 'Map' });
  rename(log, 'Route');
  const titledIndex = (log.find(otherNote)?.titles ?? []).at(-1)!.index;
  const titles = { oldTitle: 'Map', newTitle: 'Route', target: otherNote, titledIndex };
  const command: Command = { type: 'update-links', note, sequence: 0, base: 1, places: [6, 18], ...titles };
  return { log, update: decodeCommand(encodeCommand(command)) as LinksCommand };
}

it('a link update is rebased over later edits, skips links that were edited, and is applied only once', () => {
  const { log, update } = renamed();
  log.type('ana', [
    { from: 0, insert: 'Now: ' },
    { from: 9, insert: 's' },
  ]);
  log.run(update, 'bo');
  expect(log.run(update, 'bo')).toEqual(noEffect('note-changed'));
  expect(log.text).toBe('Now: See [[Maps]] and [[Route|this]], not [[Maps]]');
});

it("a link update does not affect the note's last change, authors or version count, even after a restart", () => {
  const { log, update } = renamed();
  const facts = (): unknown[] => [
    log.summary(note)!.changedIndex,
    log.summary(note)!.changedBy,
    stampedLinesOf(log.committed).map(({ edit }) => edit),
    Array.from(walkRevisions(log.find(note)!.past()), ({ revision, before }) => [revision.authors, before.toString()]),
    log.find(otherNote)?.titles ?? [],
  ];
  const before = facts();
  log.run(update, 'bo');
  const digest = log.digest();
  log.restart();
  expect([log.text, facts(), log.digest()]).toEqual(['See [[Route]] and [[Route|this]], not [[Maps]]', before, digest]);
});

it('a link update neither prevents a deletion nor restores a deleted note', () => {
  const first = renamed();
  first.log.run(first.update, 'bo');
  first.log.restart();
  expect(first.log.delete(note, 'ana', 1).outcome).toEqual({ type: 'applied' });
  const second = renamed();
  second.log.delete(note, 'ana');
  expect(second.log.run(second.update, 'bo')).toEqual(noEffect('note-deleted'));
});

it('only the later of two concurrent renames updates the links', () => {
  const { log, update } = renamed();
  rename(log, 'Tour');
  expect(log.run(update, 'bo')).toEqual(noEffect('note-changed'));
});

it.each([
  [{ places: [18, 6] }, 'bad-change'],
  [{ places: [36, 5_000] }, 'note-changed'],
  [{ newTitle: 'two\nlines' }, 'bad-title'],
  [{ base: 7 }, 'bad-base'],
] as const)('a link update with %j has no effect', (fields, reason) => {
  const { log, update } = renamed();
  expect(log.run({ ...update, ...fields }, 'bo')).toEqual(noEffect(reason));
});

it('feature level 1 rejects link updates, and existing links keep their targets when the level is raised', () => {
  const log = machineWithNote('Map', 1);
  log.run({ type: 'create-note', note: otherNote, title: 'Map' });
  expect(log.run(renamed().update)).toEqual(noEffect('bad-command'));
  raiseLevel(log);
  expect(linkOwners(log.allTitles()).get('map')).toBe(otherNote);
});
