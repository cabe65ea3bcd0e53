import { describe, expect, it, onTestFinished } from 'vitest';
import type { Method, Params, Results } from '../../src/api/contract.ts';
// The member loads this lazily, which virtual time would not wait for.
import '../../src/import-export/import/backup-import.ts';
import { limits } from '../../src/notes/types.ts';
import { linkLookup } from '../../src/text/link-owners.ts';
import type { Laptop } from './support/laptop.ts';
import { Office, type OfficeOptions } from './support/office.ts';

/** “Roof” links to “Minutes”, which is about to be renamed. */
async function minutes(text = 'See [[Minutes]].', options: Partial<OfficeOptions> = {}) {
  const office = await Office.open({ laptops: 3, ...options });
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

type Scene = Awaited<ReturnType<typeof minutes>>;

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

describe('A shared link whose title is reused', () => {
  /** Roof has an old link, and a new one below it. */
  async function reused() {
    const scene = await minutes('Old: [[Minutes]] [m](Minutes.md)\n');
    const { office, ana, bo, call, roof } = scene;
    const visit = await scene.share();
    await office.time.pass(600_000); // ends the old link's version
    await scene.rename();
    const april = await scene.reuse(bo);
    await office.time.pass(1_000);
    await call(bo, 'notes.append', { note: roof, text: 'New: [[Minutes]]', committed: true });
    const opened = async (laptop = bo): Promise<(string | undefined)[]> => {
      const { text } = await call(laptop, 'notes.read', { note: roof, local: true });
      const notes = [];
      for (const { index: at } of text.matchAll(/Minutes/g))
        notes.push((await call(laptop, 'links.targets', { title: 'Minutes', note: roof, at })).targets[0]?.note);
      return notes;
    };
    return { ...scene, april, opened, unshare: () => call(ana, 'visits.end', { visit }) };
  }

  it('still opens its note, and is its backlink', async () => {
    const { bo, call, march, april, roof, opened } = await reused();
    expect(await opened()).toEqual([march, march, april]);
    const placeIn = async (note: string) => (await call(bo, 'notes.backlinks', { note })).links;
    expect(await placeIn(march)).toMatchObject([{ note: roof, place: [5, 16] }]);
    expect(await placeIn(april)).toMatchObject([{ note: roof, place: [38, 49] }]);
  });

  it('keeps its note when its line is edited later, also offline', async () => {
    const { office, bo, call, march, april, roof, opened, unshare, isolateBo, settled } = await reused();
    await office.time.pass(1_800_000);
    await isolateBo();
    await call(bo, 'notes.edit', { note: roof, splices: [{ from: 0, to: 3, insert: 'The earlier ones' }] });
    expect(await opened()).toEqual([march, march, april]);
    await settled();
    expect(await opened()).toEqual([march, march, april]);
    await unshare();
    expect(await settled()).toBe('The earlier ones: [[March]] [m](March.md)\nNew: [[Minutes]]\n');
  });

  it('keeps its note although the linking note has forgotten its first title', async () => {
    const { office, bo, call, march, april, roof, opened } = await reused();
    await office.time.pass(1_800_000);
    await call(bo, 'notes.edit', { note: roof, splices: [{ from: 0, to: 3, insert: 'Earlier' }], committed: true });
    for (let i = 1; i <= limits.titles; i++) await call(bo, 'notes.rename', { note: roof, title: `Roof ${i}` });
    expect(await opened()).toEqual([march, march, april]);
  });

  it('keeps its note in an export, or leads nowhere if a new link beside it has the same title', async () => {
    const { office, bo, call, march, roof, share, rename, reuse } = await minutes();
    await share();
    await rename();
    const april = await reuse(bo);
    await office.time.pass(1_000);
    const agenda = await office.createNote('See [[Minutes]].', 'Agenda');
    const exported = async () => {
      const linkedNote = linkLookup(await call(bo, 'links.targets', {}));
      return [roof, agenda].map((source) => linkedNote('Minutes', source));
    };
    expect(await exported()).toEqual([march, april]);
    await call(bo, 'notes.append', { note: roof, text: 'New: [[Minutes]]', committed: true });
    expect(await exported()).toEqual([undefined, april]);
  });

  it('does not follow a rename of the new note', async () => {
    const { ana, bo, call, march, roof, rename, reuse, settled } = await minutes('#site [[Minutes]]');
    await call(ana, 'visits.create', { scope: { type: 'tag', tag: 'site' } });
    await rename();
    const april = await reuse();
    await call(ana, 'tags.add', { notes: [april], tag: 'site' });
    await settled();
    await call(bo, 'notes.rename', { note: april, title: 'April' });
    await reuse(bo);
    expect(await settled()).toBe('#site [[Minutes]]');
    const { targets } = await call(bo, 'links.targets', { title: 'Minutes', note: roof, at: 8 });
    expect(targets).toMatchObject([{ note: march }]);
  });
});

describe('A link that is newer than the reuse of its title', () => {
  /** Edits the link's line in a later version, and returns the note that the link then opens. */
  async function openedLater({ office, bo, call, roof }: Scene): Promise<string | undefined> {
    await office.time.pass(1_800_000);
    await call(bo, 'notes.edit', { note: roof, splices: [{ from: 0, to: 3, insert: 'Read' }], committed: true });
    return (await call(bo, 'links.targets', { title: 'Minutes', note: roof, at: 8 })).targets[0]?.note;
  }

  it.each(['See [[Draft]].', 'See [m](Draft.md).'])('opens the note whose rename wrote it: %j', async (text) => {
    const scene = await minutes(text);
    const { office, ana, call, rename, settled } = scene;
    const draft = await office.createNote('', 'Draft');
    await office.time.pass(1_800_000);
    await rename();
    await call(ana, 'notes.rename', { note: draft, title: 'Minutes' });
    expect(await settled()).toBe(text.replace('Draft', 'Minutes'));
    expect(await openedLater(scene)).toBe(draft);
  });

  it('follows the note whose rename wrote it through its next rename', async () => {
    const scene = await minutes('See [[Draft]].');
    const { office, ana, call, rename, settled } = scene;
    const draft = await office.createNote('', 'Draft');
    await rename();
    await call(ana, 'notes.rename', { note: draft, title: 'Minutes' });
    await openedLater(scene);
    await call(ana, 'notes.rename', { note: draft, title: 'April' });
    expect(await settled()).toBe('Read [[April]].');
  });

  it.each([1, limits.titles])(
    'opens the note imported with it, despite older versions and %i titles',
    async (count) => {
      const scene = await minutes();
      const { ana, call, march, roof, rename } = scene;
      await openedLater(scene);
      for (let i = 2; i <= count; i++) await call(ana, 'notes.rename', { note: roof, title: `Roof ${i}` });
      await ana.disk.makeDirectory('/backups');
      await call(ana, 'backup.save', { path: '/backups/old.raftpad' });
      await call(ana, 'notes.delete', { note: roof });
      await call(ana, 'notes.append', { note: march, text: 'Closed.', committed: true });
      await rename();
      await call(ana, 'backup.import', { path: '/backups/old.raftpad', history: true });
      const { notes } = await call(ana, 'notes.list', {});
      const idOf = (wanted: string): string => notes.find(({ title }) => title.startsWith(wanted))!.note;
      const { targets } = await call(ana, 'links.targets', { title: 'Minutes', note: idOf('Roof'), at: 8 });
      expect(targets).toMatchObject([{ note: idOf('Minutes') }]);
    },
  );

  it('opens the new note although its version began before the rename', async () => {
    const scene = await minutes('');
    const { office, bo, call, roof, rename, reuse } = scene;
    await call(bo, 'notes.edit', { note: roof, splices: [{ from: 0, to: 0, insert: 'See ' }], committed: true });
    await rename();
    const april = await reuse();
    await office.time.pass(5_000);
    await call(bo, 'notes.edit', { note: roof, splices: [{ from: 4, to: 4, insert: '[[Minutes]]' }], committed: true });
    expect(await openedLater(scene)).toBe(april);
  });
});

describe('A link with a former title', () => {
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

  it('is updated only once if two members take that title at the same moment', async () => {
    const { office, ana, bo, call, roof, rename, settled } = await minutes('');
    await rename();
    await call(ana, 'notes.append', { note: roof, text: '[[Minutes]] [m](Minutes.md)' });
    await settled();
    await office.time.finish(Promise.all([ana, bo].map((each) => each.call('notes.create', { title: 'Minutes' }))));
    expect(await settled()).toBe('[[March]] [m](March.md)\n');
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
  it.each([
    ['reuses a title', false, false],
    ['reuses a title and restarts', false, true],
    ['creates a namesake and renames the older note', true, false],
  ])('old and new links keep their notes when Ana %s', async (_name, createsFirst, restarts) => {
    const { office, ana, call, march, roof, rename, reuse, isolateAna, settled } = await minutes();
    // Drafts are merged in any order, so that some of these arrive before the new note.
    const agendas: string[] = [];
    for (let day = 1; day <= 6; day++) agendas.push(await office.createNote('Agenda', `Day ${day}`));
    const append = async (text: string): Promise<void> => {
      for (const note of agendas) await call(ana, 'notes.append', { note, text });
    };
    await isolateAna();
    await append('Today:');
    for (const step of createsFirst ? [reuse, rename] : [rename, reuse]) await step();
    await office.time.pass(1_000);
    expect((await call(ana, 'notes.read', { note: roof, local: true })).text).toBe('See [[March]].');
    await append('[[Minutes]]');
    await office.time.pass(1_000);
    await call(ana, 'notes.append', { note: march, text: 'Closed.' });
    if (restarts) await office.time.finish(ana.quit().then(() => ana.start()));
    expect(await settled()).toBe('See [[March]].');
    for (const note of agendas) {
      expect(await settled(note)).toContain('[[Minutes]]');
      const { targets } = await call(ana, 'links.targets', { title: 'Minutes', note });
      expect(targets.map((target) => target.note === march)).toEqual([false]);
    }
  });

  const renameAndReuse = ({ rename, reuse }: Scene) => rename().then(() => reuse());

  it.each<[string, (scene: Scene) => Promise<unknown>, Partial<OfficeOptions>?]>([
    ['the others rename it and reuse its title', renameAndReuse],
    ['the others create a namesake and then rename it', ({ rename, reuse }) => reuse().then(() => rename())],
    [
      'Ana renames it and reuses its title offline',
      async (scene) => {
        scene.office.arrange();
        await scene.office.time.pass(15_000);
        await renameAndReuse(scene);
        await scene.isolateBo();
      },
    ],
    [
      'he learns of the reuse from a snapshot',
      async (scene) => {
        await renameAndReuse(scene);
        for (let i = 0; i < 30; i++) await scene.call(scene.ana, 'notes.create', { title: `Day ${i}` });
      },
      { snapshots: { everyEntries: 10, everyBytes: Infinity, trailingEntries: 0 } },
    ],
  ])('Bo’s new link keeps its note although %s', async (_name, change, options) => {
    const scene = await minutes('See [[Minutes]].\n', options);
    await scene.isolateBo();
    await scene.call(scene.bo, 'notes.append', { note: scene.roof, text: 'And [[Minutes]].' });
    await change(scene);
    expect(await scene.settled()).toMatch(/^See \[\[March\]\]\.\n+And \[\[March\]\]\.\n?$/);
  });

  it.each([false, true])(
    'Bo’s unsent link keeps its note when he meets the draft that reuses the title',
    async (createsFirst) => {
      const { office, ana, bo, call, roof, rename, reuse, settled } = await minutes('Ana:\n\nBo:', { laptops: 5 });
      office.arrange('CDE');
      await office.time.pass(15_000);
      await call(bo, 'notes.edit', { note: roof, splices: [{ from: 9, to: 9, insert: ' [[Minutes]]' }] });
      for (const step of createsFirst ? [reuse, rename] : [rename, reuse]) await step();
      await office.time.pass(1_000);
      await call(ana, 'notes.edit', { note: roof, splices: [{ from: 4, to: 4, insert: ' [[Minutes]]' }] });
      office.arrange('AB', 'CDE');
      await office.time.pass(30_000);
      const expected = 'Ana: [[Minutes]]\n\nBo: [[March]]';
      expect((await call(bo, 'notes.read', { note: roof, local: true })).text).toBe(expected);
      expect(await settled()).toBe(expected);
    },
  );

  it('Bo’s new link means the new note if he shares the draft that reuses the title', async () => {
    const { office, bo, call, rename, reuse, settled } = await minutes('', { laptops: 5 });
    const agenda = await office.createNote('Agenda', 'Agenda');
    office.arrange('AB', 'CDE');
    await office.time.pass(15_000);
    await call(bo, 'notes.append', { note: agenda, text: 'Today:' });
    await rename();
    await reuse();
    await office.time.pass(5_000);
    await call(bo, 'notes.append', { note: agenda, text: '[[Minutes]]' });
    expect(await settled(agenda)).toContain('[[Minutes]]');
  });
});
