/** Logs that exercise the feature level 8 rules not covered by the other stories. */
import { nextStamp } from '../../../../src/notes/stamps/version-vector.ts';
import { historyCommands } from '../../../../src/notes/state/carried-history.ts';
import { afterNewest } from '../../../../src/notes/state/carried-versions.ts';
import { encodeThreadChanges } from '../../../../src/notes/state/closed-threads.ts';
import { supportedFeatureLevel } from '../../../../src/notes/supported-level.ts';
import { limits, type ClosedThread } from '../../../../src/notes/types.ts';
import { members, noteId, type LogAuthor } from './log-author.ts';

export const level8Stories: Readonly<Record<string, (log: LogAuthor) => void>> = {
  erasures,
  'full-bin': fullBin,
  'carried-history': carriedHistory,
  'offline-history': offlineHistory,
  threads,
  'moved-warnings': movedWarnings,
  'replaced-words': replacedWords,
  newcomers,
};

const note = noteId(1);
const hourMs = 3_600_000;

/** Notes are erased inside and outside the bin, some after a change that the eraser has not seen. */
function erasures(log: LogAuthor): void {
  const notes = [1, 2, 3, 4].map(noteId);
  log.raiseLevel();
  for (const id of notes) log.create(id, 'Tent');
  for (const id of notes.slice(0, 2)) moveToBin(log, id);
  const upTo = log.index;
  log.run('bo', { type: 'restore-note', ...log.numbered('bo', noteId(2)) });
  log.edit('bo', noteId(3), { from: 0, insert: 'Our ' });
  const late = log.editing('dee', noteId(4), { from: 0, insert: 'My ' });
  log.run('chen', { type: 'erase-notes', notes, upTo, atMs: log.nowMs });
  log.check();
  log.run('chen', { type: 'erase-notes', notes, atMs: log.nowMs });
  log.run('dee', late);
  log.check();
}

/** One note more than the bin can hold is deleted. */
function fullBin(log: LogAuthor): void {
  log.raiseLevel();
  for (let number = 0; number <= limits.deletedNotes; number += 1) {
    log.create(noteId(number), '');
    moveToBin(log, noteId(number));
  }
  log.check();
}

/** The same versions, former title and warning are added twice, as when two laptops rejoin. */
function carriedHistory(log: LogAuthor): void {
  log.raiseLevel();
  log.create(note, 'Tent');
  log.nowMs += hourMs;
  log.edit('bo', note, { from: 4, insert: '\nRope' });
  const past = log.state.find(note)!.past();
  const origin = { atMs: log.nowMs, durationMs: 0, isRestore: false, authors: [{ id: 'dee', startMs: log.nowMs }] };
  const history = {
    fingerprint: past.revisions.fingerprint,
    noteVersion: log.document(note)!.version,
    versions: [{ ...origin, precedes: afterNewest, splices: [{ from: 0, to: 4, insert: 'Hut' }] }],
    names: [],
    formerTitles: ['Trip'],
    warnings: [warningAt(log, 0, 4)],
  };
  for (const member of ['chen', 'dee']) {
    log.run(member, ...historyCommands(note, history, log.nowMs));
    log.check();
  }
}

/** A draft brings more versions than earlier levels allowed. */
function offlineHistory(log: LogAuthor): void {
  log.raiseLevel();
  log.create(note, 'Diary');
  let draft = log.committed(note);
  for (let day = 1; day <= 40; day += 1) {
    log.nowMs += 24 * hourMs;
    draft = log.drafted(draft, { from: draft.text.length, insert: `\nDay ${day}` }, 'bo');
  }
  log.bring(note, draft);
  log.check();
}

/** Two people comment on overlapping passages at once. Then threads are closed in the log and in a draft. */
function threads(log: LogAuthor): void {
  const comment = (from: number, to: number, text: string) => [
    { from, insert: '{==' },
    { from: to, insert: `==}{>>${text}<<}` },
  ];
  const closing = (id: string) => {
    const place = { passage: 'bus', prefix: 'The ', suffix: ' goes', line: 1 };
    const thread: ClosedThread = {
      id,
      outcome: 'resolved',
      by: 'Bo',
      atMs: log.nowMs,
      ...place,
      comments: ['{>>Why?<<}'],
    };
    return { closed: [thread], retracted: [] };
  };
  log.raiseLevel();
  log.create(note, 'The bus goes at six.');
  const late = log.editing('ana', note, comment(4, 12, 'Which?'));
  log.edit('bo', note, comment(8, 15, 'When?'));
  log.run('ana', late);
  log.run('bo', { type: 'record-threads', ...log.numbered('bo', note), threads: closing('first') });
  log.check();

  const stamp = nextStamp(log.committed(note).vector, 'bo');
  const draft = log.drafted(log.committed(note), { from: 0, insert: 'Plan\n' }, 'bo');
  log.bring(note, { ...draft, closings: [{ stamp, editor: 'bo', changes: encodeThreadChanges(closing('second')) }] });
  log.check();
}

/** One edit moves a flagged line and changes one of its words. */
function movedWarnings(log: LogAuthor): void {
  const line = 'The hut by the lake costs 80 a night.';
  log.raiseLevel();
  log.create(note, `${line}\nBring a rope.\nWe go north.`);
  const stamp = nextStamp(log.committed(note).vector, 'bo');
  const draft = log.drafted(log.committed(note), { from: log.committed(note).text.length, insert: '\nok' }, 'bo');
  log.bring(note, { ...draft, warnings: [{ ...warningAt(log, 0, line.length), stamp }] });
  log.edit('ana', note, [
    { from: 0, to: line.length + 1 },
    { from: draft.text.length, insert: `\n${line.replace('80', '90')}` },
  ]);
  log.check();
}

/** Two people change the same word or different words, and the late one may ask for its edit back. */
function replacedWords(log: LogAuthor): void {
  log.raiseLevel();
  for (const from of [4, 7, 9]) {
    for (const guard of [{}, { guardsWords: true } as const]) {
      const id = noteId(log.index);
      log.create(id, 'Pay 100 euros');
      const late = log.editing('ana', id, { from, insert: '5' });
      log.edit('bo', id, { from: 4, to: 5, insert: '2' });
      log.run('ana', { ...late, ...guard });
    }
  }
  log.check();
}

/** A member introduces a newcomer, and ends an invite that only another epoch has had. */
function newcomers(log: LogAuthor): void {
  log.raiseLevel();
  log.setMembers([...members, 'eve']);
  log.run('ana', {
    type: 'introduce-member',
    member: 'eve',
    name: 'Eve',
    addresses: [],
    featureLevel: supportedFeatureLevel,
  });
  const carried = { publicKey: new Uint8Array(32), inviter: 'bo', durationMs: hourMs };
  log.run('ana', { type: 'end-invite', invite: 'a'.repeat(32), how: 'revoked', carried });
  log.check();
}

function moveToBin(log: LogAuthor, id: string): void {
  log.run('ana', { type: 'delete-note', ...log.numbered('ana', id), base: log.document(id)!.version });
}

function warningAt(log: LogAuthor, from: number, to: number) {
  const side = (editor: string, text: string) => ({ editor, atMs: log.nowMs, text });
  const text = log.committed(note).text.sliceString(from, to);
  return { id: log.index, from, text, sides: [side('ana', 'The inn'), side('bo', 'The hut')] as const, isCut: false };
}
