import { describe, expect, it } from 'vitest';
import { changeKinds, commitUnconfirmed, type ChangeKind } from '../support/unconfirmed-change.ts';
import { binOn, clusterOf, notesOn, SplitGroup, textsOn } from './split-group.ts';

const plan = 'We leave on Monday.\n\nThe bus costs 10 euros.\n';

describe.each(['Ana', 'Bo'])('When Ana and Bo bring different logs from one epoch, and %s rejoins first', (first) => {
  /**
   * Chen recovers alone, and Ana leads the others. With `hasRivalEntry`, Chen was the leader first, and logged an entry
   * that the others lack.
   */
  async function split(laptops = 5, hasRivalEntry = false) {
    const group = await SplitGroup.open({ laptops });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote(plan);
    if (clusterOf(ana).role !== 'leader') await group.call(ana, 'handOver', { to: ana.member.self });
    await group.office.gather();
    if (hasRivalEntry) {
      await group.call(chen, 'handOver', { to: chen.member.self });
      await group.office.gather();
      group.office.arrange('ABDEFG');
      void chen.call('notes.pin', { note, pinned: true });
    }
    await group.arrange('ABDEFG');
    await group.recover(chen);
    const rejoinBoth = async () => {
      await group.arrange(`${first.charAt(0)}C`);
      await group.rejoin(first === 'Ana' ? ana : bo);
      await group.arrange('ABC');
      await group.rejoin(first === 'Ana' ? bo : ana);
    };
    const reunite = async () => {
      await rejoinBoth();
      expect([group.copies(), binOn(chen)]).toEqual([[], []]);
      return textsOn(chen);
    };
    /** `aside` has the texts in the bin, and Ana's recovered text. */
    const keptAfterReunion = async () => {
      await rejoinBoth();
      return { notes: textsOn(chen), aside: [...binOn(chen), ...(await group.recovered(ana))] };
    };
    return { group, note, reunite, keptAfterReunion };
  }

  it.each([
    ['changed', '15 euros.'],
    ['new', '10 euros.\nBring a tent.'],
  ])('a %s line survives even if it exists only in Ana’s uncommitted entry', async (_kind, ending) => {
    const { group, note, reunite } = await split(7);
    const [, bo, , , eva] = group.laptops;
    group.office.arrange('AE', 'BDFG');
    await group.replace(eva, note, '10 euros.', ending);
    await group.arrange('BDFG');
    await group.replace(bo, note, 'Monday.', 'Friday.\nBe on time.');
    expect(await reunite()).toEqual([`We leave on Friday.\nBe on time.\n\nThe bus costs ${ending}\n`]);
  });

  it('Ana’s uncommitted entries do not hide a committed edit with a lower index, and are applied once', async () => {
    const { group, note, reunite } = await split();
    const [ana, bo, chen] = group.laptops;
    const { note: pinned } = await group.call(ana, 'notes.create', { title: 'Pinned' });
    await group.arrange('ABDE');
    group.office.arrange('BDE');
    void ana.call('notes.pin', { note: pinned, pinned: true });
    for (const title of ['One', 'Two', 'Three', 'Four']) void ana.call('notes.create', { title });
    await group.office.time.pass(50);
    await group.replace(ana, note, 'euros.', 'euros.\nBring a tent.');
    await group.arrange('BDE');
    await group.replace(bo, note, 'Monday', 'Friday');
    expect(await reunite()).toContain('We leave on Friday.\n\nThe bus costs 10 euros.\nBring a tent.\n');
    expect(notesOn(chen).summary(pinned)?.pinned).toBe(true);
  });

  it('an entry that was committed without Ana’s knowledge is applied once', async () => {
    const { group, note, reunite } = await split();
    const [ana, bo] = group.laptops;
    const { consensus } = bo.member.lifecycle.requireCluster().parts;
    const { lastIndex } = consensus.status();
    void ana.call('notes.append', { note, text: 'Bring a tent.' });
    await group.until('Bo has the entry', () => consensus.status().lastIndex > lastIndex, 1);
    await group.arrange('BDE');
    expect([ana, bo].map((laptop) => textsOn(laptop)[0]!.includes('tent'))).toEqual([false, true]);
    await group.replace(bo, note, 'Monday', 'Friday');
    expect(await reunite()).toEqual(['We leave on Friday.\n\nThe bus costs 10 euros.\nBring a tent.\n']);
  });

  it('a note that Bo deleted permanently does not return because of a change that he had seen', async () => {
    const { group, note, reunite } = await split();
    const [ana, bo] = group.laptops;
    await group.replace(ana, note, '10', '15');
    await group.arrange('BDE');
    await group.purge(bo, note);
    expect(await reunite()).toEqual([]);
  });

  it('a change that Bo had not seen survives his permanent deletion', async () => {
    const { group, note, keptAfterReunion } = await split();
    const [ana, bo] = group.laptops;
    await group.replace(ana, note, '10', '15');
    await group.arrange('BDE');
    await group.replace(ana, note, 'Monday', 'Friday');
    await group.purge(bo, note);
    expect(await keptAfterReunion()).toEqual({
      notes: [],
      aside: ['We leave on Friday.\n\nThe bus costs 15 euros.\n'],
    });
  });

  it('a note that was created and permanently deleted after the fork does not return', async () => {
    const { group, reunite } = await split();
    const [ana, bo] = group.laptops;
    const { note } = await group.call(ana, 'notes.create', { title: 'Exam' });
    await commitUnconfirmed(group.office, 'BDE', { author: ana, witness: bo, note, text: 'Answers', kind: 'edit' });
    await group.arrange('BDE');
    await group.purge(bo, note);
    expect(await reunite()).toEqual([plan]);
  });

  it('a draft that only deletes a line, and that Bo had seen, does not bring the note back', async () => {
    const { group, note, reunite } = await split();
    const [ana, bo, , , eva] = group.laptops;
    await group.arrange('AE');
    await group.replace(ana, note, 'We leave on Monday.\n', '');
    await group.arrange('AE');
    await group.arrange('BDE');
    expect(textsOn(eva)).toEqual(['\nThe bus costs 10 euros.\n']);
    await group.purge(bo, note);
    await group.arrange('BDE');
    expect(await reunite()).toEqual([]);
  });

  it.each(['Ana', 'Chen'])('a line that %s deletes without Bo’s knowledge keeps the note', async (writer) => {
    const { group, note, keptAfterReunion } = await split();
    const [ana, bo, chen] = group.laptops;
    await group.replace(ana, note, '10', '15');
    await group.arrange('BDE');
    await group.purge(bo, note);
    await group.replace(writer === 'Ana' ? ana : chen, note, 'We leave on Monday.\n', '');
    const hasAnasEdit = writer === 'Ana' || first === 'Ana';
    const kept = `\nThe bus costs ${hasAnasEdit ? 15 : 10} euros.\n`;
    expect(await keptAfterReunion()).toEqual({ notes: [], aside: [kept] });
  });

  it('a line that Bo deleted before the whole note does not bring it back', async () => {
    const { group, note, reunite } = await split();
    const [, bo] = group.laptops;
    await group.replace(bo, note, 'We leave on Monday.\n', '');
    await group.arrange('BDE');
    await group.replace(bo, note, '10', '15');
    await group.purge(bo, note);
    expect(await reunite()).toEqual([]);
  });

  describe('and Bo has permanently deleted a note with a change whose confirmation Ana missed,', () => {
    async function purgeUnconfirmed(kind: ChangeKind, hasRivalEntry = false) {
      const story = await split(5, hasRivalEntry);
      const { group, note } = story;
      const [ana, bo] = group.laptops;
      await group.replace(bo, note, '10', '15');
      await commitUnconfirmed(group.office, 'BDE', { author: ana, witness: bo, note, text: 'Bring a tent.', kind });
      await group.arrange('BDE');
      expect([ana, bo].map((laptop) => JSON.stringify(notesOn(laptop).note(note)).includes('tent'))).toEqual([
        false,
        true,
      ]);
      await group.purge(bo, note);
      return story;
    }

    it.each(changeKinds)('her %s does not bring it back', async (kind) => {
      const { reunite } = await purgeUnconfirmed(kind);
      expect(await reunite()).toEqual([]);
    });

    it('it stays deleted although the stamps of the two logs collide', async () => {
      const { reunite } = await purgeUnconfirmed('draft', true);
      expect(await reunite()).toEqual([]);
    });

    it.each([
      ['Ana', 'edit', false],
      ['Ana', 'draft', true],
      ['Chen', 'edit', true],
      ['Chen', 'draft', false],
    ] as const)('a change by %s after her %s survives (colliding stamps: %s)', async (writer, kind, hasRivalEntry) => {
      const { group, note, keptAfterReunion } = await purgeUnconfirmed(kind, hasRivalEntry);
      const [ana, , chen] = group.laptops;
      await group.replace(writer === 'Ana' ? ana : chen, note, 'Monday', 'Friday');
      const kept = ['We leave on Friday.\n\nThe bus costs 15 euros.\nBring a tent.\n'];
      // The group gets none of the erased text. Nothing proves to Ana that Bo had seen her change, so she keeps it.
      const apart = ['We leave on Friday.\n\nThe bus costs 10 euros.\n', kept[0]!.replace('Friday', 'Monday')];
      const isSpared = writer === 'Chen' && first === 'Bo';
      expect(await keptAfterReunion()).toEqual({ notes: [], aside: isSpared ? apart : kept });
    });
  });
});

