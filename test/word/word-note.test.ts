import { expect, it } from 'vitest';
import { withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
import { documentToNote } from '../../src/word/word-note.ts';
import { comment } from './support/exported.ts';
import { documentOf, reviewed, withBody } from './support/reviewed.ts';
import { afterAcceptingAll, threadsIn } from './support/threads.ts';
import type { WordParts } from './support/word-parts.ts';
import { byBo, field, paragraph, run } from './support/word-xml.ts';

const noteOf = async (parts: Promise<WordParts>) => documentToNote(await documentOf(await parts), 'Plan', new Date());

it.each([
  '# Camp\n\n## Day 1\n\nSee [the day](#day-1) and [the map](https://example.com/a).',
  '**Bold**, *italic*, ~~struck~~, ==marked==, `code` and H<sub>2</sub>O, but \\*no\\* more',
  '3. Tents\n   - Pegs\n4. Rope\n\nThen:\n\n- [x] Pay\n  - [ ] Ana',
  '| Who | Sum |\n| --- | ---: |\n| Ana<br>Bo | 12 |',
  '> One\n>\n> Two\n\n---\n\n```js\nif (a)\n  b();\n```',
  'Tents[^1] and **rope**[^2]\n\n[^1]: From Ana.\n\n    Both.\n\n[^2]: New.',
  'So $\\frac{a}{b}+x^{2}$ and\n\n$$\n\\sqrt{y_{1}}\n$$',
])('a note round-trips through Word export and import: %j', async (markdown) => {
  expect((await noteOf(reviewed(markdown))).text).toBe(`${markdown}\n`);
});

it('an import keeps the original text and all comments, and turns tracked changes into suggestions', async () => {
  const { text } = await noteOf(reviewed(`At ⟪nine⟫⟦ten⟧ with {==tents==}${comment('Ana', 'Two?')}⌈ too⌉`));
  expect(withoutCriticMarks(text)).toBe('At nine with tents\n');
  expect(threadsIn(text).map(([, first]) => first)).toEqual([
    'Bo: "nine" → "ten"',
    'Chen: "tents" → "tents too"',
    'Ana: Two?',
  ]);
});

it.each([
  [
    'a move',
    paragraph(byBo('moveFrom', run('Now ')), run('we go'), byBo('moveTo', run(' now'))),
    'Now we go',
    'we go now',
  ],
  ['bold', paragraph(run('Go '), run('now', `<w:b/>${byBo('rPrChange', '<w:rPr/>')}`)), 'Go now', 'Go **now**'],
  ['text after a trailing space', paragraph(run('Go. '), byBo('ins', run('Now.'))), 'Go.', 'Go. Now.'],
  [
    'a heading',
    paragraph(run('Go')) +
      paragraph(`<w:pPr><w:pStyle w:val="Heading2"/>${byBo('pPrChange', '<w:pPr/>')}</w:pPr>`, run('Gear')),
    'Go\n\nGear',
    'Go\n\n## Gear',
  ],
  [
    'a part of an equation',
    paragraph(run('So '), `<m:oMath>${run('a')}${byBo('ins', run('+b'))}</m:oMath>`),
    'So $a$',
    'So $a+b$',
  ],
  [
    'a join after a trailing space',
    paragraph(`<w:pPr><w:rPr>${byBo('del', '')}</w:rPr></w:pPr>`, run('Go. ')) + paragraph(run('Now.')),
    'Go.\n\nNow.',
    'Go. Now.',
  ],
  ['the whole text', paragraph(byBo('ins', run('Go'))), '…', 'Go'],
])('a tracked change involving %s is imported as a suggestion, not applied', async (_name, body, before, after) => {
  const { text } = await noteOf(withBody(body));
  expect([withoutCriticMarks(text).trim(), afterAcceptingAll(text).replace('…', '').trim()]).toEqual([before, after]);
});

it.each([
  [
    [],
    paragraph(
      field('begin'),
      '<w:r><w:instrText>HYPERLINK "https://a.org"</w:instrText></w:r>',
      run('A'),
      field('end'),
      run('!'),
    ),
    '[A](https://a.org)!',
  ],
  [['links'], paragraph(`<w:fldSimple w:instr="HYPERLINK plan.xlsx">${run('Plan')}</w:fldSimple>`), 'Plan'],
  [
    ['text-boxes'],
    paragraph(run('A'), `<w:pict><w:txbxContent>${paragraph(run('B'))}</w:txbxContent></w:pict>`),
    'A\n\nB',
  ],
  [[], paragraph('<w:pPr><w:framePr w:dropCap="drop"/></w:pPr>', run('O')) + paragraph(run('nce')), 'Once'],
  [['objects'], paragraph(run('A'), '<w:drawing><c:chart/></w:drawing>'), 'A'],
  [['underlining'], paragraph(run('A', '<w:u w:val="single"/>')), 'A'],
  [['tracked-formatting'], paragraph(run('A', `<w:sz w:val="40"/>${byBo('rPrChange', '<w:rPr/>')}`)), 'A'],
  [
    ['tables'],
    `<w:tbl><w:tr><w:tc><w:tcPr><w:gridSpan w:val="2"/></w:tcPr>${paragraph(run('A'))}</w:tc></w:tr></w:tbl>`,
    '| A |  |\n| --- | --- |',
  ],
])('reports %j as simplified', async (simplified, body, text) => {
  expect(await noteOf(withBody(body))).toEqual({ text: `${text}\n`, simplified });
});
