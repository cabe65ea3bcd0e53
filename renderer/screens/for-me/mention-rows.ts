import type { InboxMention } from '../../../src/api/contract.ts';
import { inboxRows } from '../../../src/api/notes/inbox-order.ts';
import type { ForMeRow, InGroup } from '../../state/notes/for-me-state.svelte.ts';

export interface MentionRow {
  readonly key: string;
  /** One line, or all the lines of the review that this row summarises. */
  readonly lines: ForMeRow<InboxMention>;
  readonly isDone: boolean;
  readonly isNested: boolean;
}

/** Returns a flat list, in which each review that is `expanded` under its key is followed by its items. */
export function mentionRows(
  mentions: readonly InGroup<InboxMention>[],
  { isDone, expanded }: { readonly isDone: boolean; readonly expanded: Readonly<Record<string, boolean>> },
): MentionRow[] {
  function rowOf(lines: ForMeRow<InboxMention>, isNested: boolean): MentionRow {
    const [{ folder, note, mention }] = lines;
    return { key: `${isDone} ${folder} ${note} ${lines.length > 1 ? 'review' : mention}`, lines, isDone, isNested };
  }
  return inboxRows(isDone ? mentions.map((line) => ({ ...line, isNew: false })) : mentions).flatMap((lines) => {
    const row = rowOf(lines, false);
    return expanded[row.key] === true ? [row, ...lines.map((line) => rowOf([line], true))] : row;
  });
}
