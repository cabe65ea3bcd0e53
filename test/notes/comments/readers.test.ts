import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { plainPreview } from '../../../renderer/review/plain-preview.ts';
import { NotePage } from '../../../renderer/screens/files/export/note-page.ts';
import { commentHashes } from '../../../src/notebook/catalog/comment-hashes.ts';
import { inlineCommentsAsMarkdown } from '../../../src/markdown/readable-comments.ts';
import { tagsAndLinksOf } from '../../../src/markdown/note-contents.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { linkAnchorsOf } from '../../../src/markdown/places.ts';
import { SearchedText } from '../../../src/search/searched-text.ts';
import { prefilterTerms, WordPrefilter } from '../../../src/search/word-prefilter.ts';
import { changeBetweenTexts } from '../../../src/notes/stamps/difference.ts';
import { previewOf } from '../../../src/notes/text/preview.ts';
import { criticMarksIn, writeComment } from '../../../src/notes/text/critic-marks.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';
import { diffText } from '../../../src/text/text-diff.ts';
import { editorText } from '../../markdown/support/seen-text.ts';

const by = (name: string, text: string): string =>
  writeComment({ name, time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, text);
const question = by('Ana', 'Too <early>?\n#no [[No]]');
const source = `# 会议{==纪要==}${question}${by('Bo', 'fine')}安排\n#{==trip==} at nine`;
const textOf = (text: string): Text => Text.of(text.split('\n'));

it('previews, tags, links and heading names exclude comments', () => {
  expect(plainPreview(previewOf(textOf(source)))).toBe('会议纪要安排 #trip at nine');
  expect(previewOf(textOf(`{==a==}${by('Ana', 'long '.repeat(200))}`))).toBe('a');
  expect(tagsAndLinksOf(source)).toEqual({ tags: ['trip'], tagNames: ['trip'], links: [] });
  expect(linkAnchorsOf(ParsedNote.of(source)).map(({ name }) => name)).toEqual(['会议纪要安排']);
});

it('the version history shows comments inline, with their authors', () => {
  expect(editorText(inlineCommentsAsMarkdown(source))).toContain(
    '会议纪要〔Ana: Too <early>? #no [[No]]〕〔Bo: fine〕安排',
  );
});

it('the history, search and exports show a suggestion without its Markdown', () => {
  const note = `See {==it==}${by('Bo', '"it" → "**the** plan"')} and [more](https://example.org/a).`;
  const page = new NotePage([]);
  page.add({ note: 'a', title: 'Plan' }, note, { heading: 'Comments', time: () => '' });
  const searched = runToCompletion(SearchedText.of(textOf(note)));
  const shown = '“it” → “the plan”';
  expect(editorText(inlineCommentsAsMarkdown(note))).toContain(shown);
  expect(page.html({ title: 'Plan', language: 'en', style: '' })).toContain(shown);
  expect(searched.find(['plan'])?.context).toBe(shown);
  expect(runToCompletion(searched.findInSource(['example.org']))?.context).not.toContain('<<}');
});

it("search finds words across marks, and matches a comment's text but not its signature", () => {
  const result = <Result>(steps: Generator<void, Result>): Result => {
    for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
  };
  const find = (word: string) =>
    new WordPrefilter(source.toLowerCase()).mayContain(prefilterTerms([word]))
      ? result(SearchedText.of(textOf(source))).find([word])
      : null;
  expect(find('会议纪要安排')?.context).toBe('会议纪要安排');
  const end = source.indexOf(question) + question.length;
  expect(find('early')).toEqual({ context: 'Too <early>? #no [[No]]', place: [end, end] });
  expect(find('k3f9x2')).toBeNull();
});

it('an exported page includes comments only on request', () => {
  const html = (words: Parameters<NotePage['add']>[2]): string => {
    const page = new NotePage([]);
    page.add({ note: 'a', title: 'Plan' }, source, words);
    return page.html({ title: 'Plan', language: 'en', style: '' });
  };
  expect(html(null)).toContain('>会议纪要安排</h1>');
  expect(html(null)).not.toMatch(/Ana|early|[{}]/);
  const page = html({ heading: 'Comments', time: (atMs) => new Date(atMs).toUTCString() });
  expect(page).toContain('会议纪要<sup><mark>[1]</mark></sup>安排');
  expect(page).toContain(
    '<li><mark>纪要</mark><p><strong>Ana</strong> <small>Sat, 14 Mar 2026 09:30:00 GMT</small><br>Too &lt;early&gt;?<br>#no',
  );
});

it("an exported page isolates a commenter's right-to-left name from the date", () => {
  const page = new NotePage([]);
  page.add({ note: 'a', title: 'Plan' }, source.replaceAll('Ana', 'דנה'), {
    heading: 'Comments',
    time: () => '14 March',
  });
  expect(page.html({ title: 'Plan', language: 'en', style: '' })).toContain(
    '<strong dir="auto">דנה</strong> <small>14',
  );
});

it("comment hashes cover only other people's signed comments, and do not depend on position", () => {
  const hashes = (text: string, own: string): number[] => commentHashes(textOf(text), () => own);
  expect(hashes(`${source}{>>imported<<}`, 'Chen')).toHaveLength(2);
  expect(hashes(source, 'Bo')).toEqual(hashes(`${'line\n'.repeat(500)}${question}`, 'Chen'));
});

it.each([diffText, changeBetweenTexts])('%o never splits a comment mark', (difference) => {
  const before = `a {==b c==}${by('Bo', 'x y')} d`;
  const after = `a b {==c==}${by('Ana', 'x y')}${by('Bo', 'x z')} d`;
  const isInMark = (text: string, at: number): boolean =>
    criticMarksIn(text).some(({ from, to }) => from < at && at < to);
  const changes = difference(textOf(before), textOf(after));
  expect(changes.apply(textOf(before)).toString()).toBe(after);
  changes.iterChangedRanges((fromA, toA, fromB, toB) => {
    expect([fromA, toA].some((at) => isInMark(before, at)) || [fromB, toB].some((at) => isInMark(after, at))).toBe(
      false,
    );
  });
});

it.each(['{>>', '{==', '==}', '{>>a<<}', '`{==', '{={=={=', '**{==a'])('parses a paragraph full of %j', (part) => {
  const text = part.repeat(30_000);
  expect(ParsedNote.of(text).tree.length).toBe(text.length);
});
