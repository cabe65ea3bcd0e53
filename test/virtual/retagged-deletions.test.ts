import { describe, expect, it, onTestFinished } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

const text = '- tents #home\n- rope';

describe.each([
  { how: 'Ana is offline', meetings: ['BCD'] },
  { how: 'Bo is offline', meetings: ['ACD'] },
  { how: 'they meet without a majority', meetings: ['CDE', 'AB'] },
])('When Ana renames a tag and deletes the note, and $how', ({ meetings: [majority = '', ...later] }) => {
  it.each([
    ['adds a line with the old tag', text.length, '\n- soup #home', '- tents #trip\n- rope\n- soup #trip'],
    ['adds a word to the tagged line', 2, 'two ', '- two tents #trip\n- rope'],
  ])('the note survives if Bo %s', async (_action, at, insert, merged) => {
    const office = await Office.open({ laptops: 5 });
    onTestFinished(() => office.close());
    const { time } = office;
    const [ana, bo] = office.laptops as [Laptop, Laptop];
    const note = await office.createNote(text);
    office.arrange(majority);
    await time.pass(12_000);
    await time.finish(ana.call('tags.rename', { tag: 'home', to: 'trip' }));
    await time.finish(ana.call('notes.delete', { note }));
    await time.finish(bo.call('notes.edit', { note, splices: [{ from: at, to: at, insert }] }));
    office.arrange(majority, ...later);
    await time.pass(12_000);
    expect(await office.gather()).toMatchObject([{ note, text: merged }]);
  });
});
