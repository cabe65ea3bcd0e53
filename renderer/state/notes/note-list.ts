import type { Events, NoteLine } from '../../../src/api/contract.ts';
import { inListOrder, listedNotes, type TimedNote } from '../../../src/api/notes/note-order.ts';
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
  return inListOrder([...changes.reduce(withChange, []), ...others]);
}

function withChange(lines: readonly NoteLine[], change: ListChange): readonly NoteLine[] {
  const gone = new Set(notesIn(change));
  return [...change.notes, ...lines.filter(({ note }) => !gone.has(note))];
}

function notesIn({ notes, deleted }: ListChange): string[] {
  return [...deleted, ...notes.map(({ note }) => note)];
}

export interface NoteGroup {
  readonly heading: 'pinned' | 'today' | 'earlier' | 'titles' | 'hits';
  readonly rows: TimedNote[];
}

/** Groups notes into pinned, today and earlier. */
export function groupNotes(lines: readonly NoteLine[], nowMs: number): NoteGroup[] {
  const rows = listedNotes(lines).sort((a, b) => Number(b.line.pinned) - Number(a.line.pinned));
  const todayMs = new Date(nowMs).setHours(0, 0, 0, 0);
  const groups: NoteGroup[] = [];
  for (const row of rows) {
    const heading = row.line.pinned ? 'pinned' : row.atMs >= todayMs ? 'today' : 'earlier';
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
export function withLine(row: TimedNote, line: NoteLine): TimedNote {
  return row.line.note === line.note && row.line !== line ? { line, atMs: line.changedAtMs } : row;
}

const titleKeys = new WeakMap<NoteLine, string>();

/** Cached, because normalising thousands of titles takes milliseconds. */
export function titleKeyOf(line: NoteLine): string {
  const key = titleKeys.get(line) ?? titleKey(line.title);
  titleKeys.set(line, key);
  return key;
}
