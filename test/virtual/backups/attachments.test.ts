import { describe, expect, it, vi } from 'vitest';
import { Random } from '../../../src/simulation/shared/random.ts';
import { failure } from '../../../src/virtual/simulated-disk.ts';
import { png } from '../../support/members/images.ts';
import { seeds } from '../../support/seeded-random.ts';
import { sampleSize } from '../../support/thorough.ts';
import { BackupOffice, folder, minuteMs, retryMs } from './support.ts';

const o = new BackupOffice();

interface Splice {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

async function add(content: Uint8Array | string, fileName: string): Promise<string> {
  return (await o.call('files.add', { content: Buffer.from(content), fileName })).name;
}

/** Edits a note after a pause, which makes a new version. */
async function revise(note: string, ...splices: Splice[]): Promise<void> {
  o.ana.setDate(o.ana.dateErrorMs + 10 * minuteMs);
  await o.call('notes.edit', { note, splices, committed: true });
}

const fileOnLaptop = (name: string): string => o.ana.disk.paths().find((path) => path.endsWith(name))!;

describe.each([true, false])('with isEncrypted %s, a backup', (isEncrypted) => {
  it('has a photo whose caption was corrected, and reports nothing as missing', async () => {
    await o.setUp(1, { choose: false, isEncrypted });
    const name = await add(png().content, 'pump.png');
    const note = await o.office.createNote(`![Old red pump](attachments/${name})\n`, 'Pump');
    await revise(note, { from: 2, to: 5, insert: 'New' });
    await o.choose();
    expect(await o.restore([name])).toMatchObject({ opened: 1, incompleteNotes: [] });
    const { path } = await o.call('backup.save', { path: `${folder}/by hand.raftpad` });
    expect(await o.call('backup.inspect', { path })).toMatchObject({ images: 1, files: 0, missing: null });
  });

  it('has each name of one content, even beside a name that this laptop lacks', async () => {
    await o.setUp(1, { choose: false, isEncrypted });
    const names = [await add('1,2', 'rota.csv'), await add('1,2', 'rota.txt')];
    const lacking = names[0]!.replace('.csv', '.tsv');
    await o.write([...names, lacking].map((name) => `[rota](attachments/${name})\n`).join(''));
    await o.choose();
    expect([o.attachmentFiles().length, (await o.restore(names)).opened]).toEqual([2, 2]);
  });

  it.each(seeds(sampleSize(3)))(
    'has every attachment of every version, after edits all around (seed %i)',
    async (seed) => {
      await o.setUp(1, { choose: false, isEncrypted });
      const random = new Random(seed);
      const margin = 100;
      const held = new Set<string>();
      const edits: Splice[] = [];
      const afterwards: Splice[] = [];
      let text = '';
      let shift = 0;
      // Encrypting takes most of the time.
      const count = isEncrypted ? sampleSize(3 * margin) : 3 * margin;
      const stride = (3 * margin) / count;
      // Each attachment gets an edit at another distance, from far before its address, through it, to far behind it.
      for (let distance = (Math.abs(seed) % stride) - margin; distance < 2 * margin; distance += stride) {
        const type = random.pick(['c', 'md', 'png', 'docx', 'sketchbook12']);
        const name = await add(type === 'png' ? png().content : `File ${distance}`, `file.${type}`);
        const start = `${'-'.repeat(margin)}\n[${'n'.repeat(random.below(30))}](`;
        const passage = `${start}attachments/${name})\n${'-'.repeat(2 * margin)}`;
        const from = text.length + start.length + distance;
        const edit = { from, to: from + random.below(3), insert: random.pick(['x', 'yz ', '\n']) };
        const growth = edit.insert.length - (edit.to - edit.from);
        // The next version has the passage as it was, or not at all.
        const insert = random.chance(0.5) ? passage : '';
        afterwards.push({ from: text.length + shift, to: text.length + shift + passage.length + growth, insert });
        held.add(name);
        edits.push(edit);
        text += `${passage}\n`;
        shift += growth;
      }
      const note = await o.office.createNote(text, 'Edited');
      await revise(note, ...edits);
      await revise(note, ...afterwards);
      await o.office.createNote(`[scan](attachments/${'0'.repeat(64)}.pdf)`, 'Never received');

      const named = new Set<string>();
      for (const { index } of (await o.call('history.list', { note })).versions) {
        const version = await o.call('history.read', { note, index });
        for (const [name] of version.text.matchAll(/(?<=attachments\/)[0-9a-f]{64}\.[0-9a-z]{1,12}/g)) named.add(name);
      }
      const expected = [...named.intersection(held)];
      expect(expected).toHaveLength(count);
      await o.choose();
      expect(await o.backUp()).toBeNull();
      expect(await o.restore(expected)).toMatchObject({ opened: expected.length, incompleteNotes: ['Never received'] });
      const { path } = await o.call('backup.save', { path: `${folder}/by hand.raftpad` });
      expect((await o.call('backup.inspect', { path })).incompleteNotes).toEqual(['Never received']);
    },
  );
});

it('a folder that lacks an attachment gets it at the next startup, although nothing has changed', async () => {
  await o.setUp(1, { choose: false, isEncrypted: false });
  const lease = await o.attach('Lease', 1_000);
  await o.choose();
  await o.quit();
  o.ana.disk.restartProcess();
  await o.ana.disk.remove(o.attachmentFiles()[0]!);
  await o.start();
  expect((await o.restore([lease.name])).opened).toBe(1);
});

it('a file that arrives late, and is only in an earlier version, is a change that must be backed up', async () => {
  await o.setUp(1, { choose: false });
  const { name, link } = await o.addFile(Buffer.from('A scan'));
  await o.ana.member.lifecycle.requireCluster().parts.attachmentStore.remove(name, () => true);
  const note = await o.office.createNote(link, 'Scan');
  await revise(note, { from: 0, to: link.length, insert: 'Gone' });
  await o.choose();
  await o.ana.disk.rename(folder, '/drawer');
  await o.addFile(Buffer.from('A scan'));
  await o.pass(3 * minuteMs);
  expect(o.status?.failure?.reason).toBe('missing');
});

describe('an attachment that cannot be read on this laptop', () => {
  it.each(['damaged', 'EIO'])('(%s) fails the backup until it is repaired, but the rest is saved', async (harm) => {
    await o.setUp(1, { choose: false });
    const content = Buffer.from('A scan');
    const { name, link } = await o.addFile(content);
    await o.office.createNote(link, 'Scan');
    const larger = await o.attach('Lease', 1_000);
    const { disk } = o.ana;
    const open = disk.open.bind(disk);
    if (harm === 'damaged') disk.setContent(fileOnLaptop(name), Buffer.from('A scam'));
    else
      vi.spyOn(disk, 'open').mockImplementation((path, access) =>
        path.endsWith(name) ? Promise.reject(failure(harm)) : open(path, access),
      );
    await o.choose();
    expect([o.status?.failure?.reason, await o.backUp()]).toEqual(['unreadable', 'unreadable']);
    expect(await o.restore([larger.name])).toMatchObject({ opened: 1, incompleteNotes: ['Scan'] });
    await o.quit();
    await o.start();
    expect(o.status?.failure?.reason).toBe('unreadable');

    vi.restoreAllMocks();
    await o.addFile(content);
    await o.pass(3 * retryMs);
    expect([o.status?.failure, (await o.restore([name])).opened]).toEqual([null, 1]);
  });

  it('fails a backup that is saved by hand once the rest is saved, even if only an earlier version has it', async () => {
    await o.setUp();
    const { name, note } = await o.attach('Scan', 1_000);
    await revise(note, { from: 0, to: 30, insert: '' });
    o.ana.disk.setContent(fileOnLaptop(name), Buffer.from('A scam'));
    await o.ana.disk.makeDirectory('/desktop');
    const path = '/desktop/by hand.raftpad';
    await expect(o.call('backup.save', { path })).rejects.toMatchObject({
      code: 'backup-incomplete',
      message: expect.stringContaining('lacks an attachment that is damaged on this laptop'),
    });
    expect(await o.call('backup.inspect', { path })).toMatchObject({ notes: 2, incompleteNotes: ['Scan'] });
  });

  it('keeps a backup that is saved by hand from replacing one that has it', async () => {
    await o.setUp();
    const { name } = await o.attach('Scan', 1_000);
    const { path } = await o.call('backup.save', { path: `${folder}/nightly.raftpad` });
    o.ana.disk.setContent(fileOnLaptop(name), Buffer.from('A scam'));
    await expect(o.call('backup.save', { path })).rejects.toMatchObject({ code: 'other-backup' });
    expect(await o.call('backup.inspect', { path })).toMatchObject({ files: 1, missing: null });
  });
});
