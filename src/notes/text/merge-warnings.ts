/**
 * A *merge warning* is a range where a merge had to guess. It is stored alongside the text until someone
 * reviews it (docs/development/merge-rules.md). The state machine depends on these rules, so changing them requires a new
 * feature level.
 */
import type { ChangeSet, Text } from '@codemirror/state';
import { Hasher } from '../encoding/hash128.ts';
import type { EditorId } from '../types.ts';
import type { TextRange } from './text-range.ts';
import { surrogateSafeLength } from './unicode.ts';

export interface MergeWarning {
  /** A deterministic ID, which is the same whichever laptop does the merge. */
  readonly id: number;
  /**
   * The start of `text` in the note, or null if it was deleted. The warning is then hidden until a paste or undo
   * restores the text.
   */
  readonly from: number | null;
  /** The flagged text, including any later edits. */
  readonly text: string;
  readonly sides: readonly [MergeWarningSide, MergeWarningSide];
  /**
   * True if neither side can be chosen as a replacement: a text was truncated, warnings were joined or split, or a
   * side's text lacks a phrase that it has elsewhere.
   */
  readonly isCut: boolean;
}

/** What one side of the merge had written. */
export interface MergeWarningSide {
  /** Null if the author is unknown. */
  readonly editor: EditorId | null;
  /** The time on the author's clock, or 0. */
  readonly atMs: number;
  /** Null if this side had no such line. */
  readonly text: string | null;
}

export const warningLimits = {
  /** Beyond this number in a note, neighbouring warnings are joined (fit-warnings.ts). */
  warnings: 100,
  /** The hard limit, which is enough to cover the longest note. */
  joined: 1_000,
  /** The length of each of a warning's texts. */
  textLength: 2_000,
} as const;

/** The part of an ID below this is a hash, and the rest is the reason (src/text/warning-reasons.ts). */
export const warningHashes = 2 ** 28;

const sentenceEnd = /[.!?。！？] ?$/;

/** Maps warnings through an edit that produces the text `after`. One that outgrows its limit is split. */
export function mapWarnings<Each extends MergeWarning>(
  warnings: readonly Each[],
  changes: ChangeSet,
  after: Text,
  { splitsWarnings } = { splitsWarnings: true },
): readonly Each[] {
  if (warnings.length === 0) return warnings;
  const insertions: Insertion[] = [];
  changes.iterChanges((_fromA, _toA, from, _to, text) => insertions.push({ from, text: text.toString() }));
  const isInserted = ({ from, text }: Insertion): boolean =>
    insertions.some((each) => each.from <= from && from + text.length <= each.from + each.text.length);
  let room = warningLimits.joined - warnings.length;
  return warnings.flatMap((warning) => {
    const place = placeAfter(warning, changes, insertions);
    // Drop a warning that was backspaced away character by character, or any keystroke could seem to restore it.
    if (place === null) return warning.text.length < 2 ? [] : { ...warning, from: startIn(insertions, warning.text) };
    const mapped = { ...warning, from: place.from, text: after.sliceString(place.from, place.to) };
    if (!splitsWarnings || mapped.text.length <= warningLimits.textLength) return truncateWarning(mapped);
    const parts = splitWarning(mapped)
      .filter((part) => !isInserted(part))
      .slice(0, room + 1);
    room -= parts.length - 1;
    return parts;
  });
}

/**
 * Re-anchors warnings in a text that may have changed. If a warning's text has moved, searches for it, and hides the
 * warning if it is gone.
 */
export function locateWarnings<Each extends MergeWarning>(warnings: readonly Each[], text: Text): readonly Each[] {
  let whole: string | undefined;
  return warnings.map((warning) => {
    if (fitsText(warning, text)) return warning;
    whole ??= text.toString();
    return { ...warning, from: startIn([{ from: 0, text: whole }], warning.text) };
  });
}

export function fitsText({ from, text }: MergeWarning, note: Text): boolean {
  return from === null || note.sliceString(from, from + text.length) === text;
}

/**
 * Combines both lists, oldest first. A newer warning replaces an older one about the same people and range, whose merge
 * happened while they were still typing. A joined warning stands for other ranges too, so only a wider one replaces it.
 */
export function combineWarnings<Each extends MergeWarning>(older: readonly Each[], newer: readonly Each[]): Each[] {
  return withoutReplaced(
    [...older, ...newer],
    (warning, later) => isAboutSameChanges(warning, later) && (!warning.isCut || encloses(later, warning)),
  );
}

