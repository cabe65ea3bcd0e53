import { Transaction, type TransactionSpec } from '@codemirror/state';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ChangesOfOthers } from '../../../renderer/screens/shared/differences/changes-of-others.ts';
import { forgetSeenTexts, keepSeenText, seenTextOf } from '../../../renderer/state/notes/seen-texts.ts';
import { wordDifferences } from '../../../src/notes/text/word-diff.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { randomlyEdited, randomReport, withThreads } from '../../notes/review/support/reports.ts';
import { seeds } from '../../seeded-random.ts';
import { Keyboard, stopTheClock } from './support/keyboard.ts';

stopTheClock();

const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(false)];

function visit(seen: string | null, doc: string) {
  let { state } = new Keyboard(doc);
  const changes = new ChangesOfOthers(state.doc, seen);
  function apply(spec: TransactionSpec): string {
    const transaction = state.update(spec);
    changes.follow(transaction);
    ({ state } = transaction);
    return state.doc.toString();
  }
  return { changes, apply, differences: () => wordDifferences(changes.texts.seen, changes.texts.present) };
}

/** Restores one difference after the other, in random order. */
function restoredText(seen: string, present: string, random = new Random(1)): string {
  const { changes, apply, differences } = visit(seen, present);
  for (let turn = 0; turn < 50 && differences().length > 0; turn += 1)
    present = apply(changes.restoreChange(changes.texts, random.pick(differences()))!);
  return present;
}

it.each([
  ['We must raise the price. The board meets.', 'The board meets soon.'],
  ['It sold 950 copies.', 'It sold 905 copies.'],
  ['It costs 3.50 now.', 'It costs 3.75 now.'],
  ['This report explains what we did.', 'The council will vote on what this report asks.'],
  ['See http://a.org/old.', 'See http://a.org/new.'],
  ['See [the map](http://a.org/old).', 'See [the map](http://a.org/new).'],
  [`See ![](attachments/${'a'.repeat(64)}.png)`, `See ![](attachments/${'b'.repeat(64)}.png)`],
  ['See\n\n$$\nx + 1\n$$', 'See\n\n$$\nx + 2\n$$'],
  ['See [[Plan]]', 'See [[Route]]'],
  ['很多家长希望我们可以延长周末的开放时间。', '家长们建议周末多开放两小时。'],
  ['- tents\n- Ana buys rope\n- soup', '- tents\n- call the mayor\n- soup'],
  ['| a | 1 |\n| b | 2 |\n| c | 3 |', '| a | 1 |\n| c | 4 |'],
])('restoring everything gives %j back from %j', (seen, present) => {
  expect(restoredText(seen, present)).toBe(seen);
});

it.each([
  ['# Plan\n\n«Tents»', '«Tents»'],
  ['Bring warm «socks» today', 'Bring «socks»'],
  ['We lost «950» books', 'We lost «905» books'],
  ['- tents\n- «»soup', '- tents\n- «rope»\n- soup'],
])('restoring %j from %j keeps the comment', (seen, present) => {
  expect(restoredText(seen.replace(/[«»]/g, ''), withThreads(present))).toBe(withThreads(seen));
});

it.each(seeds(40))('restoring everything, in any order, gives the earlier text exactly (seed %i)', (seed) => {
  const random = new Random(seed);
  const seen = randomReport(random);
  const present = random.chance(0.1) ? randomReport(random) : randomlyEdited(random, seen);
  expect(restoredText(seen, present, random)).toBe(seen);
});

it('restoring swaps one passage, and never words that the person has not been shown', () => {
  const { changes, apply, differences } = visit('We lost 950 books. We open at 9.', 'We lost 905 books. We open at 8.');
  const [{ texts }, [books, hour]] = [changes, differences()];
  apply({ changes: { from: 30, to: 31, insert: '7' }, annotations });
  expect(changes.restoreChange(texts, hour!)).toBeNull();
  expect(apply(changes.restoreChange(texts, books!)!)).toBe('We lost 950 books. We open at 7.');
});

it('own writing is no change, until a colleague deletes it', () => {
  const { changes, apply, differences } = visit(null, 'Old. Tents.');
  apply({
    changes: [
      { from: 0, to: 5 },
      { from: 11, insert: ' Boats.' },
    ],
  });
  expect(changes.isEmpty).toBe(true);
  apply({ changes: { from: 6, to: 13 }, annotations });
  const [{ texts }, [removal]] = [changes, differences()];
  expect([changes.hasRemovals, texts]).toEqual([true, { seen: 'Tents. Boats.', present: 'Tents.' }]);
  apply({ changes: { from: 0, insert: 'Soup\n' }, annotations });
  expect(apply(changes.restoreChange(texts, removal!)!)).toBe('Soup\nTents. Boats.');
  expect(changes.restoreChange(texts, removal!)).toBeNull();
});

it.each(['before', 'during'])('accepting a suggestion that came %s the visit is no change of others', (when) => {
  const [seen, suggested] = ['Hello. We sold 950.', 'We sold {==950==}{>>"950" → "905"<<}.'];
  const { changes, apply } = visit(seen, when === 'before' ? suggested : seen);
  if (when === 'during') apply({ changes: { from: 0, to: seen.length, insert: suggested }, annotations });
  apply({ changes: { from: 8, to: suggested.length - 1, insert: '905' } });
  expect(changes.texts).toEqual({ seen: 'Hello. We sold 905.', present: 'We sold 905.' });
});

it('the window keeps the last fifty texts that fit, and none of a note that is gone', () => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: stored.get.bind(stored),
    setItem: stored.set.bind(stored),
    removeItem: stored.delete.bind(stored),
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  for (let note = 0; note <= 50; note += 1) keepSeenText(String(note), 'text');
  forgetSeenTexts((note) => note === '2');
  expect(['0', '1', '2'].map(seenTextOf)).toEqual([null, 'text', null]);
  keepSeenText('long', 'x'.repeat(999_995));
  expect(['49', '50'].map(seenTextOf)).toEqual([null, 'text']);
});
