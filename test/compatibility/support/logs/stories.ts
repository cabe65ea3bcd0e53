/**
 * The logs recorded for each release. Apart from `randomDays`, each one tests values just below and just above some
 * limits.
 */
import type { StampedNote } from '../../../../src/notes/stamps/stamped-note.ts';
import { Random } from '../../../notes/support/random.ts';
import { level4Stories } from './level-4-stories.ts';
import { level8Stories } from './level-8-stories.ts';
import { level9Stories } from './level-9-stories.ts';
import { noteId, type LogAuthor } from './log-author.ts';
import { randomDays } from './random-days.ts';

export const stories: Readonly<Record<string, (log: LogAuthor) => void>> = {
  'random-days-1': (log) => randomDays(log, 1),
  'random-days-2': (log) => randomDays(log, 2),
  'similar-lines': similarLines,
  'replaced-blocks': replacedBlocks,
  'blank-lines': blankLines,
  'many-writers': manyWriters,
  'merges-in-parts': mergesInParts,
  'long-lines': longLines,
  bin,
  deletions,
  corrections,
  'late-edits': lateEdits,
  'long-histories': longHistories,
  ...level4Stories,
  ...level8Stories,
  ...level9Stories,
};

const note = noteId(1);
const hourMs = 3_600_000;

const times = <Item>(count: number, item: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => item(index));

const wholeText = (log: LogAuthor, id: string, insert: string) => ({
  from: 0,
  to: log.document(id)!.text.length,
  insert,
});

/** Replaces a few short lines with others. With so few letters, every degree of similarity and every tie occurs. */
function similarLines(log: LogAuthor): void {
  const random = new Random(1);
  const line = (): string =>
    times(random.pick([0, 1, 2, 3, 5, 8, 13]), () => random.pick(['a', 'b', '😀', '😁', '🨀'])).join('');
  log.raiseLevel();
  for (let round = 1; round <= 900; round += 1) {
    const id = noteId(round);
    const before = times(1 + random.below(6), line);
    const after = times(1 + random.below(6), () =>
      random.pick([line(), random.pick(before), random.pick(before) + line()]),
    );
    log.create(id, before.join('\n'));
    const change = wholeText(log, id, after.join('\n'));
    if (round % 3 === 0) log.bring(id, log.drafted(log.committed(id), change, 'bo'));
    else log.edit('ana', id, change);
    if (round % 150 === 0) log.check();
  }
}

/**
 * Changes every line of a block. The block sizes straddle the comparison limit, above which lines are paired only by
 * position.
 */
function replacedBlocks(log: LogAuthor): void {
  const sizes = [
    [19, 21],
    [20, 20],
    [16, 25],
    [1, 400],
    [1, 401],
    [401, 1],
    [20, 21],
    [21, 21],
  ] as const;
  log.raiseLevel();
  for (const [number, [before, after]] of sizes.entries()) {
    for (const shift of [0, 1]) {
      const id = noteId(2 * number + shift);
      // The second line is a single character, which has the lowest possible similarity to its replacement.
      const line = (i: number): string => (i === 1 ? 'x' : `${i} is the number of this line, ${i}`);
      const changed = (i: number): string => (i % 5 === 4 ? '?' : `${line(i + shift)}!`);
      log.create(id, times(before, line).join('\n'));
      log.edit('bo', id, wholeText(log, id, times(after, changed).join('\n')));
      log.check();
    }
  }
}

/** Empty lines are paired last, from both ends of the gap between two other lines. */
function blankLines(log: LogAuthor): void {
  log.raiseLevel();
  for (let count = 1; count <= 5; count += 1) {
    const id = noteId(count);
    const blanks = '\n'.repeat(count);
    log.create(id, `tent${blanks}\nList\n${blanks}rope`);
    log.edit('bo', id, wholeText(log, id, `map${blanks}\nList\n${blanks}gas`));
  }
  log.check();
}

