import { expect, it } from 'vitest';
import { markdownToHtml } from '../../renderer/screens/files/export/note-markdown.ts';
import { frontMatterOf } from '../../src/markdown/grammar/front-matter.ts';
import { linkTitlesIn } from '../../src/markdown/link-titles.ts';
import { tagsAndLinksOf } from '../../src/markdown/note-contents.ts';
import { titleKey } from '../../src/notes/text/tags-and-links.ts';

const note = (yaml: string, text = 'Text'): string => `---\n${yaml}\n---\n${text}`;
const tagsOf = (text: string): readonly string[] => tagsAndLinksOf(text).tags;

const lists: [yaml: string, tags: string[]][] = [
  ['tags: null', []],
  ['tags: ~', []],
  ['tags:\n  - Null\n  - a\n  -', ['a']],
  ['tags: [NULL, "null"]', ['null']],
  ['tags: # none yet', []],
  ['tags: [a, "b c"] # why', ['a', 'b-c']],
  ['tags: a, b # why', ['a', 'b']],
  ['tags:\n- "#a" # why\n- b', ['a', 'b']],
  ['tags:\n  a', ['a']],
  ['Tags: a b/c node.js # why, though', ['a', 'b/c']],
  ['tags: a b, c', ['a-b', 'c']],
  ['tags: [a b]', ['a-b']],
  ['tags: "a b"', ['a-b']],
  ["tags: 'a b'", ['a-b']],
  ['tags:\n  - a b', ['a-b']],
  ['tags: [[a b c]] - [[d]]', []],
  ['tags: <% a b %>', []],
  ['tags: #a #b', ['a', 'b']],
  ['tag: a\nTags: [b]\ntags: c', ['a', 'b', 'c']],
  ['tags: [#a, #b]', ['a', 'b']],
  ['tags: [a,\n  b', ['a', 'b']],
  ['tags: "a", \'b\'', ['a', 'b']],
  ['tags:\n\t- a\n\t- b', ['a', 'b']],
  ['tags:[a]', ['a']],
  ['tags：旅行，计划', ['旅行', '计划']],
  ['tags: 旅行、美食，计划', ['旅行', '美食', '计划']],
  ['tags: [C#, a]', ['a']],
  ['tags: [[Home]]', []],
];
const flaws = ['title: Q1: plans', 'title: "open', 'by: @ana', 'up: [a', 'stray words', 'a: *b: c', '<% name %>'];

it.each(lists)('the properties %j have the tags %j, even next to a malformed line', (yaml, tags) => {
  expect(tagsOf(note(yaml))).toEqual(tags);
  for (const flaw of flaws)
    for (const text of [note(`${flaw}\n${yaml}`), note(`${yaml}\nday: 1\n${flaw}`)])
      expect([text, tagsOf(text)]).toEqual([text, tags]);
});

it.each([
  ['\nkind: sketch\ntags: [drawing]\n', 'valid'],
  ['\nkind: sketch\n', 'valid'],
  ['made: {{date:D MMM}} at {{time}}', 'template'],
  ['title: Q1: plans', 'broken'],
  ['status: final\n> **Bo · 2026-03-14 09:30**\n> status: review\n', 'broken'],
  ['\nAgenda: boats\n', undefined],
  ['A heading', undefined],
  ['tags: a\n\nThe closing line is missing.\n', undefined],
])('the front matter %j is classified as %s', (yaml, syntax) => {
  expect(frontMatterOf(note(yaml))?.syntax).toBe(syntax);
});

it('an exported page shows malformed properties as plain lines, never as a heading', () => {
  expect(markdownToHtml(note('title: Q1: <plans>\nby: Ana'))).toBe(
    '<p>title: Q1: &lt;plans&gt;<br>\nby: Ana</p>\n<p>Text</p>\n',
  );
});

it.each(['"[[§]]"', "'[[§]]'", 'see [[§]]', '"see [[§]]"', '["[[§]]", a]', '[[§]]', '\n  - "[[§]]"'])(
  'changing the linked title in the value %j keeps the properties valid and the link working',
  (value) => {
    const text = note(`up: ${value}`);
    for (const title of [
      'The "big" plan',
      "Ana's day",
      'Q1: plans # old',
      '{draft} a\\b',
      '@home, *all*',
      '- ? & ! %',
    ]) {
      const result = text.replace('§', linkTitlesIn(text)(title, text.indexOf('[[')));
      expect([result, frontMatterOf(result)?.syntax]).toEqual([result, 'valid']);
      expect(tagsAndLinksOf(result).links.map((link) => titleKey(link.title))).toEqual([titleKey(title)]);
    }
  },
);

it.each(['کتاب\u200cها', 'བོད་ཡིག', 'צה״ל', 'col·legi', '马克·吐温', 'ニュー・ヨーク', 'сім’я', 'हिन्दी', 'ภาษาไทย'])(
  'the tag %s is read whole, both in text and in a property',
  (tag) => {
    expect([tagsOf(`See #${tag}.`), tagsOf(note(`tags: [${tag}]`))]).toEqual([[tag], [tag]]);
  },
);

it('punctuation between two words ends a tag', () => {
  expect(tagsOf('#Lisbon’s #work·home #a\u200c b')).toEqual(['lisbon', 'work', 'a']);
});

it.each([
  note('tags: [work]'),
  note('title: a: b', '#work'),
  note('tag: a\ntags: work', '#work'),
  note('title: a: b\ntags: [work]'),
  note('\ntags: [work]'),
  note('tag: a\ntags: work'),
  note('tags: work/col·legi'),
  note('tags: work，a、b'),
  note('tags: a、work'),
  note('title: a: b\n```', '#work'),
])('%j has the tag #work', (text) => {
  expect(tagsOf(text).some((tag) => tag.startsWith('work'))).toBe(true);
});
