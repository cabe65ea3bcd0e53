import { describe, expect, it } from 'vitest';
import { GreetingEndpoint } from '../support/greeting-endpoint.ts';
import type { Laptop } from '../support/laptop.ts';
import { BackupOffice, dayMs, folder, paceMs, pollMs } from './support.ts';

const o = new BackupOffice();

describe('a scan of a backup folder', () => {
  it('proposes the last file written, even after work in the wrong year', async () => {
    await o.setUp();
    for (const [days, text] of [
      [365, 'future '],
      [1, 'right '],
      [-365, 'last '],
    ] as const) {
      await o.write(text);
      o.ana.setDate(days * dayMs);
      await o.pass(pollMs);
    }
    o.ana.setDate(dayMs);
    const { text } = await o.call('backup.read', { path: await o.proposedOn(o.ana), note: o.note });
    expect(text).toBe('last right future 0');
  });

  it('asks whose backups to restore if the folder is shared', async () => {
    await o.setUp(2);
    const bo = o.office.laptops[1]!;
    await o.choose(bo);
    await o.carry(bo, o.ana);
    await o.call('backup.save', { path: `${folder}/by hand.raftpad` });
    const { laptops, backups } = await o.call('backup.scan', { path: folder });
    expect([laptops.map(({ name }) => name).sort(), backups]).toEqual([['Ana', 'Bo'], []]);
    const laptop = laptops.find(({ name }) => name === 'Ana')!.id;
    expect((await o.call('backup.scan', { path: folder, laptop })).backups).toMatchObject([
      { savedBy: 'Ana', file: expect.stringMatching(/^Raftpad /) as string },
    ]);
  });

  it.each([
    ['is cut short', (bytes: Uint8Array) => bytes.subarray(0, -1)],
    ['has a damaged header', (bytes: Uint8Array) => bytes.with(45, bytes[45]! ^ 1)],
    ['has a flipped bit', (bytes: Uint8Array) => bytes.with(300, bytes[300]! ^ 1)],
  ])('proposes the backup before one that %s, and says so', async (_how, harm) => {
    await o.setUp();
    await o.write((await o.addFile(Buffer.from('A long scan'))).link);
    await o.quit();
    const [first, second] = o.filesIn().map((path) => path.slice(folder.length + 1));
    const fresh = await o.newLaptop();
    fresh.disk.setContent(`${folder}/${second}`, harm(fresh.disk.contentOf(`${folder}/${second}`)));
    expect(await o.call('backup.scan', { path: folder }, fresh)).toMatchObject({
      backups: [{ file: first, damaged: [second] }],
      unreadable: [],
    });
    for (const name of [first, second]) fresh.disk.setContent(`${folder}/${name}`, new Uint8Array(9));
    expect(await o.call('backup.scan', { path: folder }, fresh)).toMatchObject({
      backups: [],
      unreadable: [first, second],
    });
  });
});

