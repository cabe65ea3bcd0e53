import { describe, expect, it } from 'vitest';
import type { Content } from '../../../src/markdown/writing/content.ts';
import { pictureFiles } from '../../../renderer/editor/paste/html/picture-files.ts';
import { readClipboardHtml, toMarkdown } from '../../../renderer/editor/paste/html-to-markdown.ts';

const read = (html: string): Content => readClipboardHtml(html) as Content;
const markdownOf = (html: string): string => toMarkdown(read(html)).markdown;
const converts = (_what: string, html: string, markdown: string): void => expect(markdownOf(html)).toBe(markdown);

const docs = (html: string): string => `<b style="font-weight:normal" id="docs-internal-guid-7">${html}</b>`;
const wordItem = (level: number, sign: string, text: string): string =>
  `<p style='mso-list:l3 level${level} lfo2'><![if !supportLists]><span style='mso-list:Ignore'>${sign}&nbsp;&nbsp;</span><![endif]>${text}<o:p></o:p></p>`;

describe('pasting HTML text', () => {
  it.each([
    ['a link that looks like a callout', '<a href="https://example.org/">!note</a>', '[\\!note](https://example.org/)'],
    ['tags', '<h2><b>Camp</b></h2><p>Bring <b>warm </b><i>clothes</i>.</p>', '## Camp\n\nBring **warm** *clothes*.'],
    [
      'Google Docs styles',
      docs(
        '<p><span style="font-weight:700">Go</span> on <span style="text-decoration:underline line-through">Monday</span> <span style="background-color:#ffff00">now</span></p>',
      ),
      '**Go** on ~~Monday~~ ==now==',
    ],
    ['a style set by a CSS class', '<style><!-- .xl7 {font-style:italic} --></style><p class=xl7>paid</p>', '*paid*'],
    [
      "a page's background colour out of the result",
      '<p style="background:#fff"><span style="background:#f6f8fa"><b>a</b></span>',
      '**a**',
    ],
    ['powers', '10<sup>6</sup> H<span style="vertical-align:sub">2</span>O', '10<sup>6</sup> H<sub>2</sub>O'],
    ['bold brackets within a word', 'a<b>(b)</b>c', 'a(**b**)c'],
    ['harmless punctuation unescaped', '<p>2 * 3 [1] $5 a_b</p><p>a &lt; b</p>', '2 * 3 [1] $5 a_b\n\na < b'],
    ['Markdown-like punctuation literal', '<p>*a* and [[b]]</p><p>1. May</p>', '\\*a\\* and \\[\\[b\\]\\]\n\n1\\. May'],
    ['the lines of an email', '<div><b>Hi</b></div><div>you</div><div><br></div><div>Bo</div>', '**Hi**\nyou\n\nBo'],
    [
      'Slack paragraphs',
      'one<br>two<span data-stringify-type="paragraph-break"></span><img alt=":tada:" src="https://example.org/a.png"><b>!</b>',
      'one\ntwo\n\n:tada:**!**',
    ],
    ['a quote', '<blockquote><p>a</p><p>b</p></blockquote>', '> a\n>\n> b'],
    [
      'a link',
      '<a href="https://example.org/a(b)">the <b>plan</b></a>',
      '[the **plan**](https://example.org/a%28b%29)',
    ],
    ['hidden text out of the result', '<b>a</b><span style="display:none">b</span><span hidden>c</span>', '**a**'],
  ])('keeps %s', converts);

  it('drops scripts and unsafe URLs', () => {
    const html = `<b>a</b><script>alert(1)</script> <a href="javascript:alert(1)">b</a> <a href="file:///etc/hosts">d</a>`;
    expect(markdownOf(html)).toBe('**a** b d');
  });

  it.each([
    '<meta charset="utf-8"><span style="font-size:14px"># Plan\n\n**Markdown** from a chat</span>',
    '<div style="font-family:Consolas;white-space:pre"><div><span style="font-style:italic"># a_b</span></div></div>',
  ])('falls back to plain text if nothing is formatted: %s', (html) => {
    expect(readClipboardHtml(html)).toBe('unformatted');
  });

  it.each([
    ['long', `<b>${'x'.repeat(9e6)}</b>`],
    ['deep', '<div>'.repeat(200_000)],
    ['wide', '<table><tr><td colspan=99999999>a<td>b</table>'],
  ])('falls back to plain text if the HTML is too %s', (_what, html) => {
    expect(readClipboardHtml(html)).toBe('too-large');
  });
});

