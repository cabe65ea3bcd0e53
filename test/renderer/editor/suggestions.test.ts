import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { isReviewer } from '../../../renderer/editor/suggesting/mode-state.ts';
import { acceptAll, decideSuggestionByKey, nextSuggestion } from '../../../renderer/editor/comments/decisions.ts';
import { persistCommentDrafts, unsentComments } from '../../../renderer/editor/comments/kept-drafts.ts';
import { activeField, cardsOf } from '../../../renderer/editor/comments/threads.ts';
import { wholeBlocksAround } from '../../../renderer/editor/suggesting/whole-blocks.ts';
import type { UnsentComment } from '../../../src/api/notes/unsent.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { randomlyEdited, randomReport } from '../../markdown/review/support/reports.ts';
import { seeds } from '../../support/seeded-random.ts';
import { openCommentField, cardTexts, postComment, send, write } from './support/commenting.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';
import { SuggestingEditor } from './support/suggesting.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();

const textOf = (keys: Keyboard): string => keys.state.doc.toString();

function suggest(keys: Keyboard, before: string, after: string): string {
  const anchor = textOf(keys).indexOf(before);
  keys.dispatch({ selection: { anchor, head: anchor + before.length } });
  const key = openCommentField(keys)!;
  postComment(keys, key, `"${before}" → "${after}"`);
  return key;
}

/** Returns a colleague's editor after Mia has replaced the whole text while suggesting. */
function reworded(before: string, after: string): Keyboard {
  const mia = new SuggestingEditor(before);
  mia.keys.dispatch({ changes: { from: 0, to: before.length, insert: after } });
  expect(mia.pause().refusedEdits).toBe(0);
  return new Keyboard(mia.shared.toString());
}

it.each([
  'We lent more ⟦then¦than⟧ ever. It cost ⟦4000¦9000⟧ euros, and we decide in ⟦March¦April⟧.',
  'We open at nine. ⟦This report explains what we did¦The council will vote on what it asks⟧. Thank you.',
  'It was a ⟦very cold¦cold⟧ day in the park. We came home at ⟦nine¦nine sharp⟧.',
  '我们周⟦五¦六⟧早上出发，一共⟦三百五十¦三百六十⟧人。',
  'It is **far ⟦to¦too⟧ cold** for us. Please see ⟦[the map](a.org) first¦[the map](b.org) first⟧.',
  '⟦Bring¦Pack⟧ these things\n\n- two ⟦tents\n- rope\n- warm¦tents\n- warm⟧ soup',
  'Costs\n\n| a | b |\n| - | - |\n| ⟦140¦150⟧ | ⟦170¦180⟧ |\n\nEnd',
  `The new plan of our garden looks like this: ⟦![](attachments/${'a'.repeat(64)}.png)¦![](attachments/${'b'.repeat(64)}.png)⟧`,
])('rewording a selection creates the suggestions %j', (marked) => {
  const part = /⟦(.*?)¦(.*?)⟧/gs;
  const keys = reworded(marked.replace(part, '$1'), marked.replace(part, '$2'));
  expect(cardTexts(keys)).toEqual([...marked.matchAll(part)].map(([, old, words]) => [old, `"${old}" → "${words}"`]));
  keys.dispatch({ selection: { anchor: 0 } });
  acceptAll(keys.view);
  expect(textOf(keys)).toBe(marked.replace(part, '$2'));
});

it('corrections from one selection are decided separately, even after another word has changed', () => {
  const keys = reworded('Teh cat sat on teh mat.', 'The cat sat on the mat.');
  keys.dispatch({ changes: { from: textOf(keys).indexOf(' sat '), insert: 's' } });
  const [first, second] = cardsOf(keys.state);
  decideSuggestionByKey(keys.view, second!.key, 'accepted');
  decideSuggestionByKey(keys.view, first!.key, 'rejected');
  expect(textOf(keys)).toBe('Teh cats sat on the mat.');
});

it('adding a table column creates a single suggestion', () => {
  const after = 'Costs\n\n| a | b | c |\n| - | - | - |\n| 1 | 2 | 3 |\n| 4 | 5 | 6 |\n\nEnd';
  const keys = reworded('Costs\n\n| a | b |\n| - | - |\n| 1 | 2 |\n| 4 | 5 |\n\nEnd', after);
  expect([acceptAll(keys.view).accepted, textOf(keys)]).toEqual([1, after]);
});

it.each(seeds(sampleSize(150)))(
  'the parts of a reworded report, accepted in any order, give the new wording (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const report = randomReport(random);
    const before = `Start\n\n${report}\n\nEnd`;
    const after = `Begin\n\n${randomlyEdited(random, report)}\n\nEnd`;
    const keys = reworded(before, after);
    expect(withoutCriticMarks(textOf(keys))).toBe(before);
    if (!after.includes(report)) expect(cardsOf(keys.state).length).toBeGreaterThan(1);
    while (cardsOf(keys.state).length > 0)
      expect(decideSuggestionByKey(keys.view, random.pick(cardsOf(keys.state)).key, 'accepted')).toBe(true);
    expect(textOf(keys)).toBe(after);
  },
);

