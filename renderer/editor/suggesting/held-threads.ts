import type { SourceRange } from '../../../src/markdown/parsed-note.ts';
import type { CommentThread, CommentThreads, ThreadOccurrence } from '../../../src/text/comment-threads.ts';
import type { HeldText } from './held-text.ts';
import { mapInwards, mapOutwards } from './text-changes.ts';

/** Returns the shared note's threads, positioned in the held text. Their marks take up no space there. */
export function heldThreads({ shared: { bare, comments }, own, changes }: HeldText): CommentThreads {
  const ownThreads = new Set(own.map(({ thread }) => thread));
  const inBase = ({ from, to }: SourceRange): SourceRange => ({ from: bare.positionOf(from), to: bare.positionOf(to) });
  const threads = comments.threads.map((thread): CommentThread => {
    const move = (place: ThreadOccurrence): ThreadOccurrence => {
      const { from, to } = ownThreads.has(thread)
        ? mapOutwards(inBase(place), changes)
        : mapInwards(inBase(place), changes);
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
  return { threads, highlights: comments.highlights.map((range) => mapInwards(inBase(range), changes)) };
}