describe('restoring an automatic backup', () => {
  it('brings back the bin with its attachments, but not those of a note erased at noon', async () => {
    await o.setUp(1, { choose: false });
    const binned = await o.addFile(Buffer.from('Binned'));
    const erased = await o.addFile(Buffer.from('Erased'));
    await o.write(binned.link);
    const contract = await o.office.createNote(erased.link, 'Contract');
    await o.choose();
    await o.call('notes.delete', { note: o.note });
    await o.call('bin.erase', { notes: [contract] });
    await o.call('backup.save', { path: `${folder}/by hand.raftpad` });
    await o.quit();

    const fresh = await o.newLaptop();
    const colleague = await o.newLaptop();
    await o.call('backup.restore', { path: await o.proposedOn(fresh) }, fresh);
    await o.call('bin.restore', { note: o.note }, fresh);
    expect(attachmentsOn(fresh)).toEqual([binned.name]);
    await o.call('backup.restore', { path: `${folder}/by hand.raftpad` }, colleague);
    expect([(await o.call('bin.list', {}, colleague)).notes, attachmentsOn(colleague)]).toEqual([[], []]);
  });

  it('brings back what was written offline in a note before it was deleted', async () => {
    await o.setUp(3);
    o.office.arrange('BC');
    await o.pass(10_000);
    await o.write('37 nests ');
    await o.call('notes.delete', { note: o.note });
    await o.pass(paceMs);
    const fresh = await o.newLaptop();
    await o.call('backup.restore', { path: await o.proposedOn(fresh) }, fresh);
    expect(await o.call('bin.read', { note: o.note }, fresh)).toMatchObject({ text: '37 nests 0' });
  });

  it('gives a guest nothing that was deleted before they joined', async () => {
    await o.setUp(1, { choose: false });
    await o.call('notes.delete', { note: o.note });
    const guest = await o.office.addLaptop(GreetingEndpoint);
    o.office.arrange('AB');
    await o.call('joinByInvite', { link: (await o.call('createInvite', { room: true, sharePast: true })).link }, guest);
    await o.pass(pollMs);
    await o.choose(guest);
    const fresh = await o.newLaptop(guest);
    await o.call('backup.restore', { path: await o.proposedOn(fresh) }, fresh);
    expect((await o.call('bin.list', {}, fresh)).notes).toEqual([]);
  });

  it.each(['has no group', 'has started another group'])(
    'brings back recovered text with its attachments from a laptop that %s',
    async (state) => {
      await o.setUp(3);
      const { name, link } = await o.addFile(Buffer.from('A map'));
      o.office.arrange('BC');
      await o.pass(10_000);
      await o.write(`37 nests ${link}`);
      await o.call('remove', { members: [o.ana.member.self] }, o.office.laptops[1]);
      o.office.arrange('ABC');
      await o.pass(60_000);
      if (state !== 'has no group') await o.call('create', { clusterName: 'Club' });
      await o.pass(pollMs);

      const fresh = await o.newLaptop();
      await o.call('backup.restore', { path: await o.proposedOn(fresh) }, fresh);
      expect(await o.recoveredTextsOn(fresh)).toEqual([`37 nests ${link}0`]);
      expect([(await o.call('notes.list', {}, fresh)).notes, attachmentsOn(fresh)]).toEqual([[], []]);
      const [{ id }] = (await o.call('found.list', {}, fresh)).texts as unknown as [{ id: string }];
      await o.call('found.add', { id }, fresh);
      expect(await o.call('files.check', { name }, fresh)).toMatchObject({ intact: true });
    },
  );
});

it('someone who cannot join the group again keeps the work that the lost laptop committed alone', async () => {
  await o.setUp(2);
  await o.office.createNote('Bo has this too', 'Shared');
  await o.office.time.finish(o.office.laptops[1]!.quit());
  await o.call('notes.append', { note: o.note, text: '37 nests', committed: true });
  await o.pass(paceMs);
  o.ana.cutPower();

  const fresh = await o.newLaptop();
  await o.call('create', { clusterName: 'Private notes' }, fresh);
  await o.call('backup.recover', { path: await o.proposedOn(fresh) }, fresh);
  expect(await o.recoveredTextsOn(fresh)).toEqual(['0\n37 nests\n']);
});

