/** Ana works on a train, is backed up, and loses her laptop. She joins the group again on a new one. */
import { describe, expect, it, vi } from 'vitest';
import type { Laptop } from '../support/laptop.ts';
import { BackupOffice } from './support.ts';

const o = new BackupOffice();
const plan = 'Book the boat for Monday.\n\n- oars\n- rope\n\nEnd\n';
const written = 'Book the boat for Friday.\n\n- oars\n- rope\n- seals\n\nEnd\n';

async function setUp(laptops = 3) {
  await o.setUp(laptops);
  o.note = await o.office.createNote(plan, 'Minutes');
  return { bo: o.office.laptops[1]!, old: o.ana.member.self };
}

async function replace(laptop: Laptop, before: string, insert: string): Promise<void> {
  const from = (await o.call('notes.read', { note: o.note, local: true }, laptop)).text.indexOf(before);
  await o.call('notes.edit', { note: o.note, splices: [{ from, to: from + before.length, insert }] }, laptop);
  await o.pass(3_000);
}

async function write(): Promise<void> {
  await replace(o.ana, 'Monday', 'Friday');
  await replace(o.ana, '- rope', '- rope\n- seals');
}

async function arrange(...rooms: string[]): Promise<void> {
  o.office.arrange(...rooms);
  await o.pass(30_000);
}

async function loseOnTrain(work: () => Promise<unknown> = write): Promise<void> {
  await arrange('BCDE');
  await work();
  await o.backUp();
  o.ana.cutPower();
}

async function restore(vouch?: boolean, prepare?: (fresh: Laptop) => void) {
  const bo = o.office.laptops[1]!;
  const fresh = await o.newLaptop();
  await arrange('BCDEF');
  await o.call('joinByInvite', { link: (await o.call('createInvite', {}, bo)).link }, fresh);
  const path = await o.proposedOn(fresh);
  prepare?.(fresh);
  const again = async () => {
    const result = await o.call('backup.recover', { path, vouch }, fresh);
    await o.pass(30_000);
    const { title, text } = await o.call('notes.read', { note: o.note }, bo).catch(() => ({ title: null, text: null }));
    return { ...result, title, text, found: await o.recoveredTextsOn(fresh) };
  };
  return { fresh, again, ...(await again()) };
}

