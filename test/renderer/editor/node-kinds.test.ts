import { globSync, readFileSync } from 'node:fs';
import { CompletionContext, type CompletionSource } from '@codemirror/autocomplete';
import { describe, expect, it } from 'vitest';
import { misspellingsIn } from '../../../renderer/editor/spelling/misspellings.ts';
import { formattingEn } from '../../../renderer/i18n/en/formatting.ts';
import { GroupNames } from '../../../src/markdown/agenda/mentions.ts';
import { buildAgendaIncrementally } from '../../../src/markdown/agenda/note-agenda.ts';
import { bodyParser } from '../../../src/markdown/grammar/note-parser.ts';
import { nodeKinds, type NodeName } from '../../../src/markdown/node-kinds.ts';
import { tagsAndLinksOf } from '../../../src/markdown/note-contents.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';
import { isLiteralAt } from '../../../src/markdown/typing/nodes.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

// These modules need DOM types, which the tests are compiled without, so hide the imports from the compiler.
const load = (file: string) => import(['../../../renderer/editor/', file, '.ts'].join(''));
const { linkCompletion, tagCompletion } = await load('commands/note-completion');
const { mentionCompletion } = await load('commands/mention-completion');
const { mentionsWithin } = await load('preview/mentions');
const { formatCompletion } = await load('insert-menu');

const targets = { titles: () => ['Plan'], tags: () => Promise.resolve(['trip']), people: () => ['Ana'] };
const menus: Record<string, CompletionSource> = {
  '/b': formatCompletion(formattingEn, [{ id: 'bold', label: 'Bold', keywords: [] }]),
  '[[P': linkCompletion(targets),
  '#t': tagCompletion(targets),
  '@A': mentionCompletion(targets),
};

const all = 'paste /b [[P #t @A mention tag spelling';
const without = (...uses: string[]): string =>
  all.replace(/\S+ ?/g, (use) => (uses.includes(use.trim()) ? '' : use)).trim();
const heading = without('#t', 'tag');

/**
 * An example of each node and the features that work at `§`, or null if the grammar never produces the node. A node
 * that cannot contain words comes before `§`, and must not extend to it.
 */
// prettier-ignore
const examples: Record<NodeName, readonly [example: string, works: string] | null> = {
  Document: ['§', all], Section: ['§', all], Paragraph: ['a §', all], Blockquote: ['> §', all], QuoteMark: ['> §', all],
  BulletList: ['- §', all], OrderedList: ['1. §', all], ListItem: ['- §', all], ListMark: ['- §', all],
  Task: ['- [ ] §', all], TaskMarker: ['- [x] §', all], CalloutTitle: ['> [!tip] §', all], CalloutMark: ['> [!tip] §', all],
  FootnoteDefinition: ['[^1]: §', all], FootnoteLabel: ['[^1]: §', all], FootnoteReference: ['a[^1] §', all], InlineFootnote: ['^[a § b]', all],
  Table: ['| § |\n|-|', all], TableHeader: ['| § |\n|-|', all], TableRow: ['|a|\n|-|\n| § |', all], TableCell: ['| § |\n|-|', all], TableDelimiter: ['| § |\n|-|', all],
  ATXHeading1: ['# §', heading], ATXHeading2: ['## §', heading], ATXHeading3: ['### §', heading], HeaderMark: ['# §', heading],
  ATXHeading4: ['#### §', heading], ATXHeading5: ['##### §', heading], ATXHeading6: ['###### §', heading],
  SetextHeading1: ['§\n===', all], SetextHeading2: ['§\n---', all], HorizontalRule: ['___\n§', all],
  FencedCode: ['```\n§\n```', ''], CodeBlock: ['    §', ''], CodeText: ['```\n§\n```', ''], CodeInfo: ['``` a §\n```', ''], CodeIndent: [' ```\n §\n ```', ''],
  InlineCode: ['`a § b`', ''], CodeMark: ['`a` §', all], InlineFormula: ['$a § b$', ''], BlockFormula: ['$$\n§\n$$', ''], FormulaMark: ['$a$ §', all],
  FrontMatter: ['---\ntags: §\n---', '[[P #t tag'], PropertyName: ['---\na § b: c\n---', '[[P'], FrontMatterMark: ['---\na: b\n---\n§', all],
  Emphasis: ['*a § b*', all], StrongEmphasis: ['**a § b**', all], EmphasisMark: ['*a* §', all], Strikethrough: ['~~a § b~~', all], StrikethroughMark: ['~~a~~ §', all],
  Highlight: ['==a § b==', all], HighlightMark: ['==a== §', all], Subscript: ['<sub>a § b</sub>', all], Superscript: ['<sup>a § b</sup>', all],
  TaggedText: ['<u>a § b</u>', all], TagMark: ['<u>a</u> §', all], HTMLTag: ['<a title="a § b">', ''],
  Summary: ['<details><summary>a § b</summary>', all], DetailsStart: ['<details>\n§', all], DetailsEnd: ['a</details>\n§', all],
  Comment: ['%%a § b%%', without('@A', 'mention')], CommentMark: ['%%a%% §', all], CriticComment: ['a{>>b<<} §', all], PassageMark: ['{==a § b==}', all],
  Link: ['[a § b](/c)', all], LinkMark: ['[a](/c) §', all], LinkTitle: ['[a](/c "a § b")', ''], URL: ['[a](<a § b>)', ''], Autolink: ['<a@b.org> §', all],
  Reference: ['[a § b]', all], LinkLabel: ['[a][b] §', all], LinkReference: ['[a]: /b "a § b"', ''],
  Image: ['![a § b](/c)', without('spelling')], ImageReference: ['![a § b]', without('spelling')], ImageSize: ['![a|3](/c) §', all],
  NoteLink: ['[[a § b]]', '[[P'], NoteTag: ['#a §', all], BlockId: ['a ^b\n\n§', all],
  Escape: ['\\* §', all], Entity: ['&amp; §', all], HardBreak: ['a\\\n§', all], LineBreak: ['a<br> §', all],
  HTMLBlock: null, CommentBlock: null, ProcessingInstructionBlock: null, ProcessingInstruction: null,
};

