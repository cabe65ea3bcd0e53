import { EditorState } from '@codemirror/state';
import { expect, it } from 'vitest';
import { beginSuggestion, isReviewer } from '../../../renderer/editor/comments/commands.ts';
import { acceptAll, decide, nextSuggestion } from '../../../renderer/editor/comments/decisions.ts';
import { keptDrafts, unsentComments } from '../../../renderer/editor/comments/kept-drafts.ts';
import { activeField, cardsOf } from '../../../renderer/editor/comments/threads.ts';
import { differsOnlyInComments } from '../../../src/notes/markdown/only-comments.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { randomlyEdited, randomReport } from '../../notes/review/support/reports.ts';
import { seeds } from '../../seeded-random.ts';
import { cardTexts, edit, say, send, write } from './support/commenting.ts';
import { Keyboard, stopTheClock } from './support/keyboard.ts';

stopTheClock();

const textOf = (keys: Keyboard): string => keys.state.doc.toString();

function begin(keys: Keyboard, words?: string): string {
  const anchor = textOf(keys).indexOf(words ?? '');
  if (words !== undefined) keys.dispatch({ selection: { anchor, head: anchor + words.length } });
  expect(beginSuggestion(keys.view)).toBe(true);
  return keys.state.field(activeField)!;
}

