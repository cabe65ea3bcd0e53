import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { firstStamp } from '../../../src/notes/stamps/version-vector.ts';
import { LineRuns, type RunReplacement } from '../../../src/notes/stamps/line-runs.ts';
import { runOf, type LineRun } from '../../../src/notes/stamps/lines.ts';

const runsOf = (ids: readonly number[]): LineRun[] => ids.map((id) => runOf({ id, stamp: firstStamp, edit: null }));

/** Small IDs are often consecutive, which produces longer runs. */
const ids = (minLength: number, maxLength: number) => fc.array(fc.nat(3), { minLength, maxLength, size: 'max' });
const changes = fc.array(fc.record({ gap: fc.nat(80), length: fc.integer({ min: 1, max: 80 }), added: ids(1, 50) }));

it('replacing many ranges at once gives the correct runs for the resulting lines', async () => {
  await fc.assert(
    fc.property(ids(1, 600), changes, fc.array(fc.nat(600)), (before, wanted, starts) => {
      const places: RunReplacement[] = [];
      const after: number[] = [];
      let done = 0;
      for (const { gap, length, added } of wanted) {
        const from = done + gap;
        if (from + length > before.length) break;
        places.push({ from, to: from + length, runs: runsOf(added) });
        after.push(...before.slice(done, from), ...added);
        done = from + length;
      }
      after.push(...before.slice(done));

      const replaced = LineRuns.of(runsOf(before)).replace(places);
      expect(replaced.slice()).toEqual(LineRuns.of(runsOf(after)).slice());
      for (const from of starts)
        expect(replaced.slice(from, from + 40)).toEqual(LineRuns.of(runsOf(after.slice(from, from + 40))).slice());
    }),
  );
});
