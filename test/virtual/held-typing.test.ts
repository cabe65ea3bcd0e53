/** A colleague changes a word or line while an edit to it has not left the editor, as on a full disk. */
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

// Brackets surround the held letters, and `|` is the cursor after the last of them.
describe.each(['open', 'reopening'])('letters held in an editor that is %s', (phase) => {
  it.each<[string, string, Splice[], string]>([
    ['keep a deleted word', 'long rope[s]', [cut(4, 9)], 'long ropes|'],
    ['keep both ends of a deleted word', 'a long r[o]pe here', [cut(2, 11)], 'a ro|pe here'],
    ['keep a deleted line', '- tent\n- rope[ bag]\n# Maps', [cut(6, 13)], '- tent\n- rope bag|\n# Maps'],
    ['keep a deleted first line', '- rope[s]\n# Maps', [cut(0, 7)], '- ropes|\n# Maps'],
    ['follow a moved word', 'very very long rope[s]', [paste(0, 'rope '), cut(14, 19)], 'ropes| very very long'],
    ['follow a moved line', 'tent\nmaps\nrope[s]', [paste(0, 'rope\n'), cut(9, 14)], 'ropes|\ntent\nmaps'],
    [
      'keep two words of a deleted line',
      '- tent\n- long[er] rope[s] here',
      [cut(6, 23)],
      '- tent\n- longer ropes| here',
    ],
    ['keep two deleted words', 'a lo[o]ng thin rop[p]e', [cut(2, 16)], 'a loong ropp|e'],
    ['keep the first and last of three lines', 'tent[s]\nrope\nma[o]ps\nend', [cut(0, 15)], 'tents\nmao|ps\nend'],
    [
      'follow a moved line to two places',
      'tent\nmaps\nlong[er] rope[s]',
      [paste(0, 'long rope\n'), cut(9, 19)],
      'longer ropes|\ntent\nmaps',
    ],
    ['do not keep the previous word', 'long rope[ bag]', [cut(4, 9)], 'long bag|'],
    ['do not keep the previous line', 'tent\nrope[\nbag]', [cut(4, 9)], 'tent\nbag|'],
    ['stay apart from a joined line', 'long red rope[\nbag]\nmaps', [cut(9, 14)], 'long red \nbag| maps'],
    ['do not undo a correction', 'long ropee[s]', [cut(9, 10)], 'long ropes|'],
    ['do not keep a comment', 'a {==rope==}{>>Why not?<<}[s]', [cut(2, 5), cut(9, 26)], 'a ropes|'],
  ])('%s', async (_name, typed, splices, expected) => {
    const { time } = office;
    const [ana, bo] = office.laptops as [Laptop, Laptop];
    const withoutHeld = (text: string): string => text.replace(/\[[^]*?\]/g, '');
    const held = Array.from(typed.matchAll(/\[([^]*?)\]/g), ({ 1: insert, index }) =>
      paste(withoutHeld(typed.slice(0, index)).length, insert!),
    );
    const note = await office.createNote(withoutHeld(typed));
    await time.pass(1_000);
    const window = await time.finish(bo.open(note));
    if (phase === 'reopening') window.session.disconnected();
    const selection = { anchor: typed.slice(0, typed.lastIndexOf(']')).replace(/[[\]]/g, '').length };
    window.update([window.state.update({ changes: held, selection })]);

    await time.finish(ana.call('notes.edit', { note, splices }));
    await time.pass(1_000);
    if (phase === 'reopening') await time.finish(window.session.open());
    window.type('|');
    await time.pass(1_000);

    const { text } = await time.finish(ana.call('notes.open', { note }));
    expect([window.text, text]).toEqual([expected, expected]);
  });
});

