import { describe, expect, it, onTestFinished } from 'vitest';
import type { Method, Params, Results } from '../../src/api/contract.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

/** Long enough for a new election, and for neighbours to exchange their drafts. */
const whileMs = 8_000;

async function reviewOf(text: string, { laptops = 3 } = {}) {
  const office = await Office.open({ laptops });
  onTestFinished(() => office.close());
  const [ana, bo, chen] = office.laptops as [Laptop, Laptop, Laptop];
  const note = await office.createNote(text);
  const call = <M extends Method>(laptop: Laptop, method: M, params: Params<M>): Promise<Results[M]> =>
    office.time.finish(laptop.call(method, params));
  const read = async (laptop: Laptop): Promise<string> =>
    (await call(laptop, 'notes.read', { note, local: true })).text;
  return {
    ...{ office, ana, bo, chen, note, call, read },
    stay: async (...rooms: string[]): Promise<void> => {
      office.arrange(...rooms);
      await office.time.pass(whileMs);
    },
    replace: async (laptop: Laptop, words: string, insert: string): Promise<void> => {
      const from = (await read(laptop)).lastIndexOf(words);
      await call(laptop, 'notes.edit', { note, splices: [{ from, to: from + words.length, insert }] });
    },
  };
}

it.each([
  { when: 'together', writing: ['ABCDE'], between: ['ABCDE'], cutting: ['ABCDE'] },
  { when: 'after she was apart', writing: ['BCDE'], between: ['ABCDE'], cutting: ['ABCDE'] },
  { when: 'while he is apart', writing: ['ABCDE'], between: ['ABCDE'], cutting: ['ACDE'] },
  { when: 'in one draft', writing: ['AB', 'CDE'], between: ['AB', 'CDE'], cutting: ['AB', 'CDE'] },
  { when: 'after they have shared a draft', writing: ['CDE'], between: ['AB', 'CDE'], cutting: ['CDE'] },
])("the history keeps Ana's words that Bo deletes $when", async ({ writing, between, cutting }) => {
  const { office, ana, bo, chen, note, call, stay, replace } = await reviewOf('Report\n\nThe year was good. ', {
    laptops: 5,
  });
  await stay(...writing);
  await replace(ana, '', 'We sold 950 copies. Paper is dear. The board meets in March.');
  await stay(...between);
  await stay(...cutting);
  await replace(bo, 'Paper is dear. ', '');
  await replace(bo, '950', '905');
  await replace(chen, 'Report', 'Annual report');
  await stay(...cutting);
  await office.gather();
  const { versions } = await call(chen, 'history.list', { note });
  const texts: string[] = [];
  for (const { index } of versions) texts.push((await call(chen, 'history.read', { note, index })).text);
  expect(texts[0]).toContain('905 copies. The');
  expect(texts.join()).toContain('950 copies. Paper is dear.');
});

it.each([
  ['a line', 'The party is on Friday at the library.\n'],
  ['a property', '---\nday: Friday\n---\nParty\n'],
  ['a row', '| what | when |\n| --- | --- |\n| Party | Friday |\n| Trip | Monday |\n'],
  [
    'a wrapped paragraph',
    'The party, to which we have invited all of our readers,\nis on Friday at the library, and\nends at ten.\n',
  ],
])('a conflict in %s is listed for both authors, even after a restart', async (_kind, text) => {
  const { office, ana, bo, chen, call, stay, replace } = await reviewOf(text.replace('Party', 'Feast'));
  await stay('AC');
  await replace(bo, 'Friday', 'Saturday');
  await replace(chen, 'Friday', 'Thursday');
  await stay('AC');
  await office.gather();
  chen.crash();
  await office.time.finish(chen.start());
  await office.gather();
  const sides = [
    { name: 'Chen', text: expect.stringContaining('Thursday') },
    { name: 'Bo', text: expect.stringContaining('Saturday') },
  ];
  for (const laptop of [bo, chen])
    expect((await call(laptop, 'doubts.versions', { mine: true })).versions).toMatchObject([{ sides }]);
  expect((await call(ana, 'doubts.versions', { mine: true })).total).toBe(0);
});

describe('a suggestion', () => {
  it('is refused where comments are not allowed, and cannot be accepted once its passage has changed', async () => {
    const text = '- [ ] nine\n\n```\ncode\n```\n#work';
    const { ana, note, call, read, replace } = await reviewOf(text);
    const add = (from: number, to: number) => call(ana, 'suggestions.add', { note, from, to, insert: 'ten' });
    for (const [from, to, code] of [
      [0, 10, 'refused'],
      [16, 20, 'refused'],
      [7, 7, 'invalid-request'],
      [9, 7, 'invalid-request'],
      [7, 99, 'invalid-request'],
    ] as const)
      await expect(add(from, to)).rejects.toMatchObject({ code });
    const { suggestion } = await add(6, 10);
    await replace(ana, '{==', '{==ca');
    await expect(call(ana, 'suggestions.accept', { note, suggestion })).rejects.toMatchObject({ code: 'text-changed' });
    await call(ana, 'suggestions.reject', { note, suggestion });
    await expect(call(ana, 'suggestions.accept', { note, suggestion })).rejects.toMatchObject({
      code: 'unknown-suggestion',
    });
    expect(await read(ana)).toBe(text.replace('nine', 'canine'));
  });
});

describe('a script', () => {
  it.each([
    ['It is 25 mg', '5', '0', 'It is 20 mg'],
    ['- one three', 'one', 'one\n- two', '- one\n- two three'],
  ])('can suggest changing only a part of %j', async (text, words, insert, wanted) => {
    const { ana, note, call, read } = await reviewOf(text, { laptops: 1 });
    const from = text.indexOf(words);
    const { suggestion } = await call(ana, 'suggestions.add', { note, from, to: from + words.length, insert });
    await call(ana, 'suggestions.accept', { note, suggestion });
    expect(await read(ana)).toBe(wanted);
  });

  it.each([
    ['accept', 'First we count them. Then we eat.'],
    ['reject', 'First. Then we eat we count them.'],
  ] as const)('can only %s both halves of a move', async (decision, wanted) => {
    const text = 'First. Then we eat we count them.';
    const { ana, note, call, read } = await reviewOf(text, { laptops: 1 });
    await call(ana, 'suggestions.add', { note, from: text.indexOf('eat'), to: text.length - 1, insert: 'eat' });
    const { suggestion } = await call(ana, 'suggestions.add', { note, from: 0, to: 5, insert: 'First we count them' });
    await call(ana, `suggestions.${decision}`, { note, suggestion });
    expect(await read(ana)).toBe(wanted);
  });
});