async function whatWorks(example: string): Promise<string> {
  const text = (words: string): string => example.replace('§', words);
  const stateAfter = (words: string) => Keyboard.at(text(`${words}‸`)).state;
  const end = (words: string): number => example.indexOf('§') + words.length;
  const works = isLiteralAt(stateAfter('x'), end('x')) ? [] : ['paste'];
  for (const [typed, menu] of Object.entries(menus)) {
    const found = await menu(new CompletionContext(stateAfter(typed), end(typed), false));
    if (found !== null && found.options.length > 0) works.push(typed);
  }
  const group = new GroupNames([{ name: 'Ana' }]);
  const { tasks, mentions } = runToCompletion(buildAgendaIncrementally(text('@Ana'), { name: 'Ana', group }));
  if (mentions.length + tasks.flatMap(({ people }) => people).length > 0) works.push('mention');
  const marked = mentionsWithin(stateAfter('@Ana'), { from: 0, to: text('@Ana').length }, group);
  expect(marked).toHaveLength(works.includes('mention') ? 1 : 0);
  if (tagsAndLinksOf(text('#trip')).tags.includes('trip')) works.push('tag');
  const note = ParsedNote.of(text('teh'));
  if (misspellingsIn(note, { from: 0, to: note.tree.length }, (word) => word !== 'teh').length > 0)
    works.push('spelling');
  return works.join(' ');
}

it("nodeKinds lists exactly the grammar's node types", () => {
  const names = bodyParser.nodeSet.types.flatMap(({ name }) => name || []);
  expect(Object.keys(nodeKinds).sort()).toEqual([...names, 'Section'].sort());
});

describe('paste, completion menus, mentions, tags and spell checking behave consistently', () => {
  it.each(Object.entries(examples).flatMap(([name, each]) => (each === null ? [] : [[name, ...each] as const])))(
    'in a %s node',
    async (name, example, works) => {
      const names: string[] = [];
      ParsedNote.of(example).tree.iterate({ enter: (node) => void names.push(node.name) });
      expect(names).toContain(name);
      expect(await whatWorks(example)).toBe(works);
    },
  );
});

it.each([
  ['$$\nx = ‸\n$$', true],
  ['---\ntags: ‸\n---', true],
  ['[a](‸)', true],
  ['[a‸](/b)', false],
  ['`a`‸', false],
  ['https://a.org‸', false],
])('a paste at %j is literal: %s', (text, isLiteral) => {
  expect(isLiteralAt(Keyboard.at(text).state, text.indexOf('‸'))).toBe(isLiteral);
});

it.each([
  ['tags: [a, §]', true],
  ['tags:\n  - §', true],
  ['tags: a §', false],
  ['title: Day §', false],
])('tags are suggested in the properties %j only if they would be recognised: %s', async (yaml, counts) => {
  expect(await whatWorks(`---\n${yaml}\n---`)).toBe(counts ? '[[P #t tag' : '[[P');
});

it('the source refers only to node types that exist, and never matches them by pattern', () => {
  const files = globSync(['src/{markdown,search}/**/*.ts', 'src/import-export/**/*.ts', 'renderer/editor/**/*.ts']);
  const name = /(?:\bname [!=]== |getChild(?:ren)?\(|case )'([A-Z][a-z]+[A-Z]\w+)'/g;
  const pattern = new RegExp(String.raw`[/|:^](?:${Object.keys(nodeKinds).join('|')})[|)$]|name\.\w+With\('[A-Z]`);
  const faults = files.flatMap((file) => {
    const code = readFileSync(file, 'utf8').replace(/\/\*\*[^]*?\*\//g, '');
    const unknown = Array.from(code.matchAll(name), (match) => match[1]!).filter((each) => !(each in nodeKinds));
    return [...unknown, ...(pattern.exec(code) ?? [])].map((fault) => `${file}: ${fault}`);
  });
  expect([files.length > 100, faults]).toEqual([true, []]);
});
