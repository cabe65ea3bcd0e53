import { EditorState, RangeSet } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { noteLanguage } from '../../../renderer/editor/syntax/markdown-language.ts';
import { decorationsOf } from '../../markdown/support/seen-text.ts';
import { sampleSize } from '../../support/thorough.ts';

const stateOf = (doc: string, cursor = 0): EditorState =>
  EditorState.create({ doc, selection: { anchor: cursor }, extensions: noteLanguage() });

/** Returns the visible text, without formulas or checkboxes. Fails if CodeMirror would reject a decoration. */
function shownText(state: EditorState, isFormatted = false): string {
  let shown = '';
  let end = 0;
  decorationsOf(state, undefined, isFormatted).between(0, state.doc.length, (from, to, { point, spec }) => {
    if (!point) return;
    const line = state.doc.lineAt(from);
    if (from === to) expect(from).toBe(spec.widget === undefined ? line.from : line.to);
    else {
      expect(to, `a line break is hidden in ${JSON.stringify(state.sliceDoc(from, to))}`).toBeLessThanOrEqual(line.to);
      shown += state.sliceDoc(end, Math.max(end, from));
      end = Math.max(end, to);
    }
  });
  return shown + state.sliceDoc(end);
}

it.each([
  ['a link', '\n[map](\nhttps://example.org\n"title")', '\nmap\n\n'],
  ['an image', '\n![map](https://example.org\n"title")', '\nmap\n'],
  ['a reference', '\n[the map][the\nplace]\n\n[the place]: /a', '\nthe map\n\n\n[the place]: /a'],
  ['two prices', '\nEggs $4\nTotal 9$', '\nEggs $4\nTotal 9$'],
  ['a formula', '\n$a\nb$ $a\\\nb$', '\n$a\nb$ $a\nb$'],
])('the live preview keeps the line break in %s spanning two lines', (_what, text, expected) => {
  expect(shownText(stateOf(text))).toBe(expected);
});

it.each([
  ['bold text hides its marks', 'a **b**', 'a b'],
  ['a formula shows its source', 'a $1b$', 'a $1b$'],
])('after a button has formatted the selection, %s', (_what, text, expected) => {
  const { state } = stateOf(text).update({ selection: { anchor: 4, head: 5 } });
  expect(shownText(state, true)).toBe(expected);
});

const pieces = fc.constantFrom(
  ...[
    '\n',
    '\n\n',
    ' ',
    '  ',
    '\t',
    '\\',
    'word',
    'Eggs 4',
    '$',
    '$$',
    '$a$',
    '*',
    '**',
    '_',
    '~~',
    '`',
    '```',
    '```js\n',
  ],
  ...[
    '[',
    '](',
    ']',
    '][',
    ')',
    '![',
    '<',
    '>',
    'https://example.org',
    'a@example.org',
    '"title"',
    '[ref]: x\n',
    '&amp;',
  ],
  ...[
    '# ',
    '- ',
    '- [ ] ',
    '1. ',
    '> ',
    '---\n',
    '===\n',
    '|',
    '| a | b |\n| --- | --- |\n| 1 | 2 |\n',
    '<div>\n',
    'שלום',
    ...[
      '==',
      '%%',
      '[^1]',
      '[^1]: ',
      '[!tip]',
      '<br>',
      '<sub>',
      '</sub>',
      '[[a|',
      ']]',
      '|20',
      '^a',
      'a: b\n',
      '[a]: /b\n',
    ],
  ],
);

it('random edits produce only valid decorations, and cached decorations match fresh ones', async () => {
  const edit = fc.record({ at: fc.nat(), removed: fc.nat({ max: 8 }), insert: pieces });
  const text = fc.array(pieces, { maxLength: 40 }).map((all) => all.join(''));
  await fc.assert(
    fc.property(text, fc.array(edit, { maxLength: 8 }), (start, edits) => {
      let state = stateOf(start);
      shownText(state);
      const known = new WeakMap<object, unknown>();
      decorationsOf(state, known);
      for (const { at, removed, insert } of edits) {
        const from = at % (state.doc.length + 1);
        const to = Math.min(state.doc.length, from + removed);
        state = state.update({ changes: { from, to, insert }, selection: { anchor: from } }).state;
        shownText(state);
        expect(RangeSet.eq([decorationsOf(state, known)], [decorationsOf(state)])).toBe(true);
      }
    }),
    { numRuns: sampleSize(2_500) },
  );
});

it('a change redecorates only its own block and blocks with references', () => {
  const known = new WeakMap<object, unknown>();
  const before = stateOf('[a]: /old\n\ntext\n\n[a]\n\n[b](/b)\n\nend');
  const { state: after } = before.update({ changes: { from: 6, to: 9, insert: 'newer' } });
  const [old, now] = [before, after].map((state) => {
    const links = new Map<unknown, unknown>();
    for (const each = decorationsOf(state, known).iter(); each.value !== null; each.next())
      links.set(each.value.spec.attributes?.['data-address'], each.value);
    return links;
  });
  expect([...now!.keys()]).toEqual([undefined, '/newer', '/b']);
  expect(now!.get('/b')).toBe(old!.get('/b'));
});

it('plain words in brackets keep their brackets', () => {
  expect(shownText(stateOf('\nan [optional] word'))).toBe('\nan [optional] word');
});

it.each(['$3, or 2$', 'costs $4 and $5', '$4 and x$', '$ a$', '$a $', '$a$5'])('%s is text', (text) => {
  expect(shownText(stateOf(`\n${text}`))).toBe(`\n${text}`);
});

it.each(['$a$', '$2x + 1$', '$x, y$', '$a \\$ b$'])('%s is a formula', (text) => {
  expect(shownText(stateOf(`\n${text}`))).toBe('\n');
});

it.each([
  ['plan.png', ''],
  ['IMG_2041', ''],
  ['Screenshot 2026-03-14 at 09.30.12', ''],
  ['Image 2', 'Image 2'],
  ['Screenshot of the plan', 'Screenshot of the plan'],
])('a picture with the label %j has the caption %j, and shows its label at the cursor', (label, caption) => {
  const text = `\n![${label}](attachments/${'a'.repeat(64)}.png)`;
  expect([0, 1].map((cursor) => shownText(stateOf(text, cursor)).trim())).toEqual([caption, label]);
});
