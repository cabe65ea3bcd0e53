/** The last change of tags in this group. A switch of groups loads the page again, and the member can still undo the change. */
import { groupKey } from '../../ui/window-memory.ts';

export interface UndoableChange {
  readonly change: string;
  /** The tag that the list showed before and after the change. */
  readonly shown: { readonly before: string | null; readonly after: string | null };
}

const key = 'last-change-of-tags';

/** The storage ends with the window, so no later start offers a change that its member has forgotten. */
export function keepChange(change: UndoableChange | null): void {
  sessionStorage.setItem(groupKey(key), JSON.stringify(change));
}

export function keptChange(): UndoableChange | null {
  return JSON.parse(sessionStorage.getItem(groupKey(key)) ?? 'null') as UndoableChange | null;
}
