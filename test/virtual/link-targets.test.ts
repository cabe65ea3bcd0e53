import { describe, expect, it, onTestFinished } from 'vitest';
import type { Method, Params, Results } from '../../src/api/contract.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

/** “Roof” links to “Minutes”, which is about to be renamed. */
async function minutes(text = 'See [[Minutes]].') {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  const call = <M extends Method>(laptop: Laptop, method: M, params: Params<M>): Promise<Results[M]> =>
    office.time.finish(laptop.call(method, params));
  const march = await office.createNote('We approved 900.', 'Minutes');
  const roof = await office.createNote(text, 'Roof');
  return {
    ...{ office, ana, bo, call, march, roof },
    rename: (title = 'March') => call(ana, 'notes.rename', { note: march, title }),
    reuse: async (laptop = ana) => (await call(laptop, 'notes.create', { title: 'Minutes' })).note,
    share: async () => (await call(ana, 'visits.create', { scope: { type: 'note', note: roof } })).visit,
    isolateAna: () => (office.arrange('BC'), office.time.pass(15_000)),
    isolateBo: () => (office.arrange('AC'), office.time.pass(15_000)),
    settled: async (note = roof): Promise<string | undefined> => {
      await office.gather();
      await office.time.pass(10_000);
      return (await office.gather()).find((each) => each.note === note)?.text;
    },
  };
}

describe('A Markdown link', () => {
  it.each([
    ['[m](Minutes.md)', '[m](Q1%3A%20March%20%28draft%29.md)'],
    [
      '![m](<Old notes/minutes.md#Open points> "Title")',
      '![m](Old%20notes/Q1%3A%20March%20%28draft%29.md#Open%20points "Title")',
    ],
    [
      '[m][1] [[Minutes|m]]\n\n[1]: Minutes.md',
      '[m][1] [[Q1: March (draft)|m]]\n\n[1]: Q1%3A%20March%20%28draft%29.md',
    ],
    ['[m](Minutes) `[m](Minutes.md)`', '[m](Q1%3A%20March%20%28draft%29.md) `[m](Minutes.md)`'],
  ])('is a backlink and follows a rename: %j', async (before, after) => {
    const { bo, call, march, roof, rename, settled } = await minutes(before);
    await rename('Q1: March (draft)');
    expect(await settled()).toBe(after);
    expect((await call(bo, 'notes.backlinks', { note: march })).links).toMatchObject([{ note: roof }]);
  });

  it.each([
    ['changes its sentence', { from: 0, to: 3, insert: 'Read' }, 'Read [m](March.md) now.\nEnd'],
    ['changes its text', { from: 5, to: 6, insert: 'these' }, 'See [these](March.md) now.\nEnd'],
    ['changes its address', { from: 8, to: 15, insert: 'Plan' }, 'See [m](Plan.md) now.\nEnd'],
    ['deletes its line', { from: 0, to: 25, insert: '' }, 'End'],
  ])('is updated without a conflict while Bo %s offline', async (_name, splice, result) => {
    const { bo, call, roof, rename, isolateBo, settled } = await minutes('See [m](Minutes.md) now.\nEnd');
    await isolateBo();
    await call(bo, 'notes.edit', { note: roof, splices: [splice] });
    await rename();
    expect(await settled()).toBe(result);
  });
});

it('a title with a remark is never written into a link', async () => {
  const { rename, settled } = await minutes('[[Minutes]] [m](Minutes.md)');
  await rename('March %%lost the vote%%');
  expect(await settled()).toBe('[[Minutes]] [m](Minutes.md)');
});

describe('A link that a rename skipped because visitors could see it', () => {
  it('is updated when sharing ends', async () => {
    const { ana, call, share, rename, settled } = await minutes();
    const visit = await share();
    await rename();
    await call(ana, 'visits.end', { visit });
    expect(await settled()).toBe('See [[March]].');
  });

  it('keeps the old title while it is shared, and then finds its note although the title was reused', async () => {
    const { ana, bo, call, roof, share, rename, reuse, settled } = await minutes('[[Minutes]] [m](Minutes.md)');
    const visit = await share();
    await rename();
    await reuse(bo);
    await call(bo, 'notes.append', { note: roof, text: '\nNext: [[Minutes]]' });
    const shared = await settled();
    expect(shared).toMatch(/^\[\[Minutes\]\] \[m\]\(Minutes\.md\)\n+Next: \[\[Minutes\]\]/);
    await call(ana, 'visits.end', { visit });
    expect(await settled()).toBe(shared?.replace('[[Minutes]] [m](Minutes.md)', '[[March]] [m](March.md)'));
  });
});

