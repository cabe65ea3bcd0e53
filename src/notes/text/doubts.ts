/**
 * A *doubt* is a place where a merge has guessed. It stays beside the text until a person has read it (docs/reference/merge-rules.md). The state
 * machine uses these rules, so they change only with a feature level.
 */
import type { ChangeSet, Text } from '@codemirror/state';
import type { EditorId } from '../types.ts';
import { wholePairsLength } from './unicode.ts';

export interface Doubt {
  /** Does not depend on who merges. */
  readonly id: number;
  /** The start of `text` in the note. Null: the text is deleted. The doubt is hidden until a paste or an undo brings the text back. */
  readonly from: number | null;
  /** The text of the place, with all later edits. */
  readonly text: string;
  readonly sides: readonly [DoubtSide, DoubtSide];
  /** True if a text has lost its end to the limit. No side can replace the place then. */
  readonly isCut: boolean;
}

/** The place on one side of the merge. */
export interface DoubtSide {
  /** Null: the author is not known. */
  readonly editor: EditorId | null;
  /** The time on the author's clock, or 0. */
  readonly atMs: number;
  /** Null: this side had no such line. */
  readonly text: string | null;
}

/** The doubts of one note, and the length of each of their texts. Together they are smaller than the longest note. */
export const doubtLimits = { doubts: 100, textLength: 2_000 } as const;

const sentenceEnd = /[.!?。！？] ?$/;

/** Moves doubts through an edit that leads to the text `after`. */
export function followDoubts<Each extends Doubt>(
  doubts: readonly Each[],
  changes: ChangeSet,
  after: Text,
): readonly Each[] {
  if (doubts.length === 0) return doubts;
  const insertions: Insertion[] = [];
  changes.iterChanges((_fromA, _toA, from, _to, text) => insertions.push({ from, text: text.toString() }));
  return doubts.flatMap((doubt) => {
    const place = placeAfter(doubt, changes, insertions);
    if (place !== null)
      return withinLimit({ ...doubt, from: place.from, text: after.sliceString(place.from, place.to) });
    // Backspace has taken the place letter by letter. Any key could look like its return.
    return doubt.text.length < 2 ? [] : { ...doubt, from: startIn(insertions, doubt.text) };
  });
}

/** Checks doubts against a text that may differ from their own. A place that is not where it was is searched, or else hidden. */
export function locateDoubts<Each extends Doubt>(doubts: readonly Each[], text: Text): readonly Each[] {
  let whole: string | undefined;
  return doubts.map((doubt) => {
    if (fitsText(doubt, text)) return doubt;
    whole ??= text.toString();
    return { ...doubt, from: startIn([{ from: 0, text: whole }], doubt.text) };
  });
}

export function fitsText({ from, text }: Doubt, note: Text): boolean {
  return from === null || note.sliceString(from, from + text.length) === text;
}

/**
 * Returns both lists, oldest first. A newer doubt replaces an older one of the same people at the same place: their merge came while
 * they were still writing. Above the limit, hidden doubts leave first, and then the oldest.
 */
export function joinDoubts<Each extends Doubt>(older: readonly Each[], newer: readonly Each[]): readonly Each[] {
  const all = [...older, ...newer].filter(
    (doubt, i, list) => !list.some((later, j) => j > i && (later.id === doubt.id || isAboutSameChanges(doubt, later))),
  );
  const byWorth = [...all.filter(({ from }) => from === null), ...all.filter(({ from }) => from !== null)];
  const kept = new Set(byWorth.slice(-doubtLimits.doubts));
  return all.filter((doubt) => kept.has(doubt));
}

/** Cuts each text that is too long. */
export function withinLimit<Each extends Doubt>(doubt: Each): Each {
  const [first, second] = doubt.sides;
  if ([doubt, first, second].every(({ text }) => (text?.length ?? 0) <= doubtLimits.textLength)) return doubt;
  const cut = (text: string): string => text.slice(0, wholePairsLength(text, doubtLimits.textLength));
  const cutSide = (side: DoubtSide): DoubtSide => (side.text === null ? side : { ...side, text: cut(side.text) });
  return { ...doubt, text: cut(doubt.text), sides: [cutSide(first), cutSide(second)], isCut: true };
}

interface Insertion {
  /** In the text after the edit. */
  readonly from: number;
  readonly text: string;
}

/** Returns null if nothing of the place is left. Typing at its end belongs to it until a sentence or the line ends. */
function placeAfter(
  { from: start, text }: Doubt,
  changes: ChangeSet,
  insertions: readonly Insertion[],
): { readonly from: number; readonly to: number } | null {
  if (start === null || start + text.length > changes.length) return null;
  const end = start + text.length;
  let keptLength = 0;
  changes.iterGaps((from, _fromB, length) => {
    keptLength += Math.max(0, Math.min(end, from + length) - Math.max(start, from));
  });
  if (keptLength === 0) return null;
  const [from, to] = [changes.mapPos(start, 1), changes.mapPos(end, -1)];
  const typedOn = sentenceEnd.test(text.slice(-2)) ? undefined : insertions.find((each) => each.from === to);
  return { from, to: to + (typedOn?.text.split('\n', 1)[0]?.length ?? 0) };
}

function startIn(insertions: readonly Insertion[], text: string): number | null {
  const found = insertions.find((each) => each.text.includes(text));
  return found === undefined ? null : found.from + found.text.indexOf(text);
}

function isAboutSameChanges(a: Doubt, b: Doubt): boolean {
  if (a.from === null || b.from === null) return false;
  if (a.from + a.text.length <= b.from || b.from + b.text.length <= a.from) return false;
  const authorsOf = ({ sides }: Doubt): string =>
    sides
      .map(({ editor }) => editor ?? '')
      .sort()
      .join(' ');
  return authorsOf(a) === authorsOf(b);
}
