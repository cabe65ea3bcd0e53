import { describe, expect, it } from 'vitest';
import type { SharingStep } from '../../../src/api/contract.ts';
import { dataPath } from '../support/member-process.ts';
import { readWholeFile } from '../../../src/storage/files/file-layer.ts';
import { writeFileDurably } from '../../../src/storage/files/durable-file.ts';
import type { SavedLinks } from '../../../src/visitors/links/links-file.ts';
import { setUpSharedTag } from './scene.ts';

describe("a colleague of a link's host", () => {
  it('sees the link with its host and visitors, but not its secret', async () => {
    const { ana, bo, offer, visit, call } = await setUpSharedTag();
    const [own] = (await call(ana, 'visits.list', {})).visits;
    const list = await call(bo, 'visits.list', {});
    expect(list).toMatchObject({
      visits: [],
      elsewhere: [
        {
          visit,
          host: { name: 'Ana', connected: true },
          scope: { tag: 'work' },
          access: 'read',
          notes: [offer],
          visitors: [{ name: 'Mia', note: offer }],
        },
      ],
    });
    expect(list.elsewhere![0]!.expiresAtMs - own!.expiresAtMs).toBeLessThan(100);
    expect(JSON.stringify(list)).not.toContain(new URL(own!.urls[0]!).hash.slice(1));
  });

  it("remembers an offline host's link until it expires, even across a restart", async () => {
    const { office, time, ana, bo, chen, offer, call, restart } = await setUpSharedTag();
    office.arrange();
    await time.pass(7_000);
    await restart(bo);
    const away = { host: { name: 'Ana', connected: false }, notes: [offer], visitors: [] };
    expect((await call(bo, 'visits.list', {})).elsewhere).toMatchObject([away]);
    bo.dateErrorMs = 3_600_000;
    await restart(bo);
    expect(await call(bo, 'visits.list', {})).toEqual({ visits: [], port: null });
    expect([ana, chen].map(({ halts }) => halts)).toEqual([[], []]);
  });

  it('learns from a third laptop that a link was made or ended', async () => {
    const { office, time, ana, bo, salaries, visit, call } = await setUpSharedTag();
    office.arrange('AC', 'B');
    await time.pass(7_000);
    await call(ana, 'visits.end', { visit });
    await call(ana, 'visits.create', { scope: { type: 'note', note: salaries } });
    await time.pass(500);
    office.arrange('A', 'BC');
    await time.pass(2_000);
    expect((await call(bo, 'visits.list', {})).elsewhere).toMatchObject([{ notes: [salaries] }]);
  });

  it('must confirm a rename that would share more notes', async () => {
    const { time, bo, salaries, visit, mia, call } = await setUpSharedTag();
    await call(bo, 'tags.add', { tag: 'staff', notes: [salaries] });
    const merge = { tag: 'staff', to: 'work' };
    expect(await call(bo, 'visits.previewRename', merge)).toEqual({ notes: [salaries], visits: [visit] });
    await expect(call(bo, 'tags.rename', merge)).rejects.toMatchObject({ code: 'shares-more' });
    await time.pass(12_000);
    expect(mia.titles).toEqual(['Offer']);
    expect(await call(bo, 'tags.rename', { ...merge, shareMore: true })).toMatchObject({ shared: [salaries] });
    await time.pass(1_000);
    expect(mia.titles).toEqual(['Offer', 'Salaries']);
  });

  it('is told which notes any other action would share beforehand, and which it did share afterwards', async () => {
    const { time, bo, offer, salaries, call } = await setUpSharedTag();
    const titles = async (step: SharingStep): Promise<string[]> =>
      (await call(bo, 'visits.preview', { step })).notes.map(({ title }) => title);
    expect(await titles({ type: 'add-tag', tag: 'Work/pay', notes: [offer, salaries] })).toEqual(['Salaries']);
    expect(await titles({ type: 'add-tag', tag: 'workshop', notes: [salaries] })).toEqual([]);
    const notes = Object.entries({ Tagged: 'a #work', Code: '`#work`' }).map(([title, text]) => ({ title, text }));
    expect(await titles({ type: 'new-notes', notes })).toEqual(['Tagged']);

    const { change } = await call(bo, 'tags.remove', { tag: 'work', notes: [offer] });
    expect(await titles({ type: 'undo-tags', change })).toEqual(['Offer']);
    expect(await call(bo, 'tags.undo', { change })).toMatchObject({ shared: [offer] });

    await call(bo, 'notes.delete', { note: offer });
    expect(await titles({ type: 'restore-notes', notes: [offer, salaries] })).toEqual(['Offer']);
    expect(await call(bo, 'bin.restore', { note: offer })).toMatchObject({ shared: [offer] });

    await call(bo, 'tags.remove', { tag: 'work' });
    await time.pass(500);
    const { index } = (await call(bo, 'history.list', { note: offer })).versions[1]!;
    expect(await titles({ type: 'restore-version', note: offer, index })).toEqual(['Offer']);
    expect(await call(bo, 'history.restore', { note: offer, index })).toMatchObject({ shared: [offer] });
  });

  it('is told which notes of a backup an import would share', async () => {
    const { bo, call } = await setUpSharedTag();
    const path = '/backups/office.raftpad';
    await bo.disk.makeDirectory('/backups');
    await call(bo, 'backup.save', { path });
    const { notes } = await call(bo, 'visits.preview', { step: { type: 'import-backup', path } });
    expect(notes).toEqual([{ note: null, title: 'Offer' }]);
  });

  it('is told that an all-notes link includes every new note', async () => {
    const { time, ana, bo, call } = await setUpSharedTag();
    const { visit } = await call(ana, 'visits.create', { scope: { type: 'all' } });
    await time.pass(100);
    const step = { type: 'new-notes', notes: [{ title: 'Plan', text: '' }] } satisfies SharingStep;
    expect(await call(bo, 'visits.preview', { step })).toEqual({
      notes: [{ note: null, title: 'Plan' }],
      visits: [visit],
    });
    const { note, shared } = await call(bo, 'notes.create', { title: 'Plan' });
    expect(shared).toEqual([note]);
  });
});

