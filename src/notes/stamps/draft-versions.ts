/**
 * Splits a draft into versions for the history, using the authors and times of its current and earlier lines. This runs
 * on the proposing laptop, so the rules can change without a new feature level.
 */
import { isLargeDeletion } from '../revisions/deletions.ts';
import { isWithinPause } from '../revisions/grouping.ts';
import { deletesWordsOfOthers, mapTypedRanges, type TypedChange, type TypedRange } from '../revisions/typed-ranges.ts';
import { authorId } from '../text/author-ids.ts';
import { commonTextEnds } from '../text/common-ends.ts';
import { withoutCriticMarks } from '../text/critic-marks.ts';
import type { Splice } from '../text/splices.ts';
import { limits } from '../types.ts';
import { hasSeen } from './version-vector.ts';
import type { EarlierLine } from './earlier-lines.ts';
import { EvolvingText } from './evolving-text.ts';
import { isMechanical, isRestore, sameEdit } from './lines.ts';
import type { EditRef, LineId, StampedLine } from './lines.ts';
import { stampedLinesOf } from './stamped-note.ts';
import type { StampedNote } from './stamped-note.ts';

export interface DraftVersion {
  /** Each author's first edit in this version, plus the final edit overall. */
  readonly edits: readonly EditRef[];
  /** The reverse delta to the previous version. Empty for the first version, which follows the committed text. */
  readonly back: readonly Splice[];
}

/**
 * The size of the history that one merge can carry. Beyond it, the oldest versions are combined. Each version takes a log entry, so
 * it is budgeted at 500 characters however little it changes.
 */
const textLength = 2 * limits.noteLength;
export const versionLimits = { textLength, versions: textLength / 500, edits: 65, places: 100_000 } as const;

/** A line being written or deleted. */
interface LineEvent {
  readonly id: LineId;
  readonly text: string | null;
  readonly edit: EditRef | null;
  /** The event's time, clamped so that it never precedes the line's previous event, whatever the authors' clocks say. */
  readonly atMs: number;
  /** Breaks ties between events with the same time. Also never decreases for a given line. */
  readonly sequence: number;
  readonly wasEmpty: boolean;
  /** The change, relative to the line's previous text including its line break and excluding comments. */
  readonly change: TypedChange<string>;
  /** How many times a merge has replaced this line's text so far. See `inRounds`. */
  readonly round: number;
}

export function draftVersions(draft: StampedNote, committed: StampedNote | null): DraftVersion[] {
  const [first, second] = draft.runs.slice();
  const soleEdit = committed === null && second === undefined && draft.earlier.length === 0 ? first?.edit : null;
  // An imported note has only one version, so its lines need not be replayed.
  if (soleEdit !== null && soleEdit !== undefined) return [{ edits: firstAndLast([soleEdit]), back: [] }];
  const old = committed === null ? [] : stampedLinesOf(committed);
  const lines = stampedLinesOf(draft);
  const known = committed?.vector ?? new Map<string, number>();
  const earlier = draft.earlier.filter(({ until }) => !hasSeen(known, until));
  const unseen = [...earlier, ...lines].filter(({ stamp }) => !hasSeen(known, stamp));
  const rounds = inRounds(eventsOf(old, unseen, lines, earlier));
  const groups = rounds.flatMap((events) => grouped(events, committed?.text.length ?? 0)).flatMap(splitAtDeletedWords);
  const text = new EvolvingText(orderOf(old, earlier, lines), old);
  const joined = groups.length - versionLimits.versions + 1;
  const kept = joined > 1 ? [groups.slice(0, joined).flat(), ...groups.slice(joined)] : groups;
  const versions = kept.map((events, i) => {
    const back = i > 0 && i === kept.length - 1 ? text.changesFrom(lines) : text.apply(events);
    return { edits: events.flatMap(({ edit }) => edit ?? []), back: i === 0 ? [] : back };
  });
  return withinLimits(versions).map(({ edits, back }) => ({ edits: firstAndLast(edits), back }));
}

