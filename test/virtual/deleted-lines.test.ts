import { describe, expect, it, onTestFinished } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

const base = '- tents\n- ropes\n- maps';
const deletion = { from: 7, to: 15, insert: '' };

describe.each([
  ['the log', 'ABCD'],
  ['a sequencer', 'AB'],
])('when %s orders the edits', (_, room) => {
  it.each([
    ['at the end of', { from: 15, to: 15, insert: ' and pegs' }, '- ropes and pegs'],
    ['over a word of', { from: 10, to: 15, insert: 'pegs' }, '- pegs'],
  ])('typing %s a line keeps it from being deleted at the same moment', async (_, typing, line) => {
    const office = await Office.open({ laptops: 4 });
    onTestFinished(() => office.close());
    const { time } = office;
    const [ana, bo] = office.laptops as [Laptop, Laptop];
    // Swapping the roles makes each edit arrive first once.
    for (const [typist, deleter] of [
      [ana, bo],
      [bo, ana],
    ] as const) {
      const note = await office.createNote(base);
      const { consensus, self } = ana.member.lifecycle.requireCluster().parts;
      if (consensus.status().leader !== self) await time.finish(ana.call('handOver', { to: self }));
      office.arrange(room);
      await time.pass(15_000);
      await time.finish(ana.call('notes.append', { note, text: '- food' }));
      await time.pass(500);
      await time.finish(
        Promise.all([
          typist.call('notes.edit', { note, splices: [typing] }),
          deleter.call('notes.edit', { note, splices: [deletion] }),
        ]),
      );
      await time.pass(5_000);
      const notes = await office.gather();
      expect(notes.find((each) => each.note === note)?.text).toBe(`- tents\n${line}\n- maps\n- food\n`);
    }
  });
});
