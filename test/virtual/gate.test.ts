import { expect, it, onTestFinished } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

async function officeWith(text: string) {
  const office = await Office.open({ laptops: 5 });
  onTestFinished(() => office.close());
  const note = await office.createNote(text);
  const [ana, bo, , dee] = office.laptops as [Laptop, Laptop, Laptop, Laptop];
  const change = async (laptop: Laptop, before: string, old: string, insert: string): Promise<void> => {
    const window = await office.time.finish(laptop.open(note));
    expect(window.text).toContain(before + old);
    const from = window.text.indexOf(before + old) + before.length;
    window.replace({ from, to: from + old.length, insert });
    await office.time.pass(3_000);
  };
  const sitIn = async (...rooms: string[]): Promise<void> => {
    office.arrange(...rooms);
    await office.time.pass(15_000);
  };
  return { office, note, ana, bo, dee, change, sitIn };
}

it('an item moved in a shared draft survives two people reconnecting one after the other', async () => {
  const insulin = '- insulin for Eva, in the cool box\n';
  const { office, ana, bo, dee, change, sitIn } = await officeWith(
    `We leave at six. The bus waits.\n\n- tents\n- maps\n${insulin}- stove\n\nLunch is free.\n`,
  );
  await sitIn('ACE', 'BD');
  await change(bo, '', insulin, '');
  await change(bo, '- tents\n', '', insulin);
  await change(bo, 'six.', ' ', '\n');
  await change(ana, 'Lunch is ', 'free', 'five euros');
  await sitIn('ABCE', 'D');
  await change(dee, '- stove', '', '\n- matches');

  expect((await office.gather())[0]?.text).toBe(
    `We leave at six.\nThe bus waits.\n\n- tents\n${insulin}- maps\n- stove\n- matches\n\nLunch is five euros.\n`,
  );
  expect(office.isCorrected).toBe(false);
});

it('a merge that the gate corrects is counted in the metrics and reported to the user', async () => {
  const { office, note, ana, bo, change, sitIn } = await officeWith('- tea\n- milk\n- rice\n- milk\n- salt');
  await sitIn('ACDE', 'B');
  await change(ana, '- tea\n', '- milk\n', '');
  await change(bo, '- rice\n', '- milk\n', '');

  expect((await office.gather())[0]?.text).toContain('> - milk');
  expect(await office.time.finish(bo.call('metrics', {}))).toMatchObject({ mendedMerges: 1 });
  expect(office.wasToldOfMerge(note)).toBe(true);
});
