import { foldedRanges } from '@codemirror/language';
import { describe, expect, it } from 'vitest';
import { queryOf, replaceAll } from '../../../renderer/editor/find/find-commands.ts';
import { countMatches } from '../../../renderer/editor/find/matches.ts';
import { cardTexts, resolve } from './support/commenting.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

const address = `attachments/${'20'.repeat(32)}.png`;
const comment = '{>>Bo · 2026-03-14T09:30:00Z · k3f9x2: Which 20?<<}';

const after = (text: string, keys: string): Keyboard =>
  Keyboard.at(text).press(...keys.match(/(?:\w+:)?"[^"]*"|\S+/g)!);

/** Returns the text with each folded range wrapped in `⟦` and `⟧`. */
function withFolds({ state }: Keyboard): string {
  let text = '';
  let position = 0;
  foldedRanges(state).between(0, state.doc.length, (from, to) => {
    text += `${state.sliceDoc(position, from)}⟦${state.sliceDoc(from, to)}⟧`;
    position = to;
  });
  return text + state.sliceDoc(position);
}

describe('at a fold', () => {
  it.each([
    ['End stays in the heading', '# a‸\nb\n# c', 'End "x"', '# ax⟦\nb⟧\n# c'],
    ['End and Enter leave the next item alone', '- a‸\n  - b\n- c', 'End Enter "x"', '- a\n  - x\n  - b\n- c'],
    ['retyping the heading keeps the folded text', '# ‸a\nb\n# c', 'Shift-End "x"', '# x⟦\nb⟧\n# c'],
    ["deleting the note's only heading keeps the folded text", '‸# a\nb', 'Shift-End Backspace', '\nb'],
    ['Delete only unfolds it', '# a‸\nb', 'Delete', '# a\nb'],
    ['Delete after a comment only unfolds it', `# {==a==}${comment}‸\nb`, 'Delete', `# {==a==}${comment}\nb`],
    ['Backspace from below only unfolds it', '# a‸\nb\n# c', 'ArrowRight Home Backspace Backspace', '# a\nb\nc'],
    ['Select all includes the folded text', '# a‸\nb', 'Mod-a "x"', 'x'],
    ['a section moves down, and stays folded', '# a‸\nb\n\n# c\nd\n', 'Alt-ArrowDown', '# c\nd\n\n# a⟦\nb\n⟧'],
    ['a section moves up, and stays folded', '# c\nd\n\n# a‸\nb', 'Alt-ArrowUp', '# a⟦\nb\n⟧\n# c\nd'],
    ['an item moves, and stays folded', '1. a‸\n   - b\n2. c', 'Alt-ArrowDown', '1. c\n2. a⟦\n   - b⟧'],
    ['an item is indented, and stays folded', '- c\n- a‸\n  - b', 'Tab', '- c\n  - a⟦\n    - b⟧'],
    ['a moved line skips over the whole fold', '# a‸\nb\n# c', 'ArrowRight Alt-ArrowUp', '# c\n# a\nb'],
    ['Replace all unfolds what it changes', '# a‸\nb', 'Find:"b" ReplaceAll:"x"', '# a\nx'],
    ['an input method writes in the heading', '# ‸a\nb', 'Shift-End Compose:"好"', '# 好⟦\nb⟧'],
  ])('%s', (_claim, text, keys, expected) => {
    expect(withFolds(after(text, `Fold ${keys}`))).toBe(expected);
  });

  it('a thread in the folded text can be resolved', () => {
    const keyboard = after(`# a‸\n{==b==}${comment}`, 'Fold');
    resolve(keyboard, 'k3f9x2');
    expect(withFolds(keyboard)).toBe('# a\nb');
  });

  it('dropped text is inserted at the end of the heading', () => {
    const keyboard = after('x\n# a‸\nb\n# c', 'Fold');
    keyboard.dispatch({ changes: { from: 7, insert: 'y' }, userEvent: 'input.drop' });
    expect(withFolds(keyboard)).toBe('x\n# ay⟦\nb⟧\n# c');
  });
});

describe('a command that is unaware of hidden text', () => {
  it.each([`![a](${address})`, '[a](x.org/2020/a)', '[[Plan 2020|a]]', `a${comment}`, '$a+2020$'])(
    'cannot modify the hidden part of %s',
    (hidden) => {
      const keyboard = Keyboard.at(`‸b ${hidden}`);
      const from = keyboard.state.doc.toString().indexOf('20') + 1;
      keyboard.dispatch({ changes: { from, to: from + 1, insert: '5' }, userEvent: 'input.format' });
      expect(keyboard.text).toBe(`‸b ${hidden}`);
    },
  );
});

describe('dragged text', () => {
  it('takes part of a link along with its URL, and leaves the rest intact', () => {
    expect(Keyboard.at('‸a [b‸c](x.org) d ').drag(16).state.doc.toString()).toBe('[c](x.org) d a [b](x.org)');
  });
});

describe('find', () => {
  it.each([
    ['across bold text', 'warm **clothes** here', 'Find:"warm clothes h"', 1],
    ['across a link', 'see [the map](x.org) now', 'Find:"see the map now"', 1],
    ['across a comment', `the {==old==}${comment} hall`, 'Find:"the old hall"', 1],
    ['an escaped character', 'a\\*b &amp; c', 'Find:"a*b & c"', 1],
    ['nothing hidden', `20 ![a|200](${address}) [](${address}) [b](x.org/20) [[20|c]] d${comment}`, 'Find:"20"', 1],
    ['no list or footnote numbers', '1. a[^1] 1\n\n[^1]: b', 'Find:"1"', 1],
    ['no TeX commands in a formula', '$a \\times t$', 'Find:"t"', 1],
    ["^ at the start of each block's text", '- **a**\n\n# a b a', 'Pattern:"^a"', 2],
    ['an indented line that starts with bold text', '- a\n  **b** c', 'Pattern:".+"', 2],
    ['a footnote that starts with bold text', '[^1]: **a** b', 'Pattern:".+"', 1],
    ['a phrase across the indentation of a quoted item', '> - a\n>   **b**', 'Pattern:"a\\s+b"', 1],
  ])('matches %s', (_claim, text, query, total) => {
    const { state } = after(`‸${text}`, query);
    expect(countMatches(state, queryOf(state)).total).toBe(total);
  });
});

describe('Replace all', () => {
  it.each([
    ['keeps a picture', `20 ![20](${address})`, 'Find:"20" ReplaceAll:"25"', `25 ![25](${address})`],
    [
      'keeps the definition of a picture',
      `![a][p] 20\n\n[p]: ${address}`,
      'Find:"20" ReplaceAll:"5"',
      `![a][p] 5\n\n[p]: ${address}`,
    ],
    [
      'keeps a link in the phrase',
      'see [the map](x.org)',
      'Find:"see the map" ReplaceAll:"see the plan"',
      'see [the plan](x.org)',
    ],
    [
      'keeps a comment in the phrase',
      `a {==b==}${comment} c`,
      'Find:"a b c" ReplaceAll:"d e f"',
      `d {==e==}${comment} f`,
    ],
    ['keeps bold text intact', '**a b** **b**', 'Find:"b" ReplaceAll:""', '**a**  '],
    [
      'keeps the target of a reference',
      '[hut]\n\n[hut]: x.org',
      'Pattern:"hut$" ReplaceAll:"inn"',
      '[inn][hut]\n\n[hut]: x.org',
    ],
    ['substitutes capture groups', 'a-b', 'Pattern:"(a)-(b)" ReplaceAll:"$2$$$1\\n$&"', 'b$a\na-b'],
    ['inserts the replacement literally for a plain-text search', 'a', 'Find:"a" ReplaceAll:"$& \\n"', '$& \\n'],
  ])('%s', (_claim, text, keys, expected) => {
    const keyboard = after(`‸${text}`, keys);
    expect(keyboard.state.doc.toString()).toBe(expected);
    expect(keyboard.press('Mod-z').state.doc.toString()).toBe(text);
  });

  it('skips the source of formulas and diagrams, which a single Replace reveals and changes', () => {
    const keyboard = after('‸end $end$\n\n```mermaid\nend\n```', 'Find:"end" ReplaceAll:"x"');
    expect(replaceAll(keyboard.view)).toBe('leftInDrawings');
    expect(keyboard.press('Replace:"y"').state.doc.toString()).toBe('x $y$\n\n```mermaid\nend\n```');
  });
});

describe('a half-typed block', () => {
  const below = `\n\n# Costs\n{==hall==}${comment}\n\n\`\`\`\na\n\`\`\`\n\n$$\nb\n$$`;
  it.each([
    '```js\nmake\n```',
    '~~~~\nmake\n~~~~',
    '$$\na\n$$',
    '$$a$$',
    '%%\na\n%%',
    '%%a%% b',
    '<!-- a -->',
    '<!--\na\n-->',
  ])('leaves the comment below it alone after each character of %j', (typed) => {
    const keyboard = Keyboard.at(`‸${below}`);
    for (const letter of typed)
      expect(cardTexts(keyboard.press(letter === '\n' ? 'Enter' : `"${letter}"`)), keyboard.text).toEqual([
        ['hall', 'Which 20?'],
      ]);
    expect(keyboard.text).toBe(`${typed}‸${below}`);
  });
});
