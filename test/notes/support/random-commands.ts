import * as fc from 'fast-check';
import type { NotesState } from '../../../src/notes/state/state-machine.ts';
import type { ApplyContext, Command } from '../../../src/notes/types.ts';

export const ids = ['a'.repeat(32), 'b'.repeat(32)];
const anything = fc.anything({ withBigInt: true, withNullPrototype: true, withTypedArray: true });
const text = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 6 }),
  fc.constantFrom('', '\r\n', '\ud83d', '😀', '__proto__'),
);
const id = fc.oneof({ weight: 20, arbitrary: fc.constantFrom(...ids) }, { weight: 1, arbitrary: text });
const bytes = fc.uint8Array({ maxLength: 3 });
const number = fc.oneof({ weight: 10, arbitrary: fc.nat(6) }, { weight: 1, arbitrary: fc.double() });
const part = fc.oneof(number, fc.tuple(number, text), fc.tuple(number, text, text));
/**
 * A random edit command. If `fit` is set, `toValidCommand` replaces its random values with ones that are valid in the current
 * state.
 */
const edit = fc.record({
  type: fc.constant('edit-note' as const),
  note: id,
  base: number,
  editor: fc.constantFrom('ann', 'ben', 'eve'),
  sequence: number,
  changes: fc.oneof({ weight: 9, arbitrary: fc.array(part, { maxLength: 4 }) }, { weight: 1, arbitrary: anything }),
  fit: fc.option(
    fc.record({ age: fc.nat(5), from: fc.double({ min: 0, max: 1, noNaN: true }), deleted: fc.nat(3), insert: text }),
    { freq: 4 },
  ),
});
const other = fc.oneof(
  fc.record({ type: fc.constant('create-note'), note: id, title: text }),
  fc.record({
    type: fc.constant('rename-note'),
    note: id,
    title: text,
    sequence: number,
  }),
  fc.record({ type: fc.constant('delete-note'), note: id, base: number, sequence: number }),
  fc.record({ type: fc.constantFrom('restore-note', 'begin-revision'), note: id, sequence: number }),
  fc.record({
    type: fc.constant('update-links'),
    note: id,
    base: number,
    places: fc.array(number),
    oldTitle: text,
    newTitle: text,
    target: id,
    titledIndex: number,
  }),
  fc.record({ type: fc.constant('settle-doubt'), note: id, doubt: number, sequence: number }),
  fc.record({ type: fc.constant('empty-bin'), upTo: number }),
  fc.record({ type: fc.constant('erase-notes'), notes: fc.array(id, { maxLength: 2 }), upTo: number, atMs: number }),
  fc.record({ type: fc.constant('set-register'), name: text, value: fc.oneof(bytes, anything) }),
  fc.record({
    type: fc.constant('compare-and-set-register'),
    name: text,
    expected: fc.oneof(bytes, fc.constant(null), anything),
    value: bytes,
  }),
  fc.record({
    type: fc.constant('introduce-member'),
    member: fc.oneof(fc.constantFrom('m', 'ann', 'ben'), text),
    name: text,
    addresses: fc.oneof(fc.array(text), anything),
    featureLevel: fc.oneof(fc.constantFrom(1, 2), anything),
  }),
  fc.record({ type: fc.constant('raise-feature-level'), level: fc.oneof(fc.constantFrom(1, 2), anything) }),
  fc.record({ type: fc.constant('name-cluster'), name: fc.oneof(text, anything) }),
);

/** Random command sequences: mostly edits to two notes, mixed with other commands that are usually invalid. */
export const drafts = fc.array(fc.oneof({ weight: 6, arbitrary: edit }, { weight: 1, arbitrary: other }), {
  maxLength: 60,
});

/** Returns the log index and sender with which to apply a generated command. */
export function contextOf(draft: unknown, index: number): ApplyContext {
  return { index, member: (draft as { readonly editor?: string }).editor ?? 'm' };
}

/** Makes most edits valid: the right sequence number and length, with a recent base version. */
export function toValidCommand(draft: unknown, state: NotesState): Command {
  const { fit, editor, ...command } = draft as {
    type: string;
    note: string;
    editor: string;
    fit?: { age: number; from: number; deleted: number; insert: string };
  };
  const document = state.document(command.note);
  if (['delete-note', 'restore-note', 'begin-revision'].includes(command.type)) {
    const sequence = state.lastSequence(command.note, 'm') + 1;
    return { ...command, sequence, base: document?.version ?? 0 } as unknown as Command;
  }
  if (command.type !== 'edit-note' || !fit || !document) return command as unknown as Command;
  const base = Math.max(0, document.version - fit.age);
  const since = state.find(command.note)?.history(base) ?? [];
  const first = since[0]?.changes;
  const length = first
    ? first.reduce<number>((sum, p) => sum + (typeof p === 'number' ? p : p[0]), 0)
    : document.text.length;
  const from = Math.floor(fit.from * length);
  const deleted = Math.min(fit.deleted, length - from);
  const parts: (number | [number, ...string[]])[] = [[deleted, fit.insert]];
  if (from > 0) parts.unshift(from);
  if (length - from - deleted > 0) parts.push(length - from - deleted);
  const sequence = state.lastSequence(command.note, editor) + 1;
  return { ...command, base, sequence, changes: parts } as Command;
}
