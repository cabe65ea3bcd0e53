import { randomBytes } from 'node:crypto';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { attachmentMarkdown, attachmentsIn, fileMarkdown } from '../../../src/api/attachments/attachments.ts';
import { identifyImage } from '../../../src/notebook/attachments/identify-image.ts';
import { idOf, joinAt, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { addImage, imageFiles, namesOf, png, waitForImage } from '../../support/members/images.ts';
import { writeNote } from '../../support/members/notes.ts';
import { latitude, withExif } from '../../support/members/photos.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

type Members = [MemberProcess, MemberProcess, MemberProcess];

it('a 20 MB image is pending until a majority has it, causes no election, and is refetched if corrupted', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as Members;
  const { term } = ana.status.cluster!;
  const large = await addImage(ana, png(40, 30, 20_000_000));
  await waitForImage(bo, large, { here: false, waiting: true, holders: 1, width: 40, height: 30 });
  await waitForImage(ana, large, { waiting: true });
  await writeNote(ana, 'Plan', large.markdown);
  await waitForImage(ana, large, { waiting: false, holders: 3 });
  expect((await ana.now()).cluster?.term).toBe(term);

  const file = join(bo.dataDirectory, 'attachments', large.name);
  await writeFile(file, 'damaged');
  expect(await bo.call('images.check', { name: large.name })).toEqual({ intact: false });
  await waitForImage(bo, large);
  expect((await readFile(file)).equals(large.content)).toBe(true);

  await chen.end('SIGKILL');
  await rm(join(chen.dataDirectory, 'log'), { recursive: true });
  const repaired = await laptops.restart(chen);
  expect(await imageFiles(chen.dataDirectory)).toEqual(namesOf(large));
  await repaired.until('it is repaired', ({ phase }) => phase.type === 'member');
  await waitForImage(repaired, large, { holders: 3 });

  await ana.end('SIGTERM');
  await Promise.all([bo.end('SIGKILL'), repaired.end('SIGKILL')]);
  await waitForImage(await laptops.restart(ana), large, { waiting: false, holders: 1 });
});

it('a new member gets the images in notes and the bin, and a laptop that leaves takes none to its next cluster', async () => {
  const [ana] = (await laptops.cluster('Ana')) as Members;
  const shown = await addImage(ana);
  const binned = await addImage(ana);
  const unused = await addImage(ana);
  await writeNote(ana, 'Plan', shown.markdown);
  await ana.call('notes.delete', { note: await writeNote(ana, 'Old', binned.markdown) });
  const bo = await laptops.start({ name: 'Bo' });
  await joinAt(ana, bo);
  await waitForImage(bo, binned);

  const last = await addImage(ana, png(4, 3, 4_000_000));
  await writeNote(ana, 'Farewell', last.markdown);
  await expect(ana.call('leave', { timeoutMs: 1 })).rejects.toMatchObject({ code: 'images-unsent' });
  const { keptIn } = await ana.call('leave', { timeoutMs: 45_000 });
  expect(await imageFiles(bo.dataDirectory)).toEqual(namesOf(shown, binned, last));
  expect(await imageFiles(keptIn)).toEqual(namesOf(shown, binned, unused, last));
  await ana.call('create', { clusterName: 'Others' });
  expect(await ana.call('images.list', {})).toEqual({ images: [] });
  expect(await imageFiles(ana.dataDirectory)).toEqual(namesOf());
});

it('a backup includes images from notes but not from the bin, whether it is restored or imported', async () => {
  const [ana] = (await laptops.cluster('Ana')) as Members;
  const shown = await addImage(ana);
  const binned = await addImage(ana);
  await writeNote(ana, 'Plan', shown.markdown, png().markdown);
  await ana.call('notes.delete', { note: await writeNote(ana, 'Old', binned.markdown) });
  const path = join(await laptops.folder(), 'camp.raftpad');
  expect(await ana.call('backup.save', { path })).toMatchObject({ missingImages: 1 });
  expect(await ana.call('backup.inspect', { path })).toMatchObject({ images: 1 });

  await ana.call('leave', {});
  await ana.call('backup.restore', { path });
  await waitForImage(ana, shown, { here: true, waiting: false });
  await ana.call('leave', {});
  await ana.call('create', { clusterName: 'Others' });
  await ana.call('backup.import', { path });
  expect(await imageFiles(ana.dataDirectory)).toEqual(namesOf(shown));

  await ana.end('SIGTERM');
  await writeFile(join(ana.dataDirectory, 'log', 'seal'), 'damaged');
  await ana.start();
  await ana.call('backup.startAnew', {});
  await waitForImage(ana, shown);
});

it('an old photo loses its location when a backup is imported into another group, also in the history', async () => {
  const [ana] = (await laptops.cluster('Ana')) as Members;
  const photo = withExif(png(4, 3).content, 1);
  const { name } = await identifyImage(photo);
  await addImage(ana);
  await ana.end('SIGTERM');
  await writeFile(join(ana.dataDirectory, 'attachments', name), photo);
  await ana.start();
  await writeNote(ana, 'Camp', attachmentMarkdown(name, 'Tent'));
  const path = join(await laptops.folder(), 'camp.raftpad');
  await ana.call('backup.save', { path });
  await ana.call('leave', {});
  await ana.call('create', { clusterName: 'Others' });

  expect(await ana.call('backup.import', { path, history: true })).toMatchObject({ imported: 1 });
  const [stored, ...others] = await imageFiles(ana.dataDirectory);
  const content = await readFile(join(ana.dataDirectory, 'attachments', stored!));
  expect([Buffer.from(photo).includes(latitude), content.includes(latitude), others]).toEqual([true, false, []]);
  const { note } = (await ana.call('notes.list', {})).notes[0]!;
  const { versions } = await ana.call('history.list', { note });
  const texts = await Promise.all(versions.map(({ index }) => ana.call('history.read', { note, index })));
  expect(new Set(texts.flatMap(({ text }) => attachmentsIn(text)))).toEqual(new Set([stored]));
  expect(await ana.call('backup.import', { path })).toMatchObject({ imported: 0, skipped: 1 });
});

