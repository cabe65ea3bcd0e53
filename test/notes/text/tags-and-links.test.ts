import { expect, it } from 'vitest';
import { tagsAndLinksOf } from '../../../src/markdown/note-contents.ts';
import { noteLinkAt, titleInLink, titleKey, withParentTags } from '../../../src/notes/text/tags-and-links.ts';

it.each([
  ['#Travel and #travel, #work/plans. #2026-trip', ['travel', 'work/plans', '2026-trip']],
  ['明天去#旅行，带上 #帐篷。', ['旅行', '帐篷']],
  ['- list\n\n    - nested #deep\n> #quoted', ['deep', 'quoted']],
  ['```\n#no\n```\n#yes costs $5 #too or $6', ['yes', 'too']],
  ['---\ntags: [One, "two words"]\nx: 1 #comment\n---\n#three', ['one', 'two-words', 'three']],
  ['---\ntitle: A\ntags:\n  - 旅行\n  - "#b"\naliases:\n  - c\n---', ['旅行', 'b']],
  ['#🎁 #👩🏽‍🚀crew **#bold** #🇵🇹', ['🎁', '👩🏽‍🚀crew', 'bold', '🇵🇹']],
  ['--- \ntags: [north,\n  📚south]\n--- \n', ['north', '📚south']],
  ['---\ntags: #a #b\n---\n', ['a', 'b']],
  ['---\nTags:\n- #a\n- b # why\n---\n', ['a', 'b']],
])('%j has the tags %j', (text, tags) => {
  expect(tagsAndLinksOf(text).tags).toEqual(tags);
});

it.each([
  '# Heading #no\n## Other',
  'C# and issue #12, a#b, &#x20; \\#no \\[[no]] [[ ]]',
  '`a #no [[no]]` and ``a ` #no`` and $a #no$',
  '````md\n```\n#no [[no]]\n```\n````',
  '- ~~~\n  #no\n  ~~~\n$$\n#no\n$$',
  'text\n\n    #include [[no]]',
  'https://example.org/#no https://example.org/中国#历史 [a](#no) [b](/wiki/中国.html#历史) <a style="color: #fff">',
  'tags: no',
])('%j has no tags and no links', (text) => {
  expect(tagsAndLinksOf(text)).toEqual({ tags: [], tagNames: [], links: [] });
});

it('a nested tag implies its parents', () => {
  expect(withParentTags(['trip/spain/food', 'trip', 'trips'])).toEqual([
    'trip',
    'trip/spain',
    'trip/spain/food',
    'trips',
  ]);
});

it('a link has a title, and may have a heading and a label', () => {
  expect(tagsAndLinksOf('# [[Plan]]\n[[计划#预算|钱]] | [[C# basics\\|C#]] [[#Top]]')).toEqual({
    tagNames: [],
    tags: [],
    links: [
      { from: 2, to: 10, title: 'Plan', heading: null, label: null },
      { from: 11, to: 22, title: '计划', heading: '预算', label: '钱' },
      { from: 25, to: 42, title: 'C# basics', heading: null, label: 'C#' },
      { from: 43, to: 51, title: '', heading: 'Top', label: null },
    ],
  });
});

it.each(['[draft] a|b', 'Issue #12', 'C#', 'ends with \\'])('a link can refer to the title %j', (title) => {
  for (const rest of ['', '#heading', '|label'])
    expect(titleKey(noteLinkAt(`[[${titleInLink(title)}${rest}]]`, 0)!.title)).toBe(titleKey(title));
});

it.each(['[[', '` ``', '`', ' #1', '](', '<a', '$a ', ' '])('a long line of %j does not block the member', (piece) => {
  const before = process.cpuUsage();
  tagsAndLinksOf(`${piece.repeat(200_000)}x #a`);
  expect(process.cpuUsage(before).user / 1_000).toBeLessThan(5_000); // quadratic work would take minutes
});
