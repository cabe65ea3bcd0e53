/** Backups and recovered text may predate an erasure. They keep the text, but never show or share it unasked. */
import { describe, expect, it } from 'vitest';
// The member loads this lazily, which virtual time would not wait for.
import '../../../src/import-export/import/backup-import.ts';
import { SplitGroup, textsOn } from '../rejoin/split-group.ts';
import { foldersWith } from '../support/decoded-files.ts';

const text = 'Password tulip\n';

describe('recovered text of a note that is erased later', () => {
  /** Bo leaves with an unsent edit and returns, once for each line. */
  async function erasedAfter(...lines: string[]) {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo] = group.laptops;
    const note = await group.office.createNote(text, 'Admin');
    for (const line of lines) {
      await group.arrange('AC');
      await group.replace(bo, note, '', `${line}\n`);
      await group.remove(ana, bo);
      await group.arrange('ABC');
      await group.office.time.pass(45_000);
      await group.call(bo, 'joinByInvite', { link: (await group.call(ana, 'createInvite', {})).link });
      await group.rejoined(bo);
    }
    await group.call(ana, 'bin.erase', { notes: [note] });
    await group.office.time.pass(10_000);
    const list = async () => (await group.call(bo, 'found.list', {})).texts;
    return { group, ana, bo, list };
  }

  it('is kept, names the eraser, and is only shown on request', async () => {
    const { group, bo, list } = await erasedAfter('Ask the bank');
    const lines = await list();
    expect(lines).toMatchObject([{ erasedBy: 'Ana', excerpt: '' }]);
    expect(await group.call(bo, 'found.read', { id: lines[0]!.id })).toEqual({ text: `Ask the bank\n${text}` });
  });

  it('stays hidden after its owner has left the group', async () => {
    const { group, bo, list } = await erasedAfter('Ask the bank');
    await group.call(bo, 'leave', {});
    await group.restart(bo);
    expect(await list()).toMatchObject([{ erasedBy: 'Ana', excerpt: '' }]);
  });

  it('becomes one note per addition, and the eraser is told', async () => {
    const { group, ana, bo, list } = await erasedAfter('First', 'Second');
    for (const { id } of await list()) await group.call(bo, 'found.add', { id });
    await group.office.time.pass(2_000);
    expect(textsOn(ana)).toEqual([`First\n${text}`, `Second\n${text}`]);
    expect((await group.call(ana, 'inbox.list', {})).deletions.lines).toMatchObject([{ type: 'rescued' }]);
  });
});

it('a member that has left drops the note from its archive, and hides its recovered text, once it is told', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo] = group.laptops;
  const note = await group.office.createNote(text, 'Admin');
  await group.office.createNote('Tents', 'Camp');
  await group.arrange('AC');
  await group.replace(bo, note, '', 'Unsent ');
  await group.call(bo, 'leave', { force: true });
  await group.call(ana, 'bin.erase', { notes: [note] });
  const { copy, clusterId } = (await group.call(bo, 'copies.list', {})).copies[0]!;
  await group.call(bo, 'copies.erase', { clusterId, ...(await group.call(ana, 'bin.erased', {})) });
  await group.restart(bo);
  expect((await group.call(bo, 'copies.open', { copy })).notes).toMatchObject([{ title: 'Camp' }]);
  expect((await group.call(bo, 'found.list', {})).texts).toMatchObject([{ erasedBy: 'Ana', excerpt: '' }]);
  expect(await foldersWith('tulip', bo.disk)).toEqual(['/data/found']);
});

it('importing a backup leaves out an erased note unless it is chosen, even after an import gave it another ID', async () => {
  const group = await SplitGroup.open({ laptops: 1 });
  const [ana] = group.laptops;
  const note = await group.office.createNote(text, 'Admin');
  const path = '/backups/old.raftpad';
  await ana.disk.makeDirectory('/backups');
  await group.call(ana, 'backup.save', { path });
  for (let round = 0; round < 2; round += 1) {
    const { notes } = await group.call(ana, 'notes.list', {});
    await group.call(ana, 'bin.erase', { notes: notes.map((line) => line.note) });
    expect((await group.call(ana, 'backup.compare', { path })).notes).toMatchObject([{ isErased: true, preview: '' }]);
    await group.call(ana, 'backup.import', { path });
    expect(textsOn(ana)).toEqual([]);
    await group.call(ana, 'backup.import', { path, notes: [note] });
    expect(textsOn(ana)).toEqual([text]);
  }
});
