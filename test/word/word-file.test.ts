import { decodeHTML } from 'entities/decode';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { standaloneHtml } from '../../renderer/screens/files/export/note-markdown.ts';
import { noteHtml } from '../../src/markdown/html.ts';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { TooLargeForWordError, wordLimits, type WordPicture } from '../../src/word/types.ts';
import { randomNote } from '../markdown/support/random-notes.ts';
import { png } from '../support/members/images.ts';
import { latitude, withExif } from '../support/members/photos.ts';
import { comment, exported } from './support/exported.ts';
import { elementsIn, paragraphsIn, picturesIn, textIn, valuesIn } from './support/word-parts.ts';
import { sampleSize } from '../support/thorough.ts';

const runWith = (xml: string, text: string): string => elementsIn(xml, 'w:r').find((run) => textIn(run) === text)!;
const pictureOf = (bytes: Buffer, width: number, height: number): WordPicture => ({
  type: 'png',
  bytes: new Uint8Array(bytes),
  width,
  height,
});

describe('a Word file', () => {
  it.each([
    ['A4', '11906'],
    ['Letter', '12240'],
  ] as const)('has numbered %s pages', async (paper, width) => {
    const { body, parts } = await exported('Tents', { paper });
    expect(body).toContain(`<w:pgSz w:w="${width}"`);
    expect(parts['word/footer1.xml']).toMatch(/<w:instrText[^>]*>PAGE</);
  });

  it('contains the same words as the HTML export', async () => {
    const letters = (text: string): string => text.replace(/[\s✓]|\[🖼\]/gu, '');
    await fc.assert(
      fc.property(randomNote, async ({ source }) => {
        // Footnotes are moved and relabelled, so they have their own tests.
        const text = source.replace(/\^(?=\[)|(?<=\[)\^/g, '');
        const html = noteHtml(ParsedNote.of(text), { ...standaloneHtml, formula: () => '' });
        const { lines } = await exported(text);
        expect(letters(lines.join(''))).toBe(letters(decodeHTML(html.replace(/<[^>]*>/g, ''))));
      }),
      { numRuns: sampleSize(100) },
    );
  });

  it("uses Word's styles for headings, quotes and code, and keeps line breaks in code", async () => {
    const { paragraphs, lines } = await exported(
      '# One\n\nTwo\n---\n\n> Early\n> start\n\n```js\nif (a)\n\tb  = 1\n```',
    );
    expect(paragraphs.flatMap((each) => valuesIn(each, 'w:pStyle'))).toEqual([
      'Heading1',
      'Heading2',
      'Quote',
      'CodeBlock',
    ]);
    expect(lines).toEqual(['One', 'Two', 'Early\nstart', 'js\nif (a)\n\tb  = 1']);
  });

  it('nests inline formatting', async () => {
    const { body } = await exported('**a *b*** ~~c~~ <u>d</u> H<sub>2</sub> `e`');
    expect(runWith(body, 'b')).toMatch(/<w:b\/>.*<w:i\/>/);
    expect(runWith(body, 'c')).toMatch(/<w:rPr><w:strike\/><\/w:rPr>/);
    expect(runWith(body, 'd')).toContain('<w:u ');
    expect(runWith(body, '2')).toContain('subscript');
    expect(valuesIn(runWith(body, 'e'), 'w:rStyle')).toEqual(['Code']);
  });

  it('numbers each list independently, from its own starting number', async () => {
    const { paragraphs, lines, parts } = await exported('7. a\n   - b\n\n   more\n8. c\n\ntext\n\n7. d\n8.');
    expect(lines).toEqual(['a', 'b', 'more', 'c', 'text', 'd', '']);
    const [a, b, more, c, , d, empty] = paragraphs.map((each) => valuesIn(each, 'w:numId')[0]);
    expect([c, more, empty]).toEqual([a, undefined, d]);
    expect(new Set([a, b, d]).size).toBe(3);
    expect(valuesIn(paragraphs[1], 'w:ilvl')).toEqual(['1']);
    const numbering = elementsIn(parts['word/numbering.xml'], 'w:num').find((each) => each.includes(`numId="${d!}"`));
    expect(valuesIn(numbering, 'w:startOverride')[0]).toBe('7');
  });

  it('shows tasks with checkboxes', async () => {
    const { body, lines } = await exported('- [x] Tents\n- [ ] Rope');
    expect(valuesIn(body, 'w14:checked', 'w14:val')).toEqual(['1', '0']);
    expect(lines).toEqual(['\tTents', '\tRope']);
  });

  it("pads short table rows, repeats the header, and keeps cells beyond Word's column limit", async () => {
    const { body } = await exported('| What | Euro |\n| --- | ---: |\n| Boat |\n| Tent | 120 | old |');
    const rows = elementsIn(body, 'w:tr');
    expect(rows.map(paragraphsIn)).toEqual([
      ['What', 'Euro', ''],
      ['Boat', '', ''],
      ['Tent', '120', 'old'],
    ]);
    expect(rows.map((row) => row.includes('<w:tblHeader'))).toEqual([true, false, false]);
    expect(valuesIn(rows[2], 'w:jc')).toEqual(['left', 'right', 'left']);

    const wide = elementsIn((await exported(`${'|a'.repeat(65)}|\n${'|-'.repeat(65)}|`)).body, 'w:tc');
    expect([wide.length, paragraphsIn(wide.at(-1))]).toEqual([63, ['a', 'a', 'a']]);
  });

  it('links to the web, and to the notes and headings in the file', async () => {
    const { body, paragraphs, addresses, losses } = await exported({
      Plan: '[site](example.org/a) [[budget#Food]] [[Budget#Gone]] [[Elsewhere]] [food](v1.2/Budget.md#food)',
      Budget: '## Food',
    });
    const placeOf = (anchor: string): string => textIn(paragraphs.find((each) => each.includes(`w:name="${anchor}"`))!);
    expect(valuesIn(body, 'w:hyperlink', 'w:anchor').map(placeOf)).toEqual([
      'Plan',
      'Budget',
      'Food',
      'Budget',
      'Food',
    ]);
    expect(addresses).toEqual(['https://example.org/a']);
    expect(elementsIn(body, 'w:pageBreakBefore')).toHaveLength(2);
    expect(losses).toEqual([{ kind: 'links', count: 1, notes: ['Plan'] }]);
  });

  it('orders footnotes by their references, and loses none', async () => {
    const { lines, body, parts } = await exported(
      'a[^x] b^[At **once**] c[^x] %%[^z]%%\n\n[^x]: First[^y]\n\n    - more\n\n[^y]: Inner\n\n[^z]: Unused',
    );
    expect(valuesIn(body, 'w:footnoteReference', 'w:id')).toEqual(['1', '2']);
    expect(lines).toEqual(['a b c1 ', 'y Inner', 'z Unused']);
    const footnotes = elementsIn(parts['word/footnotes.xml'], 'w:footnote').slice(2);
    expect(footnotes.map(paragraphsIn)).toEqual([[' Firsty', 'more'], [' At once']]);
  });

  it('converts formulas to native equations, and keeps the source of any that Word cannot show', async () => {
    const { body, lines, lost } = await exported(String.raw`$\frac{a}{b}$ and $\unknown{c}$`);
    expect(elementsIn(body, 'm:f')).toHaveLength(1);
    expect([lines, lost]).toEqual([[String.raw` and \unknown{c}`], { formulas: 1 }]);
  });

  it('marks the direction of paragraphs, runs and tables', async () => {
    const { body, paragraphs } = await exported('שלום Ana & Bo.\n\nSay مرحبا بك now\n\n| שם |\n| - |');
    expect(paragraphs.slice(0, 2).map((each) => each.includes('<w:bidi/>'))).toEqual([true, false]);
    const fromRight = elementsIn(body, 'w:r').filter((run) => run.includes('<w:rtl/>'));
    expect(fromRight.map(textIn)).toEqual(['שלום ', '.', 'مرحبا بك', 'שם']);
    expect(body).toContain('<w:bidiVisual/>');
  });

  it('gives quotes and dashes the Chinese font only in Chinese paragraphs', async () => {
    const { paragraphs } = await exported('“**你好**”——他说 don’t……\n\nShe said “hello” to 小陈 — twice.');
    const hinted = (xml: string) => elementsIn(xml, 'w:r').filter((run) => run.includes('w:hint="eastAsia"'));
    expect(paragraphs.map((each) => hinted(each).map(textIn))).toEqual([['“', '”——', '……'], []]);
  });

  it('is not created if a short note would expand enough to exhaust memory', async () => {
    const table = `${'|a'.repeat(60)}|\n${'|-'.repeat(60)}|\n${'|a|\n'.repeat(5_000)}`;
    await expect(exported(table)).rejects.toThrow(TooLargeForWordError);
  });

  it('reports what it could not include', async () => {
    const missing = png();
    const webp = `${'a'.repeat(64)}.webp`;
    const text = [
      '---\ntags: [camp]\n---',
      `${missing.markdown} ![](attachments/${webp}) ![logo](https://example.org/logo.png)`,
      `[Offer\u202efdp](attachments/${'b'.repeat(64)}.exe) %%secret%% {==Tents==}${comment('Ana', 'secret')}`,
      '```mermaid\npie\n```',
    ].join('\n\n');
    const { parts, lines, losses } = await exported(text, { pictures: new Map([[webp, 'unconverted']]) });
    expect(losses.map(({ kind }) => kind).join(' ')).toBe(
      'missing-pictures unconverted-pictures web-pictures files diagrams comments remarks properties',
    );
    expect(lines).toEqual(['[🖼]\nplan\n[🖼] logo', 'Offerfdp EXE  Tents', 'mermaid\npie']);
    expect(Object.values(parts).join('')).not.toMatch(/secret|\[camp/);
  });
});

describe('images in a Word file', () => {
  const sizesIn = (xml: string): number[][] =>
    elementsIn(xml, 'wp:extent').map((each) => each.match(/\d+/g)!.map((units) => Math.round(Number(units) / 9_525)));

  it('have the width that the note asks for, and fit the page', async () => {
    const { name, content } = png();
    const pictures = new Map([[name, pictureOf(content, 2_000, 1_000)]]);
    const { body, parts } = await exported(`![map|300](attachments/${name}) ![](attachments/${name})`, { pictures });
    expect(sizesIn(body)).toEqual([
      [300, 150],
      [643, 321],
    ]);
    expect(valuesIn(body, 'wp:docPr', 'descr')[0]).toBe('map');
    expect(picturesIn(parts)).toEqual([content]);
  });

  it('use their description as a caption, unless it is a file name', async () => {
    const { name, content } = png();
    const pictures = new Map([[name, pictureOf(content, 4, 3)]]);
    const { lines } = await exported(`![Map](attachments/${name})\n\n![map.png](attachments/${name})`, { pictures });
    expect(lines).toEqual(['\nMap', '']);
  });

  it('are rotated upright, and stripped of location metadata', async () => {
    const { name, content, markdown } = png(40, 30);
    const { body, parts } = await exported(markdown, {
      pictures: new Map([[name, pictureOf(withExif(content, 6), 30, 40)]]),
    });
    expect([sizesIn(body), valuesIn(body, 'a:xfrm', 'rot')]).toEqual([[[40, 30]], ['5400000']]);
    expect(picturesIn(parts).map((bytes) => bytes.includes(latitude) || bytes.includes('eXIf'))).toEqual([false]);
  });

  it('include the diagrams that a window has drawn', async () => {
    const diagrams = new Map([['pie', { ...pictureOf(png().content, 200, 100), description: 'A pie' }]]);
    const { body, lines, lost } = await exported('```mermaid\npie\n```', { diagrams });
    expect([valuesIn(body, 'wp:docPr', 'descr'), lines, lost]).toEqual([['A pie'], [''], {}]);
  });

  it('have a size limit', async () => {
    const { name, markdown } = png();
    const huge = { type: 'gif', bytes: new Uint8Array(wordLimits.pictureBytes + 1), width: 1, height: 1 } as const;
    await expect(exported(markdown, { pictures: new Map([[name, huge]]) })).rejects.toThrow(TooLargeForWordError);
  });
});

describe('comments in a Word file', () => {
  it('keep their passage, author, local time and replies', async () => {
    vi.stubEnv('TZ', 'Asia/Shanghai');
    onTestFinished(() => void vi.unstubAllEnvs());
    const text = `At {==**nine** sharp==}${comment('Ana', 'Too early?')}${comment('Bo', 'No.')} we meet.`;
    const { body, parts, lost } = await exported(text, { hasComments: true });
    const comments = parts['word/comments.xml'];
    expect(paragraphsIn(comments)).toEqual(['Too early?', 'No.']);
    expect(valuesIn(comments, 'w:comment', 'w:author')).toEqual(['Ana', 'Bo']);
    expect(valuesIn(comments, 'w:comment', 'w:date')[0]).toBe('2026-03-14T17:30:00Z');
    expect(valuesIn(parts['word/commentsExtended.xml'], 'w15:commentEx', 'w15:paraIdParent')).toHaveLength(1);
    expect(textIn(/<w:commentRangeStart.*<w:commentRangeEnd/.exec(body)![0])).toBe('nine sharp');
    expect(lost).toEqual({});
  });

  it('have no timestamp if the original comment has none', async () => {
    const { parts } = await exported('a{>>Why?<<}', { hasComments: true });
    expect(elementsIn(parts['word/comments.xml'], 'w:comment')).toEqual([expect.not.stringContaining('w:date')]);
  });

  it('share no ID with a footnote, a bookmark or a tracked change', async () => {
    const text = `{==a==}${comment('Bo', '"a" → "b"')}${comment('Ana', 'x')}${comment('Bo', 'y')} c^[One] d^[Two]`;
    const { body } = await exported(text, { hasComments: true });
    const idsOf = (...names: string[]) => names.flatMap((name) => valuesIn(body, name, 'w:id'));
    const others = idsOf('w:footnoteReference', 'w:bookmarkStart');
    expect(new Set(idsOf('w:commentReference', 'w:ins', 'w:del').filter((id) => !others.includes(id))).size).toBe(4);
  });

  it.each([
    ['no passage', `a${comment('Ana', 'x')}`],
    ['a passage across paragraphs', `{==a\n\nb==}${comment('Ana', 'x')}`],
    ['a passage that begins in a remark', `%%{==a%% b==}${comment('Ana', 'x')}`],
    ['a passage that begins in a footnote', `a[^1]\n\n[^1]: {==b\n\nc==}${comment('Ana', 'x')}`],
    ['a passage in a footnote', `a[^1]\n\n[^1]: {==b==}${comment('Ana', 'x')}`],
    ['a passage in a nested footnote', `a^[b^[{==c==}${comment('Ana', 'x')}]]`],
    ['a passage in a link', `[a {==b==}${comment('Ana', 'x')}](example.org)`],
    ['a passage in code', `\`a {==b==}${comment('Ana', 'x')}\``],
    [
      'another comment in an adjacent remark',
      `{==a==}${comment('Ana', 'x')} %%b${comment('Bo', 'secret', 'aaaaaa')}%%`,
    ],
  ])('start and end in the document body, even with %s', async (_name, text) => {
    const { body, parts } = await exported(text, { hasComments: true });
    expect(body.match(/(?<=<w:comment)\w+/g)).toEqual(['RangeStart', 'RangeEnd', 'Reference']);
    expect(paragraphsIn(parts['word/comments.xml'])).toEqual(['x']);
  });
});

describe("a note's text is never interpreted by Word", () => {
  const commands = /<w:(?:fldChar|fldSimple|instrText|object|altChunk|subDoc)\b|r:link=/;

  it.each([
    'CURRENT',
    'TOTAL_PAGES',
    '{ INCLUDETEXT "notes.txt" }',
    '{bullets-0} {default-bullet-numbering-0}',
    '</w:t></w:r><w:fldSimple w:instr="DATE"/>',
  ])('%s', async (text) => {
    const note = `- \`${text}\`^[\`${text}\`]${comment('Ana', text)}`;
    const { parts, body } = await exported({ [text]: note }, { hasComments: true });
    expect(paragraphsIn(body)).toEqual([text, text]);
    expect(paragraphsIn(parts['word/footnotes.xml']).at(-1)).toBe(` ${text}`);
    expect(paragraphsIn(parts['word/comments.xml'])).toEqual([text]);
    const { 'word/footer1.xml': footer, ...others } = parts;
    expect(Object.values(others).join('')).not.toMatch(commands);
    expect(elementsIn(footer, 'w:instrText')).toEqual([expect.stringContaining('>PAGE<')]);
  });

  it('because characters that start a field or break the XML are removed', async () => {
    const { lines } = await exported('a\u0013 DATE \u0014b\u0015 \uffff &#xFFFE; \ud800');
    expect(lines).toEqual(['a DATE b \ufffd \ufffd \ufffd']);
  });

  it('even in a URL, which can only open a web page or an email', async () => {
    const text = String.raw`[a](<https://example.org/?q=" \\o "x%>) [b](<mailto:bo@example.org?cc=" \\t>) [c](file:///notes) [d](ms-word:ofe)`;
    const { addresses, lost } = await exported(text);
    expect(addresses).toEqual(['https://example.org/?q=%22%20%5Co%20%22x%25', 'mailto:bo@example.org?cc=%22%20%5Ct']);
    expect(lost).toEqual({ links: 2 });
  });

  it.each([
    ['quotes', `${'>'.repeat(5_000)} deep`],
    ['lists', `${'- '.repeat(2_000)}deep`],
    ['formats', `${'<b>'.repeat(3_000)}deep${'</b>'.repeat(3_000)}`],
    ['footnotes', `deep${'^[a'.repeat(2_000)}${']'.repeat(2_000)}`],
    ['formulas', `$${'\\sqrt'.repeat(130)} deep$`],
  ])('even in deeply nested %s', async (_name, text) => {
    expect((await exported(text)).lines.join('')).toContain('deep');
  });
});
