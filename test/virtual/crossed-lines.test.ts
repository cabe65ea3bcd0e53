/**
 * Two people add or delete whole lines without seeing each other's edit. There is one right answer, whichever line break
 * each edit takes and wherever the two cross: every line that nobody deleted is there once, on a line of its own.
 */
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Splice } from '../../src/notes/text/splices.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
beforeAll(async () => {
  office = await Office.open({ laptops: 3 });
});
afterAll(() => office.close());

const lines = ['- tent', '- long rope', '- maps', '- stove'];
const base = `${lines.join('\n')}\n\nEnd`;

interface LineEdit {
  readonly splice: Splice;
  readonly deleted: readonly string[];
  readonly added: readonly string[];
}

function lineEdits(newLine: string): LineEdit[] {
  const startOf = (line: string): number => base.indexOf(line);
  const deletions = [lines.slice(1, 2), lines.slice(2, 3), lines.slice(1, 3)].flatMap((deleted) =>
    [-1, 0].map((shift) => {
      const from = startOf(deleted[0]!) + shift;
      return { splice: { from, to: from + deleted.join('\n').length + 1, insert: '' }, deleted, added: [] };
    }),
  );
  const insertions = lines.slice(1).flatMap((below) => {
    const at = startOf(below);
    return [
      { from: at - 1, to: at - 1, insert: `\n${newLine}` },
      { from: at, to: at, insert: `${newLine}\n` },
    ].map((splice) => ({ splice, deleted: [], added: [newLine] }));
  });
  return [...deletions, ...insertions];
}

function areAdjacentDeletions(a: LineEdit, b: LineEdit): boolean {
  return a.deleted.length === 1 && b.deleted.length === 1 && a.deleted[0] !== b.deleted[0];
}

const heldSituations = ['has a full disk', 'is reopening the note'];
const situations = ['is online', 'is offline', ...heldSituations];

it.each(situations)(
  'crossed line edits leave every line whole if one laptop %s',
  async (situation) => {
    const wrong: string[] = [];
    for (const ofBo of lineEdits('- oil'))
      for (const ofAna of lineEdits('- salt')) {
        const deleted = [...ofBo.deleted, ...ofAna.deleted];
        const expected = [...lines.filter((line) => !deleted.includes(line)), ...ofBo.added, ...ofAna.added];
        const list = await listAfter(situation, ofBo.splice, ofAna.splice);
        // `known-issues.test.ts` covers the blank line that can remain here.
        const mayLeaveBlank = heldSituations.includes(situation) && areAdjacentDeletions(ofBo, ofAna);
        const actual = list.split('\n').filter((line) => line !== '' || !mayLeaveBlank);
        if (actual.sort().join() !== expected.sort().join())
          wrong.push(JSON.stringify({ ofBo: ofBo.splice, ofAna: ofAna.splice, list }));
      }
    expect(wrong).toEqual([]);
  },
  300_000,
);

async function listAfter(situation: string, ofBo: Splice, ofAna: Splice): Promise<string> {
  const { time } = office;
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  const note = await office.createNote(base);
  const window = await time.finish(bo.open(note));
  if (situation === 'is offline') office.arrange('AC');
  if (situation === 'has a full disk') bo.disk.spaceBytes = 0;
  if (situation === 'is reopening the note') window.session.disconnected();
  // The member accepts one edit before it notices a full disk.
  window.replace({ from: base.length, to: base.length, insert: '.' });
  await time.pass(situation === 'is offline' ? 15_000 : 2_000);

  window.replace(ofBo);
  await time.finish(ana.call('notes.edit', { note, splices: [ofAna] }));
  await time.pass(200);

  office.arrange('ABC');
  bo.disk.spaceBytes = Infinity;
  if (situation === 'is reopening the note') await time.finish(window.session.open());
  await time.pass(10_000);
  const { text } = await time.finish(ana.call('notes.open', { note }));
  expect(window.text).toBe(text);
  return text.replace('\n\nEnd.', '');
}
