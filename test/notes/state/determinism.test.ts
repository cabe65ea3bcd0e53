import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NotesState } from '../../../src/notes/state/state-machine.ts';
import { contextOf, drafts, toValidCommand, ids } from '../support/random-commands.ts';
import { seeds } from '../support/random.ts';
import { snapshotOf } from '../support/snapshots.ts';
import { sampleSize } from '../../support/thorough.ts';

describe('applying random commands', () => {
  it('never throws, and gives the same state and outcomes on two members', async () => {
    const seed = seeds(1)[0]!;
    let edited = 0;
    await fc.assert(
      fc.property(drafts, (chosen) => {
        const one = new NotesState();
        const two = new NotesState();
        for (const state of [one, two]) state.configured(['m', 'ann']);
        const commands: unknown[] = [...ids.map((note) => ({ type: 'create-note', note, title: '' })), ...chosen];
        commands.forEach((draft, i) => {
          const command = toValidCommand(draft, one);
          const context = contextOf(draft, i + 1);
          const result = one.apply(command, context);
          expect(two.apply(command, context)).toEqual(result);
          if (result.outcome.type === 'edited') edited += 1;
        });
        expect(snapshotOf(two).equals(snapshotOf(one))).toBe(true);
        expect(two.digest()).toBe(one.digest());
        for (const { note } of one.notes()) expect(/\p{Surrogate}|\r/u.test(one.note(note)!.text)).toBe(false);
      }),
      { seed, numRuns: sampleSize(1_500) },
    );
    expect(edited).toBeGreaterThan(300);
  });
});
