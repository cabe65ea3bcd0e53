/** Ana erases a note while Bo is offline. It must not return, and he must keep whatever she had not seen. */
import { describe, expect, it } from 'vitest';
import { identifyFile } from '../../../src/notebook/attachments/identify-image.ts';
import { foldersWith } from '../support/decoded-files.ts';
import { FullEndpoint } from '../support/full-endpoint.ts';
import type { Laptop } from '../support/laptop.ts';
import { SplitGroup, textsOn } from '../rejoin/split-group.ts';

const table = '| Site | Password |\n|---|---|\n| Bank | tulip |\n| Post | none |\n';

async function withBoOffline(text = table) {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo] = group.laptops;
  const note = await group.office.createNote(text, 'Admin');
  await group.arrange('AC');
  const eraseAndMeet = async (erased = note): Promise<void> => {
    await group.call(ana, 'bin.erase', { notes: [erased] });
    await group.arrange('ABC');
  };
  const replace = (old: string, insert: string) => group.replace(bo, note, old, insert);
  const lines = async () => (await group.call(bo, 'found.list', {})).texts;
  return { group, ana, bo, note, eraseAndMeet, replace, lines };
}

describe.each(['stays on', 'loses power'])('If his laptop %s,', (power) => {
  it.each([
    ['changes the password’s own line', 'Bank', 'Savings'],
    ['changes another row', 'none', 'ask Chen'],
    ['deletes a line', '| Post | none |\n', ''],
  ])('and he %s, he alone keeps the whole note', async (_change, old, insert) => {
    const { group, ana, bo, note, eraseAndMeet, replace, lines } = await withBoOffline();
    await replace(old, insert);
    if (power === 'loses power') await group.restart(bo);
    await eraseAndMeet();
    expect([textsOn(ana), await foldersWith('tulip', ana.disk)]).toEqual([[], []]);
    expect(await group.recovered(bo)).toEqual([table.replace(old, insert)]);
    expect(await lines()).toMatchObject([{ title: 'Admin', isWhole: true, erasedBy: 'Ana', excerpt: '' }]);
    expect(bo.notices).toEqual([{ type: 'erased-text-kept', note, erasedBy: 'Ana' }]);
  });
});

it('a new title keeps the note, but a pin does not', async () => {
  const { group, bo, note, eraseAndMeet, lines } = await withBoOffline();
  await group.call(bo, 'notes.pin', { note, pinned: true });
  await eraseAndMeet();
  expect(await foldersWith('tulip', bo.disk)).toEqual([]);

  const other = await group.office.createNote(table);
  await group.arrange('AC');
  await group.call(bo, 'notes.rename', { note: other, title: 'Logins' });
  await eraseAndMeet(other);
  expect([await lines(), await group.recovered(bo)]).toMatchObject([[{ title: 'Logins' }], [table]]);
});

it('a comment that he wrote and resolved follows the text', async () => {
  const { group, bo, eraseAndMeet, replace } = await withBoOffline();
  const comment = '{==none==}{>>Why?<<}';
  await replace('none', comment);
  await replace(comment, 'none');
  await eraseAndMeet();
  expect(await group.recovered(bo)).toEqual([`${table}\n\n${comment}`]);
});

it('a neighbour who only received his draft keeps nothing', async () => {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote(table);
  await group.arrange('BC', 'ADE');
  await group.replace(bo, note, 'none', 'ask Chen');
  await group.call(ana, 'bin.erase', { notes: [note] });
  for (const rooms of [['BC', 'ADE'], ['ACDE'], ['BC', 'ADE'], ['ABCDE']]) await group.arrange(...rooms);
  expect([textsOn(ana), group.copies(), await foldersWith('tulip', chen.disk)]).toEqual([[], ['Plan'], []]);
});

it('a guest who joins later never gets the text', async () => {
  const { group, ana, eraseAndMeet, replace } = await withBoOffline('- [ ] Renew\n\ntulip\n');
  await replace('[ ]', '[x]');
  await eraseAndMeet();
  const guest = await group.addLaptop();
  await group.arrange('ABCD');
  await group.call(guest, 'joinByInvite', { link: (await group.call(ana, 'createInvite', { room: true })).link });
  await group.rejoined(guest);
  expect(await foldersWith('tulip', guest.disk)).toEqual([]);
});

it('Ana is told each time that he adds his version, until she dismisses that', async () => {
  const { group, ana, bo, note: first, eraseAndMeet, lines } = await withBoOffline();
  const inbox = async () => (await group.call(ana, 'inbox.list', {})).deletions.lines;
  let note = first;
  for (const text of ['Once', 'Twice']) {
    await group.arrange('AC');
    await group.call(bo, 'notes.append', { note, text });
    await eraseAndMeet(note);
    expect(await inbox()).toEqual([]);
    ({ note } = await group.call(bo, 'found.add', { id: (await lines())[0]!.id }));
    await group.office.time.pass(2_000);
    expect([textsOn(ana).length, await inbox()]).toMatchObject([1, [{ type: 'rescued', note, isNew: true }]]);
  }
  await group.call(ana, 'inbox.dismiss', {});
  await group.restart(ana);
  expect(await inbox()).toEqual([]);
});

it('the text stays hidden after he has left the group', async () => {
  const { group, bo, eraseAndMeet, replace, lines } = await withBoOffline();
  await replace('none', 'ask Chen');
  await eraseAndMeet();
  await group.call(bo, 'leave', {});
  await group.restart(bo);
  expect(await lines()).toMatchObject([{ erasedBy: 'Ana', excerpt: '' }]);
});

it('it stays in his inbox until he decides, and only he has its attachments until then', async () => {
  const group = await SplitGroup.open({ laptops: 3, endpoint: FullEndpoint });
  const [ana, bo] = group.laptops;
  const attach = async (laptop: Laptop, note: string, content: string): Promise<void> => {
    const file = await identifyFile(Buffer.from(content), 'Offer.txt');
    const { attachmentStore } = laptop.member.lifecycle.requireCluster().parts;
    const name = await group.office.time.finish(attachmentStore.add(Buffer.from(content), file));
    await group.replace(laptop, note, '', `[File](attachments/${name})\n`);
  };
  const wanted = await group.create(ana, 'A', '');
  const unwanted = await group.create(ana, 'B', '');
  await attach(ana, wanted, 'Old offer');
  await attach(ana, unwanted, 'Spare offer');
  await group.arrange('ABC');
  await group.arrange('AC');
  await attach(bo, wanted, 'New offer');
  await group.replace(bo, unwanted, '', 'Hello');
  await group.call(ana, 'bin.erase', { notes: [wanted, unwanted] });
  await group.arrange('ABC');
  await group.office.time.pass(60_000);
  const filesOn = async ({ disk }: Laptop) =>
    await Promise.all(['Old', 'New', 'Spare'].map(async (age) => (await foldersWith(`${age} offer`, disk)).length > 0));
  expect([await filesOn(ana), await filesOn(bo)]).toEqual([
    [false, false, false],
    [true, true, true],
  ]);

  await group.call(bo, 'inbox.dismiss', {});
  const { lines } = (await group.call(bo, 'inbox.list', {})).recovered;
  expect(lines).toMatchObject([{ note: wanted }, { note: unwanted }]);
  await group.call(bo, 'found.discard', { id: lines[1]!.id });
  expect(await filesOn(bo)).toEqual([true, true, false]);
  await group.call(bo, 'found.add', { id: lines[0]!.id });
  await group.office.time.pass(30_000);
  expect(await filesOn(ana)).toEqual([true, true, false]);
  expect((await group.call(bo, 'inbox.list', {})).recovered.total).toBe(0);
});
