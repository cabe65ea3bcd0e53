/** Converts jobs and their results to and from plain data, because a structured clone loses classes and functions. */
import { ChangeSet, Text } from '@codemirror/state';
import { LineRuns } from '../../notes/stamps/line-runs.ts';
import type { LineRun } from '../../notes/stamps/lines.ts';

declare const original: unique symbol;
/** A `Value` that can be sent to another thread. */
export type Portable<Value> = Packed & { readonly [original]?: Value };

type Packed =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'runs'; readonly runs: readonly LineRun[] }
  | { readonly type: 'changes'; readonly json: unknown }
  | { readonly type: 'lazy'; readonly value: unknown }
  | { readonly type: 'object'; readonly fields: readonly (readonly [string, Packed])[] }
  | { readonly type: 'list'; readonly items: readonly Packed[] }
  | { readonly type: 'plain'; readonly value: unknown };

export function toPortable<Value>(value: Value): Portable<Value> {
  if (value instanceof Text) return { type: 'text', text: value.toString() };
  if (value instanceof LineRuns) return { type: 'runs', runs: value.slice() };
  if (value instanceof ChangeSet) return { type: 'changes', json: value.toJSON() };
  if (typeof value === 'function') return { type: 'lazy', value: (value as () => unknown)() };
  // Only lists of changes need converting. The others can have an item for every line.
  if (Array.isArray(value) && value.some((item) => isPlainObject(item) && item['changes'] instanceof ChangeSet))
    return { type: 'list', items: value.map(toPortable) };
  if (!isPlainObject(value)) return { type: 'plain', value };
  return { type: 'object', fields: Object.entries(value).map(([key, field]) => [key, toPortable(field)]) };
}

export function fromPortable<Value>(packed: Portable<Value>): Value;
export function fromPortable(packed: Packed): unknown {
  switch (packed.type) {
    case 'text':
      return Text.of(packed.text.split('\n'));
    case 'runs':
      return LineRuns.of(packed.runs);
    case 'changes':
      return ChangeSet.fromJSON(packed.json);
    case 'lazy':
      return () => packed.value;
    case 'object':
      return Object.fromEntries(packed.fields.map(([key, field]) => [key, fromPortable(field)]));
    case 'list':
      return packed.items.map(fromPortable);
    case 'plain':
      return packed.value;
  }
}

function isPlainObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
