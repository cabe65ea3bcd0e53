/** Logs that exercise the feature level 9 rules not covered by the other stories. */
import { nextStamp } from '../../../../src/notes/stamps/version-vector.ts';
import { supportedFeatureLevel } from '../../../../src/notes/supported-level.ts';
import { warningLimits } from '../../../../src/notes/text/merge-warnings.ts';
import { limits, type ClosedThread } from '../../../../src/notes/types.ts';
import { members, noteId, type LogAuthor } from './log-author.ts';

export const level9Stories: Readonly<Record<string, (log: LogAuthor) => void>> = {
  'full-histories': fullHistories,
  'joined-warnings': joinedWarnings,
  'many-closed-threads': manyClosedThreads,
  sparings,
  labels,
  'former-colors': formerColors,
};

const note = noteId(1);
const hourMs = 3_600_000;

/** Long texts are deleted until the histories exceed their budget. A short note has the oldest revisions. */
function fullHistories(log: LogAuthor): void {
  const length = 900_000;
  log.raiseLevel();
  log.create(note, 'Tent');
  log.nowMs += hourMs;
  log.edit('bo', note, { from: 0, to: 4, insert: 'Hut' });
  // Each character takes three bytes.
  for (let number = 1; number <= limits.revisionBytes / (3 * length) + 2; number += 1) {
    const id = noteId(1 + number);
    log.create(id, '帐'.repeat(length + number));
    log.nowMs += hourMs;
    log.edit('bo', id, { from: 0, to: length + number });
  }
  log.check();
}

/** Merges flag adjacent lines, distant lines and different people's lines, until even the hard limit is exceeded. */
function joinedWarnings(log: LogAuthor): void {
  const flagLines = (first: number, count: number, step: number, editors: readonly string[]): void => {
    const committed = log.committed(note);
    const stamp = nextStamp(committed.vector, 'bo');
    const warnings = Array.from({ length: count }, (_, i) => {
      const { from, text, number } = committed.text.line(first + i * step);
      const side = (editor: string) => ({ editor, atMs: log.nowMs, text: `${editor} ${number}` });
      return { id: number, from, text, sides: [side('bo'), side(editors[i % editors.length]!)] as const, stamp };
    });
    const draft = log.drafted(committed, { from: committed.text.length, insert: '\nok' }, 'bo');
    log.bring(note, { ...draft, warnings: warnings.map((warning) => ({ ...warning, isCut: false })) });
    log.check();
  };
  log.raiseLevel();
  log.create(note, 'Bring a rope.\n'.repeat(2_000));
  flagLines(1, 60, 5, ['ana']);
  flagLines(400, 60, 1, ['ana']);
  flagLines(500, 60, 5, ['chen']);
  flagLines(900, warningLimits.joined, 1, ['ana', 'dee']);
}

/** A note closes more threads than it can keep. The oldest are discussions, and the others mostly suggestions. */
function manyClosedThreads(log: LogAuthor): void {
  const suggestion = '{>>"bus" → "train"<<}';
  const close = (count: number, outcome: ClosedThread['outcome'], ...comments: string[]): void => {
    const place = { passage: 'bus', prefix: 'The ', suffix: ' goes', line: 1 };
    const closed = Array.from({ length: count }, (_, i) => {
      return { id: `${log.index}-${i}`, outcome, by: 'Bo', atMs: log.nowMs, ...place, comments };
    });
    log.run('bo', { type: 'record-threads', ...log.numbered('bo', note), threads: { closed, retracted: [] } });
    log.check();
  };
  log.raiseLevel();
  log.create(note, 'The bus goes at six.');
  close(2, 'resolved', '{>>Why?<<}');
  close(2, 'accepted', suggestion, '{>>It is faster.<<}');
  close(limits.closedThreads / 2, 'rejected', suggestion);
  for (let round = 1; round <= 2; round += 1) close(limits.closedThreads / 4, 'accepted', suggestion);
  close(limits.closedThreads - 2, 'resolved', '{>>When?<<}');
}

/** Rejoins spare a note more often than it remembers, one of them twice. Others name an erased and an unknown note. */
function sparings(log: LogAuthor): void {
  const erased = noteId(2);
  const unknown = noteId(3);
  log.raiseLevel();
  for (const id of [note, erased]) log.create(id, 'Tent');
  log.run('chen', { type: 'erase-notes', notes: [erased], atMs: log.nowMs });
  for (const id of [note, note, erased, unknown])
    log.run('bo', { type: 'spare-note', note: id, epoch: 0, erasedBy: '' });
  log.check();
  for (let epoch = 1; epoch <= limits.sparings; epoch += 1) {
    log.run('bo', { type: 'spare-note', note, epoch, erasedBy: 'chen' });
    if (epoch >= limits.sparings - 1) log.check();
  }
}

/** A laptop gets a label, one that is just short enough, one that is too long, and none again. */
function labels(log: LogAuthor): void {
  const entry = { member: 'bo', name: 'Bo', addresses: [], featureLevel: supportedFeatureLevel };
  log.raiseLevel();
  for (const label of ['Office', ...[0, 1].map((more) => 'L'.repeat(limits.nameLength + more)), '']) {
    log.run('bo', { type: 'introduce-member', ...entry, label });
    log.check();
  }
}

/** A member leaves, and returns after a newcomer has joined. Then more people come and go than are remembered. */
function formerColors(log: LogAuthor): void {
  const others = members.filter((member) => member !== 'bo');
  log.raiseLevel();
  for (const present of [others, [...others, 'eve'], [...others, 'eve', 'bo']]) {
    log.setMembers(present);
    log.check();
  }
  for (let number = 0; number <= limits.rosterEntries; number += 1) log.setMembers([...others, `guest ${number}`]);
  log.check();
}
