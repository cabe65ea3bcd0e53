import { describe, expect, it } from 'vitest';
import { clipboardHtml } from '../../../renderer/screens/files/export/clipboard-html.ts';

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
      const tags = clipboardHtml(`| ${cell} |\n| --: |\n| ${cell} |`).match(/<t[dh] [^>]*>/g);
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
