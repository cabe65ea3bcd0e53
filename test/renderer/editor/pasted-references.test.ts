import { describe, expect, it } from 'vitest';
import { parseCells, pasteCells } from '../../../renderer/editor/paste/pasted-cells.ts';
import { beginPaste, carriedReferences } from '../../../renderer/editor/paste/references/carried-references.ts';
import { lastPassage, passageEntry, readPassage } from '../../../renderer/editor/paste/references/copied-passage.ts';
import { withInlineReferences } from '../../../renderer/editor/paste/references/inline-references.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

const editor = (title: string, text: string): Keyboard =>
  Keyboard.at(text, carriedReferences({ origin: () => ({ group: 'member', note: title, title }) }));

function clipboardWith(text: string) {
  const types = new Map([['text/plain', text]]);
  return {
    getData: (type: string) => types.get(type) ?? '',
    setData: (type: string, data: string) => void types.set(type, data),
  };
}

function paste(target: Keyboard, text: string): Keyboard {
  beginPaste(clipboardWith(text));
  return target.press(`Paste:"${text}"`);
}

const copy = (source: string, key = 'Copy'): string => editor('Source', source).press(key).clipboard;

describe('a passage pasted from another note', () => {
  it.each([
    ['brings its footnote', '‸a[^1]‸\n\n[^1]: A', '‸', 'a[^1]‸\n\n[^1]: A'],
    [
      'gets an unused footnote label',
      '‸a[^1]‸\n\n[^1]: A',
      '‸ b[^1]\n\n[^1]: B\n',
      'a[^2]‸ b[^1]\n\n[^1]: B\n\n[^2]: A\n',
    ],
    ['reuses an identical footnote', '‸a[^1]‸\n\n[^1]: A', '‸ b[^x]\n\n[^x]: A', 'a[^x]‸ b[^x]\n\n[^x]: A'],
    ['ignores the case of labels', '‸a[^X] c[^x]‸\n\n[^x]: A', '‸\n\n[^X]: B', 'a[^1] c[^1]‸\n\n[^X]: B\n\n[^1]: A'],
    [
      'does not override an existing footnote',
      '‸a[^1]\n\n[^1]: A‸',
      '‸\n\nb[^1]\n\n[^1]: B',
      'a[^2]\n\n[^2]: A‸\n\nb[^1]\n\n[^1]: B',
    ],
    ['does not turn existing brackets into references', '‸a[^1]‸\n\n[^1]: A', 'b[^1] ‸', 'b[^1] a[^2]‸\n\n[^2]: A'],
    [
      'keeps its own plain brackets plain',
      '‸a[^1] [x]‸',
      '‸\n\n[x]: /b\n[^1]: B',
      'a\\[^1] \\[x]‸\n\n[x]: /b\n[^1]: B',
    ],
    [
      'brings all paragraphs of a quoted footnote',
      '> ‸a[^1]‸\n>\n> [^1]: A\n>\n>     B',
      '‸',
      'a[^1]‸\n\n[^1]: A\n\n    B',
    ],
    [
      'brings what its footnote refers to',
      '‸a[^1]‸\n\n[^1]: [x] [^1]\n\n[x]: /a',
      '‸\n\n[^1]: [x] [^1]\n\n[x]: /b',
      'a[^2]‸\n\n[^1]: [x] [^1]\n\n[x]: /b\n\n[^2]: [x][1] [^2]\n\n[1]: /a',
    ],
    [
      'keeps the text of each form of link',
      '‸[a][x], ![b][x], [x][], [x]‸\n\n[x]: /a "T"',
      '‸\n\n[x]: /b',
      '[a][1], ![b][1], [x][1], [x][1]‸\n\n[x]: /b\n\n[1]: /a "T"',
    ],
    ['brings the URL of a partly copied link', '‸a [b‸c][x]\n\n[x]: /a', '‸', 'a [b][x]‸\n\n[x]: /a'],
    ['leaves its code alone', '‸`[^1]` a[^1]‸\n\n[^1]: A', '‸\n\n[^1]: B', '`[^1]` a[^2]‸\n\n[^1]: B\n\n[^2]: A'],
    ['is plain text in code', '‸a[^1]‸\n\n[^1]: A', '```\n‸\n```', '```\na[^1]‸\n```'],
    ['keeps its footnote out of unclosed code', '‸a[^1]‸\n\n[^1]: A', 'b ‸\n```\nc', 'b a[^1]‸\n\n[^1]: A\n\n```\nc'],
    ['can go into a table cell', '‸a[^1]‸\n\n[^1]: A', '| b |\n|-|\n| c‸ |', '| b |\n|-|\n| ca[^1]‸ |\n\n[^1]: A'],
    ['can go next to a comment', '‸a[^1]‸\n\n[^1]: A', '{==b==}{>>c<<} ‸', '{==b==}{>>c<<} a[^1]‸\n\n[^1]: A'],
    ['leaves the comments of its footnote behind', '‸a[^1]‸\n\n[^1]: {==A==}{>>c<<}', '‸', 'a[^1]‸\n\n[^1]: A'],
    [
      'links back to headings in the source note',
      '‸[[#Costs]], [see](#costs)‸\n# Costs',
      '‸\n# Costs',
      '[[Source#Costs]], [[Source#costs|see]]‸\n# Costs',
    ],
    ['links to a heading that it contains', '‸[[#Costs]]\n# Costs‸', '‸', '[[#Costs]]\n# Costs‸'],
  ])('%s, in one undo step', (_claim, source, target, result) => {
    const keys = paste(editor('Target', target), copy(source));
    expect(keys.text).toBe(result);
    expect(keys.press('Mod-z').text).toBe(target);
  });

  it('keeps a thread that was cut with a footnote', () => {
    const keys = paste(editor('Target', '‸\n\n[^1]: B'), copy('‸a {==b[^1]==}{>>c<<} d‸\n\n[^1]: A', 'Cut'));
    expect(keys.text).toBe('a {==b[^2]==}{>>c<<} d‸\n\n[^1]: B\n\n[^2]: A');
  });

  it('brings its footnotes along when pasted into table cells', () => {
    const cells = copy('‸| a[^1] |\n|-|‸\n\n[^1]: A');
    const keys = editor('Target', '| ‸b |\n|-|');
    beginPaste(clipboardWith(cells));
    pasteCells(keys, () => parseCells(cells));
    expect(keys.text).toBe('| a[^1]‸ |\n|-|\n\n[^1]: A');
  });

  it('is read from the clipboard, even if this window has since copied something else', () => {
    const clipboard = clipboardWith(copy('‸a[^1]‸\n\n[^1]: A'));
    for (const [type, data] of Object.entries(passageEntry(lastPassage()!))) clipboard.setData(type, data);
    copy('‸a[^1]‸\n\n[^1]: B');
    expect(readPassage(clipboard)).toMatchObject({ definitions: '[^1]: A', title: '' });
  });

  it('has its footnotes and link definitions inlined when pasted as a suggestion', () => {
    expect(withInlineReferences('a[^1] [b][x] [c]', '[^1]: See [x]\n\n[x]: /a')).toBe('a^[See [x](/a)] [b](/a) [c]');
  });
});

it('a passage that moves within its note is unchanged', () => {
  const keys = editor('Source', '‸a[^1] [[#B]].‸ c\n# B\n[^1]: A').press('Cut', 'End');
  expect(paste(keys, keys.clipboard).state.doc.toString()).toContain('ca[^1] [[#B]].\n# B\n[^1]: A');
  expect(keys.state.doc.lines).toBe(3);
});

it('Markdown from another app keeps its own footnotes, and gets none from an earlier copy', () => {
  copy('‸a[^3]‸\n\n[^3]: A');
  const keys = paste(editor('Target', 'b[^1]\n\n[^1]: B\n\n‸'), 'c[^1] d[^3]\n\n[^1]: C');
  expect(keys.text).toBe('b[^1]\n\n[^1]: B\n\nc[^2] d[^3]\n\n[^2]: C‸');
});

it.each(['{', 'null', '{"text":"x","definitions":1}'])(
  'a clipboard with the metadata %s is treated as plain text',
  (json) => {
    expect(readPassage({ getData: (type) => (type === 'text/plain' ? 'x' : json) })).toBeNull();
  },
);
