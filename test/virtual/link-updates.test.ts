import { describe, expect, it, onTestFinished } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

const line = '\n- see [[Menu]]';
const text = `- tents${line}\n- rope`;
const cut = { from: text.indexOf(line), to: text.indexOf('\n- rope'), insert: '' };
const paste = { from: text.length, to: text.length, insert: line };

describe.each(['Ana', 'Bo'])('While the link update for a rename by %s is in flight', (name) => {
  it.each([
    { action: 'deletes', splices: [cut], result: '- tents\n- rope' },
    { action: 'moves', splices: [cut, paste], result: '- tents\n- rope\n- see [[Meals]]' },
  ])('Ana $action the line with the link, and the new title is not left behind', async ({ splices, result }) => {
    const office = await Office.open({ laptops: 3 });
    onTestFinished(() => office.close());
    const { time, laptops } = office;
    const [ana, bo] = laptops as [Laptop, Laptop];
    const renamer = name === 'Ana' ? ana : bo;
    const menu = await office.createNote('Soup', 'Menu');
    const note = await office.createNote(text, 'Packing');
    for (const { hardware } of laptops) hardware.syncMs = () => 100;

    void renamer.call('notes.rename', { note: menu, title: 'Meals' });
    while (renamer.member.notes().document(menu)?.title !== 'Meals') await time.pass(5);
    await time.pass(20);
    expect((await time.finish(ana.call('notes.read', { note, local: true }))).text).toBe(text);
    await time.finish(ana.call('notes.edit', { note, splices }));
    await time.pass(10_000);
    expect((await time.finish(bo.call('notes.read', { note }))).text).toBe(result);
  });
});
