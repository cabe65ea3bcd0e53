import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { reopenThread } from '../../../renderer/editor/comments/reopen-thread.ts';
import { cardsOf } from '../../../renderer/editor/comments/threads.ts';
import { markdownToHtml } from '../../../renderer/screens/files/export/note-markdown.ts';
import { partsOfComment } from '../../../src/markdown/note-comments.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { randomNote } from '../../markdown/support/random-notes.ts';
import { editorText } from '../../markdown/support/seen-text.ts';
import {
  openCommentField,
  cardTexts,
  edit,
  remove,
  resolve,
  rewrite,
  save,
  postComment,
  send,
  time,
  write,
} from './support/commenting.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';
import { fixedSeed } from '../../support/seeded-random.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();
const seed = fixedSeed(28);

/** In these tests, `⟦` stands for the start of a commented passage, and `⟧` for its end and the comment. */
const tail = `==}{>>Ana · ${time} · k3f9x2: Why?<<}`;
const editorWith = (text: string): Keyboard => Keyboard.at(text.replaceAll('⟦', '{==').replaceAll('⟧', tail));
const short = (text: string): string =>
  text.replace(/(?:\{>>#\w+<<\})?\{==/g, '⟦').replace(/==\}\{>>.*?Why\?<<\}/g, '⟧');
const select = (keys: Keyboard, words: string): void => {
  const anchor = keys.state.doc.toString().indexOf(words);
  keys.dispatch({ selection: { anchor, head: anchor + words.length } });
};

describe('A new comment', () => {
  it.each([
    ['We meet at ni‸ne.', 'We meet at ⟦nine⟧‸.'],
    ['a **b‸old** [li‸nk](https://a.org)', 'a **b⟦old** [li⟧‸nk](https://a.org)'],
    ['**‸bold‸** `c`', '⟦**bold**⟧‸ `c`'],
    ['`co‸de` [a](https://a.o‸rg) b', '⟦`code` [a](https://a.org)⟧‸ b'],
    ['[pl‸an.pdf](attachments/a.pdf)', '⟦[plan.pdf](attachments/a.pdf)⟧‸'],
    ['#tr‸ip [[Pl‸an]]', '⟦#trip [[Plan]]⟧‸'],
    ['‸- [ ] tents\n- rope\n‸- stove', '- [ ] ⟦tents\n- rope⟧‸\n- stove'],
    ['| a | b |\n|-|-|\n‸| c | d |‸', '| a | b |\n|-|-|\n| ⟦c | d⟧‸ |'],
    ['‸# Title\n```\nco‸de\n```', '# ⟦Title⟧‸\n```\ncode\n```'],
  ])('on %j gives %j', (before, after) => {
    const keys = editorWith(before);
    postComment(keys, openCommentField(keys)!, 'Why?');
    expect(short(keys.text)).toBe(after);
  });

  it.each(['```\n‸code‸\n```', '---\n‸a: b‸\n---', '‸[a]: https://a.org‸', '‸'])(
    'is refused in %j, and typing the comment anyway overwrites nothing',
    (text) => {
      const keys = editorWith(text);
      expect(openCommentField(keys)).toBeNull();
      expect(keys.press('"?"').state.doc.toString().replace('?', '')).toBe(text.replaceAll('‸', ''));
    },
  );

  it('never changes the visible text, whatever its passage and content, and can be resolved', async () => {
    const signs = [
      '{>>',
      '<<}',
      '{==',
      '==}',
      '|',
      '\n',
      '`',
      '%%',
      '[[',
      ']]',
      '$',
      '\\',
      '&#10;',
      '**',
      'a',
      ' · ',
      '字',
    ];
    const text = fc.array(fc.constantFrom(...signs), { maxLength: 6 }).map((parts) => `a${parts.join('')}`.trim());
    const comments = fc.array(fc.tuple(fc.nat(), fc.nat(60), text), { minLength: 1, maxLength: 3 });
    const property = fc.property(randomNote, comments, ({ source }, all) => {
      const keys = new Keyboard(source);
      const written = new Map<string, string>();
      for (const [start, length, words] of all) {
        const anchor = start % keys.state.doc.length;
        keys.dispatch({ selection: { anchor, head: Math.min(keys.state.doc.length, anchor + 1 + length) } });
        const key = openCommentField(keys, () => (written.size + 1) / 10);
        if (key !== null) postComment(keys, key, words, words);
        if (key !== null) written.set(key, words);
      }
      expect(markdownToHtml(keys.state.doc.toString())).toBe(markdownToHtml(source));
      expect(editorText(keys.state.doc.toString())).toBe(editorText(source));
      for (const [key, words] of written) {
        const card = cardsOf(keys.state).find((each) => each.key === key);
        // Identical comments are deduplicated, so the last one written may not be the last one shown.
        expect(card?.comments.map(({ text, signature }) => [text, signature?.name])).toContainEqual([words, words]);
      }
      for (let [card] = cardsOf(keys.state); card !== undefined; [card] = cardsOf(keys.state)) resolve(keys, card.key);
      expect(withoutCriticMarks(keys.state.doc.toString())).toBe(withoutCriticMarks(source));
      expect(keys.state.doc.toString()).not.toContain(time);
    });
    await fc.assert(property, { seed, endOnFailure: true, numRuns: sampleSize(200) });
  });

  it('can overlap another passage, and each thread is resolved independently', () => {
    const keys = editorWith('‸one two‸ three');
    const first = openCommentField(keys)!;
    postComment(keys, first, 'First');
    const text = keys.state.doc.toString();
    keys.dispatch({ selection: { anchor: text.indexOf('two'), head: text.length } });
    postComment(keys, openCommentField(keys)!, 'Second');
    expect(cardTexts(keys)).toEqual([
      ['one two', 'First'],
      ['two three', 'Second'],
    ]);
    resolve(keys, first);
    expect(cardTexts(keys)).toEqual([['two three', 'Second']]);
    expect(cardTexts(keys.press('Mod-z'))).toHaveLength(2);
    expect(keys.press('Mod-z', 'Mod-z').state.doc.toString()).toBe('one two three');
  });

  it.each([
    ['a ‸b‸ c', 'a {>>…<<} c', 2, 3, 'Why?'],
    ['a\n- ‸b‸', 'a\n\n{>>…<<}', 1, 5, '“b”\nWhy?'],
    ['‸b‸', '\n\n{>>…<<}', 0, 1, '“b”\nWhy?'],
  ])('is kept if someone deletes its passage in %j meanwhile', (before, after, from, to, comment) => {
    const keys = editorWith(before);
    const key = openCommentField(keys)!;
    write(keys, key, 'Why?');
    keys.dispatch({ changes: { from, to } });
    send(keys, key);
    expect(cardTexts(keys)).toEqual([['', comment]]);
    expect(withoutCriticMarks(keys.state.doc.toString())).toBe(after.replace('{>>…<<}', ''));
  });
});

it('sending a drafted reply reopens a thread that someone else has resolved', () => {
  const keys = editorWith('at ⟦nine⟧‸.');
  write(keys, 'k3f9x2', 'The bus');
  keys.dispatch({
    changes: [
      { from: 3, to: 6 },
      { from: 10, to: 10 + tail.length },
    ],
  });
  expect(cardsOf(keys.state)).toMatchObject([{ status: 'resolved', draft: 'The bus' }]);
  send(keys, 'k3f9x2', 'Bo');
  expect(cardTexts(keys)).toEqual([['nine', 'Why?', 'The bus']]);
});

describe('A comment with a reply', () => {
  const key = 'k3f9x2';
  function answered(): Keyboard {
    const keys = editorWith('at ⟦nine⟧‸.');
    postComment(keys, key, 'The bus', 'Bo');
    return keys;
  }

  it('keeps its position and signature when edited, and undo reverts the edit', () => {
    const keys = answered();
    const before = keys.state.doc.toString();
    write(keys, key, 'Half a reply');
    edit(keys, key, 'Why?', 'Why {so}\nearly?');
    expect(cardTexts(keys)).toEqual([['nine', 'Why {so}\nearly?', 'The bus']]);
    expect(cardsOf(keys.state)).toMatchObject([
      { draft: 'Half a reply', edit: null, comments: [{ signature: { name: 'Ana', time } }, {}] },
    ]);
    expect(keys.press('Mod-z').state.doc.toString()).toBe(before);
  });

  it('keeps an unsent reply when its writer resolves the thread', () => {
    const keys = answered();
    write(keys, key, 'Done');
    resolve(keys, key);
    expect(cardsOf(keys.state)).toMatchObject([{ draft: 'Done', status: 'resolved' }]);
  });

  it('can be deleted on its own, and the passage is unmarked when the last comment goes', () => {
    const keys = answered();
    remove(keys, key, 'Why?');
    expect(cardTexts(keys)).toEqual([['nine', 'The bus']]);
    remove(keys, key, 'The bus');
    expect(keys.state.doc.toString()).toBe('at nine.');
    expect(cardTexts(keys.press('Mod-z', 'Mod-z'))).toEqual([['nine', 'Why?', 'The bus']]);
  });

  it.each([
    ['edits it', (other: Keyboard) => edit(other, key, 'Why?', 'How?'), ['How?', 'The bus', 'When?']],
    ['deletes it', (other: Keyboard) => remove(other, key, 'Why?'), ['The bus', 'When?']],
    ['resolves it', (other: Keyboard) => resolve(other, key), ['When?', 'The bus']],
  ])('keeps an edit in progress if someone else %s in the meantime', (_name, action, comments) => {
    const keys = answered();
    const other = new Keyboard(keys.state.doc.toString());
    rewrite(keys, key, 'Why?', 'When?');
    action(other);
    keys.dispatch({ changes: other.changes });
    save(keys, key);
    expect(cardTexts(keys)).toEqual([['nine', ...comments]]);
  });
});

it.each([
  ['See https://a.org/x_(y), or www.b.org.', ['https://a.org/x_(y)', 'www.b.org']],
  ['请看https://a.org/计划，然后问 bo@b.org', ['https://a.org/计划', 'bo@b.org']],
  ['    `https://a.org` costs $5 (https://b.org) $', ['https://a.org', 'https://b.org']],
  ['[a](javascript:alert@1) <file:///etc> @Bo', []],
])('the comment %j contains the URLs %j, and keeps all its text', (text, addresses) => {
  const parts = partsOfComment(text);
  expect(parts.filter(({ isAddress }) => isAddress).map((part) => part.text)).toEqual(addresses);
  expect(parts.map((part) => part.text).join('')).toBe(text);
});

it('CriticMarkup from other apps keeps its text, and accepts replies', () => {
  const text = '{==a==}{>>Check<<} b{>>Check<<} {==c==} {++d++} {--e--} {>>never closed\n\n`{>>code<<}`';
  const keys = new Keyboard(text);
  expect(editorText(text)).toBe('a b c {++d++} {--e--} {>>never closed\n\n{>>code<<}');
  postComment(keys, cardsOf(keys.state)[1]!.key, 'Done');
  expect(cardTexts(keys)).toEqual([
    ['a', 'Check'],
    ['', 'Check', 'Done'],
  ]);
});

it.each([
  ['at ⟦‸nine‸⟧.', ['"ten"'], 'at ⟦ten‸⟧.'],
  ['at ‸⟦nine⟧‸.', ['"ten"'], 'at ⟦ten‸⟧.'],
  ['at ⟦nine⟧‸.', ['"s"'], 'at ⟦nine⟧s‸.'],
  ['at ⟦‸nine⟧.', ['"a "'], 'at a ‸⟦nine⟧.'],
  ['at ⟦ten⟧‸.', ['Backspace', 'Backspace', 'Backspace', '"six"'], 'at ⟦six‸⟧.'],
  ['at ⟦ten⟧‸.', ['Word-Backspace'], 'at ‸⟦⟧.'],
  ['at ‸⟦ten⟧.', ['Delete'], 'at ‸⟦en⟧.'],
  ['a ‸b ⟦c⟧ d‸ e', ['Backspace'], 'a ‸⟦⟧ e'],
  ['a **⟦b⟧**‸ c', ['Backspace'], 'a ‸⟦⟧ c'],
  ['at ⟦ten⟧‸.', ['ArrowLeft'], 'at ⟦te‸n⟧.'],
  ['at⟦ ‸ten⟧.', ['ArrowLeft', 'ArrowLeft'], 'a‸t⟦ ten⟧.'],
  ['⟦te‸n⟧ a', ['ArrowRight', 'ArrowRight'], '⟦ten⟧ ‸a'],
  ['- ⟦a‸⟧', ['Enter', '"b"'], '- ⟦a⟧\n- b‸'],
  ['- ⟦a‸b⟧', ['Enter'], '- ⟦a\n- ‸b⟧'],
  ['a ⟦‸b‸⟧ c', ['Mod-b'], 'a **‸⟦b‸**⟧ c'],
  ['⟦‸a⟧', ['"# "'], '# ‸⟦a⟧'],
  ['a\n‸- ⟦b⟧\n‸- c', ['Backspace'], 'a\n- ‸c'],
  ['- ⟦a\n‸- b⟧\n‸- c', ['Backspace'], '- ⟦a⟧\n- ‸c'],
  ['‸- ⟦a\n‸- b⟧', ['Backspace'], '- ⟦‸b⟧'],
  ['| a |\n|-|\n| ⟦‸b‸⟧ |', ['"c|"'], '| a |\n|-|\n| ⟦c\\|‸⟧ |'],
  ['a ⟦‸b‸⟧ c', ['"d"', 'Mod-z'], 'a ⟦‸b‸⟧ c'],
  ['‸a ⟦b⟧‸ c', ['Copy', 'ArrowRight', 'Paste'], 'a ⟦b⟧a b‸ c'],
  ['‸b ⟦b⟧‸ c', ['Cut', 'ArrowRight', 'Paste', 'Paste'], ' b ⟦b⟧b b‸c'],
  ['a ⟦‸b‸⟧ c', ['Cut'], 'a ‸ c'],
  ['‸- ⟦a\n- b⟧\n‸\n', ['Cut', 'Paste'], '- ⟦a\n- b⟧\n‸\n'],
])('in %j, the keys %j give %j', (before, pressed, after) => {
  const keys = editorWith(before).press(...pressed);
  expect(short(keys.text)).toBe(after);
  expect(keys.clipboard).not.toMatch(/[{}]/);
});

it('a cut thread does not come back when pasting text from another app', () => {
  const keys = editorWith('a ⟦‸b‸⟧ c').press('Cut');
  keys.clipboard = 'boat';
  expect(short(keys.press('Paste').text)).toBe('a boat‸ c');
});

it('a dragged passage takes its thread along', () => {
  const keys = editorWith('‸a ⟦b⟧ c');
  select(keys, 'b');
  const changes = [keys.state.selection.main, { from: keys.state.doc.length, insert: 'b' }];
  keys.dispatch({ changes, userEvent: 'move.drop' });
  expect(short(keys.state.doc.toString())).toBe('a  c⟦b⟧');
});

it.each([
  ['returns to its passage', '‸Old chairs.\n\nWe need chairs soon. Ask Bo.', ['chairs', 'Why?'], 'need {==chairs'],
  ['follows a reworded passage', '‸We need ten seats soon. Ask Bo.', ['ten seats', 'Why?'], 'need {==ten'],
  ['stays visible without its passage', '‸- Tea', ['', 'Why?'], '- Tea{>>'],
  [
    'joins a reply that arrived late',
    `‸We need chairs{>>Bo · ${time} · k3f9x2: Late<<} soon. Ask Bo.`,
    ['chairs', 'Why?', 'Late'],
    'need {==chairs',
  ],
])('a reopened thread %s', (_case, text, card, source) => {
  const keys = editorWith(text);
  const comments = [{ by: 'Ana', atMs: 0, text: 'Why?', source: tail.slice(3) }];
  const place = { prefix: 'We need ', passage: 'chairs', suffix: ' soon. Ask Bo.', line: 1 };
  reopenThread(keys.view, { thread: 'k3f9x2', outcome: 'resolved', by: 'Bo', atMs: 0, comments, ...place });
  expect(cardTexts(keys)).toEqual([card]);
  expect(keys.state.doc.toString()).toContain(source);
});
