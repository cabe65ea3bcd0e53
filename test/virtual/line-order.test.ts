import { expect, it, onTestFinished } from 'vitest';
import { Random } from '../../src/simulation/shared/random.ts';
import { checkHistory, type WrittenLine } from '../lan/support/history-checker.ts';
import { fixedSeed } from '../support/seeded-random.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

type End = 'top' | 'bottom';

const seed = fixedSeed(1);

/** Five scripts add lines so fast that some are in flight when the group is partitioned into pairs. */
async function play(end: End): Promise<{ lines: WrittenLine[]; note: string; text: string }> {
  const random = new Random(seed);
  const office = await Office.open({ laptops: 5, seed });
  const { time, laptops } = office;
  const note = await office.createNote('');
  const lines: WrittenLine[] = [];
  const add = (laptop: Laptop): Promise<unknown> => {
    const line = `${laptop.name} ${lines.length}`;
    lines.push({ client: laptop.name, note, line, acknowledged: true });
    return end === 'bottom'
      ? laptop.call('notes.append', { note, text: line })
      : laptop.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: `${line}\n` }] });
  };
  const write = async (count: number, longestPauseMs: number): Promise<void> => {
    for (let i = 0; i < count; i += 1) {
      await time.finish(Promise.all(laptops.filter(() => random.below(2) === 0).map(add)));
      await time.pass(random.below(longestPauseMs));
    }
  };
  try {
    await write(3 + random.below(4), 4);
    office.arrange('BC', 'DE');
    await write(8, 2_000);
    office.arrange('ABCDE');
    await write(4, 500);
    const { text } = (await office.gather())[0]!;
    return { lines, note, text };
  } finally {
    await office.close();
  }
}

it.each<End>(['top', 'bottom'])(
  `lines that each laptop adds at the %s keep their order through a split (seed ${seed})`,
  async (end) => {
    const { lines, note, text } = await play(end);
    const newestFirst = end === 'top' ? text : text.split('\n').reverse().join('\n');
    expect(checkHistory({ lines, registers: [] }, new Map([['Ana', new Map([[note, newestFirst]])]]))).toEqual([]);
  },
);

it.each([0, 50])(
  'an edit that was acknowledged as committed is still shown after a crash, if a disk sync takes %i ms',
  async (syncMs) => {
    const office = await Office.open({ laptops: 3 });
    onTestFinished(() => office.close());
    const { time } = office;
    const bo = office.laptops[1]!;
    const note = await office.createNote('Readings\n');
    bo.hardware.syncMs = () => syncMs;
    await time.finish(bo.call('notes.append', { note, text: 'Monday', committed: true }).then(() => bo.crash()));
    office.arrange('AC');
    await time.finish(bo.start());
    expect((await time.finish(bo.call('notes.read', { note, local: true }))).text).toBe('Readings\nMonday\n');
    await time.finish(bo.call('notes.append', { note, text: 'Tuesday' }));
    expect((await office.gather())[0]!.text).toBe('Readings\nMonday\nTuesday\n');
  },
);

it('a stalled disk delays the acknowledgement of a committed edit only briefly', async () => {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const { time } = office;
  const note = await office.createNote('Readings\n');
  const follower = office.laptops.find(({ member }) => member.status().cluster!.role === 'follower')!;
  await time.pass(15_000);
  follower.hardware.syncMs = () => 60_000;
  const beganAtMs = time.nowMs;
  const { index } = await time.finish(follower.call('notes.append', { note, text: 'Monday', committed: true }));
  expect(index).not.toBeNull();
  expect(time.nowMs - beganAtMs).toBeLessThan(2_000);
});