it.each(['online', 'offline'])(
  'a line deleted %s between two rejoins keeps a note that the second erases in the bin',
  async (state) => {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote(plan);
    await group.arrange('ABDE');
    await group.recover(chen);
    await group.replace(ana, note, '10', '15');
    await group.arrange('AC', 'BDE');
    await group.purge(bo, note);
    await group.rejoin(ana);
    if (state === 'offline') await group.arrange('BDE');
    await group.replace(chen, note, 'We leave on Monday.\n', '');
    await group.arrange('ABC');
    await group.rejoin(bo);
    expect([textsOn(bo), binOn(bo)]).toEqual([[], ['\nThe bus costs 15 euros.\n']]);
  },
);

describe('When Ana brings an early version of a note that Bo went on to change and delete', () => {
  async function bringEarlyVersion(room: string) {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote(plan);
    await group.arrange(`A${room}`);
    await group.recover(chen);
    await group.replace(bo, note, '10', '15');
    await group.arrange('AC', room);
    await group.replace(bo, note, '15', '20');
    await group.call(bo, 'notes.delete', { note });
    await group.rejoin(ana);
    expect(textsOn(chen)).toEqual([plan.replace('10', '15')]);
    const reunite = async () => {
      await group.arrange('ABC');
      await group.rejoin(bo);
      return textsOn(chen);
    };
    return { group, chen, note, reunite };
  }

  it.each([
    ['committed', 'BDE'],
    ['a draft', 'B'],
  ])('the note is deleted if that version was %s', async (_state, room) => {
    const { reunite } = await bringEarlyVersion(room);
    expect(await reunite()).toEqual([]);
  });

  it.each(['online', 'offline'])('the note survives if Chen has deleted a line %s', async (state) => {
    const { group, chen, note, reunite } = await bringEarlyVersion('BDE');
    if (state === 'offline') await group.arrange('BDE');
    await group.replace(chen, note, 'We leave on Monday.\n', '');
    expect(await reunite()).toEqual(['\nThe bus costs 20 euros.\n']);
  });

  it('the note survives if Chen has renamed it', async () => {
    const { group, chen, note, reunite } = await bringEarlyVersion('BDE');
    await group.call(chen, 'notes.rename', { note, title: 'Outing' });
    expect(await reunite()).toEqual([plan.replace('10', '20')]);
  });
});

it.each(['Bo', 'Chen'])("an unsent deletion does not cover Bo's uncommitted line if %s recovers", async (who) => {
  const group = await SplitGroup.open({ laptops: 4 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote(plan);
  await group.lead(bo);
  group.office.arrange('AB');
  await group.replace(bo, note, 'euros.', 'euros.\nBring a tent.');
  await group.arrange();
  expect(await group.read(ana, note)).toBe(plan);
  await group.call(ana, 'notes.delete', { note });
  const host = who === 'Bo' ? bo : chen;
  await group.recover(host);
  await group.arrange(`A${host.name.charAt(0)}`);
  await group.rejoin(ana);
  expect(textsOn(host)).toEqual([`${plan}Bring a tent.\n`]);
});
