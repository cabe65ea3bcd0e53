/** Two edits to the same text cross on a healthy network. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { threadSplices } from '../../src/text/comment-threads.ts';
import type { Splice } from '../../src/notes/text/splices.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
let note: string;
let ana: Laptop;
let bo: Laptop;

beforeEach(async () => {
  office = await Office.open({ laptops: 4 });
  [ana, bo] = office.laptops as [Laptop, Laptop];
  note = await office.createNote('- tents\n- long rope\n- maps');
  const { consensus, self } = ana.member.lifecycle.requireCluster().parts;
  if (consensus.status().leader !== self) await office.time.finish(ana.call('handOver', { to: self }));
});
afterEach(() => office.close());

const edit = (laptop: Laptop, splice: Splice) => laptop.call('notes.edit', { note, splices: [splice] });

async function atOnce(...calls: Promise<unknown>[]): Promise<void> {
  await office.time.finish(Promise.all(calls));
  await office.time.pass(500);
}

async function finalText(): Promise<string> {
  return (await office.gather())[0]!.text;
}

// Swapping the roles makes each edit arrive first once.
describe.each([
  ['the log', 'Ana', 'ABCD'],
  ['the log', 'Bo', 'ABCD'],
  ['a sequencer', 'Ana', 'AB'],
  ['a sequencer', 'Bo', 'AB'],
])('when %s orders the edits, and %s types', (_, name, room) => {
  async function cross(typing: Splice, deletion: Splice): Promise<string> {
    const [typist, deleter] = name === 'Ana' ? [ana, bo] : [bo, ana];
    office.arrange(room);
    await office.time.pass(15_000);
    await atOnce(ana.call('notes.append', { note, text: '- food' }));
    await atOnce(edit(typist, typing), edit(deleter, deletion));
    return await finalText();
  }

  it('a line survives its deletion', async () => {
    const text = await cross({ from: 19, to: 19, insert: ' and pegs' }, { from: 7, to: 19, insert: '' });
    expect(text).toBe('- tents\n- long rope and pegs\n- maps\n- food\n');
  });

  it('a word does not run into the text after a deleted passage', async () => {
    const text = await cross({ from: 14, to: 14, insert: ' red' }, { from: 10, to: 22, insert: '' });
    expect(text).toMatch(/\bred\b/);
    expect(text).toMatch(/\bmaps\b/);
  });

  it('a letter stays with its deleted word', async () => {
    const text = await cross({ from: 19, to: 19, insert: 's' }, { from: 14, to: 19, insert: '' });
    expect(text).toContain('- long ropes\n');
    expect(text).not.toContain('longs');
  });
});

it("a new line does not split a word that a colleague is adding to its author's text", async () => {
  await atOnce(ana.call('notes.append', { note, text: '- food' }));
  await atOnce(edit(bo, { from: 33, to: 33, insert: ' bo' }));
  await atOnce(ana.call('notes.append', { note, text: '- pegs' }), edit(bo, { from: 36, to: 36, insert: 'x' }));
  expect(await finalText()).toBe('- tents\n- long rope\n- maps\n- food box\n- pegs\n');
});

it('a thread that two people reopen at once appears once, without a stray mark', async () => {
  const marks = threadSplices(2, 'tents', 'aaaaaa', '{>>How many?<<}');
  const reopen = (laptop: Laptop) => laptop.call('notes.edit', { note, splices: marks });
  for (const laptop of [ana, bo]) await office.time.finish(laptop.open(note));
  await atOnce(reopen(ana));
  const commented = await finalText();
  await atOnce(edit(ana, { from: 10, to: 28, insert: '' }), edit(ana, { from: 2, to: 5, insert: '' }));
  await atOnce(reopen(ana), reopen(bo));
  expect(await finalText()).toBe(commented);
});