describe('after joining the group of a lost laptop', () => {
  /** Ana is backed up offline, and loses her laptop. Returns her new one, once the others have run `meanwhile`. */
  async function loseLaptop(offline: () => Promise<unknown>, meanwhile: (bo: Laptop) => Promise<unknown>) {
    const bo = o.office.laptops[1]!;
    o.office.arrange('BC');
    await o.pass(10_000);
    await offline();
    await o.pass(paceMs);
    o.ana.cutPower();
    await meanwhile(bo);
    const fresh = await o.newLaptop();
    o.office.arrange('BCD');
    await o.call('joinByInvite', { link: (await o.call('createInvite', {}, bo)).link }, fresh);
    const path = await o.proposedOn(fresh);
    for (let attempt = 0; attempt < 2; attempt += 1) await o.call('backup.recover', { path }, fresh);
    return fresh;
  }

  it('only the unsent work comes back', async () => {
    await o.setUp(3);
    const edited = await o.office.createNote('a', 'Edited');
    const deleted = await o.office.createNote('b', 'Deleted');
    const erased = await o.office.createNote('c', 'Erased');
    const pinned = await o.office.createNote('d', 'Pinned');
    const fresh = await loseLaptop(
      async () => {
        await o.write('37 nests ');
        await o.call('notes.pin', { note: pinned, pinned: true });
      },
      async (bo) => {
        for (const note of [edited, pinned]) await o.call('notes.append', { note, text: 'more', committed: true }, bo);
        await o.call('notes.delete', { note: deleted }, bo);
        await o.call('bin.erase', { notes: [erased] }, bo);
      },
    );
    expect([await textOn(fresh), await o.recoveredTextsOn(fresh)]).toEqual(['37 nests 0', []]);
  });

  it('unsent work that the group has received after all is not offered', async () => {
    await o.setUp(3);
    const splices = [{ from: 0, to: 0, insert: '37 nests ' }];
    const fresh = await loseLaptop(
      () => o.write('37 nests '),
      (bo) => o.call('notes.edit', { note: o.note, splices, committed: true }, bo),
    );
    expect(await o.recoveredTextsOn(fresh)).toEqual([]);
  });

  it('work that only the lost laptop had committed comes back too', async () => {
    await o.setUp(2);
    const edited = await o.office.createNote('a', 'Edited');
    const erased = await o.office.createNote('b', 'Erased');
    // Bo gives up his vote as he quits, so Ana commits alone.
    await o.office.time.finish(o.office.laptops[1]!.quit());
    const fresh = await loseLaptop(
      async () => {
        await o.call('notes.append', { note: o.note, text: '37 nests', committed: true });
        const { note } = await o.call('notes.create', { title: 'Eggs' });
        await o.call('notes.append', { note, text: '12 eggs', committed: true });
      },
      async (bo) => {
        await o.office.time.finish(bo.start());
        await o.pass(10_000);
        await o.call('recover', { clusterName: 'Office', lost: [] }, bo);
        await o.pass(5_000);
        await o.call('notes.append', { note: edited, text: 'more', committed: true }, bo);
        await o.call('bin.erase', { notes: [erased] }, bo);
      },
    );
    expect([await textOn(fresh), await o.recoveredTextsOn(fresh)]).toEqual(['0\n37 nests\n', []]);
    expect((await o.call('notes.list', {}, fresh)).notes.map(({ title }) => title)).toContain('Eggs');
  });

  it('a comment that was never sent becomes recovered text, even if nothing else has changed', async () => {
    await o.setUp(3);
    const edge = { before: '', after: '0', line: 1, column: 0 };
    const passage = { start: edge, end: edge, length: 0 };
    const comments = [{ thread: 'a', text: 'Count them again', edit: null, earlier: [], passage }];
    const fresh = await loseLaptop(
      async () => {
        await o.pass(2 * paceMs);
        const notes = [{ note: o.note, knownTitle: 'Plan', typedTitle: null, comments }];
        await o.call('unsent.write', { clusterId: o.ana.member.lifecycle.requireCluster().id, notes });
        await o.pass(pollMs);
      },
      () => Promise.resolve(),
    );
    expect(await o.recoveredTextsOn(fresh)).toEqual(['Count them again']);
  });

  it('unsent work in an erased note stays hidden, and names the eraser', async () => {
    await o.setUp(3);
    const fresh = await loseLaptop(
      () => o.write('37 nests '),
      (bo) => o.call('bin.erase', { notes: [o.note] }, bo),
    );
    expect((await o.call('found.list', {}, fresh)).texts).toMatchObject([{ excerpt: '', erasedBy: 'Bo' }]);
    expect((await o.call('notes.list', {}, fresh)).notes).toEqual([]);
  });
});

it('a note that was erased from the bin can be imported from the bin of a backup, but only on request', async () => {
  await o.setUp(1, { choose: false });
  await o.call('notes.delete', { note: o.note });
  await o.choose();
  const [path] = o.filesIn() as [string];
  expect((await o.call('backup.compare', { path })).notes).toEqual([]);
  await o.call('bin.empty', {});
  expect((await o.call('backup.compare', { path })).notes).toMatchObject([{ note: o.note, isErased: true }]);
  expect(await o.call('backup.import', { path })).toMatchObject({ imported: 0 });
  expect(await o.call('backup.import', { path, notes: [o.note] })).toMatchObject({ imported: 1 });
});

async function textOn(laptop: Laptop): Promise<string> {
  return (await o.call('notes.read', { note: o.note }, laptop)).text;
}

function attachmentsOn({ disk }: Laptop): string[] {
  return disk.paths().flatMap((path) => /^\/data\/attachments\/(\w{64}\.\w+)$/.exec(path)?.[1] ?? []);
}
