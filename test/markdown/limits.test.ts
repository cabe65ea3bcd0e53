import { expect, it } from 'vitest';
import { markdownToHtml, standaloneHtml } from '../../renderer/screens/files/export/note-markdown.ts';
import { tableLimits } from '../../src/markdown/grammar/tables.ts';
import { noteHtml } from '../../src/markdown/html.ts';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { findLinkAnchor, linkAnchorsOf } from '../../src/markdown/places.ts';

function depthOf(text: string): number {
  let depth = 0;
  let deepest = 0;
  ParsedNote.of(text).tree.iterate({
    enter: () => void (deepest = Math.max(deepest, (depth += 1))),
    leave: () => void (depth -= 1),
  });
  return deepest;
}

it.each([
  ['[', ']'],
  ['![', '](a)'],
  ['^[', ']'],
  ['*a ', ' b*'],
  ['**', '**'],
  ['<u>', '</u>'],
  ['[~~a ', ' b~~]'],
])('thousands of nested %s and %s produce a shallow tree, and keep their text', (open, close) => {
  for (const count of [300, 1_000, 5_000]) {
    const text = `${open.repeat(count)}core${close.repeat(count)}`;
    expect(depthOf(text)).toBeLessThan(72);
    expect(depthOf(`{==a==}{>>b<<} %%${text}%%`)).toBeLessThan(72);
    expect(markdownToHtml(text)).toContain('core');
  }
});

it('thousands of nested lists in the properties do not cause an error', () => {
  expect(markdownToHtml(`---\na: ${'['.repeat(9_000)}${']'.repeat(9_000)}\n---\nText`)).toContain('Text');
});

it('a link works after many unclosed brackets', () => {
  expect(markdownToHtml(`${'[0, 1) '.repeat(100)}[a](https://a.org)`)).toContain('<a href="https://a.org"');
});

it.each([
  ['a definition', `[a]: https://a.org/${'a'.repeat(50_000)}\n\n`, '[a]\n\n'],
  ['a heading', `# a${'-'.repeat(50_000)}\n\n`, '[[#a]]\n\n'],
])('the exported HTML stays bounded when thousands of links refer to %s with a very long URL', (_, target, link) => {
  const note = ParsedNote.of(target + link.repeat(2_000));
  const places = linkAnchorsOf(note);
  const html = noteHtml(note, { ...standaloneHtml, linkToNote: () => findLinkAnchor(places, 'a')?.anchor ?? null });
  expect(html.includes('<p><a href=')).toBe(true);
  expect(html.length).toBeLessThan(6_000_000);
});

it('a short code span may start right after an escaped backtick', () => {
  expect(markdownToHtml('\\``short`')).toContain('<code>short</code>');
  expect(markdownToHtml(`\\\`\`${'long '.repeat(100)}\``)).not.toContain('<code>');
  expect(markdownToHtml(`\`${'long '.repeat(100)}\``)).toContain('<code>');
});

it('rows beyond the table size limit remain plain text', () => {
  const rows = tableLimits.cells / 5;
  const html = markdownToHtml(`|a|b|c|d|e|\n|-|-|-|-|-|\n${'|1|2|3|4|5|\n'.repeat(rows)}|last|`);
  expect(html.match(/<tr>/g)).toHaveLength(rows);
  expect(html).toMatch(/<\/table><\/div>\n<p>\|1\|2\|3\|4\|5\|<br>\n\|last\|<\/p>\n$/);
});

it('a row with too many columns remains plain text', () => {
  const row = (cell: string, columns: number): string => `${`|${cell}`.repeat(columns)}|\n`;
  const { columns } = tableLimits;
  expect(markdownToHtml(row('a', columns) + row('-', columns))).toContain('<table>');
  expect(markdownToHtml(row('a', columns + 1) + row('-', columns + 1))).not.toContain('<table>');
  expect(markdownToHtml(row('a', 2) + row('-', 2) + row('b', columns + 1))).toContain('<p>|b|b|');
});
