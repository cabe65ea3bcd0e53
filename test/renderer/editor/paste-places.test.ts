import { expect, it } from 'vitest';
import type { Content } from '../../../src/markdown/writing/content.ts';
import { readClipboardHtml, toMarkdown } from '../../../renderer/editor/paste/html-to-markdown.ts';
import { dropPosition } from '../../../renderer/editor/paste/drop-position.ts';
import { insertPasted } from '../../../renderer/editor/paste/insertion.ts';
import { parseCells } from '../../../renderer/editor/paste/pasted-cells.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

const cells = '<table><tr><td>Item<td>Euro<tr><td>Boat<td>240</table>';
const table = '| Item | Euro |\n| --- | --- |\n| Boat | 240 |';
const list = '<ul><li>a<li>b</ul>';

it.each([
  ['a pasted table does not absorb the following line', '‸Pay', cells, `${table}\n\n‸Pay`],
  ['a pasted table is separated from the surrounding lines', 'one\n‸\ntwo', cells, `one\n\n${table}\n‸\ntwo`],
  ['a pasted table splits bold text', '**one‸two**', cells, `**one**\n\n${table}\n\n**‸two**`],
  [
    'a table pasted into a quote stays inside it',
    '> one\n>\n> ‸',
    cells,
    `> one\n>\n> ${table.replaceAll('\n', '\n> ')}‸`,
  ],
  ['a pasted list does not absorb the following line', '‸\nPay', list, '- a\n- b\n‸\nPay'],
  ['a list pasted into an empty item continues the list', '- one\n- ‸\n- two', list, '- one\n- a\n- b‸\n- two'],
  ['a list pasted after an item continues the list', '- one‸\n- two', list, '- one\n- a\n- b‸\n- two'],
  ['a list pasted into a remark stays inside it', 'one <!-- ‸ --> two', list, 'one <!-- - a - b‸ --> two'],
  ['pasted words stay inline', 'one ‸ two', '<i>and</i>', 'one *and*‸ two'],
  [
    'pasted cells fill a table, which grows to fit',
    '| a | b |\n| --- | --- |\n| 1 | 2‸ |\n\nEnd',
    cells,
    '| a | b |  |\n| --- | --- | --- |\n| 1 | Item‸ | Euro |\n|  | Boat | 240 |\n\nEnd',
  ],
  [
    'pasted cells leave the other cells unchanged',
    '> | ‸a | b | c |\n> | - | - | - |\n> | 1 | 2 | 3 |',
    cells,
    '> | Item‸ | Euro | c |\n> | - | - | - |\n> | Boat | 240 | 3 |',
  ],
  ['a list pasted into a cell stays inside it', '| a |\n| - |\n| ‸ |', list, '| a |\n| - |\n| • a<br>• b‸ |'],
])('%s', (_what, before, html, after) => {
  const keyboard = Keyboard.at(before);
  insertPasted(keyboard.view, toMarkdown(readClipboardHtml(html) as Content));
  expect(keyboard.text).toBe(after);
});

it('pasted plain text is split into cells only if it is a table', () => {
  expect(parseCells('a|b\t1\r\n\t2\r\n')).toEqual([
    ['a\\|b', '1'],
    ['', '2'],
  ]);
  expect(parseCells(table)).toEqual([
    ['Item', 'Euro'],
    ['Boat', '240'],
  ]);
  expect(['\tindented', 'a\tb\nc', `${table}\n\nEnd`].map(parseCells)).toEqual([null, null, null]);
});

it.each([
  ['the har‸bour, at nine', 'the harbour,‸ at nine'],
  ['the ‸harbour', 'the ‸harbour'],
  ['- u‸n**fair** play', '- un**fair**‸ play'],
  ['[a ma‸p](x.org "of it") b', '[a map](x.org "of it")‸ b'],
  ['我们在码‸头见，九点。', '我们在码头见，‸九点。'],
  ['|a|b|\n|-|-|\n|te‸nt|2|', '|a|b|\n|-|-|\n|tent‸|2|'],
  ['a\n‸\nb', 'a\n‸\nb'],
])('a file dropped at %j is inserted at %j', (pointed, place) => {
  expect(dropPosition(Keyboard.at(pointed).state, pointed.indexOf('‸'))).toBe(place.indexOf('‸'));
});
