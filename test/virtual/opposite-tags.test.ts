import { afterEach, expect, it } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
afterEach(() => office.close());

/** Each note's initial and expected text. `?` stands for whichever tag survives. */
const notes: [base: string, merged: string][] = [
  ['Line\n\n#trip #旅行\n', 'Line\n\n#?\n'],
  ['Our #trip is a #旅行 too\n', 'Our #? is a #? too\n'],
  ['- one #trip\n- two #旅行\n', '- one #?\n- two #?\n'],
  ['---\ntags: [trip, 旅行]\n---\n', '---\ntags: [?]\n---\n'],
  ['---\ntags:\n  - trip\n  - 旅行\n---\n', '---\ntags:\n  - ?\n---\n'],
  ['#trip/x #旅行/x #旅行/y\n', '#?/x #?/y\n'],
];

it.each([
  ['one is offline', ['AC'], false],
  ['one is offline and restarts', ['AC'], true],
  ['both are offline', [], false],
  ['both act at the same moment', ['ABC'], false],
])('two people who merge two tags into each other keep one of them, if %s', async (_name, rooms, restarts) => {
  office = await Office.open({ laptops: 3 });
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  const expected = new Map<string, string[]>();
  for (const [base, merged] of notes)
    expected.set(await office.createNote(base), [merged.replaceAll('?', 'trip'), merged.replaceAll('?', '旅行')]);
  office.arrange(...rooms);
  await office.time.pass(12_000);
  await office.time.finish(
    Promise.all([
      ana.call('tags.rename', { tag: 'trip', to: '旅行' }),
      bo.call('tags.rename', { tag: '旅行', to: 'trip' }),
    ]),
  );
  if (restarts) {
    bo.crash();
    await office.time.finish(bo.start());
  }
  for (const { note, text } of await office.gather()) {
    expect.soft(expected.get(note)).toContain(text);
    // In a list, the committed merge looks like a removal of the other tag, so it may get a warning.
    const warnings = office.warningsIn(note).map(({ sides }) => sides.map(({ by }) => by?.name).sort());
    const isList = !/Our|one/.test(text);
    expect.soft(isList ? [[], [['Ana', 'Bo']]] : [[]]).toContainEqual(warnings);
  }
});