/** A version vector is pruned to 256 writers in an edit, and to 512 in a merge. */
function manyWriters(log: LogAuthor): void {
  const withWriters = (draft: StampedNote, prefix: string, count: number): StampedNote =>
    times(count, (i) => `${prefix}${i}`).reduce(
      (each, writer) => log.drafted(each, { from: 0, insert: `${writer}\n` }, writer),
      draft,
    );
  log.raiseLevel();
  log.create(note, 'List');
  const first = log.committed(note);
  const early = withWriters(first, 'early', 1);
  log.bring(note, early);
  for (let day = 0; day < 90; day += 1) {
    log.bring(note, withWriters(log.committed(note), `day${day}-`, 6));
    if (day % 20 === 0) log.beginEpoch();
    if (day % 10 === 9) log.edit('ana', note, { from: 0, to: 20 });
    if (day % 10 === 5) log.check();
  }
  // The log has forgotten this writer.
  log.bring(note, early);
  log.check();

  for (const size of [255, 256, 257, 510, 511, 512, 513]) {
    const draft = withWriters(first, `crowd${size}-`, 3);
    const silent = times(size - draft.vector.size, (i) => [`silent${size}-${i}`, 1] as const);
    log.bring(note, { ...draft, vector: new Map([...silent, ...draft.vector]) });
    log.check();
    log.edit('ana', note, { from: 0, insert: 'x' });
    log.check();
  }
}

function mergesInParts(log: LogAuthor): void {
  const appending = (id: string, insert: string, writer: string) =>
    log.bringing(id, log.drafted(log.committed(id), { from: 4, insert }, writer));
  log.raiseLevel();
  log.create(note, 'List');

  // Two members propose large drafts at once, and the second makes the note too long.
  const large = appending(note, '\n帐篷 and a tent'.repeat(40_000), 'bo');
  const larger = appending(note, 'x'.repeat(600_000), 'dee');
  for (const [part, command] of large.entries()) {
    log.run('bo', command);
    log.run('dee', ...larger.slice(part, part + 1));
    log.check();
  }

  const part = {
    type: 'merge-note',
    note,
    delta: 1,
    part: 0,
    parts: 2,
    data: Uint8Array.of(1),
    onlyIfCovers: false,
  } as const;
  for (const bytes of [256 * 1024, 256 * 1024 + 1]) log.run('bo', { ...part, data: new Uint8Array(bytes) });
  for (const parts of [0, 256, 257]) log.run('bo', { ...part, parts });
  log.check();

  // At most 64 merges can be pending, and they expire after 100,000 entries.
  for (let number = 100; number < 170; number += 1) log.run('bo', { ...part, note: noteId(number) });
  log.check();
  log.index += 99_970;
  log.run('dee', part);
  log.check();

  // Each editing session in a draft becomes a history version, unless another edit commits between the draft's parts.
  for (const sessions of [2, 23, 24, 25, 26]) {
    const id = noteId(sessions);
    log.create(id, 'List');
    let draft = log.committed(id);
    for (let session = 0; session < sessions; session += 1) {
      log.nowMs += hourMs;
      draft = log.drafted(draft, { from: 4, insert: `\nday ${session}` }, 'bo', session % 2 === 0 ? 'bo' : 'dee');
    }
    const commands = log.bringing(id, draft);
    log.run('bo', ...commands.slice(0, -1));
    if (sessions === 23) log.edit('ana', id, { from: 0, insert: 'Our ' });
    log.run('bo', ...commands.slice(-1));
    log.check();
  }
}

/** A merge compares two lines by word up to 20,000 characters, and one command updates up to 500 links. */
function longLines(log: LogAuthor): void {
  log.raiseLevel();
  for (const added of ['', '!']) {
    const id = noteId(added.length);
    log.create(id, 'word '.repeat(2_000));
    const change = [
      { from: 5, to: 9, insert: 'tent' },
      { from: 9_990, to: 9_994, insert: `rope${added}` },
    ];
    log.bring(id, log.drafted(log.committed(id), change, 'bo'));
    log.check();
  }

  const target = noteId(2);
  log.create(target, '[[Plan]]\n'.repeat(501));
  for (let number = 0; number < 10; number += 1)
    log.run('ana', { type: 'rename-note', ...log.numbered('ana', target), title: `Trip ${number}` });
  const renaming = {
    type: 'update-links',
    oldTitle: 'Plan',
    newTitle: 'Trip 9',
    target,
    titledIndex: log.index,
  } as const;
  for (const count of [501, 500])
    log.run('bo', { ...renaming, note: target, sequence: 0, base: 1, places: times(count, (i) => 9 * i + 2) });
  log.check();
}

