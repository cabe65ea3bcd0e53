/** Text that would be in the history after an online session must also be there after an offline one. */
import { describe, expect, it } from 'vitest';
import { SplitGroup } from './rejoin/split-group.ts';
import type { Laptop } from './support/laptop.ts';

const works = 'The kitchen is repainted in May. The roof is checked in June. Nobody parks in the yard.\n';

/** Reunites the group, and returns the text of each version, oldest first. */
async function historyOf(group: SplitGroup, note: string): Promise<string[]> {
  await group.office.gather();
  const [ana] = group.laptops;
  const { versions } = await group.call(ana, 'history.list', { note });
  const read = versions.map(({ index }) => ana.call('history.read', { note, index }));
  return (await group.office.time.finish(Promise.all(read))).map(({ text }) => text).reverse();
}

async function append(group: SplitGroup, laptop: Laptop, note: string, text: string): Promise<void> {
  await group.replace(laptop, note, works, works + text);
}

describe.each([
  ['with a neighbour', ['AB', 'CDE']],
  ['alone', ['CDE']],
])('a laptop that is offline %s', (_company, rooms) => {
  it.each([0, 1])('keeps the text that laptop %i replaces by restoring a version', async (laptop) => {
    const group = await SplitGroup.open({ laptops: 5 });
    const writer = group.laptops[laptop]!;
    const note = await group.office.createNote(works);
    const { index } = (await group.call(writer, 'history.list', { note })).versions[0]!;
    await group.arrange(...rooms);
    await append(group, writer, note, 'Tel. 0142');
    await group.call(writer, 'history.restore', { note, index, local: true });
    await group.office.time.pass(200);
    await append(group, writer, note, 'Done');
    expect(await historyOf(group, note)).toEqual([works, `${works}Tel. 0142`, works, `${works}Done`]);
  });
});

it('keeps every text that a colleague corrects, in more versions than a merge has parts for its size', async () => {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, bo] = group.laptops;
  const note = await group.office.createNote(works);
  await group.arrange('AB', 'CDE');
  const typos = Array.from({ length: 270 }, (_, point) => `typo${point}.`);
  for (const typo of typos) {
    await append(group, ana, note, `Point ${typo}\n`);
    await group.replace(bo, note, typo, 'agreed');
  }
  const history = (await historyOf(group, note)).join();
  expect(typos.filter((typo) => !history.includes(typo))).toEqual([]);
});
