import type { Events, NoteLine } from '../../../src/api/contract.ts';
import { inListOrder, withTimes } from '../../../src/api/notes/note-order.ts';
import { titleKey } from '../../../src/notes/text/tags-and-links.ts';

export type ListChange = Extract<Events['notes'], { type: 'changed' }>;

/** Whether a change affects too many notes to come from typing. More usually follow, as in an import. */
export function isBulkChange(event: Events['notes']): boolean {
  return event.type === 'changed' && event.notes.length >= 8;
}

/**
 * Hides the effect of a tag rename, so that the affected notes keep their position, date and author, and don't become
 * unread.
 */
export function ignoreTagRename(line: NoteLine): NoteLine {
  return line.beforeRetag === undefined
    ? line
    : { ...line, changedByVisitor: undefined, isClockAhead: undefined, ...line.beforeRetag };
}

export function linesByNote(lines: readonly NoteLine[]): ReadonlyMap<string, NoteLine> {
  return new Map(lines.map((line) => [line.note, line]));
}

/** Returns the list with the changes applied, most recently changed first. */
export function updateNoteList(lines: readonly NoteLine[], ...changes: readonly ListChange[]): readonly NoteLine[] {
  const mentioned = new Set(changes.flatMap(notesIn));
  const others = lines.filter(({ note }) => !mentioned.has(note));
  return sortByLastChanged([...changes.reduce(withChange, []), ...others]);
}

function withChange(lines: readonly NoteLine[], change: ListChange): readonly NoteLine[] {
  const gone = new Set(notesIn(change));
  return [...change.notes, ...lines.filter(({ note }) => !gone.has(note))];
}

function notesIn({ notes, deleted }: ListChange): string[] {
  return [...deleted, ...notes.map(({ note }) => note)];
}

export function sortByLastChanged(lines: readonly NoteLine[]): readonly NoteLine[] {
  return inListOrder([...lines].sort((a, b) => b.changedIndex - a.changedIndex));
}

export interface ListedNote {
  readonly line: NoteLine;
  readonly atMs: number;
}

export interface NoteGroup {
  readonly heading: 'pinned' | 'today' | 'earlier' | 'titles' | 'hits';
  readonly rows: ListedNote[];
}

/**
 * Groups notes into pinned, today and earlier. Clocks may be wrong, so the log determines the order, although each note
 * shows its own timestamp. Imported notes are sorted by their original dates.
 */
export function groupNotes(lines: readonly NoteLine[], nowMs: number): NoteGroup[] {
  let belowMs = 0;
  const rows = withTimes(lines)
    .reverse()
    .map(({ line, atMs }) => {
      if (line.dated === true) return { line, atMs, placeMs: atMs };
      const placeMs = Math.max(belowMs, atMs);
      // A pending change has no log position yet, so it only moves its own note.
      if (!line.waiting) belowMs = placeMs;
      return { line, atMs, placeMs };
    });
  rows.reverse().sort((a, b) => Number(b.line.pinned) - Number(a.line.pinned) || b.placeMs - a.placeMs);
  const todayMs = new Date(nowMs).setHours(0, 0, 0, 0);
  const groups: NoteGroup[] = [];
  for (const { line, atMs, placeMs } of rows) {
    const row = { line, atMs };
    const heading = line.pinned ? 'pinned' : placeMs >= todayMs ? 'today' : 'earlier';
    const last = groups.at(-1);
    if (last?.heading === heading) last.rows.push(row);
    else groups.push({ heading, rows: [row] });
  }
  return groups;
}

/** Groups an already sorted list. Pinned notes come first, except in search results. */
export function groupSortedNotes(lines: readonly NoteLine[], kind: 'titles' | 'hits'): NoteGroup[] {
  const isFirst = ({ pinned }: NoteLine): boolean => pinned && kind === 'titles';
  const pinned = lines.filter(isFirst);
  const others = lines.filter((line) => !isFirst(line));
  const groupOf = (heading: NoteGroup['heading'], members: readonly NoteLine[]): NoteGroup[] =>
    members.length === 0 ? [] : [{ heading, rows: members.map((line) => ({ line, atMs: line.changedAtMs })) }];
  return [...groupOf('pinned', pinned), ...groupOf(kind, others)];
}

/** Replaces an earlier version of a line without moving its row. */
export function withLine(row: ListedNote, line: NoteLine): ListedNote {
  return row.line.note === line.note && row.line !== line ? { line, atMs: line.changedAtMs } : row;
}

const titleKeys = new WeakMap<NoteLine, string>();

/** Cached, because normalising thousands of titles takes milliseconds. */
export function titleKeyOf(line: NoteLine): string {
  const key = titleKeys.get(line) ?? titleKey(line.title);
  titleKeys.set(line, key);
  return key;
}
