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
const whiteText = run('900', setting('color', 'FFFFFF'));
const blackCell = '<w:tcPr><w:shd w:fill="000000"/></w:tcPr>';
const textBox = (attributes: string, content: string): string =>
  `<w:pict><v:shape style="position:absolute" ${attributes}><w:txbxContent>${content}</w:txbxContent></v:shape></w:pict>`;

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
    ['white', paragraph(whiteText)],
    ['nearly white', paragraph(run('900', setting('color', 'FEFDFE')))],
    ['white in a plain table', table(row(paragraph(whiteText)))],
    ['black in a black cell', table(row(blackCell + paragraph(run('900', setting('color', '000000')))))],
    ['white in a white text box', paragraph(textBox('', paragraph(whiteText)))],
    ['a tiny font', paragraph(run('900', setting('sz', 2)))],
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

describe('white text', () => {
  it('is kept in the dark header row of a table style, and left out below it', async () => {
    const header = '<w:tblStylePr w:type="firstRow"><w:tcPr><w:shd w:fill="4472C4"/></w:tcPr></w:tblStylePr>';
    const styles = `<w:styles><w:style w:styleId="Grid">${header}</w:style></w:styles>`;
    const cell = row(paragraph(whiteText));
    const body = table(`<w:tblPr>${setting('tblStyle', 'Grid')}</w:tblPr>`, cell, cell);
    expect((await importBody(body, { 'word/styles.xml': styles })).text).toMatch(/^\| 900 [^9]*$/);
  });

  it('is kept in a dark cell', async () => {
    expect((await importBody(table(row(blackCell + paragraph(whiteText))))).text).toContain('900');
  });

  it('is kept in a dark text box', async () => {
    const body = paragraph(textBox('fillcolor="#1f3763 [1604]"', paragraph(whiteText)));
    expect(await importBody(body)).toEqual({ text: '900', simplified: ['text-boxes'] });
  });

  it('is kept on a dark page', async () => {
    const page = `<w:document><w:background w:color="000000"/><w:body>${paragraph(whiteText)}</w:body></w:document>`;
    expect(await importBody('', { 'word/document.xml': page })).toEqual({ text: '900', simplified: [] });
  });

  it('is kept and reported in front of a shape', async () => {
    const body = paragraph('<w:pict><v:rect style="position:absolute;z-index:-1"/></w:pict>', whiteText);
    expect(await importBody(body)).toEqual({ text: '900', simplified: ['objects', 'faint-text'] });
  });
});

describe('a picture', () => {
  const bounds = (x: number): string => `<a:xfrm><a:off x="${x}" y="0"/><a:ext cx="10" cy="10"/></a:xfrm>`;
  const photo = (more = ''): string =>
    `<pic:pic><a:blip r:embed="photo"/><pic:spPr>${bounds(0)}${more}</pic:spPr></pic:pic>`;
  const shape = (x = 0, more = ''): string => `<wps:wsp><wps:spPr>${bounds(x)}${more}</wps:spPr></wps:wsp>`;
  const inline = (content: string): string => paragraph(`<w:drawing><wp:inline>${content}</wp:inline></w:drawing>`);
  const floating = (content: string, attributes = '', wrap = 'None'): string =>
    paragraph(`<w:drawing><wp:anchor ${attributes}><wp:wrap${wrap}/>${content}</wp:anchor></w:drawing>`);
  const parts = {
    'word/_rels/document.xml.rels': '<Relationships><Relationship Id="photo" Target="media/a.png"/></Relationships>',
    'word/media/a.png': '',
  };
  async function outcomeOf(body: string) {
    const { text, simplified } = await importBody(body, parts);
    return { isImported: text.includes('!['), isReported: simplified.includes('covered-images') };
  }

  it.each([
    ['a floating shape', floating(shape()) + paragraph(run('A')) + inline(photo())],
    ['a text box', inline(photo()) + paragraph(textBox('', paragraph(run('A'))))],
    ['a shape in its group', inline(photo() + shape(5))],
    ['a round outline', inline(photo('<a:prstGeom prst="ellipse"/>'))],
    ['a higher shape', floating(photo(), 'relativeHeight="1"') + floating(shape(), 'relativeHeight="2"', 'Square')],
  ])('that %s may cover is left out and reported', async (_name, body) => {
    expect(await outcomeOf(body)).toEqual({ isImported: false, isReported: true });
  });

  it.each([
    ['that floats alone', floating(photo())],
    ['in a filled text box', paragraph(textBox('', inline(photo())))],
    ['under an unfilled frame', inline(photo()) + floating(shape(0, '<a:noFill/>'))],
    ['in front of a shape', inline(photo()) + floating(shape(), 'behindDoc="1"')],
    ['that flows around a shape', inline(photo()) + floating(shape(), '', 'Square')],
    ['between the shapes of its group', inline(shape() + photo() + shape(10))],
    ['on another page than a shape', inline(photo()) + paragraph('<w:br w:type="page"/>') + floating(shape())],
  ])('%s is imported', async (_name, body) => {
    expect(await outcomeOf(body)).toEqual({ isImported: true, isReported: false });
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
