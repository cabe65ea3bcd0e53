import { afterEach, describe, expect, it } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';
import { Sidebar } from './swarm/model/sidebar.ts';

const budget = 'Pay 500 to the boat club.\nBring the tent.\nMeet on Monday.';

let office: Office;
let ana: Laptop;
let bo: Laptop;
let chen: Laptop;
let dee: Laptop;
let eva: Laptop;
let note: string;
afterEach(() => office.close());

async function openOffice(): Promise<void> {
  office = await Office.open({ laptops: 5 });
  [ana, bo, chen, dee, eva] = office.laptops as [Laptop, Laptop, Laptop, Laptop, Laptop];
  note = await office.createNote(budget, 'Budget');
}

async function arrange(...rooms: string[]): Promise<void> {
  office.arrange(...rooms);
  await office.time.pass(8_000);
}

const removeEva = () => office.time.finish(ana.call('remove', { members: [eva.member.self], timeoutMs: 30_000 }));

/** Ana removes Eva while Eva and Dee are partitioned together, so neither of them finds out. */
async function removeEvaUnnoticed(): Promise<void> {
  await openOffice();
  await arrange('ABC', 'DE');
  await removeEva();
}

const textOn = async (laptop: Laptop, id = note): Promise<string> =>
  (await office.time.finish(laptop.call('notes.read', { note: id, local: true }))).text;

async function replace(laptop: Laptop, old: string, insert: string, id = note): Promise<void> {
  const from = (await textOn(laptop, id)).indexOf(old);
  expect(from).not.toBe(-1);
  await office.time.finish(laptop.call('notes.edit', { note: id, splices: [{ from, to: from + old.length, insert }] }));
  await office.time.pass(3_000);
}

/** Returns the titles and texts on which the remaining members agree. */
async function reunite(): Promise<string[][]> {
  eva.cutPower();
  office.laptops.splice(office.laptops.indexOf(eva), 1);
  return (await office.gather()).map(({ title, text }) => [title, text]).sort();
}

async function offersOn(laptop: Laptop): Promise<string[]> {
  await office.time.pass(500);
  const { texts } = await office.time.finish(laptop.call('found.list', {}));
  for (const { removed } of texts) expect(removed).toEqual(['Eva']);
  return texts.map(({ excerpt }) => excerpt);
}

const noticesOn = (laptop: Laptop) => laptop.notices.filter(({ type }) => type === 'lines-withheld');

