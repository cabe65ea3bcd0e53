import type { InboxMention } from '../../../src/api/contract.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { authorName } from '../../review/author-name.ts';
import type { ForMeRow, InGroup } from '../../state/notes/for-me-state.svelte.ts';

const kinds = ['suggestion', 'comment', 'reply', 'accepted', 'rejected', 'resolved', 'removed'] as const;

interface ReviewSummary {
  /** Points to the topmost open thread, if any, but has the time of the latest item. */
  readonly line: InGroup<InboxMention>;
  readonly text: string;
  readonly author: string;
}

/** Summarises a note's review in one row, such as “12 suggestions and 3 comments”. */
export function reviewSummary(row: ForMeRow<InboxMention>): ReviewSummary {
  const [latest] = row;
  const [topmost = latest] = row.filter(({ closed }) => closed === undefined).sort((a, b) => a.place[0] - b.place[0]);
  const counts = kinds.flatMap((kind) => {
    const { length } = row.filter(({ closed, onMyText, type }) => (closed?.outcome ?? onMyText ?? type) === kind);
    return length === 0 ? [] : i18n.messages.forMe.review[kind](length);
  });
  const names = row.flatMap(({ origin: { by, visitor } }) => (by === null ? [] : authorName({ name: by, visitor })));
  return {
    line: { ...topmost, isNew: latest.isNew, origin: latest.origin },
    text: i18n.list(counts),
    author: i18n.list([...new Set(names)]),
  };
}
