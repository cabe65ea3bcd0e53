import { describe, expect, it } from 'vitest';
import { commitUnconfirmed } from '../support/unconfirmed-change.ts';
import { clusterOf, notesOn, SplitGroup, textsOn } from './split-group.ts';

const plan = 'We leave on Monday.\n\nThe bus costs 10 euros.\n';

describe.each(['Ana', 'Bo'])('When Ana and Bo bring different logs from one epoch, and %s rejoins first', (first) => {
  /** Chen recovers alone, and Ana leads the others. */
  async function split(laptops = 5) {
    const group = await SplitGroup.open({ laptops });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote(plan);
    if (clusterOf(ana).role !== 'leader') await group.call(ana, 'handOver', { to: ana.member.self });
    await group.office.gather();
    await group.arrange('ABDEFG');
    await group.recover(chen);
    const reunite = async () => {
      await group.arrange(`${first.charAt(0)}C`);
      await group.rejoin(first === 'Ana' ? ana : bo);
      await group.arrange('ABC');
      await group.rejoin(first === 'Ana' ? bo : ana);
      expect(group.copies()).toEqual([]);
      return textsOn(chen);
    };
    return { group, note, reunite };
  }

  it.each([
    ['changed', '15 euros.'],
    ['new', '10 euros.\nBring a tent.'],
  ])('a %s line that only Ana’s uncommitted entry has survives', async (_kind, ending) => {
    const { group, note, reunite } = await split(7);
    const [, bo, , , eva] = group.laptops;
    group.office.arrange('AE', 'BDFG');
    await group.replace(eva, note, '10 euros.', ending);
    await group.arrange('BDFG');
    await group.replace(bo, note, 'Monday.', 'Friday.\nBe on time.');
    expect(await reunite()).toEqual([`We leave on Friday.\nBe on time.\n\nThe bus costs ${ending}\n`]);
  });

  it('Ana’s uncommitted entries hide no committed edit with a lower index, and count once', async () => {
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

  it('an entry that was committed without Ana’s knowledge counts once', async () => {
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
    const { group, note, reunite } = await split();
    const [ana, bo] = group.laptops;
    await group.replace(ana, note, '10', '15');
    await group.arrange('BDE');
    await group.replace(ana, note, 'Monday', 'Friday');
    await group.purge(bo, note);
    expect(await reunite()).toEqual(['We leave on Friday.\n\nThe bus costs 15 euros.\n']);
  });
});

describe.each(['edit', 'draft'])(
  'When Ana brings an unconfirmed %s before Bo brings its permanent deletion',
  (kind) => {
    it.each([
      ['the note stays deleted', null],
      ['her later change survives', 'Ana'],
      ['a change of the other side survives', 'Chen'],
    ])('%s', async (_what, writer) => {
      const group = await SplitGroup.open({ laptops: 5 });
      const [ana, bo, chen] = group.laptops;
      const note = await group.office.createNote(plan);
      await group.arrange('ABDE');
      await group.recover(chen);
      await commitUnconfirmed(group.office, 'BDE', {
        author: ana,
        witness: bo,
        note,
        text: 'Bring a tent.',
        asDraft: kind === 'draft',
      });
      await group.arrange('BDE');
      expect([ana, bo].map((laptop) => textsOn(laptop)[0]!.includes('tent'))).toEqual([false, true]);
      await group.purge(bo, note);
      if (writer !== null) await group.replace(writer === 'Ana' ? ana : chen, note, 'Monday', 'Friday');
      await group.arrange('AC');
      await group.rejoin(ana);
      await group.arrange('ABC');
      await group.rejoin(bo);
      const survivors = writer === null ? [] : [`${plan.replace('Monday', 'Friday')}Bring a tent.\n`];
      expect([textsOn(chen), group.copies()]).toEqual([survivors, []]);
    });
  },
);