describe('pasted lists', () => {
  it.each([
    [
      'nested in an item',
      '<ul><li>food<ul><li>cheese</li></ul></li><li><p>tents</p></li></ul>',
      '- food\n  - cheese\n- tents',
    ],
    [
      'nested directly in a list',
      docs('<ol><li>Pack</li><ol><li>Tent</li></ol><li>Go</li></ol>'),
      '1. Pack\n   1. Tent\n2. Go',
    ],
    ['with a gap in the numbering', '<ol start="3"><li>three</li><li value="7">seven</li></ol>', '3. three\n7) seven'],
    [
      'from Word',
      wordItem(1, '4.', 'Pack') + wordItem(2, 'o', 'Tent') + wordItem(1, '5.', 'Go') + wordItem(2, 'a)', 'East'),
      '4. Pack\n   - Tent\n5. Go\n   1. East',
    ],
    [
      'from Word for the web',
      '<div><ul><li data-aria-level="1"><p>a</p></li></ul></div><div><ul><li data-aria-level="2"><p>b</p></li></ul></div>',
      '- a\n  - b',
    ],
    [
      'with checkboxes',
      '<ul><li><input type="checkbox" checked> hut</li><li><label><input type="checkbox"> food</label></li></ul>',
      '- [x] hut\n- [ ] food',
    ],
    [
      'with Google Docs checkboxes',
      docs('<ul><li role="checkbox" aria-checked="true"><img alt="checked" src="data:,"><p>Rope</p></li></ul>'),
      '- [x] Rope',
    ],
  ])('%s', converts);
});

describe('pasted code and formulas', () => {
  const code = 'if a:\n    # *b*\n\n    c';
  const katex = (tex: string): string =>
    `<span class="katex"><math><semantics><mi>x</mi><annotation encoding="application/x-tex">${tex}</annotation></semantics></math><span aria-hidden="true">x2</span></span>`;
  it.each([
    ['a bare block', `<pre>${code}\n</pre>`, `\`\`\`\n${code}\n\`\`\``],
    [
      'a block with a header and Copy button',
      `<pre><div>python<button>Copy</button></div><div><code class="language-py">${code}</code></div></pre>`,
      `\`\`\`py\n${code}\n\`\`\``,
    ],
    ['a fence in a block', '<pre><div>```</div><div><br></div><div>b</div></pre>', '````\n```\n\nb\n````'],
    ['a backtick in a word', '<code>`a</code>', '`` `a ``'],
    [
      'KaTeX',
      `So ${katex('x^2')}.<span class="katex-display">${katex('\\sum_i')}</span>`,
      'So $x^2$.\n\n$$\n\\sum_i\n$$',
    ],
    ['MathML', '<math><mfrac><mi>a</mi><msup><mi>b</mi><mn>2</mn></msup></mfrac></math>', '$\\frac{a}{{b}^{2}}$'],
  ])('keeps %s', converts);
});

describe('pasted tables', () => {
  it.each([
    [
      'with blocks in a cell',
      '<table><tr><td>What<td>a|b<tr><td><p>Tent</p><ul><li>pegs</ul><td></table>',
      '| What | a\\|b |\n| --- | --- |\n| Tent<br>• pegs |  |',
    ],
    [
      'with merged cells',
      '<table><tr><td>Team<td>Name<td>Hours<tr><td rowspan=2>N<td>Ana<td align=right>5<tr><td>Bo<td align=right>-7<tr><td colspan=2>Sum<td align=right>12</table>',
      '| Team | Name | Hours |\n| --- | --- | ---: |\n| N | Ana | 5 |\n|  | Bo | -7 |\n| Sum |  | 12 |',
    ],
    [
      'with a caption and a title',
      '<table><caption>Prices</caption><tr><th colspan=2>May<tr><th>Item<th>Euro<tr><td>Boat<td>240</table>',
      'Prices\n\nMay\n\n| Item | Euro |\n| --- | --- |\n| Boat | 240 |',
    ],
    ['that are only used for layout', '<table><tr><td><h1>Hi</h1><p>you</p></td></tr></table>', '# Hi\n\nyou'],
  ])('%s', converts);
});

