import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { markdownToHtml } from '../../renderer/screens/files/export/note-markdown.ts';
import { tagsAndLinksOf } from '../../src/markdown/note-contents.ts';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { findLinkAnchor, linkAnchorsOf } from '../../src/markdown/places.ts';
import { VisibleText } from '../../src/markdown/visible-text.ts';
import { columnsOf } from '../../src/markdown/table-columns.ts';
import { randomNote } from './support/random-notes.ts';
import { normalizeText, editorText, exportedText } from './support/seen-text.ts';
import { oneSeed } from '../support/seeded-random.ts';
import { sampleSize } from '../support/thorough.ts';

it('the editor, export, search and member all interpret a random note as intended', async () => {
  const seed = oneSeed();
  await fc.assert(
    fc.property(randomNote, ({ source, shown, exported, tags, links }) => {
      expect(normalizeText(editorText(source))).toBe(normalizeText(shown));
      expect(normalizeText(exportedText(source))).toBe(normalizeText(exported));
      expect(normalizeText(new VisibleText(ParsedNote.of(source)).text)).toBe(normalizeText(shown));
      const found = tagsAndLinksOf(source);
      expect(found.tags).toEqual([...new Set(tags)]);
      expect(found.links.map(({ title }) => title)).toEqual(links);
    }),
    { seed, numRuns: sampleSize(500) },
  );
});

describe('The editor and the export', () => {
  it.each([
    'grid[2][3] = 5, [TODO][urgent], as shown in [1][2]. Done![4] [^a-z]',
    '[Bo]: disagrees\n\n[Bo] calls\n\n[决定]: 周五发布\n\n[a]: https://example.org/unused',
    'a==b and c==d, 100%% sure, ____________________',
    '<div class="a">\n<span>remark</span>\n</div> &unknown;',
    '%%\nnever closed\n\ntext',
    '$$\nnever closed\n\ntext',
  ])('show %j unchanged', (text) => {
    expect([editorText(text), exportedText(text)].map(normalizeText)).toEqual([text, text].map(normalizeText));
  });

  it.each([
    [
      'One[^1]\n\n[^1]: Ibid.\n[^2]: 见第三章。\n[^3]: https://example.org',
      'One1 1 Ibid. 2 见第三章。 3 https://example.org',
    ],
    [
      '| a | b |\n|-|-|\n| [[Plan|the plan]] | 500 |\n| `a|b` | $|x|$ |\n| c | 700 | paid |',
      'a b the plan 500 a|b |x| c 700 paid',
    ],
    ['a[^2] b[^Why] c[^2] d[^no]\n\n[^1]: e\n[^why]: f[^1]\n[^2]: g', 'a1 b2 c1 d[^no] 3 e 2 f3 1 g'],
    ['a^[aside] b[^1]\n\n[^1]: c', 'a[aside] b2 2 c'],
    ['| a | b |\n|-|-|\n| ` | ` |', 'a b ` `'],
    ['> text\n> | a |\n> |-|\n> | `b\\|c` |', 'text a b|c'],
    ['1. Pack\n2. Eat\n2. Drive\n   1. a\n   1. [x] b\n3. Swim', '1. Pack 2. Eat 3. Drive 1. a 2. b 4. Swim'],
    ['5. - a\n5. b', '5. a 6. b'],
    [
      '**注意：**明天，请看**“行程”**和**[[地图]]**。~~（旧）~~的==「新」==的',
      '注意：明天，请看“行程”和地图。（旧）的「新」的',
    ],
    ['> [!warning] Tide\n> ==dry== swim<br>eat\n>\n> [!no]', 'Tide dry swim eat [!no]'],
    ['![[lost.png|200]] [[Plan|200]]', 'lost.png|200 200'],
    ['> [!注意] 涨潮', '注意 涨潮'],
    ['---\nNote: call Bo\nor Ana\n---', 'Note: call Bo or Ana'],
    ['---\n\nAgenda: boats\n\n---', 'Agenda: boats'],
    ['[](https://example.org) [a][] [b [c]][a]\n\n> [a]: /x', 'https://example.org a b [c]'],
    ['[b *c [d][a]*][a]\n\n[a]: /x', '[b c d][a]'],
  ])('show %j as %j', (text, shown) => {
    expect(normalizeText(editorText(text).replace('[a]: /x', ''))).toBe(normalizeText(shown));
    expect(normalizeText(exportedText(text))).toBe(normalizeText(shown));
  });

  it("keep the indentation of code in a list, but hide the list's own", () => {
    const text = '- ```\n  if a:\n      b\n  ```';
    expect(editorText(text)).toBe('•\nif a:\n    b\n');
    expect(markdownToHtml(text)).toContain('<code>if a:\n    b</code>');
  });
});

it.each([
  [
    '> [!Warning]- Tide\n> Leave',
    '<blockquote class="callout warning"><p class="callout-title">Tide</p>\n<p>Leave</p>',
  ],
  ['==a== %%b%% H<sub>2</sub><sup>3</sup><br>c', '<mark>a</mark>  H<sub>2</sub><sup>3</sup><br>\nc'],
  [`![plan|300x200](attachments/${'0'.repeat(64)}.png)`, '.png" alt="plan" width="300">'],
  ['| a | b |\n|-|-:|\n|| 2 |', '<tr><td></td><td style="text-align: right">2</td></tr>'],
  ['见https://example.org/中国，(www.example.org/a_(b)).', '/中国</a>，(<a href="https://www.example.org/a_(b)"'],
  ['[![build](https://a.org/b.svg)](https://c.org)', '<a href="https://c.org" rel="noreferrer">build</a>'],
])('the HTML of %j contains %j', (text, html) => {
  expect(markdownToHtml(text)).toContain(html);
});

it.each([
  ['Costs', '## **Costs**'],
  ['costs-1', '### Costs ###'],
  ['Day 2 Boats', 'Day 2: Boats\n---'],
  ['day-2-boats', 'Day 2: Boats\n---'],
  ['Day 2 Boats#Costs', '### Costs ###'],
  ['C++', '# C++'],
  ['^abc', 'A line ^abc'],
  ['^table', '| a |\n|-|'],
  ['[^1]', '[^1]: Ibid.'],
  ['Code', undefined],
])('the link to #%s leads to %j', (wanted, target) => {
  const text =
    '```\n# Code\n```\n## **Costs**\n# C\n# C++\nDay 2: Boats\n---\n> ### Costs ###\n\n- A line ^abc\n\n| a |\n|-|\n\n^table\n\n[^1]: Ibid.';
  const place = findLinkAnchor(linkAnchorsOf(ParsedNote.of(text)), wanted);
  expect(place && text.slice(place.from, place.to)).toBe(target);
});

it('a table column fits its longest visible word, and a row with extra cells adds columns', () => {
  const note = ParsedNote.of('| a | b |\n|-|:-:|\n| 1201.50 | [c](https://example.org/long) | d |');
  const columns = columnsOf(note.tree.topNode.firstChild!.firstChild!, note);
  expect(columns.map(({ least, alignment }) => `${least} ${alignment}`)).toEqual(['5 start', '2 center', '2 start']);
});
