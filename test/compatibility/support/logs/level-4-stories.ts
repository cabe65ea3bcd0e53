/** Logs that exercise the feature level 4 rules not covered by `randomDays`. */
import { ChangeSet, type ChangeSpec } from '@codemirror/state';
import { nextStamp } from '../../../../src/notes/stamps/version-vector.ts';
import { mechanicalSequence, type EditRef } from '../../../../src/notes/stamps/lines.ts';
import type { StampedNote } from '../../../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../../../src/notes/stamps/steps.ts';
import { warningLimits } from '../../../../src/notes/text/merge-warnings.ts';
import { limits } from '../../../../src/notes/types.ts';
import { Random } from '../../../notes/support/random.ts';
import { members, noteId, type LogAuthor } from './log-author.ts';

export const level4Stories: Readonly<Record<string, (log: LogAuthor) => void>> = {
  warnings,
  'warning-limits': limitsOfWarnings,
  'added-lines': addedLines,
  breaks,
  visitors,
  retagging,
  observers,
  'former-names': formerNames,
};

const note = noteId(1);

/** Merge warnings arrive and overlap. People edit, cut and paste the flagged text, and resolve them. */
function warnings(log: LogAuthor): void {
  const random = new Random(1);
  log.raiseLevel();
  log.create(note, 'The hut costs 80. We go north\n我们六点出发。 Bring a rope!\n'.repeat(4));
  for (let round = 1; round <= 200; round += 1) {
    const from = random.below(log.committed(note).text.length - 20);
    const to = from + random.pick([1, 2, 9, 20]);
    const place = log.committed(note).text.sliceString(from, to);
    bringWarning(log, { from, to, claimedFrom: random.pick([from, from, 0]) }, random.pick([null, ...members]));
    if (random.chance(0.3)) {
      log.edit('ana', note, { from, to });
      if (random.chance(0.7)) log.edit('ana', note, { from: 0, insert: place });
    } else {
      const insert = random.pick([' and more', '. ', 'up\nNext']);
      log.edit('dee', note, { from: random.pick([from, from + 1, to]), insert });
    }
    const warning = random.pick([0, ...(log.state.find(note)?.warnings ?? []).map(({ id }) => id)]);
    if (random.chance(0.3)) log.run('bo', { type: 'settle-doubt', ...log.numbered('bo', note), doubt: warning });
    if (round % 5 === 0) log.check();
  }
}

/** A warning's range grows past its limit. Then a note gets too many warnings, one of which is hidden. */
function limitsOfWarnings(log: LogAuthor): void {
  const { textLength, warnings: most } = warningLimits;
  log.raiseLevel();
  log.create(note, 'x'.repeat(2 * textLength));
  bringWarning(log, { from: 0, to: textLength - 1 }, 'ana');
  for (const insert of ['a', 'b']) {
    log.edit('ana', note, { from: 1, insert });
    log.check();
  }
  for (let count = 2; count <= most + 2; count += 1) {
    const place = { from: textLength + 5 * count, to: textLength + 5 * count + 3 };
    bringWarning(log, place, 'ana');
    if (count === 50) log.edit('ana', note, place);
    if (count >= most) log.check();
  }
}

/** A late edit touches a newly added line, from either side. */
function addedLines(log: LogAuthor): void {
  const additions = [3, 4].flatMap((from) => ['Tent\n', '\nTent', '\n', 'a\nb'].map((insert) => ({ from, insert })));
  const lateChanges = [
    { from: 3, to: 8 },
    { from: 0, to: 4 },
    { from: 3, insert: 'R' },
    { from: 4, insert: 'R' },
    { from: 4, insert: 'R\n' },
  ];
  log.raiseLevel();
  for (const addition of additions) {
    for (const change of lateChanges) {
      for (const continues of [false, true]) {
        const id = noteId(log.index);
        log.create(id, 'Map\nRope');
        const late = log.editing('ana', id, change);
        log.edit('bo', id, addition);
        log.run('ana', { ...late, continues });
      }
    }
    log.check();
  }
}

