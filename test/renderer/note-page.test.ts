import { expect, it } from 'vitest';
import { NotePage } from '../../renderer/files/note-page.ts';
import { hostileSamples } from '../hostile-markdown.ts';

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
  ['$5 or $6', '<p>$5 or $6</p>'],
  ['$a_1$', '<msub><mi>a</mi><mn>1</mn></msub>'],
  ['text\n$$\na\n$$\nmore', '</math></span></p>\n<p>more</p>'],
  ['$$a$$ is small\n\nmore', '<p>more</p>'],
  ['![map](example.com/a.png)', '<a href="https://example.com/a.png" rel="noreferrer">map</a>'],
])('the page of %j contains %j', (text, html) => {
  expect(htmlOf(text)).toContain(html);
});

it('hostile Markdown gives no element or attribute that runs code or loads something', () => {
  for (const sample of [...hostileSamples, '[[<img src=x>|<script>]] ![" onerror="x](a)']) {
    const html = htmlOf(sample, `</title>${sample.slice(0, 100)}`).replace('<style></style>', '');
    const tags = (html.match(/<[^>]*>/g) ?? []).join('');
    const withoutValues = tags
      .replace(/<img src="attachments\/[\da-f]{64}\.png"/g, '')
      .replace(/ href="(?:https?:|mailto:|#)[^"]*"|"[^"]*"/g, '');
    expect(withoutValues).not.toMatch(/<(?:script|img|svg|iframe|style|mglyph|div)| (?:on\w+|src|href)=/);
  }
});