function hostTakes(before: string, after: string): boolean {
  const steps = differsOnlyInComments(before, after, ({ signature }) => signature?.name === 'Ana');
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

it.each([
  ['at ni‸ne sharp', 'nine', 'ten', 'at ten sharp'],
  ['at ‸nine‸ sharp', 'nine', '', 'at sharp'],
  ['at ‸nine‸.', 'nine', '', 'at.'],
  ['at **‸nine‸** sharp', 'nine', 'ten ', 'at **ten** sharp'],
  ['at **‸nine‸** sharp', 'nine', '', 'at sharp'],
  ['at **‸nine‸ sharp**', 'nine', '', 'at **sharp**'],
  ['at **nine ‸sharp‸** today', 'sharp', '', 'at **nine** today'],
  ['at **nine ‸sharp** today‸', '**nine sharp** today', 'noon', 'at noon'],
  ['see [‸the map‸](https://example.org)', 'the map', 'this', 'see [this](https://example.org)'],
  ['run `ma‸ke‸`', '`make`', '`npm`', 'run `npm`'],
  ['‸- [ ] tents‸', 'tents', 'boats', '- [ ] boats'],
  ['# ‸Big‸ plan', 'Big', '', '# plan'],
  ['| a |\n| - |\n| ‸b‸ |', 'b', 'c|d\ne', '| a |\n| - |\n| c\\|d<br>e |'],
  ['周‸五‸出发', '五', '六早上', '周六早上出发'],
  ['‸one\n\ntwo‸', 'one\n\ntwo', 'one, two', 'one, two'],
])('in %j, the field has %j, and %j gives %j', (marked, field, typed, accepted) => {
  const keys = Keyboard.at(marked);
  const [before, key] = [textOf(keys), begin(keys)];
  expect(cardsOf(keys.state)[0]!.draft).toBe(field);
  say(keys, key, typed);
  expect(hostTakes(before, textOf(keys))).toBe(true);
  decide(keys.view, key, 'accepted');
  expect(textOf(keys)).toBe(accepted);
  decide(keys.press('Mod-z').view, key, 'rejected');
  expect(textOf(keys)).toBe(before);
});

it.each([
  ['one | 1\n| two | 2 |', '| one | 1 |\n| two | 2 |'],
  ['one | 1\ntwo | 2', '| one | 1 |\n| two | 2 |'],
  ['one | 1 |\n| two | 2', '| one | 1 |\n| two | 2 |'],
  ['| zero | 0 |\none | 1', '| zero | 0 |\n| one | 1 |'],
  ['one | 1\ntwo\n', '| one | 1 |\n| two | |'],
  ['| 1\nx\\|y | 2', '| | 1 |\n| x\\|y | 2 |'],
])('suggesting %j for a table row gives the rows %j', (typed, rows) => {
  const head = '| a | b |\n| - | - |\n';
  const keys = Keyboard.at(`${head}| ‸one | 1‸ |\n\nEnd`);
  say(keys, begin(keys), typed);
  acceptAll(keys.view);
  expect(textOf(keys)).toBe(`${head}${rows}\n\nEnd`);
});

it.each([
  ['| ‸one | 1‸ | x |', 'one | 1'],
  ['| ‸one | 1‸ | |', 'one | 1'],
  ['| one | 1 | ‸x‸ |', 'x'],
])('a row that is suggested from %j goes below that row', (row, selected) => {
  const table = `| a | b | c |\n| - | - | - |\n${row}`;
  const keys = Keyboard.at(table);
  say(keys, begin(keys), `${selected}\n| two | 2 | y |`);
  acceptAll(keys.view);
  expect(textOf(keys)).toBe(`${table.replaceAll('‸', '')}\n| two | 2 | y |`);
});

function reworded(before: string, after: string): Keyboard {
  const keys = new Keyboard(before, 0, before.length);
  say(keys, begin(keys), after);
  expect(hostTakes(before, textOf(keys))).toBe(true);
  return keys;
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

it('corrections of one selection are decided separately, also after another word has changed', () => {
  const keys = reworded('Teh cat sat on teh mat.', 'The cat sat on the mat.');
  keys.dispatch({ changes: { from: textOf(keys).indexOf(' sat '), insert: 's' } });
  const [first, second] = cardsOf(keys.state);
  decide(keys.view, second!.key, 'accepted');
  decide(keys.view, first!.key, 'rejected');
  expect(textOf(keys)).toBe('Teh cats sat on the mat.');
});

it('a new column stays one suggestion', () => {
  const after = 'Costs\n\n| a | b | c |\n| - | - | - |\n| 1 | 2 | 3 |\n| 4 | 5 | 6 |\n\nEnd';
  const keys = reworded('Costs\n\n| a | b |\n| - | - |\n| 1 | 2 |\n| 4 | 5 |\n\nEnd', after);
  expect([acceptAll(keys.view).accepted, textOf(keys)]).toEqual([1, after]);
});

it.each(seeds(30))('the parts of a reworded report, accepted in any order, give the new wording (seed %i)', (seed) => {
  const random = new Random(seed);
  const report = randomReport(random);
  const [before, after] = [`Start\n\n${report}\n\nEnd`, `Begin\n\n${randomlyEdited(random, report)}\n\nEnd`];
  const keys = reworded(before, after);
  expect(withoutCriticMarks(textOf(keys))).toBe(before);
  if (!after.includes(report)) expect(cardsOf(keys.state).length).toBeGreaterThan(1);
  while (cardsOf(keys.state).length > 0)
    expect(decide(keys.view, random.pick(cardsOf(keys.state)).key, 'accepted')).toBe(true);
  expect(textOf(keys)).toBe(after);
});

it('keys lead through the suggestions, and Accept all is one step that leaves an outdated one', () => {
  const keys = new Keyboard('one two three');
  const all = ['one', 'two', 'three'].map((word) => {
    const key = begin(keys, word);
    say(keys, key, word.toUpperCase());
    return key;
  });
  const visited = ([1, 1, -1, -1] as const).map(
    (step) => nextSuggestion(keys.view, step) && keys.state.field(activeField),
  );
  expect(visited).toEqual([all[0], all[1], all[0], all[2]]);
  edit(keys, all[0]!, '"one" → "ONE"', '1');
  keys.dispatch({ selection: { anchor: textOf(keys).indexOf('two') + 1 } });
  const before = textOf(keys.press('"-"'));
  expect(decide(keys.view, all[1]!, 'accepted')).toBe(false);
  expect(acceptAll(keys.view)).toEqual({ accepted: 2, remaining: 1 });
  expect(textOf(keys)).toMatch(/^1 \{==t-wo==\}.+ THREE$/);
  expect(textOf(keys.press('Mod-z'))).toBe(before);
});

it.each([
  ['accepted', 'ten', false],
  ['accepted', 'nine sharp', false],
  ['rejected', 'ten', true],
] as const)('a late reply to the %s suggestion %j brings it back: %s', (decision, words, returns) => {
  const keys = new Keyboard('at nine today');
  const key = begin(keys, 'nine');
  say(keys, key, words);
  write(keys, key, 'Why?');
  decide(keys.view, key, decision);
  send(keys, key);
  expect(textOf(keys)).toContain('Why?');
  expect(textOf(keys).includes('→')).toBe(returns);
});

it('an unsent deletion outlives its editor, and unchanged words are not kept', () => {
  const keys = new Keyboard('We meet at nine sharp');
  const key = begin(keys, 'sharp');
  expect(unsentComments(keys.state)).toEqual([]);
  write(keys, key, '');
  const next = new Keyboard(
    'Hi. We meet at nine sharp',
    0,
    0,
    keptDrafts({ read: () => unsentComments(keys.state), write: () => undefined }),
  );
  send(next, key);
  expect(cardTexts(next)).toEqual([[' sharp', '" sharp" → ""']]);
});

it('a reviewer suggests, but decides nothing', () => {
  const keys = new Keyboard('nine', 0, 4, [EditorState.readOnly.of(true), isReviewer.of(true)]);
  const key = begin(keys);
  say(keys, key, 'ten');
  expect([decide(keys.view, key, 'accepted'), acceptAll(keys.view)]).toEqual([false, { accepted: 0, remaining: 1 }]);
});
