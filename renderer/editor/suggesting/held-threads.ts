import type { CommentThread, CommentThreads, ThreadOccurrence } from '../../../src/text/comment-threads.ts';
import { IndexedChanges } from '../../../src/text/indexed-changes.ts';
import type { HeldText } from './held-text.ts';
import { mapInwards, mapOutwards } from './text-changes.ts';

/** Returns the shared note's threads, positioned in the held text. Their marks take up no space there. */
export function heldThreads({ shared, own, changes: all }: HeldText): CommentThreads {
  const { comments } = shared;
  const changes = IndexedChanges.of(all);
  const ownThreads = new Set(own.map(({ thread }) => thread));
  const threads = comments.threads.map((thread): CommentThread => {
    const move = (place: ThreadOccurrence): ThreadOccurrence => {
      const { from, to } = ownThreads.has(thread)
        ? mapOutwards(shared.inBase(place), changes)
        : mapInwards(shared.inBase(place), changes);
      return {
        from,
        to,
        start: place.start && { ...place.start, from, to: from },
        tail: place.tail.map((mark) => ({ ...mark, from: to, to })),
      };
    };
    const [first, ...rest] = thread.places;
    return { ...thread, places: [move(first), ...rest.map(move)] };
  });
  return { threads, highlights: comments.highlights.map((range) => mapInwards(shared.inBase(range), changes)) };
}
