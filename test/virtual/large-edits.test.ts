/** An edit that is too large for one command still takes effect as a whole, or not at all. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
let ana: Laptop;
let bo: Laptop;
let chen: Laptop;
beforeEach(async () => {
  office = await Office.open({ laptops: 5 });
  [ana, bo, chen] = office.laptops as [Laptop, Laptop, Laptop];
});
afterEach(() => office.close());

/** Returns lines of 200 characters. */
const readings = (from: number, to: number): string =>
  Array.from({ length: to - from }, (_, i) => `${`Reading ${from + i} `.padEnd(199, 'abc ')}\n`).join('');

/** Returns the lengths of all the texts that a laptop shows for a note from now on. */
async function watchLengths(laptop: Laptop, note: string): Promise<number[]> {
  await office.time.finish(laptop.open(note));
  const { documents } = laptop.member.lifecycle.requireCluster().parts;
  const lengths = [documents.use(note).text.length];
  laptop.member.events.documentChanged.listen(() => {
    const { length } = documents.use(note).text;
    if (length !== lengths.at(-1)) lengths.push(length);
  });
  return lengths;
}

it('a long version is restored although its new lines would not fit beside the lines that it removes', async () => {
  const { time } = office;
  const earlier = readings(0, 4_000);
  const later = readings(1_500, 5_500);
  const note = await office.createNote(earlier);
  await time.finish(ana.call('notes.edit', { note, splices: [{ from: 0, to: 300_000, insert: '' }], committed: true }));
  await time.finish(ana.call('notes.append', { note, text: readings(4_000, 5_500), committed: true }));
  const versions = async () => (await time.finish(ana.call('history.list', { note }))).versions;
  const textOf = async (index: number) => (await time.finish(ana.call('history.read', { note, index }))).text;
  const before = await versions();

  await time.finish(ana.call('history.restore', { note, index: before.at(-1)!.index }));

  expect((await office.gather())[0]!.text === earlier).toBe(true);
  const after = await versions();
  expect([after.length, (await textOf(after[1]!.index)) === later]).toEqual([before.length + 1, true]);
});

it.each(['a leader', 'only neighbours'])('a colleague never sees part of a long paste with %s', async (company) => {
  const note = await office.createNote('Log\n');
  if (company === 'only neighbours') {
    office.arrange('AB', 'CDE');
    await office.time.pass(15_000);
  }
  for (const [writer, reader] of [
    [ana, bo],
    [bo, ana],
  ] as const) {
    const lengths = await watchLengths(reader, note);
    (await office.time.finish(writer.open(note))).replace({ from: 4, to: 4, insert: readings(0, 500) });
    await office.time.pass(5_000);
    expect(lengths).toEqual([lengths[0], lengths[0]! + 100_000]);
  }
});

it('a long paste that no longer fits leaves the note unchanged, and becomes recovered text', async () => {
  const { time } = office;
  const note = await office.createNote(readings(0, 4_200));
  const pastes = [readings(5_000, 5_500), readings(6_000, 6_500)];
  const results = await time.finish(
    Promise.allSettled(
      [ana, bo].map((laptop, i) => laptop.call('notes.append', { note, text: pastes[i]!, committed: true })),
    ),
  );
  const loser = results.findIndex(({ status }) => status === 'rejected');
  expect(results[loser]).toMatchObject({ reason: { code: 'too-large' } });
  await time.pass(1_000);

  const { text } = await time.finish(chen.call('notes.read', { note }));
  expect(text === readings(0, 4_200) + pastes[1 - loser]!).toBe(true);
  const laptop = office.laptops[loser]!;
  const [found] = (await time.finish(laptop.call('found.list', {}))).texts;
  expect((await time.finish(laptop.call('found.read', { id: found!.id }))).text.includes(pastes[loser]!)).toBe(true);
});

it('a long paste arrives while a colleague keeps typing, and neither gets a warning', async () => {
  const { time } = office;
  const note = await office.createNote('Log\n\nNotes:');
  const [ofAna, ofBo] = await time.finish(Promise.all([ana.open(note), bo.open(note)]));
  ofBo.replace({ from: 11, to: 11, insert: ' ' });
  ofAna.replace({ from: 4, to: 4, insert: readings(0, 500) });
  const typed = 'the fridge is cold';
  for (const key of typed) {
    ofBo.type(key);
    await time.pass(5);
  }
  expect((await office.gather())[0]!.text === `Log\n${readings(0, 500)}\nNotes: ${typed}`).toBe(true);
  expect(office.warningsIn(note)).toEqual([]);
});

async function versionLengths(note: string): Promise<number[]> {
  await office.gather();
  const { versions } = await office.time.finish(chen.call('history.list', { note }));
  const texts = versions.toReversed().map(({ index }) => chen.call('history.read', { note, index }));
  return (await office.time.finish(Promise.all(texts))).map(({ text }) => text.length);
}

it.each(['its author', 'a colleague'])('a text stays a version when %s pastes a long one over it', async (who) => {
  const minutes = readings(0, 8);
  const pasted = readings(100, 2_100);
  const note = await office.createNote(minutes);
  const window = await office.time.finish((who === 'its author' ? ana : bo).open(note));
  window.replace({ from: 0, to: minutes.length, insert: pasted });
  expect(await versionLengths(note)).toEqual([minutes.length, pasted.length]);
});
