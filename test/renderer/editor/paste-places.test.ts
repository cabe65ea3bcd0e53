import { expect, it } from 'vitest';
import type { Content } from '../../../src/markdown/writing/content.ts';
import { readClipboardHtml, toMarkdown } from '../../../renderer/editor/paste/html-to-markdown.ts';
import { dropPosition } from '../../../renderer/editor/paste/drop-position.ts';
import { insertPasted } from '../../../renderer/editor/paste/insertion.ts';
import { cellsInText } from '../../../renderer/editor/paste/pasted-cells.ts';
import { Keyboard, stopTheClock } from './support/keyboard.ts';

stopTheClock();

const cells = '<table><tr><td>Item<td>Euro<tr><td>Boat<td>240</table>';
const table = '| Item | Euro |\n| --- | --- |\n| Boat | 240 |';
const list = '<ul><li>a<li>b</ul>';

it.each([
  ['a table leaves the line behind it alone', '‸Pay', cells, `${table}\n\n‸Pay`],
  ['a table keeps apart from the lines around it', 'one\n‸\ntwo', cells, `one\n\n${table}\n‸\ntwo`],
  ['a table divides bold text', '**one‸two**', cells, `**one**\n\n${table}\n\n**‸two**`],
  ['a table stays in its quote', '> one\n>\n> ‸', cells, `> one\n>\n> ${table.replaceAll('\n', '\n> ')}‸`],
  ['a list does not take the line behind it', '‸\nPay', list, '- a\n- b\n‸\nPay'],
  ['a list continues a list', '- one\n- ‸\n- two', list, '- one\n- a\n- b‸\n- two'],
  ['a list continues behind an item', '- one‸\n- two', list, '- one\n- a\n- b‸\n- two'],
  ['a list stays in its remark', 'one <!-- ‸ --> two', list, 'one <!-- - a - b‸ --> two'],
  ['words stay in their line', 'one ‸ two', '<i>and</i>', 'one *and*‸ two'],
  [
    'cells fill a table, which grows',
    '| a | b |\n| --- | --- |\n| 1 | 2‸ |\n\nEnd',
    cells,
    '| a | b |  |\n| --- | --- | --- |\n| 1 | Item‸ | Euro |\n|  | Boat | 240 |\n\nEnd',
  ],
  [
    'cells leave the others as they are',
    '> | ‸a | b | c |\n> | - | - | - |\n> | 1 | 2 | 3 |',
    cells,
    '> | Item‸ | Euro | c |\n> | - | - | - |\n> | Boat | 240 | 3 |',
  ],
  ['a list fits into a cell', '| a |\n| - |\n| ‸ |', list, '| a |\n| - |\n| • a<br>• b‸ |'],
])('%s', (_what, before, html, after) => {
  const keyboard = Keyboard.at(before);
  insertPasted(keyboard.view, toMarkdown(readClipboardHtml(html) as Content));
  expect(keyboard.text).toBe(after);
});

it('finds cells in plain text only if it is a table', () => {
  expect(cellsInText('a|b\t1\r\n\t2\r\n')).toEqual([
    ['a\\|b', '1'],
    ['', '2'],
  ]);
  expect(cellsInText(table)).toEqual([
    ['Item', 'Euro'],
    ['Boat', '240'],
  ]);
  expect(['\tindented', 'a\tb\nc', `${table}\n\nEnd`].map(cellsInText)).toEqual([null, null, null]);
});

it.each([
  ['the har‸bour, at nine', 'the harbour,‸ at nine'],
  ['the ‸harbour', 'the ‸harbour'],
  ['- u‸n**fair** play', '- un**fair**‸ play'],
  ['[a ma‸p](x.org "of it") b', '[a map](x.org "of it")‸ b'],
  ['我们在码‸头见，九点。', '我们在码头见，‸九点。'],
  ['|a|b|\n|-|-|\n|te‸nt|2|', '|a|b|\n|-|-|\n|tent‸|2|'],
  ['a\n‸\nb', 'a\n‸\nb'],
])('a file that is dropped at %j goes to %j', (pointed, place) => {
  expect(dropPosition(Keyboard.at(pointed).state, pointed.indexOf('‸'))).toBe(place.indexOf('‸'));
});
