/** The inbox's sort order. The window also uses it to combine the inboxes of several groups. */
import type { TaskLine } from './agenda.ts';
import type { InboxDeletion, InboxMention } from './inbox.ts';

type OrderedTask = Pick<TaskLine, 'due'> & { readonly isNew?: boolean };

/** New tasks come first, and tasks without a date last. */
export function compareTasks(a: OrderedTask, b: OrderedTask): number {
  const first = a.due ?? 'never';
  const second = b.due ?? 'never';
  return newFirst(a, b) || Number(first > second) - Number(first < second);
}

/** New mentions or deletions come first, and then the latest. The user's own deletions come last. */
export function compareMentions(a: InboxMention | InboxDeletion, b: InboxMention | InboxDeletion): number {
  return newFirst(a, b) || Number('isOwn' in a) - Number('isOwn' in b) || (b.origin.atMs ?? 0) - (a.origin.atMs ?? 0);
}

/** Groups the comments, suggestions and replies of each note at the position of the first. An @-mention keeps its own row. */
export function inboxRows<Line extends InboxMention & { readonly folder?: string }>(
  lines: readonly Line[],
): [Line, ...Line[]][] {
  const rows = new Map<Line | string, [Line, ...Line[]]>();
  for (const line of lines) {
    const key = line.type === 'reply' || line.onMyText !== undefined ? `${line.folder} ${line.note}` : line;
    const row = rows.get(key);
    if (row === undefined) rows.set(key, [line]);
    else row.push(line);
  }
  return [...rows.values()];
}

function newFirst(a: { readonly isNew?: boolean }, b: { readonly isNew?: boolean }): number {
  return Number(b.isNew === true) - Number(a.isNew === true);
}
