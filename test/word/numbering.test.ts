import { describe, expect, it } from 'vitest';
import { withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
import { numeralOf } from '../../src/word/reader/numerals.ts';
import { afterAcceptingAll } from './support/threads.ts';
import { byBo, importBody, paragraph, row, run, setting, styled, table } from './support/word-xml.ts';

type Level = readonly [format: string, pattern: string, more?: string];

/** Builds the numbering part of a Word file, giving the lists the IDs 1, 2 and so on. */
function lists(...definitions: (readonly Level[])[]) {
  const levelXml = ([format, pattern, more = '']: Level, level: number): string =>
    `<w:lvl w:ilvl="${level}">${setting('start', 1)}${setting('numFmt', format)}${setting('lvlText', pattern)}${more}</w:lvl>`;
  const xml = definitions.map(
    (levels, index) =>
      `<w:abstractNum w:abstractNumId="${index}">${levels.map(levelXml).join('')}</w:abstractNum>` +
      `<w:num w:numId="${index + 1}">${setting('abstractNumId', index)}</w:num>`,
  );
  return { 'word/numbering.xml': `<w:numbering>${xml.join('')}</w:numbering>` };
}

const numbered = (level: number, list = 1): string =>
  `<w:numPr>${setting('ilvl', level)}${setting('numId', list)}</w:numPr>`;
const item = (level: number, text: string, list = 1): string => styled(numbered(level, list), run(text));
const heading = setting('pStyle', 'Heading1');
const clauses = lists(
  [
    ['decimal', '%1.'],
    ['decimal', '%1.%2'],
    ['lowerLetter', '(%3)'],
  ],
  [['bullet', '•']],
);

describe('a list label', () => {
  it.each([
    [
      'keeps its text and indentation',
      item(0, 'A') + item(0, 'B') + item(1, 'C') + item(2, 'D'),
      '1. A\n2. B\n   - 2.1 C\n     - (a) D',
    ],
    ['continues after bullets', item(0, 'A') + item(0, 'B', 2) + item(0, 'C'), '1. A\n- B\n\n2. C'],
    ['skips an empty section break', styled(`${numbered(0)}<w:sectPr/>`) + item(0, 'A'), '1. A'],
    ['remains on the blank line of a form', item(0, 'A') + styled(numbered(0)), '1. A\n\n2\\.'],
    ['fills an otherwise empty cell', table(row(styled(numbered(0)), item(1, 'A'))), '| 1. | 1.1 A |\n| --- | --- |'],
    [
      'is part of a heading and of links to it',
      paragraph(`<w:hyperlink w:anchor="b">${run('See')}</w:hyperlink>`) +
        styled(heading + numbered(0), `<w:bookmarkStart w:name="b"/>${run('Fees')}`),
      '[See](#1-fees)\n\n# 1. Fees',
    ],
  ])('%s', async (_name, body, text) => {
    expect(await importBody(body, clauses)).toEqual({ text, simplified: [] });
  });

  it('keeps its number where lists alternate around a blank line', async () => {
    const parts = lists([['decimal', '%1.']], [['decimal', '%1.']]);
    const { text } = await importBody(
      item(0, 'A') + item(0, 'B', 2) + item(0, 'C', 2) + paragraph() + item(0, 'D'),
      parts,
    );
    expect(text).toBe('1. A\n1) B\n2) C\n2. D');
  });

  it('counts figures and tables separately within a chapter', async () => {
    const caption = (pattern: string): Level => ['decimal', pattern, setting('lvlRestart', 1)];
    const parts = lists([['chineseCounting', '第%1章'], caption('图%2'), caption('表%3')]);
    const { text } = await importBody(item(0, 'A') + item(2, 'B') + item(1, 'C') + item(2, 'D'), parts);
    expect(text.match(/第.章|[图表]\d/g)).toEqual(['第一章', '表1', '图1', '表2']);
  });

  it('supports legal-style numbering, and levels that never restart', async () => {
    const parts = lists([
      ['upperRoman', 'Article %1'],
      ['decimalZero', '%1.%2', `<w:isLgl/>${setting('lvlRestart', 0)}`],
    ]);
    const { text } = await importBody((item(0, 'A') + item(1, 'B')).repeat(2), parts);
    expect(text).toBe('Article I A\n\n- 1.01 B\n\nArticle II A\n\n- 2.02 B');
  });

  it('keeps boxes, ticks and crosses that are used as bullets', async () => {
    const font = '<w:rPr><w:rFonts w:ascii="Wingdings"/></w:rPr>';
    const parts = lists(...['\uf0fe', '\uf0a8', '\uf0fb', '\uf0a7'].map((sign): Level[] => [['bullet', sign, font]]));
    const { text } = await importBody([1, 2, 3, 4].map((list) => item(0, 'A', list)).join(''), parts);
    expect(text).toBe('- [x] A\n- [ ] A\n- ✗ A\n- A');
  });

  it('is reported if its format is unsupported', async () => {
    expect(await importBody(item(0, 'A'), lists([['thaiCounting', '%1.']]))).toEqual({
      text: '1. A',
      simplified: ['numbering'],
    });
  });

  it('is included in a tracked insertion or deletion of its clause', async () => {
    const tracked = (type: string, text: string): string =>
      styled(`${numbered(1)}<w:rPr>${byBo(type, '')}</w:rPr>`, byBo(type, run(text)));
    const { text, simplified } = await importBody(
      item(1, 'Join') + tracked('del', 'Pay') + item(1, 'Vote') + tracked('ins', 'Leave'),
      clauses,
    );
    expect(withoutCriticMarks(text)).toBe('- 1.1 Join\n- 1.2 Pay\n- 1.3 Vote');
    expect([afterAcceptingAll(text), simplified]).toEqual(['- 1.1 Join\n- 1.3 Vote\n- 1.3 Leave', ['renumbering']]);
  });

  it.each([
    ['lowerLetter', 28, 'bb'],
    ['upperRoman', 149, 'CXLIX'],
    ['chineseCountingThousand', 10, '十'],
    ['chineseCountingThousand', 105, '一百零五'],
    ['chineseCountingThousand', 110, '一百一十'],
    ['ideographTraditional', 2, '乙'],
    ['decimalEnclosedCircle', 21, null],
  ])('in the format %s writes %i as %s', (format, number, numeral) => {
    expect(numeralOf(number, format)).toBe(numeral);
  });
});

describe('a paragraph with an outline level', () => {
  const outline = setting('outlineLvl', 0);
  const long = 'The committee heard both crews. '.repeat(8).trim();

  it.each([
    [
      'is body text if it is a sentence',
      styled(outline, run('The protest is dismissed.')),
      'The protest is dismissed.',
    ],
    [
      'is body text among long clauses',
      styled(heading, run(long)) + styled(heading, run('Reserved.')),
      `${long}\n\nReserved.`,
    ],
    [
      'is otherwise a heading',
      styled(outline, run('Facts')) + styled(heading, run('The protest is dismissed.')),
      '# Facts\n\n# The protest is dismissed.',
    ],
  ])('%s', async (_name, body, text) => {
    expect((await importBody(body)).text).toBe(text);
  });
});
