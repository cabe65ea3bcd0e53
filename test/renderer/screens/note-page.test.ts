import { expect, it } from 'vitest';
import { NotePage } from '../../../renderer/screens/files/export/note-page.ts';
import { hostileSamples } from '../../support/hostile-markdown.ts';

function htmlOf(text: string, title = 'Plan'): string {
  const note = { note: '1', title };
  const page = new NotePage([note, { note: '2', title }]);
  page.add(note, text);
  return page.html({ title, language: 'en', style: '' });
}

it.each([
  ['---\ntags: a\n---\none\ntwo', '</h1>\n<p>one<br>\ntwo</p>'],
  ['[[plan|see]] ![[Plan]] [[Other]] `[[Plan]]`', '<a href="#1">see</a> <a href="#1">Plan</a> Other <code>[[Plan]]'],
  ['- [x] **done**', '<li class="task"><span class="box">✓</span><strong>done'],
  ['Search for ^start', 'Search for <small>^start</small>'],
  ['Boats ^x5i5de', '<p>Boats </p>'],
  ['2 ^10\n\nPress ^C', '2 <small>^10</small></p>\n<p id="1-block-C">Press <small>^C</small>'],
  ['$5 or $6', '<p>$5 or $6</p>'],
  ['$a_1$', '<msub><mi>a</mi><mn>1</mn></msub>'],
  ['text\n$$\na\n$$\nmore', '</span></p>\n<p>more</p>'],
  ['$$a$$ is small\n\nmore', '<p>more</p>'],
  ['$\\mathbb{R}$', '<span class="mord mathbb">R</span>'],
  [
    `![a\\<b\\>&amp;c](attachments/${'0'.repeat(64)}.svg)`,
    '.svg" class="file" download="a b &amp;c.svg">a&lt;b&gt;&amp;c <small>SVG</small></a>',
  ],
  [`[Offer\u202efdp.exe](attachments/${'0'.repeat(64)}.exe)`, '>Offerfdp.exe <small>EXE</small></a>'],
  ['![map](example.com/a.png)', '<a href="https://example.com/a.png" rel="noreferrer">map</a>'],
])('the exported page for %j contains %j', (text, html) => {
  expect(htmlOf(text)).toContain(html);
});

it('a wide formula and a wide table declare their width, so that they can be scaled down for printing', () => {
  const note = { note: '1', title: '' };
  const page = new NotePage([note], (tex) => tex.length);
  page.add(note, `$$${'a+'.repeat(30)}b$$\n\n${'| 1201.50 '.repeat(13)}|\n${'|-'.repeat(13)}|`);
  expect(page.hasFormulas).toBe(true);
  expect(page.html({ title: '', language: 'en', style: '' }).match(/--width: \d+/g)).toEqual([
    '--width: 61',
    '--width: 78',
  ]);
});

it('links resolve to headings, blocks and footnotes, even in a later note', () => {
  const plan = { note: '1', title: 'Plan' };
  const costs = { note: '2', title: 'Costs' };
  const page = new NotePage([plan, costs]);
  page.add(plan, '[[Costs#Day 2 Boats]] [[Costs#^abc]] [[Costs#Gone]] [a](#top) b[^1]\n\n# Top\n\n[^1]: Ibid.');
  page.add(costs, '# Top\n## Day 2: Boats\n- rope ^abc');
  const html = page.html({ title: '', language: 'en', style: '' });
  const targets = Array.from(html.slice(html.indexOf('<article')).matchAll(/href="#(.*?)"/g), ([, id]) => id);
  expect(targets).toEqual(['2-day-2-boats', '2-block-abc', '2', '1-top', '1-footnote-1']);
  for (const id of targets) expect(html).toContain(` id="${id}"`);
});

it('hostile Markdown produces no element or attribute that runs code or loads anything', () => {
  for (const sample of [...hostileSamples, '[[<img src=x>|<script>]] ![" onerror="x](a)']) {
    const html = htmlOf(sample, `</title>${sample.slice(0, 100)}`).replace('<style></style>', '');
    const tags = (html.match(/<[^>]*>/g) ?? []).join('');
    const withoutValues = tags
      .replace(/<div class="(?:table|footnote)"/g, '')
      .replace(/<img src="attachments\/[\da-f]{64}\.png"/g, '')
      .replace(/ href="(?:https?:|mailto:|#)[^"]*"|"[^"]*"/g, '');
    expect(withoutValues).not.toMatch(/<(?:script|img|svg|iframe|style|mglyph|div)| (?:on\w+|src|href)=/);
  }
});
