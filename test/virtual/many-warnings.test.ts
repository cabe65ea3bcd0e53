import { afterEach, expect, it } from 'vitest';
import { Office } from './support/office.ts';

let office: Office;
afterEach(() => office.close());

it.each([
  ['one merge', [150]],
  ['two merges', [80, 80]],
])('every line that was blended in %s is offered for review', async (_case, counts) => {
  office = await Office.open({ laptops: 3 });
  const [ana, bo] = office.laptops;
  const lists = counts.map((count, list) =>
    Array.from({ length: count }, (_, i) => `- Part ${'AB'[list]}${i} costs ${100 + i} in the shop, in euros.`).join(
      '\n',
    ),
  );
  const note = await office.createNote(lists.join('\n'), 'Prices');
  let text = lists.join('\n');
  for (const list of lists) {
    const start = text.indexOf(list);
    const splicesOf = (pattern: RegExp, replace: (old: string) => string) =>
      Array.from(list.matchAll(pattern), ({ 0: old, index }) => ({
        from: start + index,
        to: start + index + old.length,
        insert: replace(old),
      }));
    office.arrange('AC');
    await office.time.pass(15_000);
    await office.time.finish(ana!.call('notes.edit', { note, splices: splicesOf(/euros/g, () => 'pounds') }));
    const raised = splicesOf(/(?<=costs )\d+/g, (old) => String(Number(old) + 500));
    await office.time.finish(bo!.call('notes.edit', { note, splices: raised }));
    await office.time.pass(10_000);
    ({ text } = (await office.gather())[0]!);
  }
  const flagged = office.warningsIn(note, ana).flatMap(({ place }) => text.slice(...place).split('\n'));
  const blended = text.split('\n').filter((line) => /costs [67]\d\d .* pounds/.test(line));
  expect(blended).toHaveLength(counts.reduce((sum, count) => sum + count));
  expect(blended.filter((line) => !flagged.some((part) => part.includes(line.slice(2))))).toEqual([]);
});

it('a blended paragraph that is too long for one warning is marked to its end', async () => {
  office = await Office.open({ laptops: 3 });
  const [ana, bo] = office.laptops;
  const base = Array.from({ length: 120 }, (_, i) => `Part A${i} costs ${100 + i} in the shop, in euros.`).join(' ');
  const note = await office.createNote(base, 'Prices');
  const splicesOf = (pattern: RegExp, insert: string) =>
    Array.from(base.matchAll(pattern), ({ 0: old, index }) => ({ from: index, to: index + old.length, insert }));
  office.arrange('AC');
  await office.time.pass(15_000);
  await office.time.finish(ana!.call('notes.edit', { note, splices: splicesOf(/euros/g, 'pounds') }));
  await office.time.finish(bo!.call('notes.edit', { note, splices: splicesOf(/(?<=costs )1/g, '6') }));
  await office.time.pass(10_000);
  const { text } = (await office.gather())[0]!;
  const blendedIn = (part: string) => part.match(/costs 6\d\d in the shop, in pounds/g)?.length;
  const flagged = office.warningsIn(note, ana).map(({ place }) => text.slice(...place));
  expect([blendedIn(text), blendedIn(flagged.join(''))]).toEqual([100, 100]);
});