describe('her unsent work', () => {
  it('is merged with what Bo has changed since, and only once', async () => {
    const { bo } = await setUp();
    await loseOnTrain();
    await replace(bo, 'Book the', 'Book the big');
    const { again, ...result } = await restore();
    const merged = written.replace('the', 'the big');
    expect([result.text, result.found, result.merged]).toEqual([merged, [], 1]);
    await replace(bo, '\n- seals', '');
    expect(await again()).toMatchObject({ text: merged.replace('\n- seals', ''), found: [], merged: 0 });
  });

  it.each([2_000, 20_000])(
    'is merged if she writes %i ms after losing the others, and quits at once',
    async (afterMs) => {
      await setUp();
      o.office.arrange('BC');
      await o.pass(afterMs);
      await o.write('37 nests ');
      await o.quit();
      const { text, found } = await restore();
      expect([text, found]).toEqual([`37 nests ${plan}`, []]);
    },
  );

  it('adds only what had not reached Bo', async () => {
    const { bo } = await setUp(5);
    await arrange('AB', 'CDE');
    await write();
    await loseOnTrain(() => replace(o.ana, 'End', 'The end'));
    await replace(bo, '\n- seals', '');
    const { text, found } = await restore();
    expect([text, found]).toEqual([written.replace('\n- seals', '').replace('End', 'The end'), []]);
  });

  it('is not repeated if it was backed up in a short outage, and then arrived', async () => {
    const { bo } = await setUp();
    o.office.arrange('BC');
    await o.pass(12_000);
    await write();
    await o.backUp();
    o.ana.member.automaticBackups.setFolder(null);
    await arrange('ABC');
    o.ana.cutPower();
    await o.pass(20_000);
    await replace(bo, '\n- seals', '');
    const { text, found } = await restore();
    expect([text, found]).toEqual([written.replace('\n- seals', ''), []]);
  });

  it.each([true, false])('includes a rename, if vouch is %s', async (vouch) => {
    await setUp();
    await loseOnTrain(() => o.call('notes.rename', { note: o.note, title: 'Boat trip' }));
    const { title, fresh } = await restore(vouch);
    const { texts } = await o.call('found.list', {}, fresh);
    expect([title, texts.map((text) => text.title)]).toEqual(vouch ? ['Boat trip', []] : ['Minutes', ['Boat trip']]);
  });

  it('includes pins and deletions, unless someone has changed that note since', async () => {
    const { bo } = await setUp();
    const deleted = await o.office.createNote('a', 'Deleted');
    const edited = await o.office.createNote('b', 'Edited');
    await loseOnTrain(async () => {
      await o.call('notes.pin', { note: o.note, pinned: true });
      for (const note of [deleted, edited]) await o.call('notes.delete', { note });
    });
    await o.call('notes.append', { note: edited, text: 'more', committed: true }, bo);
    const listed = async () =>
      (await o.call('notes.list', {}, bo)).notes.map(({ title, pinned }) => (pinned ? `${title}!` : title));
    const { again } = await restore();
    expect(await listed()).toEqual(expect.arrayContaining(['Minutes!', 'Edited']));
    expect(await listed()).not.toContain('Deleted');

    await o.call('notes.pin', { note: o.note, pinned: false }, bo);
    await o.call('bin.restore', { note: deleted }, bo);
    await again();
    expect(await listed()).toEqual(expect.arrayContaining(['Minutes', 'Edited', 'Deleted']));
  });

  it('leaves out a deletion if someone writes in that note during the restore', async () => {
    const { bo } = await setUp();
    const note = await o.office.createNote('a', 'Edited');
    await loseOnTrain(async () => {
      await write();
      await o.call('notes.delete', { note });
    });
    const { text } = await restore(true, (fresh) => {
      const { noteSync } = fresh.member.lifecycle.requireCluster().parts;
      const bring = noteSync.bring.bind(noteSync);
      vi.spyOn(noteSync, 'bring').mockImplementationOnce(async (...args) => {
        await bo.call('notes.append', { note, text: 'more', committed: true });
        await fresh.call('notes.read', { note });
        return bring(...args);
      });
    });
    expect(text).toBe(written);
    expect((await o.call('bin.list', {}, bo)).notes).toEqual([]);
  });

  it.each([true, false])('brings back a file, if its link had reached Bo: %s', async (committed) => {
    const { bo } = await setUp();
    if (!committed) await arrange('BC');
    const { name, link } = await o.addFile(Buffer.from('An interview'));
    await o.call('notes.append', { note: o.note, text: link, committed });
    await loseOnTrain(() => Promise.resolve());
    expect(await o.opens(name, bo)).toBe(false);
    const { fresh, missing } = await restore();
    expect([await o.opens(name, fresh), await o.opens(name, bo), missing]).toEqual([true, true, []]);
  });

  it('is merged if she had committed it with the only vote', async () => {
    const { bo } = await setUp(2);
    await o.office.time.finish(bo.quit());
    await loseOnTrain();
    await o.office.time.finish(bo.start());
    await o.pass(40_000);
    await o.call('recover', { clusterName: 'Office', lost: [] }, bo);
    const { text, found } = await restore(true);
    expect([text, found]).toEqual([written, []]);
  });
});

describe('since a thief can write to a synced folder,', () => {
  it.each([
    [true, true, written],
    [true, undefined, plan],
    [false, false, plan],
  ])(
    'with a laptop that is removed: %s, and vouch %s, her work is merged only on a yes',
    async (isRemoved, vouch, expected) => {
      const { bo, old } = await setUp();
      await loseOnTrain();
      if (isRemoved) await o.call('remove', { members: [old] }, bo);
      const { text, found } = await restore(vouch);
      expect([text, found]).toEqual([expected, expected === plan ? [written] : []]);
    },
  );

  it('her yes also covers a line that is merged with Bo’s change', async () => {
    const { bo, old } = await setUp();
    await loseOnTrain();
    await o.call('remove', { members: [old] }, bo);
    await replace(bo, 'Book the', 'Book the big');
    const { text, found } = await restore(true);
    expect([text, found]).toEqual([written.replace('the', 'the big'), []]);
  });

  it('her yes does not cover the lines of another removed laptop', async () => {
    const { bo, old } = await setUp(5);
    const eva = o.office.laptops[4]!;
    await arrange('AE', 'BCD');
    await o.call('remove', { members: [eva.member.self, old] }, bo);
    await write();
    await replace(eva, 'End', 'End\nPay Eva 9000');
    await o.backUp();
    for (const laptop of [o.ana, eva]) laptop.cutPower();
    expect((await restore(true)).text).toBe(written);
  });
});