describe.each(['has a full disk', 'is reopening the note'])('an edit that is held while its laptop %s', (fault) => {
  /** Bo makes the `held` edit, and then Ana makes hers one by one. */
  async function textAfter(base: string, held: Splice[], edits: Splice[]): Promise<string> {
    const { time } = office;
    const [ana, bo] = office.laptops as [Laptop, Laptop];
    const note = await office.createNote(`${base}\n\nEnd`);
    await time.pass(1_000);
    const window = await time.finish(bo.open(note));
    if (fault === 'has a full disk') bo.disk.spaceBytes = 0;
    else window.session.disconnected();
    // The member accepts one edit before it notices the full disk.
    window.replace(paste(window.text.length, '.'));
    await time.pass(2_000);
    window.update([window.state.update({ changes: held })]);
    window.session.send();

    for (const splice of edits) {
      await time.finish(ana.call('notes.edit', { note, splices: [splice] }));
      await time.pass(200);
    }
    if (fault === 'has a full disk') bo.disk.spaceBytes = Infinity;
    else await time.finish(window.session.open());
    await time.pass(10_000);
    const { text } = await time.finish(ana.call('notes.open', { note }));
    expect([window.text, window.session.state]).toMatchObject([text, { unsaved: null }]);
    return text.replace('\n\nEnd.', '');
  }

  const keys = (at: number, text: string): Splice[] => text.split('').map((key, i) => paste(at + i, key));
  const list = '- tent\n- long rope\n- maps';
  const deletion = [cut(6, 18)];
  const move = [cut(6, 18), paste(25, '\n- long rope')];

  // prettier-ignore
  it.each<[string, Splice[], Splice[], string]>([
    ['keeps a word that a colleague extends', [cut(13, 18)], keys(18, 'way'), '- tent\n- long ropeway\n- maps'],
    ['keeps a word that a colleague types into', [cut(8, 18)], keys(10, 'oo'), '- tent\n- looong\n- maps'],
    ['keeps the space before a replaced word', [cut(13, 18)], [{ from: 14, to: 18, insert: 'mast' }], '- tent\n- long mast\n- maps'],
    ['keeps all of a replacement that shares a letter with its word', [cut(13, 18)], [{ from: 14, to: 18, insert: 'boat' }], '- tent\n- long boat\n- maps'],
    ['keeps that letter even if the space was not deleted', [cut(14, 18)], [{ from: 14, to: 18, insert: 'boat' }], '- tent\n- long boat\n- maps'],
    ['keeps a line that a colleague adds to', deletion, keys(18, ' bag'), '- tent\n- long rope bag\n- maps'],
    ['lets a colleague go on editing that line', deletion, [paste(18, 's'), cut(8, 13)], '- tent\n- ropes\n- maps'],
    ['lets a colleague delete that line, and keeps a new one below', [...deletion, paste(18, '\n- oil')], [paste(10, 'o'), cut(6, 19)], '- tent\n- oil\n- maps'],
    ['deletes a line once if a colleague deletes it too', deletion, [cut(6, 18)], '- tent\n- maps'],
    ['deletes one line break if the colleague takes the next one', deletion, [cut(7, 19)], '- tent\n- maps'],
    ['deletes one line break if the colleague takes the previous one', [cut(7, 19)], [cut(6, 18)], '- tent\n- maps'],
    ['takes new letters along with a moved line', move, keys(18, 'way'), '- tent\n- maps\n- long ropeway'],
    ['leaves a new line behind', move, keys(18, '\n- oil'), '- tent\n- oil\n- maps\n- long rope'],
    ['still deletes the word before a new word', [cut(13, 18)], keys(18, ' bag'), '- tent\n- long bag\n- maps'],
    ['still deletes the line above a new line', deletion, keys(18, '\n- oil'), '- tent\n- oil\n- maps'],
    ['still deletes the line below a new line', deletion, keys(6, '\n- oil'), '- tent\n- oil\n- maps'],
    ['keeps a pasted line apart from the line above', deletion, [paste(7, '- oil\n')], '- tent\n- oil\n- maps'],
    ['keeps a pasted line apart from the line below', [cut(7, 19)], [paste(18, '\n- oil')], '- tent\n- oil\n- maps'],
    ['still deletes the line below new letters', deletion, keys(6, 's'), '- tents\n- maps'],
    ['still deletes a last letter', [cut(17, 18)], keys(18, 'y'), '- tent\n- long ropy\n- maps'],
  ])('%s', async (_name, held, edits, expected) => {
    expect(await textAfter(list, held, edits)).toBe(expected);
  });
});

describe.each(['before', 'after'])('a replacement held in an editor that was opened %s the disk filled up', (when) => {
  it.each<[string, Splice, RegExp]>([
    [
      'becomes a conflict if a colleague replaces the same word',
      { from: 6, to: 9, insert: 'nine' },
      /^Go at ten\n> \*\*Ana .*\n> Go at nine\n|^Go at nine\n> \*\*Bo .*\n> Go at ten\n/,
    ],
    ['needs no review if a colleague edits another line', paste(14, 's'), /^Go at ten\n\nMaps\n/],
  ])('%s', async (_name, splice, expected) => {
    const { time } = office;
    const [ana, bo] = office.laptops as [Laptop, Laptop];
    const note = await office.createNote('Go at six\n\nMap');
    const other = await office.createNote('Other');
    await time.pass(1_000);
    if (when === 'before') await time.finish(bo.open(note));
    bo.disk.spaceBytes = 0;
    await expect(time.finish(bo.call('notes.append', { note: other, text: 'x' }))).rejects.toMatchObject({
      code: 'disk-full',
    });
    const window = await time.finish(bo.open(note));
    window.replace({ from: 6, to: 9, insert: 'ten' });

    await time.finish(ana.call('notes.edit', { note, splices: [splice] }));
    await time.pass(3_000);
    await time.finish(ana.call('notes.append', { note, text: 'Tent' }));
    await time.pass(3_000);
    bo.disk.spaceBytes = Infinity;
    await time.pass(5_000);
    window.session.send();
    await time.pass(2_000);

    const { doubts: warnings } = await time.finish(ana.call('doubts.list', { note }));
    expect(warnings).toEqual([]);
    expect((await time.finish(ana.call('notes.read', { note }))).text).toMatch(expected);
  });
});
