import { redo, undo } from '@codemirror/commands';
import { Transaction, type StateCommand, type TransactionSpec } from '@codemirror/state';
import { expect, it } from 'vitest';
import { RemoteChanges } from '../../../renderer/screens/shared/differences/remote-changes.ts';
import { wordDifferences } from '../../../src/text/word-diff.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { randomlyEdited, randomReport, withThreads } from '../../markdown/review/support/reports.ts';
import { seeds } from '../../support/seeded-random.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();

const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(false)];

function visit(seen: string | null, doc: string) {
  let { state } = new Keyboard(doc);
  const changes = new RemoteChanges(state.doc, seen);
  function dispatch(transaction: Transaction): string {
    changes.follow(transaction);
    ({ state } = transaction);
    return state.doc.toString();
  }
  const apply = (spec: TransactionSpec): string => dispatch(state.update(spec));
  return {
    changes,
    apply,
    run: (command: StateCommand) => command({ state, dispatch }),
    differences: () => wordDifferences(changes.texts.seen, changes.texts.present),
  };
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
])('restoring every change recovers %j from %j', (seen, present) => {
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

it.each(seeds(sampleSize(100)))(
  'restoring everything, in any order, gives the earlier text exactly (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const seen = randomReport(random);
    const present = random.chance(0.1) ? randomReport(random) : randomlyEdited(random, seen);
    expect(restoredText(seen, present, random)).toBe(seen);
  },
);

it('Restore replaces a single passage, and refuses if it has changed since it was shown', () => {
  const { changes, apply, differences } = visit('We lost 950 books. We open at 9.', 'We lost 905 books. We open at 8.');
  const { texts } = changes;
  const [books, hour] = differences();
  apply({ changes: { from: 30, to: 31, insert: '7' }, annotations });
  expect(changes.restoreChange(texts, hour!)).toBeNull();
  expect(apply(changes.restoreChange(texts, books!)!)).toBe('We lost 950 books. We open at 7.');
});

it('Restore is offered again after undo, and restores the same number', () => {
  const { changes, apply, run, differences } = visit('We lost 950 books.', 'We lost 905 books.');
  apply(changes.restoreChange(changes.texts, differences()[0]!)!);
  run(undo);
  expect(apply(changes.restoreChange(changes.texts, differences()[0]!)!)).toBe('We lost 950 books.');
});

it.each([
  ['It costs 4000 now.', 'It costs ‸9000‸ now.', '4000', 'It costs 4000 now.'],
  ['It costs 4000 now.', 'It costs 9000‸‸ now.', '.50', 'It costs 9000.50 now.'],
  ['It costs 4000 now.', 'It costs ‸‸now.', '4000 ', 'It costs 4000 now.'],
  ['It costs 4000', 'It costs 9000‸‸', ' euros', 'It costs 4000 euros'],
  ['预算三百元。', '预算五百‸‸元。', '五十', '预算五百五十元。'],
  ['Hi\nWe thank all our helpers.\nBye', 'Hi\n‸‸Bye', 'Good', 'Hi\nWe thank all our helpers.\nGoodBye'],
  ['We thank all our helpers.', '‸‸', 'See you', 'We thank all our helpers. See you'],
  ['Bring', 'Bring\ntents\nrope‸‸\nsoup', 's', 'Bring\nropes'],
])('after %j has become %j, typing %j leaves %j to restore', (seen, marked, typed, expected) => {
  const { changes, apply } = visit(seen, marked.replaceAll('‸', ''));
  let from = marked.indexOf('‸');
  let to = marked.lastIndexOf('‸') - 1;
  for (const insert of typed) {
    apply({ changes: { from, to, insert } });
    from = to = from + 1;
  }
  expect(changes.texts.seen).toBe(expected);
});

it('commenting on a change leaves it restorable, and pasting a deleted line back does not offer it twice', () => {
  const line = 'We thank all our helpers.\n';
  const { changes, apply } = visit(`${line}We lost 950 books.`, 'We lost 905 books.');
  apply({ changes: { from: 8, to: 11, insert: withThreads('«905»') } });
  apply({ changes: { from: 0, insert: line } });
  expect(changes.texts.seen).toBe(`${line}We lost 950 books.`);
});

it.each(seeds(sampleSize(250)))(
  'after random typing, undo and Restore, no number that nobody wrote is offered (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const figures = (count: number): string =>
      Array.from({ length: count }, () => `${random.below(10_000)}${random.pick([' ', ' ', ' ', '\n'])}`).join('');
    const figuresIn = (text: string): string[] => text.match(/\d+/g) ?? [];
    const { changes, apply, run, differences } = visit(null, figures(14));
    const written = new Set(figuresIn(changes.texts.present));
    for (let step = 0; step < 40; step += 1) {
      const action = random.pick(['own', 'own', 'other', 'other', 'undo', 'redo', 'restore']);
      if (action === 'undo' || action === 'redo') run({ undo, redo }[action]);
      else if (action !== 'restore') {
        const { length } = changes.texts.present;
        const from = random.below(length + 1);
        const to = Math.min(length, from + random.pick([0, 0, 1, 4, 25]));
        const insert = random.pick(['', '', ' ', '\n', String(random.below(10)), figures(1), figures(5)]);
        apply({ changes: { from, to, insert }, annotations: action === 'own' ? [] : annotations });
      } else if (differences().length > 0) apply(changes.restoreChange(changes.texts, random.pick(differences()))!);

      const { seen, present } = changes.texts;
      if (action !== 'restore') for (const figure of figuresIn(present)) written.add(figure);
      expect(
        figuresIn(`${seen} ${present}`).filter((figure) => !written.has(figure)),
        action,
      ).toEqual([]);
    }
  },
);

it("the user's own writing is not listed as a change until a colleague deletes it", () => {
  const { changes, apply, differences } = visit(null, 'Old. Tents.');
  apply({
    changes: [
      { from: 0, to: 5 },
      { from: 11, insert: ' Boats.' },
    ],
  });
  expect(changes.isEmpty).toBe(true);
  apply({ changes: { from: 6, to: 13 }, annotations });
  const { texts } = changes;
  const [removal] = differences();
  expect([changes.hasRemovals, texts]).toEqual([true, { seen: 'Tents. Boats.', present: 'Tents.' }]);
  apply({ changes: { from: 0, insert: 'Soup\n' }, annotations });
  expect(apply(changes.restoreChange(texts, removal!)!)).toBe('Soup\nTents. Boats.');
  expect(changes.restoreChange(texts, removal!)).toBeNull();
});

it.each(['before', 'during'])(
  "accepting a suggestion that arrived %s the visit is not listed as someone else's change",
  (when) => {
    const seen = 'Hello. We sold 950.';
    const suggested = 'We sold {==950==}{>>"950" → "905"<<}.';
    const { changes, apply } = visit(seen, when === 'before' ? suggested : seen);
    if (when === 'during') apply({ changes: { from: 0, to: seen.length, insert: suggested }, annotations });
    apply({ changes: { from: 8, to: suggested.length - 1, insert: '905' } });
    expect(changes.texts).toEqual({ seen: 'Hello. We sold 905.', present: 'We sold 905.' });
  },
);