function eventsOf(
  old: readonly StampedLine[],
  unseen: readonly (StampedLine | EarlierLine)[],
  lines: readonly StampedLine[],
  earlier: readonly EarlierLine[],
): LineEvent[] {
  const latest = new Map<LineId, Pick<LineEvent, 'text' | 'atMs' | 'sequence' | 'round'>>(
    old.map(({ id, text }) => [id, { text, atMs: 0, sequence: 0, round: 0 }]),
  );
  /** The lines whose latest text went into a merge. */
  const merged = new Set<LineId>();
  const events: LineEvent[] = [];
  const add = (id: LineId, text: string | null, edit: EditRef | null): void => {
    const previous = latest.get(id) ?? { text: null, atMs: 0, sequence: 0, round: 0 };
    const round = previous.round + Number(merged.delete(id));
    if (previous.text === text) return;
    const was = bareLine(previous.text);
    const is = bareLine(text);
    const { start, end } = commonTextEnds(was, is);
    const atMs = Math.max(previous.atMs, edit?.atMs ?? Infinity);
    const sequence = Math.max(atMs === previous.atMs ? previous.sequence : 0, edit?.sequence ?? 0);
    const change = { from: start, to: was.length - end, length: is.length - start - end, by: edit && authorId(edit) };
    const event = { id, text, edit, atMs, sequence, round, wasEmpty: previous.text === '', change };
    latest.set(id, event);
    events.push(event);
  };
  for (const line of unseen) {
    add(line.id, line.text, line.edit);
    if ('replacedBy' in line && line.replacedBy === null) merged.add(line.id);
  }
  const deleters = new Map(
    earlier.flatMap(({ id, replacedBy }) => (replacedBy === null ? [] : [[id, replacedBy] as const])),
  );
  const remaining = new Set(lines.map(({ id }) => id));
  for (const id of [...latest.keys()]) if (!remaining.has(id)) add(id, null, deleters.get(id) ?? null);
  return events.sort((a, b) => (a.atMs === b.atMs ? a.sequence - b.sequence : a.atMs - b.atMs));
}

const bareLine = (text: string | null): string => (text === null ? '' : `${withoutCriticMarks(text)}\n`);

/**
 * Groups events into rounds, so that any text replaced by a merge appears in some version and a bad merge can be
 * undone. For example, Bo's `may not be opened` is in round 0 with all his other lines. The merged `may not be kept
 * shut` is in round 1, which is dated at the end of round 0.
 */
function inRounds(events: readonly LineEvent[]): LineEvent[][] {
  const rounds: LineEvent[][] = [[]];
  for (const event of events) {
    while (rounds.length <= event.round) rounds.push([]);
    rounds[event.round]?.push(event);
  }
  let endMs = 0;
  return rounds.map((round) => {
    const startMs = endMs;
    endMs = round.reduce((latest, { edit }) => Math.max(latest, edit?.atMs ?? 0), startMs);
    return round.map(({ edit, ...event }) => ({
      ...event,
      edit: edit && { ...edit, atMs: Math.max(edit.atMs, startMs) },
      atMs: Math.max(event.atMs, startMs),
    }));
  });
}

/** Begins a version after a pause, after an hour, before a large deletion and around a restore, like the revisions of the log. */
function grouped(events: readonly LineEvent[], committedLength: number): LineEvent[][] {
  const starts = new Set([0]);
  let length = committedLength;
  let startMs = events[0]?.atMs ?? 0;
  /** The current series of edits that delete more than they add. */
  let deletion: { readonly start: number; readonly length: number; deleted: number } | null = null;
  for (const [i, ofEdit] of byEdit(events)) {
    const [{ edit, atMs }] = ofEdit;
    const deleted = ofEdit.reduce((sum, { change }) => sum + change.to - change.from, 0);
    const growth = ofEdit.reduce((sum, { change }) => sum + change.length, -deleted);
    const isLater = !isWithinPause(atMs, events[i - 1]?.atMs ?? atMs) || atMs - startMs > limits.revisionMs;
    const isAtRestore = isRestore(edit) || isRestore(events[i - 1]?.edit ?? null);
    if ((isLater || isAtRestore) && atMs !== Infinity) {
      starts.add(i);
      startMs = atMs;
      deletion = null;
    }
    if (growth >= 0) deletion = null;
    deletion ??= { start: i, length, deleted: 0 };
    deletion.deleted += deleted;
    if (edit !== null && isLargeDeletion({ ...deletion, added: 0 })) starts.add(deletion.start);
    if (growth >= 0) deletion = null;
    length += growth;
  }
  return [...starts].sort((a, b) => a - b).map((start, i, all) => events.slice(start, all[i + 1]));
}

