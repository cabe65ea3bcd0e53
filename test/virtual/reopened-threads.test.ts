/** People on several laptops reopen one thread without seeing each other do it. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { threadSplices } from '../../src/text/comment-threads.ts';
import { writeComment } from '../../src/notes/text/critic-marks.ts';
import type { Splice } from '../../src/notes/text/splices.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

const comment = (text: string, thread = 'aaaaaa'): string =>
  writeComment({ name: 'Ana', time: '2026-03-14T09:30:00Z', thread }, text);
const question = comment('Which?');
const reply = comment('The red one');
const other = comment('Too many', 'bbbbbb');
const list = '- tents\n- long rope\n- maps';
const around = (passage: string, comments = question, base = list): Splice[] =>
  threadSplices(base.indexOf(passage), passage, 'aaaaaa', comments);
const twice = (splices: Splice[]): Splice[][] => [splices, splices];
const commentedList = `- {==tents, rope\nand maps and pegs==}${other}`;

const scenes = [
  { name: 'on a word', edits: twice(around('rope')), expected: `- tents\n- long {==rope==}${question}\n- maps` },
  {
    name: 'by three people',
    edits: [around('rope'), around('rope'), around('rope')],
    expected: `- tents\n- long {==rope==}${question}\n- maps`,
  },
  {
    name: 'across lines',
    edits: twice(around('rope\n- maps')),
    expected: `- tents\n- long {>>#aaaaaa<<}{==rope\n- maps==}${question}`,
  },
  {
    name: "across lines in another thread's passage",
    base: commentedList,
    edits: twice(around('rope\nand maps', question, commentedList)),
    expected: `- {==tents, {>>#aaaaaa<<}{==rope\nand maps==}${question} and pegs==}${other}`,
  },
  {
    name: 'without its passage',
    edits: twice([{ from: 7, to: 7, insert: question }]),
    expected: `- tents${question}\n- long rope\n- maps`,
  },
  {
    name: 'once with a reply',
    edits: [around('rope'), around('rope', question + reply)],
    expected: `- tents\n- long {==rope==}${question}${reply}\n- maps`,
  },
];

/** `rooms` holds for a while before the edits, and `stalled` only while they are on their way. */
const networks: { network: string; rooms: string[]; stalled?: string[] }[] = [
  { network: 'on a healthy network', rooms: ['ABCDEFG'] },
  { network: 'on a stalled network', rooms: ['ABCDEFG'], stalled: [] },
  { network: 'in a minority', rooms: ['ABC', 'DEFG'] },
  { network: 'on separate laptops', rooms: ['DEFG'] },
];

describe.each(networks)('$network, a thread appears once', ({ rooms, stalled }) => {
  it.each(scenes)('if it is reopened $name', async ({ base = list, edits, expected }) => {
    const office = await Office.open({ laptops: 7 });
    onTestFinished(() => office.close());
    const { time, laptops } = office;
    const note = await office.createNote(base);
    office.arrange(...rooms);
    await time.pass(15_000);
    if (stalled !== undefined) office.arrange(...stalled);
    const calls = edits.map((splices, at) => laptops[at]!.call('notes.edit', { note, splices }));
    await time.pass(3_000);
    const [shown] = await office.gather();
    await time.finish(Promise.all(calls));
    expect(shown!.text).toBe(expected);
  });
});

it('identical unsigned comments on two words of a line are both kept', async () => {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const note = await office.createNote(list);
  const calls = ['long', 'rope'].map((word, at) =>
    office.laptops[at]!.call('notes.edit', { note, splices: around(word, '{>>check<<}') }),
  );
  await office.time.finish(Promise.all(calls));
  expect((await office.gather())[0]!.text).toContain('- {==long==}{>>check<<} {==rope==}{>>check<<}');
});

it('a thread appears once if the leader recovers the group before either edit is committed', async () => {
  const office = await Office.open({ laptops: 5 });
  onTestFinished(() => office.close());
  const { time } = office;
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  const note = await office.createNote(list);
  const { consensus, self } = ana.member.lifecycle.requireCluster().parts;
  if (consensus.status().leader !== self) await time.finish(ana.call('handOver', { to: self }));
  await time.pass(1_000);
  office.arrange('AB', 'CDE');
  for (const laptop of [bo, ana]) {
    const window = await time.finish(laptop.open(note));
    window.update([window.state.update({ changes: around('rope') })]);
    window.session.send();
    await time.pass(100);
  }
  await time.until(() => ana.member.lifecycle.clusterStatus()!.lostMajority !== null, 10_000);
  await time.finish(ana.call('recover', { clusterName: 'Office', lost: [] }));
  await time.pass(5_000);
  const { text } = await time.finish(ana.call('notes.read', { note }));
  expect(text).toBe(`- tents\n- long {==rope==}${question}\n- maps`);
});
