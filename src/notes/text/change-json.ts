// The state machine depends on this file, so changing its results requires a new feature level.
import { ChangeSet } from '@codemirror/state';
import type { ChangeJson } from '../types.ts';

/** `ChangeJson` with mutable arrays, as `JSON.parse` returns them. */
export type WireChange = (number | [number, ...string[]])[];

/**
 * Parses an untrusted change set. Returns null if it is invalid or does not fit a text of `length` units.
 *
 * Inserted lines must not contain line breaks. Editors normalise `\r\n` and `\r` before they create a change.
 * Normalising here would make the editor's text differ from that of the others, so such a change is rejected.
 */
export function parseChanges(json: unknown, length: number): ChangeSet | null {
  return isChangeJson(json) && lengthBefore(json) === length ? ChangeSet.fromJSON(json) : null;
}

/** Like `parseChanges`, for a text of any length. */
export function parseChangesOfAnyLength(json: unknown): ChangeSet | null {
  return isChangeJson(json) && Number.isSafeInteger(lengthBefore(json)) ? ChangeSet.fromJSON(json) : null;
}

export function changesToJson(changes: ChangeSet): WireChange {
  // CodeMirror types the result as `any`, but documents this shape.
  return changes.toJSON() as WireChange;
}

export function onlyInserts(json: ChangeJson): boolean {
  return json.every((part) => typeof part === 'number' || part[0] === 0);
}

export function sameChanges(a: ChangeSet, b: ChangeSet): boolean {
  return JSON.stringify(changesToJson(a)) === JSON.stringify(changesToJson(b));
}

/** Returns the number of inserted characters plus changed ranges, which bounds a change's size in memory and as JSON. */
export function weightOf(changes: ChangeSet): number {
  let weight = 0;
  // Using `desc` stops CodeMirror from concatenating the inserted text.
  changes.desc.iterChangedRanges((_fromA, _toA, fromB, toB) => {
    weight += toB - fromB + 1;
  }, true);
  return weight;
}

export function countChangedRanges(changes: ChangeSet): number {
  let places = 0;
  changes.desc.iterChangedRanges(() => {
    places += 1;
  });
  return places;
}

/** Returns the number of inserted characters. A line break counts as one. */
export function insertedLength(changes: ChangeSet): number {
  let length = 0;
  changes.desc.iterChangedRanges((_fromA, _toA, fromB, toB) => {
    length += toB - fromB;
  });
  return length;
}

function isChangeJson(json: unknown): json is ChangeJson {
  return Array.isArray(json) && json.every(isPart);
}

function isPart(part: unknown): boolean {
  if (typeof part === 'number') return isLength(part) && part > 0;
  if (!Array.isArray(part)) return false;
  const items: readonly unknown[] = part;
  const [deleted, ...lines] = items;
  if (!isLength(deleted) || !lines.every(isLine)) return false;
  // Reject no-op parts. Editors never create them, and CodeMirror's mapping does not expect them.
  return deleted > 0 || lines.length > 1 || (lines.length === 1 && lines[0] !== '');
}

function lengthBefore(json: ChangeJson): number {
  return json.reduce<number>((length, part) => length + (typeof part === 'number' ? part : part[0]), 0);
}

function isLength(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}

function isLine(value: unknown): value is string {
  return typeof value === 'string' && !/[\r\n]/.test(value);
}