/** An edit made during an outage has missed a plain edit, another outage edit, or a merge that splits a line. */
function breaks(log: LogAuthor): void {
  const split = { from: 20, to: 21, insert: '\n' };
  const missed = [
    (id: string) => log.edit('bo', id, split),
    (id: string) => log.run('bo', { ...log.editing('bo', id, split), afterBreak: true }),
    (id: string) => log.bring(id, log.drafted(log.committed(id), split, 'bo')),
  ];
  log.raiseLevel();
  for (const [number, miss] of missed.entries()) {
    const id = noteId(number);
    log.create(id, 'The bus goes at six. The camp is at the lake.');
    const late = log.editing('ana', id, { from: 25, insert: 'new ' });
    miss(id);
    log.check();
    log.run('ana', { ...late, afterBreak: true });
    log.check();
  }
}

/** Visitors write in edits and in a draft, until the note has no room for their names. */
function visitors(log: LogAuthor): void {
  log.raiseLevel();
  log.create(note, 'Tent\nRope');
  for (const visitor of ['Mia', '', ...[0, 1].map((more) => 'M'.repeat(limits.visitorNameLength + more))]) {
    log.run('ana', { type: 'begin-revision', ...log.numbered('ana', note), visitor });
    const places = [0, log.committed(note).text.length];
    const changes = places.map((from) => ({ from, insert: '!' }));
    const late = log.editing('ana', note, changes);
    log.edit('bo', note, { from: 2, insert: 'late' });
    log.run('ana', { ...late, authors: places.map((at) => ({ visitor: at === 0 ? null : visitor, at })) });
    log.check();
  }
  log.bring(note, draftWith(log, { from: 0, insert: 'Map\n' }, { visitor: 'Noor' }));
  log.check();
  for (let number = 0; number <= limits.editorsForVisitors; number += 1) {
    const authors = [{ visitor: `Pupil ${number}`, at: 0 }];
    log.run('ana', { ...log.editing('ana', note, { from: 0, insert: 'a' }), authors });
  }
  log.check();
}

/** Renaming a tag does not count as writing: it neither blocks a deletion nor restores a note from the bin. */
function retagging(log: LogAuthor): void {
  const retag = (): void => {
    log.nowMs += 60_000;
    log.bring(note, draftWith(log, { from: 1, insert: 'x' }, { sequence: mechanicalSequence }));
    log.check();
  };
  log.raiseLevel();
  log.create(note, '#trip\nTent');
  retag();
  log.edit('dee', note, { from: 8, insert: 'e' });
  const base = log.document(note)!.version;
  retag();
  retag();
  log.run('ana', { type: 'delete-note', ...log.numbered('ana', note), base });
  retag();
}

/** An observer moves a note to another group, and may not empty the bin. */
function observers(log: LogAuthor): void {
  log.raiseLevel();
  log.setObservers(['dee']);
  log.create(note, 'Tent');
  log.run('dee', { type: 'delete-note', ...log.numbered('dee', note), base: 1, moved: true });
  for (const member of ['dee', 'ana']) {
    log.run(member, { type: 'empty-bin', upTo: log.index });
    log.check();
  }
}

/** Someone goes through more names than the roster keeps, then returns to one of them. */
function formerNames(log: LogAuthor): void {
  log.raiseLevel();
  const { featureLevel } = log.state;
  for (const name of [...Array.from({ length: limits.formerNames + 2 }, (_, i) => `Bo ${i}`), 'Bo 5', 'Bo 5']) {
    log.run('bo', { type: 'introduce-member', member: 'bo', name, addresses: [], featureLevel });
    log.check();
  }
}

/** Returns a draft in which Bo has made one edit. */
function draftWith(log: LogAuthor, change: ChangeSpec, edit: Partial<EditRef> = {}): StampedNote {
  const committed = log.committed(note);
  const changes = ChangeSet.of(change, committed.text.length);
  return applyStep(committed, changes, nextStamp(committed.vector, 'bo'), { ...log.nextDraftEdit('bo'), ...edit });
}

/** Commits a draft with a merge warning between Bo and `editor`. */
function bringWarning(
  log: LogAuthor,
  { from, to, claimedFrom = from }: { from: number; to: number; claimedFrom?: number },
  editor: string | null,
): void {
  const { text, vector } = log.committed(note);
  const sides = [
    { editor: 'bo', atMs: log.nowMs, text: 'The inn' },
    { editor, atMs: 0, text: null },
  ] as const;
  const warning = { id: log.index, from: claimedFrom, text: text.sliceString(from, to), sides, isCut: false };
  const draft = draftWith(log, { from: text.length, insert: '\nok' });
  log.bring(note, { ...draft, warnings: [{ ...warning, stamp: nextStamp(vector, 'bo') }] });
}
