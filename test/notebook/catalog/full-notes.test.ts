/**
 * Fills notes with Markdown syntax, and has a member with a small heap read them in every possible way. Superlinear
 * memory use crashes that member, and superlinear work takes many minutes at this size.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { limits } from '../../../src/notes/types.ts';
import { iconAddress } from '../../support/members/folders.ts';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { longTimeout, readText, writeNote } from '../../support/members/notes.ts';
import type { VisitorClient } from '../../support/members/visitor-client.ts';
import { ownAddress, visit } from '../../visitors/support.ts';
import { isThorough } from '../../support/thorough.ts';

const heapMegabytes = 256;
/** Each scanner skips paragraphs that lack its syntax. This prefix forces all of them to parse the first paragraph. */
const opening = '#shared @Ana [[Plan]] needle ';
const room = limits.noteLength - 100;

const filled = (piece: string, length = room): string => piece.repeat(Math.floor(length / piece.length));
const comment = writeComment({ name: 'Bo', time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, '@Ana');

/** Both complete and unclosed forms. */
const inlineMarks = {
  mentions: ['@Ana ', 'a@b.org ', '＠'],
  tags: ['#a ', '#a/b, ', '**#a** '],
  'links to notes': ['[[Plan]]', '![[Plan#a|b]]', '[['],
  'links and images': ['[a](b)', `![a|300](${iconAddress})`, '[a][b]', '[a](', '![', '[a](b "', '<a:'],
  footnotes: ['[^a]', '^[a]', '[^', '^a '],
  emphasis: ['*a* ', '**a ', '_a ', 'a~~ ', '==a '],
  'code and formulas': ['`a` ', '$a$ ', '$1 ', '$$a', '\\$', '&amp;'],
  comments: [`{==a==}${comment}`, '{>>a<<}', '{==', '==}', '{>>'],
  'hidden text': ['%%a%%', '<!-- a ', '%%%'],
  HTML: ['<b>a</b>', '<sub>', '<br>', '<a b="', '<details>', '<img src="a">'],
};
const blockMarks = [
  ...['- [ ] @Ana 📅 2026-03-14', '- a', '1. a', '> a', '> [!tip] a', '# a', 'a\n===', '***', '    a'],
  ...['[^a]: a', '[a]: /a', '|a|b|\n|-|-|\n|c|d|', '```\na\n```', '$$\na\n$$', '%%\na\n%%', '</details>'],
  ...[`${'> '.repeat(70)}a`, `${'- '.repeat(40)}a`, `${'['.repeat(70)}a${']'.repeat(70)}`],
];
const allMarks = [...Object.values(inlineMarks).flat(), ...blockMarks];

const laptops = new Laptops();
let ana: MemberProcess;
let bo: MemberProcess;
let visitor: VisitorClient;
let mirror: string;
let plan: string;

beforeAll(async () => {
  [bo, ana] = (await laptops.clusterOf([{ name: 'Bo' }, { name: 'Ana', heapMegabytes, listen: ownAddress() }])) as [
    MemberProcess,
    MemberProcess,
  ];
  mirror = await laptops.folder();
  await ana.call('mirror.start', { path: mirror, untitled: 'Untitled' });
  visitor = await visit(ana, { type: 'tag', tag: 'shared' });
});

beforeEach(async () => {
  plan = await writeNote(bo, 'Plan');
});

afterEach(async () => {
  expect(ana.output).not.toContain('heap out of memory');
  const notes = (await bo.call('notes.list', {})).notes.map(({ note }) => note);
  await bo.call('bin.erase', { notes, ...longTimeout });
});

afterAll(() => laptops.close());

/** Bo writes the note, and Ana reads it. */
async function expectReadable(marks: string, properties = ''): Promise<void> {
  const text = properties + opening + marks;
  // The shared tag comes last, so that no member parses the note again for each piece of the large edit.
  const { note } = await bo.call('notes.create', { title: 'Full' });
  for (const insert of [marks, properties + opening])
    await bo.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }], committed: true, timeoutMs: 150_000 });
  expect((await readText(ana, note)) === text).toBe(true);

  const { notes } = await ana.call('notes.list', {});
  const { mentions } = await ana.call('mentions.list', {});
  const { links } = await ana.call('notes.backlinks', { note: plan });
  const { hits } = await ana.call('search', { text: 'needle tag:shared', operators: true });
  const shared = await visitor.call('notes.list', {});
  const found = [notes[0], mentions[0], links[0], hits?.[0]?.line, shared.notes[0]];
  expect(found.map((line) => line?.note)).toEqual([note, note, note, note, note]);

  const answers = [
    await ana.call('tasks.list', {}),
    await ana.call('inbox.list', { limit: 25 }),
    await ana.call('tags.tree', {}),
    await ana.call('files.list', {}),
    await ana.call('history.list', { note }),
    await ana.call('history.authors', { note }),
  ];
  expect(JSON.stringify([notes, mentions, links, hits, answers]).length).toBeLessThan(3 * limits.noteLength);

  const { folder } = await ana.call('notes.export', { path: await laptops.folder(), untitled: 'Untitled' });
  expect((await readFile(join(folder, 'Full.md'), 'utf8')) === text).toBe(true);
  await ana.call('mirror.check', {});
  await expect.poll(async () => (await readFile(join(mirror, 'Full.md'), 'utf8')) === text).toBe(true);
}

const marksInCi = [inlineMarks['links and images'], inlineMarks.emphasis, inlineMarks.comments];
const testedMarks = Object.entries(inlineMarks).filter(([, marks]) => isThorough || marksInCi.includes(marks));

it.each(testedMarks)('a member can process a note whose only line is filled with %s', async (_, marks) => {
  await expectReadable(filled(marks.join('')));
});

it.each([
  ['bare @ signs', filled('@ ')],
  ['@ signs in a task', `\n\n- [ ] ${filled('@ ')}`],
  ['@ signs in a comment', `{>>${filled('@ ')}<<}`],
  ['one mention per line', filled('\n@Ana')],
  ['unclosed code spans', filled('\\`` ')],
  ['URLs that end at a bracket', filled('www.a)')],
  [
    'reference links to one long URL',
    `\n\n[a]: /${filled('%20', room / 2)}${filled(`\n\n${'[a] '.repeat(500)}`, room / 2)}`,
  ],
  ['distinct, deeply nested tags', Array.from({ length: 9_900 }, (_, n) => `#t${n}${'/a'.repeat(47)}`).join(' ')],
])('a member can process a note filled with %s', async (_, marks) => {
  await expectReadable(marks);
});

it('a member can process a note with maximum-size front matter and many lines of every kind of syntax', async () => {
  const properties = `---\ntags: [${filled('a, ', 9_000)}]\n${filled('a: "[[Plan]]"\n', 9_000)}---\n`;
  const share = (room - properties.length) / allMarks.length - 10;
  await expectReadable(allMarks.map((mark) => `\n\n${filled(`${mark}\n`, share)}`).join(''), properties);
});

it('a rename updates the first 50 spellings of a link in a note, and the rest still resolve', async () => {
  const links = Array.from({ length: 60 }, (_, n) => `[[Plan${' '.repeat(n)}]]`);
  const note = await writeNote(bo, 'Full', links.join('\n'));
  await bo.call('notes.rename', { note: plan, title: 'Route', ...longTimeout });
  expect((await readText(ana, note)).split('\n')).toEqual(links.fill('[[Route]]', 0, 50));
  expect((await ana.call('links.targets', { title: 'Plan' })).targets).toEqual([{ title: 'plan', note: plan }]);
});
