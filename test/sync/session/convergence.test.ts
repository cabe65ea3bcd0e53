import { describe, expect, it } from 'vitest';
import { NotesState } from '../../../src/notes/state/state-machine.ts';
import { Random, seeds } from '../../notes/support/random.ts';
import { MergeSimulation, noteId } from '../../notes/support/merge-simulation.ts';
import { snapshotOf } from '../../notes/support/snapshots.ts';

const commands = 1_000;

describe('five laptops with two windows each, restarts, and a network that loses, repeats and reorders messages', () => {
  it.each(seeds(1))(
    'converge on a text that contains each saved character exactly once (RAFTPAD_SEED=%i)',
    (seed) => {
      const simulation = new MergeSimulation(new Random(seed), 5);
      while (simulation.log.length < commands) simulation.step();
      simulation.settle();

      const text = simulation.laptops[0]!.state.note(noteId)!.text;
      const bytes = snapshotOf(simulation.laptops[0]!.state);
      const digest = simulation.laptops[0]!.state.digest();
      for (const laptop of simulation.laptops) {
        expect(laptop.state.note(noteId)!.text).toBe(text);
        expect(snapshotOf(laptop.state).equals(bytes)).toBe(true);
        expect(laptop.state.digest()).toBe(digest);
        expect(laptop.session.text.toString()).toBe(text);
        expect(laptop.lost).toEqual([]);
        for (const window of laptop.windows) expect(window.doc.toString()).toBe(text);
      }

      const counts = new Map<string, number>();
      for (const token of text) counts.set(token, (counts.get(token) ?? 0) + 1);
      counts.delete('\n');
      expect([...counts].filter(([, count]) => count > 1)).toEqual([]);
      const missing = [...simulation.tokens.saved].filter(
        (token) => !simulation.tokens.deleted.has(token) && !counts.has(token),
      );
      expect(missing).toEqual([]);
      expect(simulation.tokens.saved.size).toBeGreaterThan(200);

      // A state machine that applies the log afterwards has the same state.
      const late = new NotesState();
      simulation.log.forEach(({ command, member }, i) => late.apply(command, { index: i + 1, member }));
      expect(snapshotOf(late).equals(bytes)).toBe(true);
      expect(late.digest()).toBe(digest);
    },
    60_000, // the machine may be busy
  );
});