describe('pasted images', () => {
  it("are extracted from the HTML, or from Word's RTF", () => {
    const content = read('<p><img src="data:image/png;base64,AQI="><img alt="Map" src="file:///C:/clip_image001.png">');
    const files = pictureFiles(content.pictures, '{\\pict\\pngblip\\bliptag-7{\\*\\blipuid ab}0a\r\nff}');
    expect([...files.values()].map((bytes) => [...bytes]).sort()).toEqual([
      [1, 2],
      [10, 255],
    ]);
    const pasted = toMarkdown(content, new Map(content.pictures.map((each, at) => [each, `attachments/${at}.png`])));
    expect([pasted.markdown, ...pasted.losses]).toEqual(['![](attachments/0.png)![Map](attachments/1.png)']);
  });

  it('are not taken from the RTF if it has a different number of images', () => {
    const { pictures } = read('<img src="file:///a.png"><img src="file:///b.png">');
    expect(pictureFiles(pictures, '{\\pict\\jpegblip 0aff}').size).toBe(0);
  });
});

it.each([
  ['pictures', '<img src="file:///C:/clip_image001.png">'],
  ['webPictures', '<img alt="Map" src="https://example.org/map.png">'],
  ['media', '<video src="a.mp4"></video>'],
  ['comments', '<div style="mso-element:comment-list"><p>Why?</p></div>'],
  ['comments', '<meta name="generator" content="LibreOffice 24.2 (Linux)"><p>rope<!-- Is that enough? --></p>'],
  ['comments', '<style>comment { display:none }</style><a class="comment-indicator"></a><comment>Why?</comment>'],
  ['comments', '<span class="MsoCommentReference"><a href="#_msocom_1">[A1]</a></span>'],
])('%s that cannot be pasted are reported', (loss, html) => {
  expect([...toMarkdown(read(`<p>Route</p>${html}`)).losses]).toEqual([loss]);
});

it.each([
  '<p><b>Route</b><!-- a remark of a web page --></p>',
  '<meta name="generator" content="LibreOffice"><body><!--StartFragment--><p><b>Route</b></p><!--EndFragment-->',
])('no lost comments are reported for %s', (html) => {
  expect([...read(html).losses]).toEqual([]);
});

it.each(['footnote', 'endnote'])('a LibreOffice Writer %s number stays separate from adjacent numbers', (kind) => {
  const reference = (number: number): string => `<a class="sd${kind}anc" href="#a"><sup>${number}</sup></a>`;
  const text = `<div id="sd${kind}1"><p><a class="sd${kind}sym" href="#b">1</a>25 euros</p></div>`;
  expect(markdownOf(`<p>Tents${reference(1)}${reference(2)}</p>${text}`)).toBe(
    'Tents<sup>1,2</sup>\n\n<sup>1</sup> 25 euros',
  );
});

it('text that looks like an HTML comment is escaped, so that exports keep it', () => {
  expect(markdownOf('<p><b>Write</b> &lt;!-- a --&gt;</p>')).toBe('**Write** \\<!-- a -->');
});

it("a table over the grammar's limit is split into several with the same header", () => {
  const row = (cell: string): string => `<tr>${`<td>${cell}`.repeat(50)}`;
  const tables = markdownOf(`<table>${row('a')}${row('1').repeat(1_000)}</table>`).split('\n\n');
  expect(tables.map((table) => `${table.slice(0, 5)} ${table.split('\n').length}`)).toEqual(['| a | 502', '| a | 502']);
});
