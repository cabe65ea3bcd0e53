/** A colleague changes a word or line while letters typed in it have not left the editor, as on a full disk. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Splice } from '../../src/notes/text/splices.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
beforeAll(async () => {
  office = await Office.open({ laptops: 3 });
});
afterAll(() => office.close());

const cut = (from: number, to: number): Splice => ({ from, to, insert: '' });
const paste = (at: number, insert: string): Splice => ({ from: at, to: at, insert });

// Brackets surround the held letters, and `|` is the cursor.
describe.each(['open', 'reopening'])('letters held in an editor that is %s', (phase) => {
  it.each<[string, string, Splice[], string]>([
    ['keep a deleted word', 'long rope[s]', [cut(4, 9)], 'long ropes|'],
    ['keep both ends of a deleted word', 'a long r[o]pe here', [cut(2, 11)], 'a ro|pe here'],
    ['keep a deleted line', '- tent\n- rope[ bag]\n# Maps', [cut(6, 13)], '- tent\n- rope bag|\n# Maps'],
    ['keep a deleted first line', '- rope[s]\n# Maps', [cut(0, 7)], '- ropes|\n# Maps'],
    ['follow a moved word', 'very very long rope[s]', [paste(0, 'rope '), cut(14, 19)], 'ropes| very very long'],
    ['follow a moved line', 'tent\nmaps\nrope[s]', [paste(0, 'rope\n'), cut(9, 14)], 'ropes|\ntent\nmaps'],
    ['do not keep the previous word', 'long rope[ bag]', [cut(4, 9)], 'long bag|'],
    ['do not keep the previous line', 'tent\nrope[\nbag]', [cut(4, 9)], 'tent\nbag|'],
    ['do not undo a correction', 'long ropee[s]', [cut(9, 10)], 'long ropes|'],
    ['do not keep a comment', 'a {==rope==}{>>Why not?<<}[s]', [cut(2, 5), cut(9, 26)], 'a ropes|'],
  ])('%s', async (_name, typed, splices, expected) => {
    const { time } = office;
    const [ana, bo] = office.laptops as [Laptop, Laptop];
    const [head, held, tail] = typed.split(/[[\]]/) as [string, string, string];
    const note = await office.createNote(head + tail);
    await time.pass(1_000);
    const window = await time.finish(bo.open(note));
    if (phase === 'reopening') window.session.disconnected();
    const selection = { anchor: head.length + held.length };
    window.update([window.state.update({ changes: paste(head.length, held), selection })]);

    await time.finish(ana.call('notes.edit', { note, splices }));
    await time.pass(1_000);
    if (phase === 'reopening') await time.finish(window.session.open());
    window.type('|');
    await time.pass(1_000);

    const { text } = await time.finish(ana.call('notes.open', { note }));
    expect([window.text, text]).toEqual([expected, expected]);
  });
});
