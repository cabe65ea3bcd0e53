import { describe, expect, it, onTestFinished } from 'vitest';
import type { Method, Params, Results } from '../../src/api/contract.ts';
import { criticMarksOf } from '../../src/notes/markdown/note-comments.ts';
import { ParsedNote } from '../../src/notes/markdown/parsed-note.ts';
import { BareText } from '../../src/notes/text/bare-text.ts';
import { marksOfPlace, threadsOf } from '../../src/notes/text/comment-threads.ts';
import { isVersionHeading } from '../../src/notes/text/second-version.ts';
import { Random } from '../notes/support/random.ts';
import { fixedSeed } from '../seeded-random.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

/** Long enough for a new election, and for neighbours to exchange their drafts. */
const whileMs = 8_000;

async function reviewOf(text: string, { laptops = 3, seed = 1 } = {}) {
  const office = await Office.open({ laptops, seed });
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
])('the history keeps the words of Ana that Bo deletes $when', async ({ writing, between, cutting }) => {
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
])('two versions of %s are listed for both authors, also after a restart', async (_kind, text) => {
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
  it('is refused where no comment can stand, and cannot be accepted after its passage has changed', async () => {
    const text = '- [ ] nine\n\n```\ncode\n```\n#work';
    const { ana, note, call, read, replace } = await reviewOf(text);
    const add = (from: number, to: number) => call(ana, 'suggestions.add', { note, from, to, insert: 'ten' });
    for (const [from, to, code] of [
      [0, 10, 'refused'],
      [16, 20, 'refused'],
      [27, 29, 'refused'],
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

  /** Each word is unique, and can be found also if it is glued to another. */
  const anyWord = /w\d+z/g;
  const layout =
    '# _ _ _\n\n_ _ **_ _ _** _ _. _ _ _ _.\n\n- [ ] _ _ _ _\n- _ _ _ _\n\n| a | b |\n| --- | --- |\n| _ _ _ | _ _ |\n\n周五_出发，_带上_帐篷。';

  const reviewSeeds = Array.from({ length: Number(process.env['RAFTPAD_RUNS'] ?? 8) }, (_, i) => fixedSeed(1) + i);

  it.each(reviewSeeds)(
    'applies once, and only if someone accepts it, and loses no reply, among three people in changing rooms (seed %i)',
    async (seed) => {
      const random = new Random(seed);
      let count = 0;
      const newWord = (): string => `w${count++}z`;
      const start = layout.replaceAll('_', newWord);
      const { office, note, call, read } = await reviewOf(start, { seed });
      const written = new Set(start.match(anyWord));
      const removed = new Set<string>();
      const replies: string[] = [];

      /** Reads and edits at one moment, and does not wait for the disk, so that several people can act at once. */
      async function act(laptop: Laptop): Promise<void> {
        const { text } = await laptop.call('notes.read', { note, local: true });
        const { suggestions } = await laptop.call('suggestions.list', { note });
        const bare = withWholeMarks(text);
        const action =
          suggestions.length === 0
            ? 'suggest'
            : random.pick(['suggest', 'suggest', 'accept', 'accept', 'reject', 'reply', 'type']);
        if (action === 'suggest' || action === 'type') {
          const words = [...bare.text.matchAll(random.chance(0.3) ? /w\d+z w\d+z/g : anyWord)];
          const { 0: old, index } = random.pick(random.chance(0.4) ? words.slice(0, 4) : words);
          const [from, to, word] = [bare.sourceOf(index), bare.sourceOf(index + old.length - 1) + 1, newWord()];
          if (action === 'type') written.add(word);
          const insert = random.pick([word, `${old} ${word}`, `${word} ${old}`, old.replace(/\S+ ?/, '')]);
          await (action === 'type'
            ? laptop.call('notes.edit', { note, splices: [{ from: to, to, insert: ` ${word}` }] })
            : laptop.call('suggestions.add', { note, from, to, insert }));
          return;
        }
        const { suggestion, before, after, isOutdated } = random.pick(suggestions.slice(0, 2));
        if (action === 'reply') {
          replies.push(newWord());
          await laptop.call('suggestions.reply', { note, suggestion, text: replies.at(-1)! });
        } else if (action === 'reject' || isOutdated) await laptop.call('suggestions.reject', { note, suggestion });
        else {
          for (const word of after.match(anyWord) ?? []) written.add(word);
          for (const word of before.match(anyWord) ?? []) if (!after.includes(word)) removed.add(word);
          await laptop.call('suggestions.accept', { note, suggestion });
        }
      }

      for (let turn = 0; turn < 25; turn += 1) {
        if (random.chance(0.25)) office.arrange(random.pick(['ABC', 'ABC', 'ABC', 'AB', 'AC', 'BC', '']));
        await office.time.finish(Promise.all(office.laptops.filter(() => random.chance(0.6)).map(act)));
        await office.time.pass(random.pick([1, 5, 300, 300, 5_000]));
      }
      await office.gather();
      const result = await read(office.laptops[0]!);
      const { threads: closed } = await call(office.laptops[0]!, 'threads.closed', { note });
      const threads = [...threadsOf(criticMarksOf(ParsedNote.of(result))).threads, ...closed];
      const readable = threads.flatMap(({ comments }) => comments.map((comment) => comment.text));
      expect(
        replies.filter((reply) => !readable.includes(reply)),
        result,
      ).toEqual([]);
      const { text } = withWholeMarks(result);
      expect(
        text.match(anyWord)!.filter((word) => !written.has(word)),
        result,
      ).toEqual([]);
      expect(
        [...written].filter((word) => !removed.has(word) && !text.includes(word)),
        result,
      ).toEqual([]);
      for (const line of text.split('\n').filter((each) => !isVersionHeading(each)))
        expect(line.match(anyWord)?.filter((word, i, all) => all.indexOf(word) < i) ?? [], result).toEqual([]);
      const { suggestions } = await call(office.laptops[0]!, 'suggestions.list', { note });
      for (const { place, before, after } of suggestions.filter(({ isOutdated }) => !isOutdated)) {
        const line = text.split('\n')[result.slice(0, place[0]).split('\n').length - 1]!;
        expect(
          after.match(anyWord)?.filter((word) => !before.includes(word) && line.includes(word)) ?? [],
          result,
        ).toEqual([]);
      }
    },
  );
});

/** Expects that no part of a mark is visible, and that each mark belongs to a thread. */
function withWholeMarks(text: string): BareText {
  const marks = criticMarksOf(ParsedNote.of(text));
  const bare = new BareText(text, marks);
  expect(bare.text, text).not.toMatch(/[{}=<"→]/);
  expect(
    threadsOf(marks).threads.flatMap(({ places }) => places.flatMap(marksOfPlace)),
    text,
  ).toHaveLength(marks.length);
  return bare;
}
