import { ChangeSet } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import type { Change, Params, VisitAccess } from '../../src/api/contract.ts';
import { writeComment } from '../../src/notes/text/critic-marks.ts';
import { foldersWith } from './support/decoded-files.ts';
import type { Laptop } from './support/laptop.ts';
import { Reader } from './visitors/reader.ts';
import { setUpSharedTag } from './visitors/scene.ts';

const comment = (name: string, text: string): string =>
  writeComment({ name, time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, text);
const question = comment('Bo', 'How many?');
const answer = comment('Ana', 'Order twenty.');
const onChairs = (...comments: string[]): string => `{==chairs==}${comments.join('')}`;

type Flags = Pick<Params<'notes.push'>['updates'][number], 'intent' | 'retracts'>;

async function report(passage: string, access: VisitAccess = 'suggest') {
  const scene = await setUpSharedTag(access);
  const { office, time } = scene;
  const note = await office.createNote(`We need ${passage} soon.\n\n#work`);
  await time.pass(3_000);
  type Person = Pick<Laptop, 'call'>;
  return {
    ...scene,
    note,
    replace: async (person: Person, words: string, insert: string, flags: Flags = {}) => {
      const { epoch, version, text } = await time.finish(person.call('notes.open', { note }));
      const from = text.indexOf(words);
      const changes = ChangeSet.of({ from, to: from + words.length, insert }, text.length).toJSON() as Change;
      const updates = [{ clientId: 'editor', changes, continues: false, ...flags }];
      const { refused } = await time.finish(person.call('notes.push', { note, epoch, version, updates }));
      await time.pass(3_000);
      return refused;
    },
    closedFor: async (person: Person) => {
      const { threads } = await time.finish(person.call('threads.closed', { note }));
      return threads.map(({ outcome, by, comments }) => [`${outcome} by ${by}`, ...comments.map(({ text }) => text)]);
    },
  };
}

it.each([
  ['online', 'ABC'],
  ['offline', 'BC'],
])('a reply in a thread resolved %s survives a restart, and reaches the person who asked', async (_case, room) => {
  const { office, ana, bo, chen, call, replace, closedFor, restart } = await report(onChairs(question));
  office.arrange(room);
  await replace(ana, question, question + answer);
  await replace(ana, onChairs(question, answer), 'chairs');
  await restart(ana);
  const closed = [['resolved by Ana', 'How many?', 'Order twenty.']];
  if (room === 'BC') expect(await closedFor(ana)).toEqual(closed);
  await office.gather();
  expect([await closedFor(ana), await closedFor(bo)]).toEqual([closed, closed]);
  expect((await call(bo, 'inbox.list', {})).mentions.lines).toMatchObject([
    { text: 'Order twenty.', isNew: true, origin: { by: 'Ana' }, closed: { outcome: 'resolved' } },
  ]);
  for (const laptop of [ana, chen]) expect((await call(laptop, 'inbox.list', {})).mentions.total).toBe(0);
});

it.each([
  ['a window', { intent: 'decide' }],
  ['a script', {}],
] as const)("the author's question is kept if a reply arrives just before %s resolves the thread", async (_, flags) => {
  const { ana, bo, replace, closedFor } = await report(onChairs(question));
  await replace(ana, question, question + answer);
  // This is Bo's edit after it has been rebased over the reply.
  await replace(bo, onChairs(question), 'chairs', flags);
  expect(await closedFor(ana)).toEqual([['resolved by Bo', 'How many?', 'Order twenty.']]);
});

it('a thread is recorded if the laptop that resolves it leaves straight away', async () => {
  const { time, bo, chen, note, call, closedFor } = await report(onChairs(question));
  const from = 'We need '.length;
  const splices = [{ from, to: from + onChairs(question).length, insert: 'chairs' }];
  chen.hardware.syncMs = () => 500;
  await call(chen, 'notes.edit', { note, splices });
  await call(chen, 'leave', {});
  await time.pass(3_000);
  expect(await closedFor(bo)).toEqual([['resolved by Chen', 'How many?']]);
});

it('a thread that is deleted with its text stays readable until its note is permanently deleted', async () => {
  const { office, time, ana, bo, note, call, replace, closedFor } = await report(onChairs(question));
  await replace(ana, `We need ${onChairs(question)} soon.`, '');
  expect(await closedFor(bo)).toEqual([['removed by Ana', 'How many?']]);
  await call(ana, 'notes.delete', { note });
  expect(await foldersWith('How many', ana.disk)).not.toEqual([]);
  await call(ana, 'bin.empty', {});
  await time.pass(10_000);
  for (const { disk } of office.laptops) expect(await foldersWith('How many', disk)).toEqual([]);
});

it('a reopened thread is no longer listed as closed, even if its authors then delete their comments', async () => {
  const { ana, bo, replace, closedFor } = await report(onChairs(question, answer));
  await replace(ana, onChairs(question, answer), 'chairs');
  await replace(bo, 'chairs', onChairs(question, answer));
  expect(await closedFor(ana)).toEqual([]);
  await replace(ana, answer, '');
  await replace(bo, onChairs(question), 'chairs');
  expect(await closedFor(ana)).toEqual([['resolved by Bo', 'How many?']]);
  await replace(bo, 'chairs', onChairs(question));
  await replace(bo, onChairs(question), 'chairs', { intent: 'retract' });
  expect(await closedFor(ana)).toEqual([]);
});

describe('only explicit decisions are recorded as decisions', () => {
  const suggestion = onChairs(comment('Bo', '"chairs" → "seats"'));

  it('undoing an import leaves no record, even after an undone rejection', async () => {
    const { ana, bo, replace, closedFor } = await report('chairs');
    await replace(ana, 'chairs', suggestion, { intent: 'decide' });
    await replace(ana, suggestion, 'chairs', { intent: 'decide' });
    await replace(ana, 'chairs', suggestion, { intent: 'undo' });
    await replace(ana, suggestion, 'chairs', { intent: 'undo' });
    expect(await closedFor(bo)).toEqual([]);
  });

  it('an undone acceptance does not overrule a later rejection, and undoing Reopen keeps that rejection', async () => {
    const { ana, bo, chen, replace, closedFor } = await report(suggestion);
    await replace(ana, suggestion, 'seats', { intent: 'decide' });
    await replace(ana, 'seats', suggestion, { intent: 'undo' });
    await replace(chen, suggestion, 'chairs', { intent: 'decide' });
    await replace(bo, 'chairs', suggestion, { intent: 'decide' });
    await replace(bo, suggestion, 'chairs', { intent: 'undo' });
    expect(await closedFor(ana)).toEqual([['rejected by Chen', '"chairs" → "seats"']]);
  });

  it.each<[string, string, string, string, Flags]>([
    ['pasting the same word over a thread', onChairs(question), '', 'chairs', { intent: 'edit' }],
    ['retracting another person’s comment', onChairs(question), '', 'chairs', { intent: 'retract' }],
    ['deleting the sentence of a suggested deletion', onChairs(comment('Bo', '"chairs" → ""')), ' soon.', '', {}],
    ['deleting the sentence of a thread without a passage', question, ' soon.', '', {}],
    ['a rewrite that happens to contain the suggested word', suggestion, ' soon.', 'no seats at all.', {}],
  ])('%s counts as a removal', async (_case, thread, rest, insert, flags) => {
    const { ana, bo, replace, closedFor } = await report(thread);
    await replace(ana, thread + rest, insert, flags);
    expect((await closedFor(bo)).map(([outcome]) => outcome)).toEqual(['removed by Ana']);
  });
});

it('the history does not describe a deleted comment as resolved', async () => {
  const { bo, note, call, replace } = await report(onChairs(question));
  await replace(bo, 'soon', 'now');
  await replace(bo, onChairs(question), 'chairs', { intent: 'retract' });
  const { what } = (await call(bo, 'history.list', { note })).versions[0]!;
  expect([what.type, 'closed' in what]).toEqual(['changed', false]);
});

it.each(['ABC', 'BC'])('comments by a visitor and a member do not start a version (connected: %s)', async (room) => {
  const { office, ana, mia, note, call, replace } = await report(onChairs(question));
  const versions = async () => (await call(ana, 'history.list', { note, local: true })).versions;
  const before = await versions();
  office.arrange(room);
  await replace(mia, question, question + comment('Mia (visitor)', 'Ten?'));
  await replace(ana, question, question + answer);
  expect(await versions()).toEqual(before);
  await office.gather();
  expect(await versions()).toEqual(before);
});

it('restoring versions removes a thread with its passage, and brings it back with its replies', async () => {
  const { time, ana, bo, note, call, replace, closedFor } = await report('desks');
  await replace(bo, 'We need desks soon.', `Who has ${onChairs(question)} to spare?`);
  await replace(ana, question, question + answer);
  const [withChairs, withDesks] = (await call(ana, 'history.list', { note })).versions;
  const { text } = await call(ana, 'notes.read', { note });
  await call(ana, 'history.restore', { note, index: withDesks!.index });
  await time.pass(500);
  expect(await closedFor(bo)).toEqual([['removed by Ana', 'How many?', 'Order twenty.']]);
  await call(ana, 'history.restore', { note, index: withChairs!.index });
  await time.pass(500);
  expect([(await call(ana, 'notes.read', { note })).text, await closedFor(ana)]).toEqual([text, []]);

  await replace(bo, answer, answer + comment('Bo', 'Done.'));
  expect((await call(ana, 'history.list', { note })).versions[0]!.what).toEqual({ type: 'restored' });
});

it('a thread that is larger than a log entry is kept whole', async () => {
  const texts = ['一', '二', '三'].map((letter) => letter.repeat(60_000));
  const thread = onChairs(...texts.map((text) => comment('Bo', text)));
  const { ana, bo, replace, closedFor } = await report(thread);
  await replace(ana, thread, 'chairs');
  expect(await closedFor(bo)).toEqual([['resolved by Ana', ...texts]]);
});

it.each([
  ['rejected', 'chairs', 'chairs', 'old chairs'],
  ['accepted', 'chairs', 'chairs', 'old chairs'],
  ['accepted', '**red** chairs', '**red** chairs', '[seats](https://example.org)'],
  ['accepted', 'these:\n\n- chairs\n- desks', 'chairs', ''],
  ['accepted', 'these:\n\n| a | b |\n| - | - |\n| chairs | desks |\n\n', 'chairs | desks', '椅子'],
] as const)(
  'the closed threads and the history both show a suggestion as %s in %j',
  async (outcome, text, words, insert) => {
    const { time, ana, bo, note, call, replace, closedFor } = await report(text);
    // A rejection alone does not start a version.
    await replace(bo, 'soon', 'now');
    await replace(ana, 'now', 'today');
    const from = `We need ${text}`.indexOf(words);
    const { suggestion } = await call(bo, 'suggestions.add', { note, from, to: from + words.length, insert });
    await time.pass(500);
    await call(ana, outcome === 'accepted' ? 'suggestions.accept' : 'suggestions.reject', { note, suggestion });
    await time.pass(500);
    expect(await closedFor(bo)).toEqual([[`${outcome} by Ana`, `"${words}" → "${insert}"`]]);
    const { versions } = await call(bo, 'history.list', { note });
    expect(versions[0]!.what).toMatchObject({ closed: [{ outcome, author: 'Bo', count: 1 }] });
  },
);

it('a review counts as one entry towards the inbox limit only if groupsReviews is set', async () => {
  const { bo, call } = await report(onChairs(question, answer, comment('Chen', 'Thirty.')));
  const count = async (groupsReviews: boolean) =>
    (await call(bo, 'inbox.list', { limit: 1, groupsReviews })).mentions.lines.length;
  expect([await count(false), await count(true)]).toEqual([1, 2]);
});

describe("a visitor who takes someone else's name", () => {
  const byMia = comment('Mia (visitor)', 'Which ones?');

  async function withNamesake(access: VisitAccess) {
    const scene = await report('chairs', access);
    const { time, ana, mia, visit, replace, restart } = scene;
    await replace(mia, 'chairs', onChairs(byMia));
    mia.name = 'Mia Wu';
    await restart(ana);
    await time.pass(15_000);
    const tom = new Reader(ana, visit, 'Tom');
    tom.name = 'Mia';
    await time.finish(tom.connect());
    return { ...scene, tom };
  }

  it("cannot delete, edit or copy that person's comment, though its author still can after a rename and a restart", async () => {
    const { mia, tom, replace } = await withNamesake('suggest');
    const edited = comment('Mia (visitor)', 'Fine.');
    for (const insert of ['chairs', onChairs(edited), onChairs(byMia, byMia)])
      expect(await replace(tom, onChairs(byMia), insert)).toBe('comments-only');
    expect([await replace(mia, byMia, edited), await replace(mia, onChairs(edited), 'chairs')]).toEqual([null, null]);
  });

  it("can neither erase that person's comment nor read their closed thread, even with write access", async () => {
    const { mia, tom, replace, closedFor } = await withNamesake('write');
    await replace(tom, onChairs(byMia), 'chairs', { intent: 'retract' });
    await replace(tom, 'chairs', onChairs(byMia), { intent: 'undo' });
    await replace(tom, onChairs(byMia), 'chairs', { intent: 'retract' });
    expect([await closedFor(mia), await closedFor(tom)]).toEqual([[['removed by Mia (visitor)', 'Which ones?']], []]);
  });
});

it.each([
  ['at once', [1_000]],
  ['in several rounds', [600, 300, 300]],
])('a discussion outlives a thousand corrections that are accepted %s', async (_case, rounds) => {
  const { time, note, ana, bo, call, replace, closedFor } = await report(onChairs(question, answer));
  await replace(ana, onChairs(question, answer), 'chairs');
  for (const [round, length] of rounds.entries()) {
    const corrections = Array.from({ length }, (_, i) => {
      const signature = {
        name: 'Chen',
        time: '2026-03-14T09:30:00Z',
        thread: `c${round}${String(i).padStart(4, '0')}`,
      };
      return `Fix {==teh==}${writeComment(signature, '"teh" → "the"')} typo.\n\n`;
    });
    await call(ana, 'notes.edit', { note, splices: [{ from: 0, to: 0, insert: corrections.join('') }] });
    expect(await call(ana, 'suggestions.acceptAll', { note })).toMatchObject({ accepted: length });
    await time.pass(3_000);
  }
  const closed = await closedFor(bo);
  expect(closed.at(-1)).toEqual(['resolved by Ana', 'How many?', 'Order twenty.']);
  expect(closed[0]).toEqual(['accepted by Ana', '"teh" → "the"']);
});

it('an update with `retracts` is refused with its replacement, instead of leaving a record', async () => {
  const { office, replace, closedFor } = await report(onChairs(question));
  const bo = office.laptops[1]!;
  const pushed = replace(bo, onChairs(question), 'chairs', { retracts: true as false });
  await expect(pushed).rejects.toThrow('"intent":"retract"');
  expect(await closedFor(bo)).toEqual([]);
});
