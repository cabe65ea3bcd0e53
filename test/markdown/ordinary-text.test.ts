import { describe, expect, it } from 'vitest';
import { markdownToHtml } from '../../renderer/screens/files/export/note-markdown.ts';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../src/markdown/visible-text.ts';
import { prefilterTerms, WordPrefilter } from '../../src/search/word-prefilter.ts';
import { editorText } from './support/seen-text.ts';

const htmlOf = (text: string): string => markdownToHtml(text).replace(/(?<=>)\n/g, '');

describe('Text between dollar signs', () => {
  it.each([
    ...['1 - p', '0', '-1', '3.14', '1,000', '0 < x < 1', '1, 2, 3', '2 x', '1 - np', '4 ac', '2 (ab + c)', '1 / 2'],
    ...['2 \\cdot 10^3', '5 \\text{ or } 6', '0 < rate < 1', '2 π r', '2 sin x', '5 \\%', '1:2', '3!', '2 × 3'],
  ])('is a formula: %s', (tex) => {
    expect(htmlOf(`It is $${tex}$ here.`)).toBe(`<p>It is <code>${tex.replaceAll('<', '&lt;')}</code> here.</p>`);
  });

  it.each([
    ...['$5 or $6', '$3, or 2$', '$5-$10', '$5/day or 30$', '$20 (about 18$)', '$5 (US$)', '$5 ($)'],
    ...['$5或6$', '价格$5，合HK$', '$5 или 6$', '$1,000 für 900$'],
  ])('is a price: %s', (text) => {
    expect(htmlOf(text)).toBe(`<p>${text}</p>`);
  });
});

describe('An exported page keeps the spaces that the editor shows', () => {
  it.each([
    ['  Dear Bo,\n a   b\n\tc\td', '<p>[  ]Dear Bo,<br>[ ]a[   ]b<br>[\t]c[\t]d</p>'],
    ['a  \n*b* `c  d`', '<p>a  <br><em>b</em> <code>c[  ]d</code></p>'],
    ['- a  b\n  c', '<ul><li>a[  ]b<br>  c</li></ul>'],
    ['  %%a%%', ''],
  ])('in %j', (text, html) => {
    expect(htmlOf(text).replace(/<span style="white-space: pre-wrap">(\s+)<\/span>/g, '[$1]')).toBe(html);
  });
});

describe('HTML in a note', () => {
  it.each([
    ['<kbd>Ctrl</kbd>+<KBD>C</KBD>', '<kbd>Ctrl</kbd>+<kbd>C</kbd>', 'Ctrl+C'],
    ['<kbd>[</kbd> <kbd>]</kbd> <kbd>\\</kbd>', '<kbd>[</kbd> <kbd>]</kbd> <kbd>\\</kbd>', '[ ] \\'],
    ['<u>a *b*</u>', '<u>a <em>b</em></u>', 'a b'],
    ['<mark style="background: #ffb8eb" onclick="x()">a</mark>', '<mark>a</mark>', 'a'],
    ['<b>a</b> <i>b</i> <s>c</s>', '<strong>a</strong> <em>b</em> <del>c</del>', 'a b c'],
  ])('formats %s', (text, html, shown) => {
    expect([htmlOf(text), editorText(text)]).toEqual([`<p>${html}</p>`, shown]);
  });

  it.each([
    'Use <details> and <summary>a</summary>, and end with </b>',
    'Close it with </details>',
    '<u>never closed',
    'a <!-- never closed',
  ])('is plain text in %j', (text) => {
    expect(editorText(text)).toBe(text);
    expect(htmlOf(text)).toBe(`<p>${text.replaceAll('<', '&lt;').replaceAll('>', '&gt;')}</p>`);
  });

  it('does not hide a word from the search', () => {
    const text = '<kbd>ctrl</kbd><mark class="a">over</mark><u>load</u>';
    expect(new VisibleText(ParsedNote.of(text)).text).toBe('ctrloverload');
    expect(new WordPrefilter(text).mayContain(prefilterTerms(['ctrloverload']))).toBe(true);
  });

  it.each([
    ['a <!-- *b* --> c', '<p>a  c</p>'],
    ['a\n<!-- b -->\nc', '<p>a</p><p>c</p>'],
    ['<!--\nb\n\n# b\n- b\n-->\n\nc', '<p>c</p>'],
    ['> <!-- b\n>\n> b --> c', '<blockquote><p> c</p></blockquote>'],
    ['[a]\n\n<!-- b -->\n[a]: https://a.org', '<p><a href="https://a.org" rel="noreferrer">a</a></p>'],
    ['`<!-- a -->`', '<p><code>&lt;!-- a --&gt;</code></p>'],
  ])('has its comments omitted when exporting %j', (text, html) => {
    expect(htmlOf(text)).toBe(html);
  });

  it('shows its comments in the editor', () => {
    expect(editorText('a <!-- b --> c')).toBe('a <!-- b --> c');
  });
});

