import { TreeFragment } from '@lezer/common';
import type { SyntaxNodeRef, Tree } from '@lezer/common';
import { expect, it, vi } from 'vitest';
import { bodyParser, noteParser as whole } from '../../src/markdown/grammar/note-parser.ts';
import { SectionedParser } from '../../src/markdown/grammar/sectioned-parser.ts';
import { oneSeed, seededRandom } from '../support/seeded-random.ts';
import { sampleSize } from '../support/thorough.ts';

const sectioned = new SectionedParser(bodyParser, 300);

/** Lists a tree's nodes, omitting the `Section` wrappers. */
function nodesOf(tree: Tree): string[] {
  const nodes: string[] = [];
  tree.iterate({
    enter: ({ name, from, to }: SyntaxNodeRef) => void (name !== 'Section' && nodes.push(`${name} ${from} ${to}`)),
  });
  return nodes;
}

const pieces = [
  ...['\n', '\n\n', '# Title\n', '- item\n', '  - nested\n', '1. one\n', '- [ ] task\n', '> quote\n', '---\n', '===\n'],
  ...[
    '```js\nlet a;\n',
    '```\n',
    '| a | b |\n| --- | --- |\n| 1 | 2 |\n',
    '|',
    '$$\nx^2\n$$\n',
    '$$',
    '    code\n',
    '<div>\n',
    '[^1]: note\n',
    '%%\n',
    '> [!tip]\n',
    '[a]: /b\n',
    '---\na: b\n---\n',
  ],
  ...[
    'plain words in a paragraph ',
    '**bold** ',
    '*',
    '_',
    '`code`',
    '[link](https://example.org) ',
    ' ',
    '  ',
    '\t',
    'a',
  ],
];

it('a sectioned parse matches a full parse after each of many random changes', () => {
  const seed = oneSeed();
  const random = seededRandom(seed);
  const pick = (length: number): number => Math.floor(random() * length);
  let text = '';
  for (let count = 0; count < 150; count += 1) text += pieces[pick(pieces.length)]!;
  let tree = sectioned.parse(text);
  let fragments = TreeFragment.addTree(tree);
  for (let change = 0; change < sampleSize(7_500); change += 1) {
    const from = pick(text.length + 1);
    const to = Math.min(text.length, from + (random() < 0.4 ? pick(random() < 0.1 ? 400 : 12) : 0));
    const inserted = random() < 0.7 ? pieces[pick(pieces.length)]! : '';
    text = text.slice(0, from) + inserted + text.slice(to);
    fragments = TreeFragment.applyChanges(fragments, [
      { fromA: from, toA: to, fromB: from, toB: from + inserted.length },
    ]);
    tree = sectioned.parse(text, fragments);
    fragments = TreeFragment.addTree(tree, fragments);
    expect(nodesOf(tree), `RAFTPAD_SEED=${seed}, change ${change}`).toEqual(nodesOf(whole.parse(text)));
  }
});

it('code at the start of a text becomes a paragraph when its indentation is deleted', () => {
  const text = `    code\n\n${'A paragraph.\n\n'.repeat(30)}`;
  const old = TreeFragment.addTree(sectioned.parse(text));
  const fragments = TreeFragment.applyChanges(old, [{ fromA: 0, toA: 2, fromB: 0, toB: 0 }]);
  expect(nodesOf(sectioned.parse(text.slice(2), fragments))).toEqual(nodesOf(whole.parse(text.slice(2))));
});

it('incremental parsing continues a block quote after a reused footnote that contains a blank line', () => {
  const text = `> - a\n>   [^1]: ${'b '.repeat(70)}\n>  \n>   c\n>\n>   d`;
  const change = { fromA: text.length, toA: text.length, fromB: text.length, toB: text.length + 1 };
  const fragments = TreeFragment.applyChanges(TreeFragment.addTree(sectioned.parse(text)), [change]);
  expect(nodesOf(sectioned.parse(`${text}e`, fragments))).toEqual(nodesOf(whole.parse(`${text}e`)));
});

it('a parse that stops early reuses its last section too, and a later parse completes it', () => {
  const parseStart = (text: string, fragments: readonly TreeFragment[]): Tree => {
    const parse = sectioned.startParse(text, fragments);
    parse.stopAt(1_000);
    let tree = parse.advance();
    while (tree === null) tree = parse.advance();
    return tree;
  };
  const text = 'A paragraph of a long note.\n\n'.repeat(100);
  const before = parseStart(text, []);
  const change = { fromA: 200, toA: 201, fromB: 200, toB: 201 };
  const after = parseStart(text, TreeFragment.applyChanges(TreeFragment.addTree(before, [], true), [change]));
  expect(after.children.at(-1)).toBe(before.children.at(-1));
  expect(nodesOf(sectioned.parse(text, TreeFragment.addTree(after, [], true)))).toEqual(nodesOf(whole.parse(text)));
});

it('reparsing a long text after a change reuses the unaffected sections', () => {
  const text = 'A paragraph of a long note.\n\n'.repeat(1_000);
  const before = sectioned.parse(text);
  const at = text.length / 2;
  const changed = `${text.slice(0, at)}x${text.slice(at)}`;
  const fragments = TreeFragment.applyChanges(TreeFragment.addTree(before), [
    { fromA: at, toA: at, fromB: at, toB: at + 1 },
  ]);
  const after = sectioned.parse(changed, fragments);
  const reused = after.children.filter((section) => before.children.includes(section));
  expect(before.children.length).toBeGreaterThan(80);
  expect(before.children.length - reused.length).toBeLessThan(4);
});

it('reparsing a list without blank lines reuses the items above and below the change', () => {
  const text = '- item\n'.repeat(200);
  const at = text.length / 2 + 3;
  const before = sectioned.parse(text);
  const fragments = TreeFragment.applyChanges(TreeFragment.addTree(before), [
    { fromA: at, toA: at, fromB: at, toB: at + 1 },
  ]);
  const after = sectioned.parse(`${text.slice(0, at)}x${text.slice(at)}`, fragments);
  const itemsOf = (tree: Tree) => tree.topNode.firstChild!.firstChild!.getChildren('ListItem').map((item) => item.tree);
  const old = new Set(itemsOf(before));
  expect(itemsOf(after).filter((item) => old.has(item)).length).toBeGreaterThan(190);
});

it('the first section has the offset 0 and not -0, which would make V8 store all positions as floating-point numbers', () => {
  const text = 'One.\n\nTwo.\n\nThree.\n\nFour';
  const change = { fromA: text.length, toA: text.length, fromB: text.length, toB: text.length + 1 };
  const fragments = TreeFragment.applyChanges(TreeFragment.addTree(sectioned.parse(text)), [change], 0);
  const inner = bodyParser.configure({});
  const startParse = vi.spyOn(inner, 'startParse');
  new SectionedParser(inner).parse(`${text}.`, fragments);
  expect(startParse.mock.calls[0]?.[1]?.[0]?.offset).toBe(0);
});