it('attachments are shared with drafts, and included in exports and backups', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen', 'Dee');
  const [ana, bo] = members as Members;
  const note = await writeNote(ana, 'Plan', 'Files:');
  await bo.call('notes.list', { linearizable: true });
  await Promise.all(members.slice(2).map((member) => member.end('SIGKILL')));
  const folder = await laptops.folder();
  const contents = new Map<string, Buffer>();
  for (const [file, content] of [
    ['Offer.pdf', randomBytes(3_000_000)],
    ['empty', Buffer.of()],
  ] as const) {
    await writeFile(join(folder, file), content);
    const { name } = await ana.call('files.add', { path: join(folder, file) });
    contents.set(name, content);
    await ana.call('notes.edit', { note, splices: [{ from: 6, to: 6, insert: fileMarkdown(name, file) }] });
  }
  const expectFilesIn = async (parent: string): Promise<void> => {
    for (const [name, content] of contents)
      expect(content.equals(await readFile(join(parent, 'attachments', name)))).toBe(true);
  };
  const arrived = { here: true, holders: 2, waiting: true };
  await expect.poll(() => bo.call('files.list', {}), { timeout: 45_000 }).toMatchObject({ files: [arrived, arrived] });
  expect(await bo.call('images.list', {})).toEqual({ images: [] });
  await expectFilesIn((await bo.call('notes.export', { path: folder })).folder);

  await laptops.restart(members[2]!);
  await expect
    .poll(async () => attachmentsIn((await bo.call('notes.read', { note })).text), { timeout: 45_000 })
    .toHaveLength(2);
  const path = join(folder, 'camp.raftpad');
  await bo.call('backup.save', { path });
  const eve = await laptops.start({ name: 'Eve' });
  expect(await eve.call('backup.inspect', { path })).toMatchObject({ images: 0, files: 2 });
  await eve.call('backup.restore', { path });
  await expectFilesIn(eve.dataDirectory);
  await eve.call('leave', {});
  await eve.call('create', { clusterName: 'Others' });
  await eve.call('backup.import', { path });
  await expectFilesIn(eve.dataDirectory);
});

/** Bo adds an image offline, while Ana recovers the group. Then he rejoins. */
async function rejoinWithImage() {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as Members;
  const shared = await addImage(ana);
  const note = await writeNote(ana, 'Plan', shared.markdown);
  await waitForImage(bo, shared);
  await ana.end('SIGKILL');
  const own = await addImage(bo);
  await bo.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: own.markdown }] });
  await bo.end('SIGTERM');
  const alone = await laptops.restart(ana);
  await alone.until('its majority is lost', ({ cluster }) => (cluster?.lostMajority ?? null) !== null);
  await alone.call('recover', { clusterName: 'Field team', lost: [] });
  await waitForImage(alone, shared);

  const back = await laptops.restart(bo);
  const { cluster } = await back.until('it hears of the recovery', (status) => status.cluster?.elsewhere.length === 1);
  await back.call('rejoin', { epoch: cluster!.elsewhere[0]!.epoch });
  return { alone, shared, own };
}

it('the new image of a rejoining laptop reaches the group', async () => {
  const { alone, shared, own } = await rejoinWithImage();
  await waitForImage(alone, own);
  expect(await imageFiles(alone.dataDirectory)).toEqual(namesOf(shared, own));
});

it("a removed laptop's archived copy and recovered text keep their images", async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as Members;
  const shared = await addImage(ana);
  const note = await writeNote(ana, 'Plan', shared.markdown);
  await waitForImage(bo, shared);
  await Promise.all([ana.end('SIGKILL'), chen.end('SIGKILL')]);
  const own = await addImage(bo);
  await bo.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: own.markdown }] });
  await bo.end('SIGKILL');
  const [remover] = await Promise.all([laptops.restart(ana), laptops.restart(chen)]);
  await remover.call('remove', { members: [idOf(bo)], timeoutMs: 45_000 });
  const back = await laptops.restart(bo);
  await back.until('it is removed', ({ phase, foundTexts }) => phase.type === 'removed' && foundTexts === 1);
  const path = join(await laptops.folder(), 'before.raftpad');
  await back.call('backup.save', { path, copy: (await back.call('copies.list', {})).copies[0]!.copy });
  expect(await back.call('backup.inspect', { path })).toMatchObject({ images: 1 });

  for (const { copy } of (await back.call('copies.list', {})).copies) await back.call('copies.delete', { copy });
  await back.call('create', { clusterName: 'Others' });
  expect(await imageFiles(back.dataDirectory)).toEqual(namesOf());
  await back.call('found.add', { id: (await back.call('found.list', {})).texts[0]!.id });
  expect(await imageFiles(back.dataDirectory)).toEqual(namesOf(shared, own));
  expect(await imageFiles(join(back.dataDirectory, 'found'))).toEqual(namesOf());
});
