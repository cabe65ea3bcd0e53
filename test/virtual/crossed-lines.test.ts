/**
 * Two people add or delete whole lines without seeing each other's edit. There is one right answer, whichever line break
 * each edit takes and wherever the two cross: every line that nobody deleted is there once, on a line of its own.
 */
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Splice } from '../../src/notes/text/splices.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
beforeEach(async () => {
  office = await Office.open({ laptops: 3 });
});
afterEach(() => office.close());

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

interface Crossing {
  readonly ofBo: LineEdit;
  readonly ofAna: LineEdit;
}

const crossings = lineEdits('- oil').flatMap((ofBo) => lineEdits('- salt').map((ofAna): Crossing => ({ ofBo, ofAna })));

it.each(situations)(
  'crossed line edits leave every line whole if one laptop %s',
  async (situation) => {
    const wrong: string[] = [];
    // A member notices a full disk after one edit, so each note needs an outage of its own.
    const rounds = situation === 'has a full disk' ? crossings.map((crossing) => [crossing]) : [crossings];
    for (const round of rounds)
      for (const [position, list] of (await listsAfter(situation, round)).entries()) {
        const { ofBo, ofAna } = round[position]!;
        const deleted = [...ofBo.deleted, ...ofAna.deleted];
        const expected = [...lines.filter((line) => !deleted.includes(line)), ...ofBo.added, ...ofAna.added];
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

/** Plays each crossing in a note of its own, all during one outage. */
async function listsAfter(situation: string, round: readonly Crossing[]): Promise<string[]> {
  const { time } = office;
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  const notes = [];
  for (const crossing of round) {
    const note = await office.createNote(base);
    notes.push({ ...crossing, note, window: await time.finish(bo.open(note)) });
  }
  if (situation === 'is offline') office.arrange('AC');
  if (situation === 'has a full disk') bo.disk.spaceBytes = 0;
  for (const { window } of notes) {
    if (situation === 'is reopening the note') window.session.disconnected();
    // The member accepts one edit before it notices a full disk.
    window.replace({ from: base.length, to: base.length, insert: '.' });
  }
  await time.pass(situation === 'is offline' ? 15_000 : 2_000);

  for (const { note, window, ofBo, ofAna } of notes) {
    window.replace(ofBo.splice);
    await time.finish(ana.call('notes.edit', { note, splices: [ofAna.splice] }));
    await time.pass(200);
  }

  office.arrange('ABC');
  bo.disk.spaceBytes = Infinity;
  if (situation === 'is reopening the note') for (const { window } of notes) await time.finish(window.session.open());
  await time.pass(10_000);
  const lists: string[] = [];
  for (const { note, window } of notes) {
    const { text } = await time.finish(ana.call('notes.open', { note }));
    expect(window.text).toBe(text);
    lists.push(text.replace('\n\nEnd.', ''));
  }
  return lists;
}