/** Starts a new version before an edit that deletes words which someone else typed in the current one. */
function splitAtDeletedWords(events: readonly LineEvent[]): LineEvent[][] {
  const starts = [0];
  const typed = new Map<LineId, readonly TypedRange<string>[]>();
  // Typing into an empty line replaces that line.
  const deletesWords = ({ id, wasEmpty, change }: LineEvent): boolean =>
    !wasEmpty && deletesWordsOfOthers(typed.get(id) ?? [], [change]);
  for (const [start, ofEdit] of byEdit(events)) {
    if (ofEdit.some(deletesWords)) {
      starts.push(start);
      typed.clear();
    }
    for (const { id, change } of ofEdit) typed.set(id, mapTypedRanges(typed.get(id) ?? [], [change]));
  }
  return starts.map((start, i) => events.slice(start, starts[i + 1]));
}

/** Returns the consecutive events of each edit, by the index of the first one. */
function byEdit(events: readonly LineEvent[]): Map<number, [LineEvent, ...LineEvent[]]> {
  const edits = new Map<number, [LineEvent, ...LineEvent[]]>();
  let last: [LineEvent, ...LineEvent[]] | undefined;
  for (const [i, event] of events.entries()) {
    if (last !== undefined && sameEdit(last[0].edit, event.edit)) last.push(event);
    else edits.set(i, (last = [event]));
  }
  return edits;
}

/** Returns the IDs of all lines that a version can have. A deleted line follows the line that was above it. */
export function orderOf(
  old: readonly StampedLine[],
  earlier: readonly EarlierLine[],
  lines: readonly StampedLine[],
): LineId[] {
  const below = new Map<LineId | null, LineId | null>(lines.map(({ id }, i) => [id, lines[i + 1]?.id ?? null]));
  below.set(null, lines[0]?.id ?? null);
  const insert = (id: LineId, above: LineId | null): void => {
    if (below.has(id) || !below.has(above)) return;
    below.set(id, below.get(above) ?? null).set(above, id);
  };
  // Undo the edits newest first, going through each edit's lines from top to bottom.
  const lastTexts = new Map(earlier.map((line) => [line.id, line]));
  const deleted = earlier.filter((line) => lastTexts.get(line.id) === line);
  for (let end = deleted.length, start = end - 1; end > 0; end = start--) {
    while (start > 0 && sameEdit(deleted[start - 1]?.replacedBy ?? null, deleted[start]?.replacedBy ?? null))
      start -= 1;
    for (const { id, above } of deleted.slice(start, end)) insert(id, above);
  }
  for (const [i, { id }] of old.entries()) insert(id, old[i - 1]?.id ?? null);
  for (const { id, above } of deleted) insert(id, below.has(above) ? above : null);
  const order: LineId[] = [];
  for (let id = below.get(null) ?? null; id !== null; id = below.get(id) ?? null) order.push(id);
  return order;
}

function withinLimits(versions: readonly DraftVersion[]): DraftVersion[] {
  let first = versions.length - 1;
  let length = 0;
  for (; first > 0; first -= 1) {
    const back = versions[first]?.back ?? [];
    length += back.reduce((sum, { insert }) => sum + insert.length + 1, 0);
    if (length > versionLimits.textLength || back.length > versionLimits.places) break;
  }
  return [
    { edits: versions.slice(0, first + 1).flatMap(({ edits }) => edits), back: [] },
    ...versions.slice(first + 1),
  ];
}

function firstAndLast(edits: readonly EditRef[]): EditRef[] {
  const firsts = new Map<string, EditRef>();
  for (const edit of edits) {
    const first = firsts.get(authorId(edit));
    // The log needs to see that the author did more than rename a tag.
    if (first === undefined || (isMechanical(first) && !isMechanical(edit))) firsts.set(authorId(edit), edit);
  }
  return [...[...firsts.values()].slice(0, versionLimits.edits - 1), ...edits.slice(-1)];
}
