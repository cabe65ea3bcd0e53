/** Changes to comments, tags and flagged text that cross each other on their way to the log. */
import { afterEach, describe, expect, it } from 'vitest';
import { threadSplices, threadsOf } from '../../src/text/comment-threads.ts';
import { criticMarksIn, withoutCriticMarks, writeComment } from '../../src/notes/text/critic-marks.ts';
import type { Splice } from '../../src/notes/text/splices.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
afterEach(() => office.close());

async function open(base: string, laptops = 3) {
  office = await Office.open({ laptops });
  const [ana, bo, chen] = office.laptops as [Laptop, Laptop, Laptop];
  const note = await office.createNote(base);
  const read = async (laptop: Laptop) =>
    (await office.time.finish(laptop.call('notes.read', { note, local: true }))).text;
  const edit = (laptop: Laptop, splices: Splice[]) => office.time.finish(laptop.call('notes.edit', { note, splices }));
  const replace = async (laptop: Laptop, old: string, insert: string) => {
    const from = (await read(laptop)).indexOf(old);
    await edit(laptop, [{ from, to: from + old.length, insert }]);
  };
  return { note, ana, bo, chen, read, edit, replace };
}

async function arrange(...partitions: string[]): Promise<void> {
  office.arrange(...partitions);
  await office.time.pass(15_000);
}

const gatheredText = async (): Promise<string> => (await office.gather())[0]!.text;
const comment = (name: string, thread: string): string =>
  writeComment({ name, time: '2026-03-14T09:30:00Z', thread }, 'Why?');

describe.each([
  { route: 'the log', partition: 'ABCDE' },
  { route: 'a sequencer', partition: 'AB' },
])('simultaneous comments that go to $route keep their own passages', ({ partition }) => {
  it.each([
    ['one two', 'two three'],
    ['two three', 'one two'],
    ['one two three', 'two three'],
    ['one two', 'one two three'],
    ['one ', 'two'],
  ])('on %j and %j', async (ofAna, ofBo) => {
    const base = 'one two three';
    const { note, ana, bo } = await open(base, 5);
    await arrange(partition);
    const commentOn = (laptop: Laptop, passage: string, id: string) =>
      laptop.call('notes.edit', {
        note,
        splices: threadSplices(base.indexOf(passage), passage, id, comment('Eva', id)),
      });
    await office.time.finish(Promise.all([commentOn(ana, ofAna, 'aaaaaa'), commentOn(bo, ofBo, 'bbbbbb')]));

    const text = await gatheredText();
    const { threads } = threadsOf(criticMarksIn(text));
    const passages = threads.map(({ key, places: [{ from, to }] }) => [key, withoutCriticMarks(text.slice(from, to))]);
    expect(Object.fromEntries(passages)).toEqual({ aaaaaa: ofAna, bbbbbb: ofBo });
  });
});

it('a tag that is merged into a renamed one disappears', async () => {
  const { ana, bo } = await open('---\ntags: [job, work]\n---\nText');
  await arrange('AC');
  await office.time.finish(bo.call('tags.rename', { tag: 'job', to: 'work' }));
  await office.time.finish(ana.call('tags.rename', { tag: 'work', to: 'office' }));
  expect(await gatheredText()).toBe('---\ntags: [office]\n---\nText');
});

it('a warning follows a line that a later merge moves and changes', async () => {
  const { note, ana, bo, replace } = await open(
    'The red door may be opened by staff.\nLunch is at noon.\nWe leave at six.',
  );
  await arrange('AC');
  await replace(ana, 'may', 'may not');
  await replace(bo, 'staff', 'guests');
  await office.gather();

  await arrange('AC');
  const line = 'The red door may not be opened by guests.';
  await replace(ana, 'noon', 'one');
  await replace(bo, `${line}\n`, '');
  await replace(bo, 'six.', `six.\n${line}`);
  await replace(bo, 'red', 'blue');
  await office.gather();
  expect(office.warningsIn(note).map(({ text }) => text)).toEqual([line.replace('red', 'blue')]);
});

describe('a laptop closes a thread offline, and is removed after a neighbour has passed the change on', () => {
  const thread = `{==chairs==}${comment('Ana', 'aaaaaa')}${comment('Bo', 'aaaaaa')}`;
  const base = `We need ${thread}.\nLunch is at noon.`;

  it.each(
    ['first', 'after typing', 'before meeting the neighbour'].flatMap((when) =>
      [0, 1].map((closer) => ({ when, closer })),
    ),
  )('the thread stays readable if laptop $closer resolved it $when', async ({ when, closer }) => {
    const { note, chen, read, replace } = await open(base, 5);
    const leaver = office.laptops[closer]!;
    const neighbour = office.laptops[1 - closer]!;
    await arrange(...(when === 'before meeting the neighbour' ? ['CDE'] : ['AB', 'CDE']));
    if (when !== 'first') await replace(neighbour, 'noon', 'one');
    await office.time.pass(5_000);
    await replace(leaver, thread, 'chairs');
    await arrange('AB', 'CDE');
    await arrange(`${'BA'[closer]}CDE`);
    await office.time.finish(chen.call('remove', { members: [leaver.member.self] }));

    expect(await read(chen)).toContain('We need chairs.');
    const { threads } = await office.time.finish(chen.call('threads.closed', { note }));
    expect(threads).toMatchObject([
      { outcome: 'resolved', passage: 'chairs', comments: [{ by: 'Ana' }, { by: 'Bo' }] },
    ]);
  });

  it('the thread is withheld with the change if the removal came first', async () => {
    const { note, ana, bo, chen, read, replace } = await open(base, 5);
    await arrange('AB', 'CDE');
    await office.time.finish(chen.call('remove', { members: [bo.member.self] }));
    await replace(bo, thread, 'chairs');
    await office.time.pass(5_000);
    await replace(ana, 'noon', 'one');
    await arrange('ACDE');
    expect(await read(chen)).toBe(base.replace('noon', 'one'));
    expect(chen.member.lifecycle.requireCluster().parts.notes.find(note)?.closedThreads ?? []).toEqual([]);
  });
});
