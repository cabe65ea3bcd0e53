import { describe, expect, it } from 'vitest';
import { copiedFrom, selecting } from './support/copied.ts';
import { freezeTime } from './support/keyboard.ts';

freezeTime();

const clipboardHtml = (text: string): string | undefined => copiedFrom(selecting(text)).entries()['text/html'];

describe('the formatted text on the clipboard', () => {
  it('does not wrap a few words in a paragraph, and escapes HTML', () => {
    expect(clipboardHtml('a **b** <img alt="c">')).toMatch(/^a <strong>b<\/strong> &lt;img alt=.+c.+&gt;$/);
  });

  it("needs none of Raftpad's stylesheets or files", () => {
    const html = clipboardHtml(`- [x] a\n- [ ] b\n\n| c |\n|---|\n\n![Map](attachments/${'0'.repeat(64)}.png)`);
    expect(html).toMatch(/☑ a.*☐ b.*<table border="1".*\[Map\]/s);
    expect(html).not.toContain('<img');
  });

  it.each(['=1+1', '**007**', '+15550100', '1234567890123456789', '1.10', '3/4', '1e5', 'TRUE'])(
    'tells spreadsheets that the cell %s is text',
    (cell) => {
      const tags = clipboardHtml(`| ${cell} |\n| --: |\n| ${cell} |`)?.match(/<t[dh] [^>]*>/g);
      const asText = expect.stringMatching(
        /^<t. sdnum="1033;0;@" style="text-align: right;[^"]* mso-number-format:'\\@'">$/,
      );
      expect(tags).toEqual([asText, asText]);
    },
  );

  it('lets spreadsheets calculate with whole numbers', () => {
    expect(clipboardHtml('| a | b |\n|---|---|\n| 240 | -3 |')).toMatch(/<td>240<\/td>\s*<td>-3<\/td>/);
  });
});

describe('a passage as HTML', () => {
  const compact = (text: string): string | undefined => clipboardHtml(text)?.replace(/(?<=>)\n/g, '');

  it.each([
    ['1. a\n1. b\n1. ‸c\n1. d‸', '<ol start="3"><li value="3">c</li><li value="4">d</li></ol>'],
    ['1. a\n   - b\n     - ‸c\n     - d‸', '<ul><li>c</li><li>d</li></ul>'],
    ['1. a\n   - b\n   - ‸c\n1. d‸', '<ol><ul><li>c</li></ul><li value="2">d</li></ol>'],
    ['1. a ‸few **words**‸ of it', 'few <strong>words</strong>'],
    ['- [x] a ‸word‸', 'word'],
    ['> # A ‸heading‸', 'heading'],
    ['**a ‸b‸ c**', '<strong>b</strong>'],
    ['a ‸1. b‸', '1. b'],
    ['a ‸*b‸ c', '*b'],
    ['‸[a][x]‸\n\n[x]: https://a.org', '<a href="https://a.org" rel="noreferrer">a</a>'],
    ['a[^x] ‸b[^y]‸\n\n[^x]: X\n[^y]: Y', 'b<sup>2</sup><div class="footnote"><p><sup>2</sup> Y</p></div>'],
    ['‸a\n```sh\n*b*‸\nc\n```', '<p>a</p><pre><code>*b*</code></pre>'],
    ['a %%b ‸secret%% c‸', 'c'],
    ['a %%secret%% b{>>private<<}', 'a b'],
    [
      'a   b\n  c',
      'a<span style="white-space: pre-wrap">&nbsp;&nbsp; </span>b<br><span style="white-space: pre-wrap">&nbsp; </span>c',
    ],
    ['- a\n  b', '<ul><li>a<br>b</li></ul>'],
    ['| a | b |\n|-|-|\n| ‸c‸ | d |', 'c'],
  ])('%j keeps its context', (text, html) => {
    expect(compact(text)).toBe(html);
  });

  it('keeps the columns of partly selected rows, and makes no header of them', () => {
    const html = compact('| a | b |\n|-|-:|\n| 1 | ‸2 |\n| 3‸ | 4 |');
    expect(html?.replace(/ s\w+="[^"]*"/g, '')).toContain('<tr><td></td><td>2</td></tr><tr><td>3</td><td></td></tr>');
    expect(html).toContain('<td style="text-align: right">2');
  });

  it.each(['```\na ‸*b*‸\n```', '`a ‸*b*‸`', '%%a ‸b‸%%', '[a](https://‸a.org‸)'])('is absent for %j', (text) => {
    expect(clipboardHtml(text)).toBeUndefined();
  });

  it('uses only elements that word processors know, and so expands a collapsed section', () => {
    const html = clipboardHtml('<details><summary>Costs</summary>==Tent== ~~Boat~~</details>');
    expect(html).toMatch(/Costs.*Tent.*<s>Boat/s);
    expect(html).not.toMatch(/details|summary|mark/);
  });

  it('leaves out the comments of a partly selected diagram', () => {
    expect(compact('‸a\n```mermaid\npie\n%% secret‸\n```')).toMatch(/^<p>a<\/p><div><pre><code>pie\s*<\/code>/);
  });

  it('has a place for each image and diagram, and names those that are left out', () => {
    const image = (label: string): string => `![${label}](attachments/${'0'.repeat(64)}.png)`;
    const text = `${image('Map|300')}\n\n\`\`\`mermaid\npie\n%% secret\n\`\`\`\n\n${image('Lake')}`;
    const content = copiedFrom(selecting(text));
    const images = content.pictures.map(({ type }) => ({ dataUrl: `data:${type}`, width: 2_000, height: 1_000 }));
    expect(content.entries(images)['text/html']).toMatch(
      /"data:attachment" width="300" height="150" alt="Map".*"data:diagram" width="640".*"data:attachment"/s,
    );
    expect(content.entries()['text/html']).toMatch(/\[Map\].*<code>pie\s*<.*\[Lake\]/s);
  });
});
