import { inAnyOrder, paste, stories } from './typing.ts';

const animals = 'Cats purr.\n\nDogs bark.\n';
const footnote = (end: string, label: string, book: string): string[] => [
  `${end}{>[^${label}]}`,
  `\n{>[^${label}]: ${book}\n}~`,
];
const withFootnotes = (cat: string, dog: string): string[] =>
  inAnyOrder(`Cats purr.[^${cat}]\n\nDogs bark.[^${dog}]\n`, `[^${cat}]: Cat book\n`, `[^${dog}]: Dog book\n`, '~');

// prettier-ignore
stories('a footnote or link label is defined only once', [
  ['the same number', `${animals}~`, footnote('purr.', '1', 'Cat book'), footnote('bark.', '1', 'Dog book'), withFootnotes('1', '2'), 'silent'],
  ['the same name', `${animals}~`, footnote('purr.', 'book', 'Cat book'), footnote('bark.', 'book', 'Dog book'), withFootnotes('book', '1'), 'silent'],
  ['different numbers', `${animals}~`, footnote('purr.', '2', 'Cat book'), footnote('bark.', '1', 'Dog book'), withFootnotes('2', '1'), 'silent'],
  ['one paragraph', 'Cats purr. Dogs bark.\n~', footnote('purr.', '1', 'Cat book'), footnote('bark.', '1', 'Dog book'), withFootnotes('1', '2').map((text) => text.replace('\n\n', ' ')), 'silent'],
  ['the same footnote', `${animals}~`, footnote('purr.', '1', 'Cat book'), footnote('purr.', '1', 'Cat book'), 'Cats purr.[^1]\n\nDogs bark.\n[^1]: Cat book\n~', 'warning'],
  ['two definitions for an existing reference', 'Cats purr.[^1]', [']{>\n[^1]: Cat book}'], [']{>\n[^1]: Pet book}'], inAnyOrder('Cats purr.[^1]', '\n[^1]: Cat book', '\n[^1]: Pet book'), 'warning'],
  ['two URLs for one link', 'See\n[map]', ['See{>\n[map]: a.org/x}'], ['[map]{>\n[map]: b.org/y}'], 'See\n[map]: a.org/x\n[map]\n[map]: b.org/y', 'warning'],
]);

const task = '---\nowner: Ana\nkind: task\n---\nText';

// prettier-ignore
stories('a property has one value', [
  ['the same value', task, ['Ana{>\ndue: 2026-04-01}'], ['task{>\ndue: 2026-04-01}'], '---\nowner: Ana\ndue: 2026-04-01\nkind: task\n---\nText', 'silent'],
  ['different properties', task, ['Ana{>\ndue: May}'], ['task{>\nroom: 12}'], '---\nowner: Ana\ndue: May\nkind: task\nroom: 12\n---\nText', 'silent'],
  ['both sides add front matter', 'Text', [paste('{>---\ndue: May\n---\n}')], [paste('{>---\nroom: 12\n---\n}')], inAnyOrder('---\n', 'due: May\n', 'room: 12\n', '---\nText'), 'silent'],
  ['new properties and a new first line', 'Text', [paste('{>---\ndue: May\n---\n}')], ['{>- tea\n}Text'], '---\ndue: May\n---\n- tea\nText', 'silent'],
  ['a new property among removed ones', task, ['{---\nowner: Ana\nkind: task\n---\n>}'], ['Ana{>\ndue: May}'], '---\ndue: May\n---\nText', 'warning'],
]);

const comment = '{>>Bo · 2026-03-14T09:30:00Z · k3f9x2: Is this safe?<<}';
const steps = 'Run this:\nmake clean\nDone.';
const commented = { paste: 'make {clean>}', insert: `{==clean==}${comment}` };
const fence = (mark: string): string[] => [`this:{>\n${mark}}`, `clean{>\n${mark}}`];
const code = '```\na = 1\nb = 2\nc = 3\n```';

// prettier-ignore
stories('code', [
  ['a comment in a new block', steps, fence('```'), [commented], `Run this:\n\`\`\`\nmake ${commented.insert}\n\`\`\`\nDone.`, 'warning'],
  ['a comment in a new formula', steps, fence('$$'), [commented], `Run this:\n$$\nmake ${commented.insert}\n$$\nDone.`, 'warning'],
  ['a comment stays outside new inline code', 'make clean now', ['{>`}make', 'now{>`}'], [commented], `{==\`make clean now\`==}${comment}`, 'silent'],
  ['a comment beside new code', steps, ['Done.{>\n```\nls\n```}'], [commented], `Run this:\nmake ${commented.insert}\nDone.\n\`\`\`\nls\n\`\`\``, 'silent'],
  ['a changed word in a new block', steps, fence('```'), ['{clean>all}'], 'Run this:\n```\nmake all\n```\nDone.', 'silent'],
  ['neighbouring lines', code, ['{1>5}'], ['{2>6}'], '```\na = 5\nb = 6\nc = 3\n```', 'warning'],
  ['a new line below a changed one', code, ['{a>x}'], ['1{>\nprint(a)}'], '```\nx = 1\nprint(a)\nb = 2\nc = 3\n```', 'warning'],
  ['a deleted line above a changed one', code, ['{a = 1\n>}'], ['{2>a}'], '```\nb = a\nc = 3\n```', 'warning'],
  ['two deleted lines', code, ['{a = 1\n>}'], ['{b = 2\n>}'], '```\nc = 3\n```', 'warning'],
  ['two statements on one line', '```\na = 1; b = 2\n```', ['{1>5}'], ['{2>6}'], '```\na = 5; b = 6\n```', 'warning'],
  ['indented code', 'Run\n\n    a = 1\n    b = 2', ['{1>5}'], ['{2>6}'], 'Run\n\n    a = 5\n    b = 6', 'warning'],
  ['but not distant lines', code, ['{1>5}'], ['{3>6}'], '```\na = 5\nb = 2\nc = 6\n```', 'silent'],
  ['but not the same change', code, ['{1>5}', '{2>6}'], ['{1>5}'], '```\na = 5\nb = 6\nc = 3\n```', 'silent'],
  ['but not the lines of a list', '- a 1\n    - b 2\n    - c 3', ['{2>5}'], ['{3>6}'], '- a 1\n    - b 5\n    - c 6', 'silent'],
]);
