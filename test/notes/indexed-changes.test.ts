import { ChangeSet } from '@codemirror/state';
import { expect, it, vi } from 'vitest';
import { ComposedChanges } from '../../src/text/indexed-changes.ts';

/** Every deletion, insertion and replacement of up to two characters. */
function smallChanges(length: number): ChangeSet[] {
  const changes: ChangeSet[] = [];
  for (let from = 0; from <= length; from += 1)
    for (let to = from; to <= Math.min(length, from + 2); to += 1)
      for (const insert of ['', 'xy']) changes.push(ChangeSet.of({ from, to, insert }, length));
  return changes;
}

it('composes and maps exactly as CodeMirror does', () => {
  const positions = [0, 1, 2, 3].flatMap((at) => [[at, -1] as const, [at, 1] as const]);
  const resultOf = (set: ChangeSet, map: Pick<ComposedChanges, 'mapPos'>): string =>
    JSON.stringify([set, positions.map(([at, side]) => map.mapPos(at, side))]);
  for (const first of smallChanges(3))
    for (const second of smallChanges(first.newLength))
      for (const third of smallChanges(second.newLength)) {
        const composed = new ComposedChanges(3);
        const expected = first.compose(second).compose(third);
        for (const each of [first, second, third]) composed.add(each);
        expect(resultOf(composed.toChangeSet(), composed)).toBe(resultOf(expected, expected));
      }
});

it('does not compose earlier ranges again for a change further down', () => {
  const composed = new ComposedChanges(3_000);
  const compose = vi.spyOn(ChangeSet.prototype, 'compose');
  for (let from = 0; from < 3_000; from += 3) composed.add(ChangeSet.of({ from, to: from + 1, insert: 'x' }, 3_000));
  const ranges = compose.mock.contexts.map((set) => (set as ChangeSet).desc.toJSON().length / 2);
  compose.mockRestore();
  expect(Math.max(...ranges)).toBe(1);
});

it('maps a position back to either edge of a change', () => {
  const composed = new ComposedChanges(9);
  composed.add(
    ChangeSet.of(
      [
        { from: 2, to: 4, insert: 'xyz' },
        { from: 6, to: 8 },
      ],
      9,
    ),
  );
  const unmapped = (side: -1 | 1): number[] => [0, 1, 2, 3, 4, 5, 6, 7, 8].map((at) => composed.unmapPos(at, side));
  expect(unmapped(-1)).toEqual([0, 1, 2, 2, 2, 2, 5, 6, 9]);
  expect(unmapped(1)).toEqual([0, 1, 4, 4, 4, 4, 5, 8, 9]);
});
