import { EditorState, Transaction, type TransactionSpec } from '@codemirror/state';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ChangesOfOthers, wordDifferences } from '../../../renderer/screens/shared/differences/changes-of-others.ts';
import { forgetSeenTexts, keepSeenText, seenTextOf } from '../../../renderer/state/notes/seen-texts.ts';

const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(false)];

function visit(seen: string | null, doc: string) {
  let state = EditorState.create({ doc });
  const changes = new ChangesOfOthers(state.doc, seen);
  function apply(spec: TransactionSpec): string {
    const transaction = state.update(spec);
    changes.follow(transaction);
    ({ state } = transaction);
    return state.doc.toString();
  }
  return { changes, apply, removals: () => wordDifferences(changes.texts).filter(({ fromA, toA }) => fromA < toA) };
}

it.each([
  [
    'We must raise the price. The board meets.',
    'The board meets soon.',
    'We must raise the price. The board meets soon.',
  ],
  ['It sold 950 copies.', 'It sold 905 copies.', 'It sold 950 905 copies.'],
  ['It costs 3.50 now.', 'It costs 3.75 now.', 'It costs 3.50 3.75 now.'],
  ['See http://a.org/old.', 'See http://a.org/new.', 'See http://a.org/old http://a.org/new.'],
  ['![](attachments/a1.png)', '![](attachments/b2.png)', '![](attachments/a1.png) ![](attachments/b2.png)'],
  ['See [[Plan]]', 'See [[Route]]', 'See [[Plan]] [[Route]]'],
  ['two boats', 'two boat', 'two boats'],
  ['我们周五早上八点出发。', '我们周五出发。', '我们周五早上八点出发。'],
  ['- tents\n- rope\n- soup', '- tents\n- soup', '- tents\n- rope\n- soup'],
  ['| a | 1 |\n| b | 2 |\n| c | 3 |', '| a | 1 |\n| c | 4 |', '| a | 1 |\n| b | 2 |\n| c | 3 4 |'],
  ['# Plan\n\nTents', '{==Tents==}{>>Why?<<}', '# Plan\n\n{==Tents==}{>>Why?<<}'],
  ['Bring warm socks', 'Bring {==socks==}{>>Why?<<}', 'Bring warm {==socks==}{>>Why?<<}'],
  ['Bring socks today', 'Bring {==socks==}{>>Why?<<}', 'Bring {==socks==}{>>Why?<<} today'],
  [
    '- tents\n- Ana buys rope\n- soup',
    '- tents\n- call the mayor\n- soup',
    '- tents\n- Ana buys rope\n- call the mayor\n- soup',
  ],
])('%j has become %j, and putting all back gives %j', (seen, present, expected) => {
  const { changes, apply, removals } = visit(seen, present);
  const { texts } = changes;
  const results = removals().map((removal) => apply(changes.putBack(texts, removal)!));
  expect([results.at(-1), removals()]).toEqual([expected, []]);
});

it('own writing is no change, until a colleague deletes it', () => {
  const { changes, apply, removals } = visit(null, 'Old. Tents.');
  apply({
    changes: [
      { from: 0, to: 5 },
      { from: 11, insert: ' Boats.' },
    ],
  });
  expect(changes.isEmpty).toBe(true);
  apply({ changes: { from: 6, to: 13 }, annotations });
  const [{ texts }, [removal]] = [changes, removals()];
  expect([changes.hasRemovals, texts]).toEqual([true, { seen: 'Tents. Boats.', present: 'Tents.' }]);
  apply({ changes: { from: 0, insert: 'Soup\n' }, annotations });
  expect(apply(changes.putBack(texts, removal!)!)).toBe('Soup\nTents. Boats.');
  expect(changes.putBack(texts, removal!)).toBeNull();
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
