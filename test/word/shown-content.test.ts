/** An imported note must show what Word shows. Any difference must be listed in the import report. */
import katex from 'katex';
import { describe, expect, it } from 'vitest';
import { UnreadableWordFileError } from '../../src/word/reader/parts.ts';
import { comment } from './support/exported.ts';
import { reviewed } from './support/reviewed.ts';
import { importBody, field, instruction, paragraph, row, run, setting, styled, table } from './support/word-xml.ts';

const symbol = (font: string, code: string): string => `<w:r><w:sym w:font="${font}" w:char="${code}"/></w:r>`;
const computed = (code: string, data = ''): string => field('begin', data) + instruction(code) + field('end');
const stored = (code: string, result: string): string =>
  field('begin') + code + field('separate') + run(result) + field('end');
const choices = `<w:ffData><w:ddList>${setting('result', 1)}${setting('listEntry', 'may')}${setting('listEntry', 'may not')}</w:ddList></w:ffData>`;

it.each([
  ['boxes', symbol('Wingdings 2', '00A3') + symbol('Wingdings 2', '0052') + symbol('Wingdings', 'F0FD'), '☐☑☒', []],
  ['text in the Symbol font', run('m\uf0b3', '<w:rFonts w:ascii="Symbol"/>'), 'μ≥', []],
  ['an unknown symbol font', symbol('Signs', 'F041'), '\ufffd', ['symbols']],
  ['a private-use character', run('\ue814'), '\ue814', ['symbols']],
  ['a drop-down list', computed('FORMDROPDOWN', choices), 'may not', []],
  ['a SYMBOL field', computed('SYMBOL 177 \\f "Symbol"'), '±', []],
  ['an overprinted tick', computed('eq \\o\\ac(□,√)'), '☑', []],
  ['a field without a result', computed('EQ \\f(3,4)'), '\ufffd', ['fields']],
  ['a simple field without a result', '<w:fldSimple w:instr="AUTONUM"/>', '\ufffd', ['fields']],
  ['an index entry', computed('XE "tents"'), '', []],
  ['a conditional field', stored(instruction('IF ') + stored(instruction('REF pay'), '900'), 'high'), 'high', []],
  [
    'a phonetic guide',
    `<w:r><w:ruby><w:rt>${run('hàn')}</w:rt><w:rubyBase>${run('汉')}</w:rubyBase></w:ruby></w:r>`,
    '汉(hàn)',
    [],
  ],
  ['an unknown element', '<w:r><w:yearLong/></w:r>', '', ['unknown-content']],
  ['white text', run('900', setting('color', 'FFFFFF')), '900', ['faint-text']],
  ['white text on a dark background', run('900', `${setting('color', 'FFFFFF')}<w:shd w:fill="333333"/>`), '900', []],
])('an import either preserves or reports %s', async (_name, content, text, simplified) => {
  expect(await importBody(paragraph(run('A:'), content))).toEqual({ text: `A:${text}`, simplified });
});

it('rejects a file with only unreadable content, but not a blank one', async () => {
  await expect(importBody(`<w:altChunk/>${paragraph()}`)).rejects.toThrow(UnreadableWordFileError);
  expect(await importBody(paragraph())).toEqual({ text: '', simplified: [] });
});

describe('hidden content', () => {
  const styles = '<w:styles><w:style w:styleId="Answer"><w:rPr><w:vanish/></w:rPr></w:style></w:styles>';
  const picture = (properties = ''): string =>
    `<w:drawing><wp:inline><wp:docPr descr="900" ${properties}/><a:blip r:embed="x"/></wp:inline></w:drawing>`;

  it.each([
    ['a run', paragraph(run('900', '<w:vanish/>'))],
    ['a character style', paragraph(run('900', setting('rStyle', 'Answer')))],
    ['a paragraph style', styled(setting('pStyle', 'Answer'), run('900'))],
    ['black highlighting', paragraph(run('900', setting('highlight', 'black')))],
    ['an equation', paragraph(`<m:oMath>${run('900', '<w:vanish/>')}</m:oMath>`)],
    ['a run with a picture', paragraph(`<w:r><w:rPr><w:vanish/></w:rPr>${picture()}</w:r>`)],
    ['a picture', paragraph(picture('hidden="1"'))],
    ['a merged cell', table(row(`<w:tcPr><w:vMerge/></w:tcPr>${paragraph(run('900'))}`))],
  ])('in %s is left out and reported', async (_name, body) => {
    expect(await importBody(paragraph(run('A')) + body, { 'word/styles.xml': styles })).toEqual({
      text: 'A',
      simplified: expect.arrayContaining(['hidden-text']),
    });
  });

  it('in a comment is left out', async () => {
    const parts = await reviewed(`{==A==}${comment('Bo', 'Offer')}`);
    const comments = parts['word/comments.xml']!.replace('</w:p>', `${run('900', '<w:vanish/>')}$&`);
    const { text } = await importBody('', { ...parts, 'word/comments.xml': comments });
    expect(text).toContain(': Offer<<}');
  });
});

describe('an equation', () => {
  const structure = (name: string, properties: string, text: string): string =>
    `<m:${name}><m:${name}Pr>${properties}</m:${name}Pr><m:e>${run(text)}</m:e></m:${name}>`;
  const brackets = (open: string, close: string): string =>
    structure('d', setting('begChr', open) + setting('endChr', close), 't');

  it.each([
    [run('X~|y|^1 2'), 'X\\sim \\vert y\\vert \\text{\\textasciicircum}1\\;2'],
    [run('~5|\\', '<m:nor/>'), '\\text{\\textasciitilde{}5\\textbar{}\\textbackslash{}}'],
    [run('R', setting('scr', 'double-struck')), '\\mathbb{R}'],
    [brackets('（', '）'), '\\left(t\\right)'],
    [brackets('【', '】'), '【t】'],
    [structure('eqArr', '', 'v&amp;=s#(4)'), '\\begin{matrix}v=s\\qquad (4)\\end{matrix}'],
    [structure('groupChr', setting('chr', '→'), 'k'), '\\underset{→}{k}'],
    [structure('acc', setting('chr', '\u20db'), 'x'), '\\dddot{x}'],
    [structure('borderBox', '<m:strikeBLTR/>', 'x'), '\\cancel{x}'],
  ])('keeps its meaning as valid TeX (%#)', async (content, tex) => {
    expect((await importBody(paragraph(`<m:oMath>${content}</m:oMath>`))).text).toBe(`$$\n${tex}\n$$`);
    expect(() => katex.renderToString(tex, { strict: false })).not.toThrow();
  });

  it('is put on its own line when it follows another in the same block', async () => {
    const lines = ['a=1', 'b=6'].map((text) => `<m:oMath>${run(text)}</m:oMath>`);
    expect((await importBody(paragraph(`<m:oMathPara>${lines.join('')}</m:oMathPara>`))).text).toBe('$a=1$\n$b=6$');
  });
});
