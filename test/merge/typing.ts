/** Simulates people typing character by character while partitioned. */
import { ChangeSet } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import type { CheckedMerge } from '../../src/merge/gate/gate.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../src/notes/stamps/steps.ts';
import { isConflictHeading } from '../../src/text/second-version.ts';
import { changesOf, committed, log, merge, type Change } from './apart.ts';

/**
 * An editing action. By default the change is typed key by key: a single word is removed with Backspace, and anything
 * longer as a selection. `paste` makes it a single edit. Use `insert` for text that contains braces.
 */
export type Action = Change | { readonly paste: Change; readonly insert?: string };

export const paste = (change: Change): Action => ({ paste: change });

export function inAnyOrder(before: string, a: string, b: string, after = ''): string[] {
  return [before + a + b + after, before + b + a + after];
}

let sequence = 0;

/** Returns the note after each keystroke. */
export function keystrokes(
  note: StampedNote,
  editor: string,
  actions: readonly Action[],
  writer = editor,
): StampedNote[] {
  const states: StampedNote[] = [];
  const press = (from: number, to: number, insert: string): void => {
    sequence += 1;
    const changes = ChangeSet.of({ from, to, insert }, note.text.length);
    note = applyStep(note, changes, nextStamp(note.vector, writer), { editor, sequence, atMs: 1e9 + 150 * sequence });
    states.push(note);
  };
  for (const action of actions) {
    changesOf(note, typeof action === 'string' ? action : action.paste).iterChanges(
      (from, to, _from, _to, inserted) => {
        if (typeof action !== 'string') return press(from, to, action.insert ?? inserted.toString());
        if (/\s/.test(note.text.sliceString(from, to))) press(from, to, '');
        else for (let end = to; end > from; end -= 1) press(end - 1, end, '');
        for (const [i, letter] of inserted.toString().split('').entries()) press(from + i, from + i, letter);
      },
    );
  }
  return states;
}

export function typed(note: StampedNote, editor: string, actions: readonly Action[], writer = editor): StampedNote {
  return keystrokes(note, editor, actions, writer).at(-1) ?? note;
}

export type Notice = 'silent' | 'warning' | 'two-versions';

export function noticeOf({ findings }: CheckedMerge): Notice {
  return findings[0]?.kind ?? 'silent';
}

/** Formats a line and its conflict quotes as `a ‖ b`, sorted alphabetically because their order is unspecified. */
export function formatConflicts({ text }: StampedNote): string {
  const lines = text.toJSON().map((line) => (isConflictHeading(line) ? '‖' : line));
  return lines.join('\n').replace(/^.*(?:\n‖\n> .*\n)+/gm, (all) =>
    all
      .slice(0, -1)
      .split(/\n*‖\n> /)
      .sort()
      .join(' ‖ '),
  );
}

/**
 * `results` is the expected text, or a list of alternatives that differ only in the order of lines inserted at the same
 * position.
 */
export type Story = readonly [
  name: string,
  base: string,
  a: Action[],
  b: Action[],
  results: string | string[],
  notice: Notice,
];

/**
 * Plays each story with both people in each role, and with the first person's edits both in the log and in a draft. See
 * `merge` for `lost`.
 */
export function stories(topic: string, list: readonly Story[], lost = ''): void {
  describe(topic, () => {
    for (const [name, base, a, b, results, notice] of list)
      it(name, () => {
        for (const [first, second] of [
          [a, b],
          [b, a],
        ] as const)
          for (const writer of [log, 'Ana', 'Zoe']) {
            const ana = typed(committed(base), 'Ana', first, writer);
            const bo = typed(committed(base), 'Bo', second);
            const merged = merge(ana, bo, 'merger', lost);
            const text = formatConflicts(merged.note);
            const expected = [results].flat();
            expect([text, noticeOf(merged)]).toEqual([expected.includes(text) ? text : expected[0], notice]);
          }
      });
  });
}
