import { expect, it } from 'vitest';
import { plainPreview, previewBelowTitle } from '../../../renderer/review/plain-preview.ts';
import { plainExcerpt } from '../../../renderer/screens/notes/history/plain-excerpt.ts';

it.each([
  [
    '# Camp in June\nBring **warm clothes** and see [the map](https://example.org).',
    'Camp in June Bring warm clothes and see the map.',
  ],
  ['For the weekend:\n- [ ] tents\n- [x] pegs\nWho drives?', 'For the weekend: tents, pegs Who drives?'],
  ['See\n![plan](attachments/0f3', 'See plan'],
  ['See\n![pl', 'See'],
  ['Count the *pegs* and _ropes_ in a_b_c, 2*3*4', 'Count the pegs and ropes in a_b_c, 2*3*4'],
  ['--- \ntags: [a]\n---\n> [!tip] ==Tide== %%private%%\ngrid[2][3] **注意：**明天', 'Tide grid[2][3] 注意：明天'],
  ['See [[Plan|the pl', 'See the pl'],
  [`${'a'.repeat(110)} **bold te`, `${'a'.repeat(110)} bold te`],
  [`${'a'.repeat(110)} <kbd>F5</kb`, `${'a'.repeat(110)} F5`],
  [`${'a'.repeat(110)} <!-- private`, 'a'.repeat(110)],
  ['[Offer\u202efdp.exe](attachments/0f3', 'Offerfdp.exe'],
  ['| Ana | tents |', 'Ana tents'],
  ['It costs 4000[^1] euros.', 'It costs 4000 euros.'],
  ['1. milk\n2. bread', 'milk, bread'],
  ['| Who | What |\n| --- | ---: |\n| Ana | tents |', 'Who What Ana tents'],
  ['2 * 3 = 6, C# and issue #4, a - b', '2 * 3 = 6, C# and issue #4, a - b'],
])('the list shows %j as %j', (preview, shown) => {
  expect(plainPreview(preview)).toBe(shown);
});

it.each([
  ['# Camp\n\nBring **tents**', 'Bring tents'],
  ['# Camp in June\nTents', 'Camp in June Tents'],
  ['Camp is fun', 'Camp is fun'],
  ['# Camp\n%%only a remark%%', 'Camp'],
])('in a note titled Camp, %j is previewed as %j', (preview, expected) => {
  expect(previewBelowTitle({ title: 'Camp', preview })).toBe(expected);
});

it('a history excerpt puts separators between table cells and rows', () => {
  expect(plainExcerpt('| Ana | tents |\n| Bo | pegs |')).toBe('Ana · tents, Bo · pegs');
});
