import { describe, expect, it } from 'vitest';
import type { Laptop } from '../support/laptop.ts';
import { SplitGroup } from './split-group.ts';

const pauseMs = 6 * 60_000;

/** Dee and Eva continue without the other three. */
async function split(text: string) {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, , , dee, eva] = group.laptops;
  const note = await group.create(ana, 'Trip', text);
  await group.arrange('ABC', 'DE');
  await group.recover(dee);
  await group.rejoin(eva);
  const write = async (laptop: Laptop, old: string, insert: string): Promise<void> => {
    await group.replace(laptop, note, old, insert);
    await group.office.time.pass(5_000);
  };
  /** Returns each version with its authors, oldest first. */
  const historyOn = async (laptop: Laptop, id = note): Promise<string[][]> => {
    const history = [];
    for (const { index, authors } of (await group.call(laptop, 'history.list', { note: id })).versions) {
      const { text: version } = await group.call(laptop, 'history.read', { note: id, index });
      history.unshift([version, ...authors.map(({ name }) => name)]);
    }
    return history;
  };
  const comeBack = async (...laptops: Laptop[]): Promise<void> => {
    await group.arrange('ABCDE');
    for (const laptop of laptops) await group.rejoin(laptop);
  };
  return { group, note, ana, dee, eva, write, historyOn, comeBack };
}

describe('After a rejoin', () => {
  it('a merge warning is still open, and stays closed once someone has reviewed it', async () => {
    const { group, note, ana, dee, eva, write, comeBack } = await split('The hut costs 80.\n');
    await group.arrange('ABC');
    await write(dee, 'hut', 'inn');
    await write(eva, '80', '95');
    await group.arrange('ABC', 'DE');
    await write(ana, '.\n', '.\n\nBring boots.');
    const [flagged] = (await group.call(dee, 'doubts.list', {})).doubts;
    await comeBack(dee);
    const { doubt: warning, text, sides } = flagged!;
    expect((await group.call(ana, 'doubts.list', {})).doubts).toMatchObject([{ doubt: warning, text, sides }]);
    await group.call(ana, 'doubts.settle', { note, doubt: warning });
    await group.rejoin(eva);
    expect((await group.call(ana, 'doubts.list', {})).total).toBe(0);
  });

  it('the history has a line that was written and deleted again, although the text is unchanged', async () => {
    const { ana, dee, eva, write, historyOn, comeBack } = await split('Lunch');
    await write(eva, 'Lunch', 'Lunch\nDoor code 4711');
    await write(dee, '\nDoor code 4711', '');
    await comeBack(dee, eva);
    expect(await historyOn(ana)).toEqual([
      ['Lunch', ana.name],
      ['Lunch\nDoor code 4711', eva.name],
      ['Lunch', dee.name],
    ]);
  });

  it("each version appears once, on top of the other side's work", async () => {
    const { group, ana, dee, eva, write, historyOn, comeBack } = await split('Monday\n\nBus');
    await group.office.time.pass(pauseMs);
    await write(ana, 'Bus', 'Train');
    await write(dee, 'Monday', 'Friday');
    await write(eva, 'Friday', 'Noon');
    await write(dee, 'Noon', 'Tuesday');
    await comeBack(dee, eva);
    expect(await historyOn(ana)).toEqual([
      ['Monday\n\nBus', ana.name],
      ['Monday\n\nTrain', ana.name],
      ['Friday\n\nTrain', dee.name],
      ['Noon\n\nTrain', eva.name],
      ['Tuesday\n\nTrain', dee.name],
    ]);
  });

  it('a note that was created and deleted in the abandoned epoch has its whole history in the bin', async () => {
    const { group, ana, dee, eva, historyOn, comeBack } = await split('');
    const note = await group.create(dee, 'Menu', 'soup');
    await group.office.time.pass(1_000);
    await group.replace(eva, note, 'soup', 'cake');
    await group.call(eva, 'notes.delete', { note });
    const before = await historyOn(eva, note);
    await comeBack(eva, dee);
    expect(before).toHaveLength(2);
    expect(await historyOn(ana, note)).toEqual(before);
  });
});
