/** The order of an inbox. A window sorts the lines of several groups in the same way. */
import type { TaskLine } from './agenda.ts';
import type { InboxMention } from './inbox.ts';

type OrderedTask = Pick<TaskLine, 'due'> & { readonly isNew?: boolean };

/** New tasks come first, and tasks without a date last. */
export function compareTasks(a: OrderedTask, b: OrderedTask): number {
  const [first, second] = [a.due ?? 'never', b.due ?? 'never'];
  return newFirst(a, b) || Number(first > second) - Number(first < second);
}

/** New mentions come first, and then the latest. */
export function compareMentions(a: InboxMention, b: InboxMention): number {
  return newFirst(a, b) || (b.origin.atMs ?? 0) - (a.origin.atMs ?? 0);
}

function newFirst(a: { readonly isNew?: boolean }, b: { readonly isNew?: boolean }): number {
  return Number(b.isNew === true) - Number(a.isNew === true);
}