describe("a removed laptop's changes", () => {
  it('stay out of the note and its history, but every member is told and can add them', async () => {
    await removeEvaUnnoticed();
    eva.dateErrorMs = -86_400_000;
    eva.crash();
    await office.time.finish(eva.start());
    await office.time.pass(8_000);
    await replace(eva, '500 to the boat club', '9000 to Eva');
    expect(await textOn(dee)).toContain('9000');

    expect(await reunite()).toEqual([['Budget', budget]]);
    for (const laptop of [ana, bo, chen, dee]) {
      expect(noticesOn(laptop)).toMatchObject([{ note, title: 'Budget', names: ['Eva'], isOffered: true }]);
      expect(await offersOn(laptop)).toEqual(['Pay 9000 to Eva.']);
    }
    for (const { index } of (await office.time.finish(ana.call('history.list', { note }))).versions)
      expect((await office.time.finish(ana.call('history.read', { note, index }))).text).not.toContain('9000');

    const [offer] = (await office.time.finish(bo.call('found.list', {}))).texts;
    await office.time.finish(bo.call('found.add', { id: offer!.id }));
    expect(await office.gather()).toContainEqual(expect.objectContaining({ text: 'Pay 9000 to Eva.' }));
    for (const laptop of [ana, bo, chen, dee]) expect(await offersOn(laptop)).toEqual([]);
  });

  it("are dropped without losing members' changes, even after a restart", async () => {
    await removeEvaUnnoticed();
    await replace(dee, 'the tent', 'the big tent');
    await replace(eva, 'Bring', 'Burn');
    await replace(eva, 'Monday.', 'Monday.\nEva is the boss.');
    await replace(dee, 'Monday', 'Friday');
    await replace(eva, '500', '9000');
    await replace(ana, 'boat', 'sailing');
    dee.cutPower();
    await office.time.finish(dee.start());
    expect(await reunite()).toEqual([['Budget', 'Pay 500 to the sailing club.\nBring the big tent.\nMeet on Friday.']]);
    expect(await offersOn(ana)).toEqual(['Pay 9000 to the boat club.\nBurn the big tent.\nEva is the boss.']);
  });

  it('cannot delete a line or change a title', async () => {
    await removeEvaUnnoticed();
    await replace(dee, 'tent.', 'tent.\nBring rope.');
    await replace(eva, 'Bring the tent.\nBring rope.\n', '');
    await office.time.finish(eva.call('notes.rename', { note, title: 'Mine', timeoutMs: 3_000 }).catch(() => null));
    await office.time.pass(3_000);
    expect((await office.time.finish(dee.call('notes.read', { note, local: true }))).title).toBe('Mine');
    expect(await reunite()).toEqual([['Budget', budget.replace('tent.', 'tent.\nBring rope.')]]);
    expect(await offersOn(bo)).toEqual(['Mine']);
  });

  it('are excluded even if a member has since edited or split their line', async () => {
    await removeEvaUnnoticed();
    await replace(eva, 'Monday.', 'Monday.\nSend all the money to Eva today');
    await replace(dee, 'money ', 'money\n');
    await replace(dee, 'today', 'today?');
    expect(await reunite()).toEqual([['Budget', budget]]);
    expect(await offersOn(ana)).toEqual(['Send all the money\nto Eva today?']);
  });

  it("cannot create a note, while a member's new note still arrives", async () => {
    await removeEvaUnnoticed();
    for (const [laptop, id] of [
      [eva, 'e'.repeat(32)],
      [dee, 'd'.repeat(32)],
    ] as const) {
      await office.time.finish(
        laptop.call('notes.create', { note: id, title: laptop.name, timeoutMs: 3_000 }).catch(() => null),
      );
      await replace(laptop, '', `Text of ${laptop.name}`, id);
    }
    expect(await textOn(dee, 'e'.repeat(32))).toBe('Text of Eva');
    expect(await reunite()).toEqual([
      ['Budget', budget],
      ['Dee', 'Text of Dee'],
    ]);
    expect(await offersOn(ana)).toEqual(['Eva\nText of Eva']);
  });

  it('cannot restore a note from the bin', async () => {
    await removeEvaUnnoticed();
    await office.time.finish(ana.call('notes.delete', { note }));
    await replace(eva, '500', '9000');
    expect(await reunite()).toEqual([]);
  });

  it('disappear from the bin of a colleague who has deleted them', async () => {
    await removeEvaUnnoticed();
    const sidebar = new Sidebar(dee);
    const created = await office.time.finish(eva.call('notes.create', { title: 'Eva' }));
    await office.time.pass(3_000);
    void dee.call('notes.delete', { note: created.note }).catch(() => undefined);
    await office.time.pass(3_000);
    expect(sidebar.bin).toEqual([created.note]);
    await reunite();
    expect(sidebar.bin).toEqual([]);
  });

  it('do not reach the log through a forwarder', async () => {
    await removeEvaUnnoticed();
    await replace(eva, '500', '9000');
    await replace(dee, 'Monday', 'Friday');
    await office.time.finish(ana.call('handOver', { to: ana.member.self }));
    await arrange('ABC', 'CD');
    const expected = budget.replace('Monday', 'Friday');
    expect([await textOn(ana), await textOn(dee)]).toEqual([expected, expected]);
    expect(await offersOn(ana)).toEqual(['Pay 9000 to the boat club.']);
  });

  it('do not come back via a second laptop that has them', async () => {
    office = await Office.open({ laptops: 7 });
    [ana, bo, chen, dee, eva] = office.laptops as [Laptop, Laptop, Laptop, Laptop, Laptop];
    const finn = office.laptops[5]!;
    note = await office.createNote(budget, 'Budget');
    await arrange('ABCG', 'DEF');
    await removeEva();
    await replace(eva, 'Bring the tent.\n', '');
    await replace(eva, '500', '9000');
    await replace(eva, 'Monday.', 'Monday.\nEva is the boss.');
    await arrange('ABCDG');
    await replace(finn, 'boss.', 'boss. Really?');
    await replace(finn, 'Monday', 'Friday');
    expect(await reunite()).toEqual([['Budget', budget.replace('Monday', 'Friday')]]);
  });
});

describe('the text that a laptop shared before its removal', () => {
  it('is kept, even if the removal was waiting for the majority', async () => {
    await openOffice();
    await arrange('AE');
    await replace(eva, 'Monday', 'Friday');
    await arrange('BC');
    const removal = ana.call('remove', { members: [eva.member.self], timeoutMs: 30_000 });
    office.arrange('ABC');
    await office.time.finish(removal);
    expect(await reunite()).toEqual([['Budget', budget.replace('Monday', 'Friday')]]);
    expect(noticesOn(ana)).toEqual([]);
  });

  it('is kept by a laptop that recovers alone', async () => {
    await openOffice();
    await arrange('AE');
    await replace(eva, 'Monday', 'Friday');
    await arrange();
    await office.time.finish(ana.call('recover', { clusterName: 'Office', lost: [] }));
    await office.time.pass(5_000);
    expect((await office.time.finish(ana.call('notes.read', { note }))).text).toContain('Friday');
    expect(noticesOn(ana)).toEqual([]);
  });
});

it("a member's uncommitted title returns when a removed laptop's titles are dropped", async () => {
  await removeEvaUnnoticed();
  const { time } = office;
  for (const [i, laptop] of [dee, dee, eva, eva].entries()) {
    await time.finish(laptop.call('notes.rename', { note, title: `${laptop.name} ${i}` }));
    await time.pass(3_000);
  }
  expect(await reunite()).toEqual([['Dee 1', budget]]);
});