it('a move to a shared tag needs consent, and a move away from it closes the note', async () => {
  const { office, time, bo, mia, offer, call } = await setUpSharedTag();
  const note = await office.createNote('Tents\n\n#home\n', 'Plan');
  await time.pass(1_000);
  const move = { tag: 'home', to: 'work/new', notes: [note] };
  expect((await call(bo, 'visits.preview', { step: { type: 'move-tag', ...move } })).notes).toEqual([
    { note, title: 'Plan' },
  ]);
  await expect(call(bo, 'tags.move', move)).rejects.toMatchObject({ code: 'shares-more' });
  expect(await call(bo, 'tags.move', { ...move, shareMore: true })).toMatchObject({ changed: 1, shared: [note] });
  await call(bo, 'tags.move', { tag: 'work', to: 'home', notes: [offer] });
  await time.pass(2_000);
  expect(mia.titles).toEqual(['Plan']);
});

describe('a stored link that dates from release 0.4', () => {
  type Scene = Awaited<ReturnType<typeof setUpSharedTag>>;

  /** Ana's laptop restarts with the files as `change` leaves them. */
  async function restartWith({ ana, time, mia }: Scene, name: string, change: (file: never) => object): Promise<void> {
    await time.finish(ana.quit());
    ana.disk.restartProcess();
    const path = `${dataPath}/${name}`;
    const files = ana.disk.forThisProcess();
    const file = JSON.parse(Buffer.from(await readWholeFile(path, files)).toString()) as never;
    await writeFileDurably(path, Buffer.from(JSON.stringify(change(file))), files);
    await time.finish(ana.start());
    await time.finish(mia.connect());
    await time.pass(30_000);
  }

  it.each([
    ['as 0.4 saved it', ({ port, links }: SavedLinks) => ({ port, links })],
    ['as 0.8 saved it', (file: SavedLinks) => ({ ...file, links: [{ ...file.links[0], isEarlier: true }] })],
  ])('%s holds its notes back until someone shares them', async (_, change) => {
    const scene = await setUpSharedTag();
    const { office, time, ana, mia, offer, call, restart } = scene;
    const bonuses = await office.createNote('---\ntitle: Q1: bonuses\ntags: [work]\n---\n', 'Bonuses');
    await restartWith(scene, 'visits.json', change);
    expect(mia.titles).toEqual([]);
    expect((await call(ana, 'visits.list', {})).visits[0]?.held).toEqual([bonuses, offer].sort());

    await call(ana, 'visits.shareNow', { notes: [offer] });
    await time.pass(1_000);
    await restart(ana);
    await time.pass(30_000);
    expect(mia.titles).toEqual(['Offer']);
  });

  it('keeps holding back the notes whose tag a colleague’s 0.4 did not recognise', async () => {
    const scene = await setUpSharedTag();
    const { office, ana, mia, visit, call } = scene;
    const note = await office.createNote('Bo earns 71,000. #wor', 'Bonuses');
    await call(ana, 'notes.edit', { note, splices: [{ from: 21, to: 21, insert: 'k' }], committed: true });
    await restartWith(scene, 'sharing.json', (file: { holds: object }) => ({
      ...file,
      holds: { ...file.holds, mixed: [visit] },
    }));
    expect(mia.titles).toEqual(['Offer']);
  });
});