/** Drafts and edits arrive for a note that is in the bin, or permanently deleted. */
function bin(log: LogAuthor): void {
  const remove = (id: string): void =>
    log.run('ana', { type: 'delete-note', ...log.numbered('ana', id), base: log.document(id)!.version });
  log.create(noteId(0), 'Deleted at level 1');
  remove(noteId(0));
  log.raiseLevel();
  log.create(note, 'List');
  const seen = log.drafted(log.committed(note), { from: 4, insert: '\nmilk' }, 'bo');
  log.bring(note, seen);
  const withoutChange = log.drafted(seen, [], 'dee');
  const unseen = log.drafted(seen, { from: 4, insert: '\neggs' }, 'bo');
  for (const draft of [seen, withoutChange, unseen]) {
    remove(note);
    log.bring(note, draft);
    log.check();
  }

  const lateDraft = log.bringing(note, log.drafted(unseen, { from: 0, insert: 'Our ' }, 'bo'));
  const lateEdit = log.editing('dee', note, { from: 0, insert: 'My ' });
  remove(note);
  for (const upTo of [log.index - 1, log.index]) {
    log.run('ana', { type: 'empty-bin', upTo });
    log.check();
  }
  log.run('dee', ...lateDraft, lateEdit, { type: 'create-note', note, title: 'Again' });
  log.check();
}

/** A large deletion starts a revision. People delete all at once or a character at a time, and type in between. */
function deletions(log: LogAuthor): void {
  const random = new Random(1);
  log.raiseLevel();
  for (let number = 0; number < 12; number += 1) {
    const id = noteId(number);
    log.create(id, 'Minutes of the meeting.\n'.repeat(number * 4));
    for (let round = 0; round < 100; round += 1) {
      log.nowMs += random.pick([100, 100, 100, 100, 3_000, 290_000]);
      const { length } = log.document(id)!.text;
      const size = random.pick([1, 1, 19, 20, 21, 75, 149, 150, 151]);
      const from = random.pick([0, Math.max(0, length - size), random.below(length + 1)]);
      const change = random.chance(0.5)
        ? { from, to: Math.min(length, from + size) }
        : { from, insert: 'x'.repeat(size) };
      log.edit(random.chance(0.9) ? 'ana' : 'bo', id, change);
    }
    log.check();
  }
}

/** A deletion of under 20 characters that is typed over is a correction, and does not belong to the next deletion. */
function corrections(log: LogAuthor): void {
  log.raiseLevel();
  for (const deleted of [1, 19, 20, 21]) {
    for (const added of [deleted - 1, deleted, 3 * deleted + 19, 3 * deleted + 20, 3 * deleted + 21]) {
      const id = noteId(100 * deleted + added);
      log.create(id, 'Minutes of the meeting.\n'.repeat(20));
      log.edit('ana', id, { from: 0, to: deleted, insert: 'x'.repeat(added) });
      for (const size of [50, 5, 100]) log.edit('ana', id, { from: 200, to: 200 + size, insert: 'y' });
      log.check();
    }
  }
}

/** An edit arrives after a deletion, and lies before, next to, inside, around or after the deleted text. */
function lateEdits(log: LogAuthor): void {
  log.raiseLevel();
  for (let from = 3; from <= 11; from += 1) {
    for (const length of [0, 1, 7]) {
      const id = noteId(10 * from + length);
      log.create(id, 'Tent\nRope\nGas and a map');
      const late = log.editing('ana', id, { from, to: from + length, insert: 'D' });
      log.edit('bo', id, { from: 5, to: 10 });
      log.run('ana', late);
    }
    log.check();
  }
}

/** A note's revisions are limited in total size, and each revision in its number of changed ranges. */
function longHistories(log: LogAuthor): void {
  log.raiseLevel();
  log.create(note, '帐'.repeat(100_000));
  for (let round = 0; round < 32; round += 1) {
    log.nowMs += hourMs;
    log.edit('ana', note, wholeText(log, note, (round % 2 === 0 ? '篷' : '帐').repeat(100_000)));
  }
  log.check();

  const scattered = noteId(2);
  log.create(scattered, 'ab'.repeat(40_000));
  log.nowMs += hourMs;
  let places = 0;
  for (const count of [...times(7, () => 4_000), 2_000, 1, 1, 1]) {
    log.edit(
      'ana',
      scattered,
      times(count, (i) => ({ from: 3 * places + 2 * i + 1, insert: '!' })),
    );
    places += count;
  }
  log.check();
}