it('shortcuts step through the suggestions, and Accept all is a single step that skips outdated ones', () => {
  const keys = new Keyboard('- one\n- two\n- three');
  const all = ['one', 'two', 'three'].map((word) => suggest(keys, word, word.toUpperCase()));
  const visited = ([1, 1, -1, -1] as const).map(
    (step) => nextSuggestion(keys.view, step) && keys.state.field(activeField),
  );
  expect(visited).toEqual([all[0], all[1], all[0], all[2]]);
  keys.dispatch({ selection: { anchor: textOf(keys).indexOf('two') + 1 } });
  const before = textOf(keys.press('"-"'));
  expect(decideSuggestionByKey(keys.view, all[1]!, 'accepted')).toBe(false);
  expect(acceptAll(keys.view)).toEqual({ accepted: 2, remaining: 1, leftAlone: 0 });
  expect(textOf(keys)).toMatch(/^- ONE\n- \{==t-wo==\}.+\n- THREE$/);
  expect(textOf(keys.press('Mod-z'))).toBe(before);
});

it('Replace all makes one suggestion per match, and is refused beyond 1,000', () => {
  const replaced = (count: number): SuggestingEditor =>
    new SuggestingEditor('The client came.\n\n'.repeat(count)).press('Find:"client"', 'ReplaceAll:"guest"').pause();
  expect(replaced(134).wordings).toEqual(Array.from({ length: 134 }, () => ['client', 'guest']));
  const refused = replaced(1_001);
  expect([refused.notices, refused.wordings, refused.text.includes('guest')]).toEqual([['tooMany'], [], false]);
});

it('a suggestion in a long table or list is checked against its neighbours only', () => {
  const excerpt = (note: string): string => {
    const doc = Text.of(note.split('\n'));
    const at = note.indexOf('x');
    const { head, from, to } = wholeBlocksAround(doc, ParsedNote.of(note).tree, { from: at, to: at + 1 });
    return head + note.slice(from, to);
  };
  expect(excerpt('Hi\n\n| h |\n| - |\n| 1 |\n| 2 |\n| x |\n| 4 |\n| 5 |')).toBe('| h |\n| - |\n| 2 |\n| x |\n| 4 |');
  expect(excerpt('Hi\n\n- 1\n- 2\n  - x\n- 3')).toBe('- 2\n  - x');
});

it('Accept all applies none of a pasted rewrite after one of its words has changed', () => {
  const rest = 'open the sluice when the gauge is';
  const keys = reworded(
    `Do not ${rest} above the mark. Call teh office.`,
    `Only ${rest} below the mark. Call the office.`,
  );
  const from = textOf(keys).indexOf('above');
  keys.dispatch({ changes: { from, to: from + 5, insert: 'over' }, filter: false });
  expect(acceptAll(keys.view)).toEqual({ accepted: 1, remaining: 2, leftAlone: 1 });
  expect(withoutCriticMarks(textOf(keys))).toBe(`Do not ${rest} over the mark. Call the office.`);
});

it.each([
  ['accepted', 'ten', false],
  ['accepted', 'nine sharp', false],
  ['rejected', 'ten', true],
] as const)('a late reply to the %s suggestion %j reopens it: %s', (decision, words, returns) => {
  const keys = new Keyboard('at nine today');
  const key = suggest(keys, 'nine', words);
  write(keys, key, 'Why?');
  decideSuggestionByKey(keys.view, key, decision);
  send(keys, key);
  expect(textOf(keys)).toContain('Why?');
  expect(textOf(keys).includes('→')).toBe(returns);
});

const unsentIn07 = {
  thread: 'k3f9x2',
  text: '',
  edit: null,
  earlier: [],
  passage: {
    start: { before: 'We meet at ', after: 'nine sharp', line: 1, column: 11 },
    end: { before: 'We meet at nine', after: ' sharp', line: 1, column: 15 },
    length: 4,
  },
};

it.each([
  ['replacement', { text: 'ten', replaces: 'nine' }, '"nine" → "ten"'],
  ['deletion', { replaces: 'nine' }, '"nine" → ""'],
  [
    'rewording',
    { edit: { source: '{>>Ana · 2026-03-14T09:30:00Z · k3f9x2: "nine" → "ten"<<}', text: 'noon' } },
    '"nine" → "noon"',
  ],
])('an unsent %s that 0.7 saved is kept until it is sent', (_kind, saved, comment) => {
  const open = (unsent: UnsentComment[]) =>
    new Keyboard(
      'Hi. We meet at nine sharp',
      0,
      0,
      persistCommentDrafts({ read: () => unsent, write: () => undefined }),
    );
  const keys = open(unsentComments(open([{ ...unsentIn07, ...saved }]).state));
  send(keys, cardsOf(keys.state)[0]!.key);
  expect(cardTexts(keys)).toEqual([['nine', comment]]);
});

it('a reviewer can suggest, but not accept or reject', () => {
  const { keys } = new SuggestingEditor('‸nine‸', isReviewer.of(true)).press('"ten"').pause();
  const { key } = cardsOf(keys.state)[0]!;
  expect([decideSuggestionByKey(keys.view, key, 'accepted'), acceptAll(keys.view)]).toEqual([
    false,
    { accepted: 0, remaining: 1, leftAlone: 0 },
  ]);
});