/** Only for replaying logs below feature level 9. Beyond the limit, hidden warnings are dropped first, then the oldest. */
export function newestWarnings(older: readonly MergeWarning[], newer: readonly MergeWarning[]): MergeWarning[] {
  const all = withoutReplaced([...older, ...newer], isAboutSameChanges);
  const byWorth = [...all.filter(({ from }) => from === null), ...all.filter(({ from }) => from !== null)];
  const kept = new Set(byWorth.slice(-warningLimits.warnings));
  return all.filter((warning) => kept.has(warning));
}

function withoutReplaced<Each extends MergeWarning>(
  warnings: readonly Each[],
  isReplaced: (warning: Each, later: Each) => boolean,
): Each[] {
  return warnings.filter(
    (warning, i) => !warnings.some((later, j) => j > i && (later.id === warning.id || isReplaced(warning, later))),
  );
}

/** Covers a text that exceeds the limit with several warnings of similar length, which end between lines or words if possible. */
export function splitWarning<Each extends MergeWarning & { readonly from: number }>(warning: Each): Each[] {
  const { id, from, text } = warning;
  if (text.length <= warningLimits.textLength) return [truncateWarning(warning)];
  const parts: Each[] = [];
  for (let start = 0; start < text.length;) {
    const part = firstPartOf(text.slice(start));
    const hash = (new Hasher().number(id).number(parts.length).finish()[0] >>> 0) % warningHashes;
    const partId = id - (id % warningHashes) + hash;
    parts.push(truncateWarning({ ...warning, id: partId, from: from + start, text: part, isCut: true }));
    start += part.length;
  }
  return parts;
}

function firstPartOf(text: string): string {
  const count = Math.ceil(text.length / warningLimits.textLength);
  if (count === 1) return text;
  const share = text.slice(0, surrogateSafeLength(text, Math.ceil(text.length / count)));
  const end = ['\n', ' '].map((gap) => share.lastIndexOf(gap) + 1).find((at) => at > share.length / 2);
  return share.slice(0, end);
}

/** Truncates any text that exceeds the limit. */
export function truncateWarning<Each extends MergeWarning>(warning: Each): Each {
  const [first, second] = warning.sides;
  if ([warning, first, second].every(({ text }) => (text?.length ?? 0) <= warningLimits.textLength)) return warning;
  const cut = (text: string): string => text.slice(0, surrogateSafeLength(text, warningLimits.textLength));
  const cutSide = (side: MergeWarningSide): MergeWarningSide =>
    side.text === null ? side : { ...side, text: cut(side.text) };
  return { ...warning, text: cut(warning.text), sides: [cutSide(first), cutSide(second)], isCut: true };
}

interface Insertion {
  /** The position in the text after the edit. */
  readonly from: number;
  readonly text: string;
}

/**
 * Returns a warning's range after an edit, or null if nothing is left of it. Typing at its end extends it, up to the
 * end of the sentence or line.
 */
function placeAfter(
  { from: start, text }: MergeWarning,
  changes: ChangeSet,
  insertions: readonly Insertion[],
): TextRange | null {
  if (start === null || start + text.length > changes.length) return null;
  const end = start + text.length;
  let keptLength = 0;
  changes.iterGaps((from, _fromB, length) => {
    keptLength += Math.max(0, Math.min(end, from + length) - Math.max(start, from));
  });
  if (keptLength === 0) return null;
  const from = changes.mapPos(start, 1);
  const to = changes.mapPos(end, -1);
  const typedOn = sentenceEnd.test(text.slice(-2)) ? undefined : insertions.find((each) => each.from === to);
  return { from, to: to + (typedOn?.text.split('\n', 1)[0]?.length ?? 0) };
}

function startIn(insertions: readonly Insertion[], text: string): number | null {
  const found = insertions.find((each) => each.text.includes(text));
  return found === undefined ? null : found.from + found.text.indexOf(text);
}

function isAboutSameChanges(a: MergeWarning, b: MergeWarning): boolean {
  if (a.from === null || b.from === null) return false;
  if (a.from + a.text.length <= b.from || b.from + b.text.length <= a.from) return false;
  return authorsKeyOf(a) === authorsKeyOf(b);
}

function encloses(outer: MergeWarning, inner: MergeWarning): boolean {
  if (outer.from === null || inner.from === null) return false;
  return outer.from <= inner.from && inner.from + inner.text.length <= outer.from + outer.text.length;
}

/** Returns a key that is the same for all warnings about the same two people. */
export function authorsKeyOf({ sides }: MergeWarning): string {
  return sides
    .map(({ editor }) => editor ?? '')
    .sort()
    .join(' ');
}