describe('A link with a former title', () => {
  type Scene = Awaited<ReturnType<typeof minutes>>;

  it.each<[string, (scene: Scene, other: string) => Promise<unknown>]>([
    ['a new note', ({ bo, reuse }) => reuse(bo)],
    ['a renamed note', ({ bo, call }, note) => call(bo, 'notes.rename', { note, title: 'ＭＩＮＵＴＥＳ' })],
    ['a note that is created offline', ({ isolateAna, reuse }) => isolateAna().then(() => reuse())],
  ])('is updated before %s takes that title', async (_name, take) => {
    const scene = await minutes('');
    const other = await scene.office.createNote('', 'April');
    await scene.rename();
    await scene.call(scene.ana, 'notes.append', { note: scene.roof, text: '[[Minutes#Roof]] [m](Minutes.md)' });
    await scene.settled();
    await take(scene, other);
    expect(await scene.settled()).toContain('[[March#Roof]] [m](March.md)');
  });

  it('is updated before a note with that title is restored', async () => {
    const { office, ana, call, march, roof, rename, settled } = await minutes('');
    await call(ana, 'notes.delete', { note: march });
    const april = await office.createNote('', 'Minutes');
    await call(ana, 'notes.rename', { note: april, title: 'April' });
    await call(ana, 'notes.append', { note: roof, text: '[[Minutes]]' });
    await call(ana, 'bin.restore', { note: march });
    await rename();
    expect(await settled()).toContain('[[April]]');
  });

  it('finds its note when it returns from the bin after the title was reused', async () => {
    const { ana, bo, call, roof, rename, reuse, settled } = await minutes();
    await call(ana, 'notes.delete', { note: roof });
    await rename();
    await reuse();
    await settled();
    await call(bo, 'bin.restore', { note: roof });
    expect(await settled()).toBe('See [[March]].');
  });

  it('leads to the bin once its note is deleted, also offline', async () => {
    const { ana, call, march, rename, isolateAna } = await minutes();
    await rename();
    await isolateAna();
    await call(ana, 'notes.delete', { note: march });
    expect(await call(ana, 'links.targets', { title: 'Minutes' })).toEqual({ targets: [], inBin: march });
    await call(ana, 'bin.restore', { note: march });
    expect((await call(ana, 'links.targets', { title: 'Minutes' })).targets).toMatchObject([{ note: march }]);
  });
});

describe('Offline', () => {
  it('old and new links keep their notes when Ana renames a note and reuses its title', async () => {
    const { office, ana, call, roof, rename, reuse, isolateAna, settled } = await minutes();
    const agenda = await office.createNote('Agenda', 'Agenda');
    await isolateAna();
    await call(ana, 'notes.append', { note: agenda, text: 'Today:' });
    await rename();
    await reuse();
    expect((await call(ana, 'notes.read', { note: roof, local: true })).text).toBe('See [[March]].');
    await call(ana, 'notes.append', { note: agenda, text: '[[Minutes]]' });
    expect(await settled()).toBe('See [[March]].');
    expect(await settled(agenda)).toContain('[[Minutes]]');
  });

  it('Bo’s new link keeps its note although the others rename it and reuse its title', async () => {
    const { bo, call, roof, rename, reuse, isolateBo, settled } = await minutes('See [[Minutes]].\n');
    await isolateBo();
    await call(bo, 'notes.append', { note: roof, text: 'And [[Minutes]].' });
    await rename();
    await reuse();
    expect(await settled()).toMatch(/^See \[\[March\]\]\.\n+And \[\[March\]\]\.\n?$/);
  });
});