describe('<details> blocks', () => {
  const costs = '<details><summary>Costs</summary><p>Tent</p></details>';

  it.each([
    ['<details>\n<summary>Costs</summary>\n\nTent\n\n</details>', costs],
    ['<details><summary>Costs</summary>Tent</details>', costs],
    ['<details>\n\n<summary>\nCosts\n</summary>\nTent\n</details>\n---', `${costs}<hr>`],
    ['<details>\n    <summary>Costs</summary>\n    Tent\n</details>\nEnd', `${costs}<p>End</p>`],
    ['> <details><summary>Costs</summary>\n> Tent\n\nEnd', `<blockquote>${costs}</blockquote><p>End</p>`],
    ['<details><summary>Costs</summary>\n\nTent', costs],
    ['<details open>\n\n- a\n</details>\nEnd', '<details open><ul><li>a</li></ul></details><p>End</p>'],
    ['<details>\n\n- a\n  </details>\n\nEnd', '<details><ul><li>a</li></ul></details><p>End</p>'],
    [
      '<details>\n<details>\na\n</details>\nb\n</details>\n</details>',
      '<details><details><p>a</p></details><p>b</p></details>',
    ],
    ['<details>\n\n```\n</details>\n```\n</details>', '<details><pre><code>&lt;/details&gt;</code></pre></details>'],
  ])('are exported as one element for %j', (text, html) => {
    expect(htmlOf(text)).toBe(html);
  });

  it('work inside a table cell', () => {
    const html = htmlOf('| a |\n|-|\n| <details><summary>Costs</summary> Tent </details> |');
    expect(html).toContain('<td><details><summary>Costs</summary>Tent</details></td>');
  });

  it('hide their tags in the editor', () => {
    const text = '<details><summary><b>Costs</b></summary>Tent</details>';
    expect(editorText(text)).toBe('Costs\nTent');
  });
});

describe('An indented code fence', () => {
  it.each([
    ['  ```\n  if a:\n      b\n c\n  ```', 'if a:\n    b\nc'],
    ['   ~~~\n   a\n\n    b\n~~~', 'a\n\n b'],
    ['- x\n\n    ```\n    a\n      b\n    ```', 'a\n  b'],
    ['- x\n\t```\n\ta\n\t  b\n\t```', 'a\n  b'],
    ['>   ```\n>   a\n>    b\n>   ```', 'a\n b'],
    [' ```\n\ta\n ```', '\ta'],
    ['```\n  a\n```', '  a'],
  ])('strips its own indentation from the code in %j', (text, code) => {
    expect(markdownToHtml(text)).toContain(`<code>${code}</code>`);
    expect(editorText(text)).toContain(`\n${code}\n`);
  });
});

describe('In an exported page, a block takes its direction from its first letter', () => {
  it.each([
    ['שלום\n\nHello\n\n## مرحبا', '<p dir="rtl">שלום</p><p>Hello</p><h2 dir="rtl">مرحبا</h2>'],
    [
      '- [ ] אוהל\n- rope',
      '<ul dir="rtl"><li class="task"><span class="box"></span>אוהל</li><li dir="ltr">rope</li></ul>',
    ],
    ['1. אוהל\n   - 12\n   - חבל', '<ol dir="rtl"><li value="1">אוהל<ul><li>12</li><li>חבל</li>'],
    ['> [!warning]\n> גשם', '<blockquote dir="rtl" class="callout warning">'],
    ['[^a]: מקור', '<div dir="rtl" class="footnote">'],
    ['[אתר](https://example.org)', '<p dir="rtl">'],
    ['| שם | b |\n|-|-:|\n| a | 2 |', '<div dir="rtl" class="table"'],
    ['| שם | b |\n|-|-:|\n| a | 2 |', '<tr><td>a</td><td style="text-align: left">2</td></tr>'],
    ['<details>\n<summary>עוד</summary>\n\nMore\n</details>', '<details dir="rtl"><summary>עוד</summary>'],
  ])('%j', (text, html) => {
    expect(htmlOf(text)).toContain(html);
  });
});
