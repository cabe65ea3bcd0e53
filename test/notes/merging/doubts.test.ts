import { describe, expect, it } from 'vitest';
import { decodeDraft, encodeDraft } from '../../../src/notes/stamps/encoding.ts';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { committed, edited, log, merge, type Change } from './apart.ts';

type Example = [base: string, ana: Change[], bo: Change[]];

function merged([base, ana, bo]: Example): StampedNote {
  const start = committed(base);
  return merge(edited(start, 'Ana', ana, log), edited(start, 'Bo', bo)).note;
}

describe('a merge stores a doubt', () => {
  it.each<[string, Example, (string | null)[]]>([
    [
      'for a sentence that nobody wrote',
      ['Invoice to Meier', ['{Meier>Okafor}'], ['Meier{> with 20 % off}']],
      ['Invoice to Okafor with 20 % off', 'Invoice to Okafor', 'Invoice to Meier with 20 % off'],
    ],
    [
      'only for that sentence of a paragraph',
      ['Go at nine. The hut costs 80. Bring tea.', ['{nine>ten}', '{hut>inn}'], ['{80>95}', '{tea>soup}']],
      ['The inn costs 95.', 'The inn costs 80.', 'The hut costs 95.'],
    ],
    [
      'for a Chinese sentence',
      ['周六出发。大门可以打开。带水。', ['{打开>关闭}'], ['大门{>不}']],
      ['大门不可以关闭。', '大门可以关闭。', '大门不可以打开。'],
    ],
    [
      'for a name that differs in one letter',
      ['Invoice to Meier by post', ['{Meier>Meyer}'], ['{post>mail}']],
      ['Invoice to Meyer by mail', 'Invoice to Meyer by post', 'Invoice to Meier by mail'],
    ],
    [
      'for a tick of a task that has grown by another task',
      ['- [ ] Buy milk', ['[{ >x}'], ['milk{> and eggs}']],
      ['- [x] Buy milk and eggs', '- [x] Buy milk', '- [ ] Buy milk and eggs'],
    ],
    [
      'for a line under another heading',
      ['# Food\n- rice\n# Gear\n- tent\n', ['{# Gear\n- tent\n>}'], ['tent{>\n- stove}']],
      ['- stove', null, '- stove'],
    ],
  ])('%s', (_name, example, expected) => {
    const note = merged(example);
    expect(note.doubts.map(({ text, sides }) => [text, sides[0].text, sides[1].text])).toEqual([expected]);
    expect(note.doubts[0]?.from).toBe(note.text.toString().indexOf(expected[0]!));
    expect(decodeDraft(encodeDraft(note))?.doubts).toEqual(note.doubts);
  });

  it('with the beginnings of texts that are too long', () => {
    const [doubt] = merged([`The hut ${'is far '.repeat(400)}and costs 80`, ['{hut>inn}'], ['{80>95}']]).doubts;
    expect(doubt).toMatchObject({ from: 0, isCut: true });
    expect(doubt?.text).toHaveLength(2_000);
  });
});

it.each<[string, Example]>([
  ['a mended typing error', ['Teh hut costs 80.', ['{Teh>The}'], ['{80>95}']]],
  ['a tick and a detail', ['- [ ] Book the bus', ['[{ >x}'], ['bus{> for 14}']]],
  ['two more names', ['Coming: Ana, Bo and Dee', ['Ana{>, Eva}'], ['Bo{>, Finn}']]],
  ['an equal item', ['- tea\n', ['tea{>\n- milk}'], ['tea{>\n- milk}']]],
  ['a changed item that the other side has deleted', ['- Pay 12\n- Pack\n', ['{- Pay 12\n>}'], ['{12>15}']]],
])('a merge stores no doubt for %s', (_name, example) => {
  expect(merged(example).doubts).toEqual([]);
});
