import { describe, expect, it } from 'vitest';
import { NoteSession } from '../../../src/sync/session/note-session.ts';
import type { NotesEvent } from '../../../src/notes/types.ts';
import { machineWithNote, note } from '../../notes/support/commands.ts';
import { Random, seeds } from '../../notes/support/random.ts';

const keystrokes = 3_000;

describe('a laptop that was offline', () => {
  it.each([
    ['in one place', 0],
    ['in a hundred places', 100],
  ])(`${keystrokes} offline keystrokes %s and as many remote ones are merged as one small edit`, (_name, places) => {
    const random = new Random(seeds(1)[0]!);
    const machine = machineWithNote();
    machine.edit('base', 1, 0, [[0, 'x'.repeat(5_000)]]);
    const result = NoteSession.open(machine, { note, editor: 'me', epoch: '', saved: null });
    if (result.type !== 'open') throw new Error(result.type);
    const { session } = result;
    let at = 2_500;
    for (let n = 0; n < keystrokes; n += 1) {
      if (places > 0 && n % (keystrokes / places) === 0) at = random.below(session.text.length);
      session.edit([{ from: at, to: at, insert: 'm' }], 1);
      at += 1;
    }
    const events: NotesEvent[] = [];
    for (let n = 0; n < keystrokes; n += 1) {
      const length = 5_000 + n;
      const from = random.below(length - 1) + 1;
      events.push(...machine.edit('other', n + 1, n + 1, [from, [0, 'o'], length - from]).events);
    }

    for (const event of events) if (event.type === 'note-edited') session.log.applied(event);
    const command = session.log.takeForSending()!;
    const own = machine.run(command, 'me').events[0]!;
    if (own.type === 'note-edited') session.log.applied(own);

    expect(session.text.toString()).toBe(machine.text);
    expect(machine.text).toHaveLength(5_000 + 2 * keystrokes);
    // Each remote edit is rebased over one piece per location, rather than over every keystroke.
    if (command.type !== 'edit-note') throw new Error(command.type);
    expect(command.changes.filter((piece) => typeof piece !== 'number').length).toBeLessThanOrEqual(
      Math.max(1, places),
    );
  });

  it('has its edit rejected rather than rebased if it touches thousands of places and is thousands of versions behind', () => {
    const machine = machineWithNote();
    machine.edit('base', 1, 0, [[0, 'x'.repeat(5_000)]]);
    for (let n = 0; n < keystrokes; n += 1) machine.edit('other', n + 1, n + 1, [2_500, [0, 'o'], 2_500 + n]);
    const changes = Array.from({ length: keystrokes }, () => [1, [0, 'm']] as [number, [number, string]]).flat();
    const { outcome } = machine.edit('me', 1, 1, [...changes, 5_000 - keystrokes]);
    expect(outcome).toEqual({ type: 'no-effect', reason: 'base-too-old' });
  });
});
