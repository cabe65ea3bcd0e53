/**
 * A note keeps a limited number of closed threads, and the state machine drops the oldest first. A discussion exists
 * nowhere else, whereas an accepted correction is in the text and its history, so the member lets corrections go first.
 */
import { lengthOfThreads } from '../../notes/state/closed-threads.ts';
import { readComment } from '../../notes/text/critic-marks.ts';
import { limits, type ClosedThread, type ThreadChanges } from '../../notes/types.ts';
import { readRewording } from '../../text/suggestions.ts';

/** Room for what other laptops close at the same time, which would otherwise push out the oldest discussions. */
const headroom = 0.1;

/**
 * Returns the threads of `closing` to record, and the comments of earlier records to retract beforehand. The oldest
 * corrections give way.
 */
export function sparingDiscussions(recorded: readonly ClosedThread[], closing: readonly ClosedThread[]): ThreadChanges {
  const all = [...recorded, ...closing];
  // Two records of one thread are joined, so it is worth as much as the better one.
  const worths = new Map<string, number>();
  for (const thread of all) worths.set(thread.id, Math.max(worthOf(thread), worths.get(thread.id) ?? 0));
  const worth = ({ id }: ClosedThread): number => worths.get(id) ?? 0;
  const highest = all.reduce((most, thread) => Math.max(most, worth(thread)), 0);
  let excessCount = all.length - (1 - headroom) * limits.closedThreads;
  let excessLength = lengthOfThreads(all) - (1 - headroom) * limits.closedThreadsLength;
  const dropped = new Set<ClosedThread>();
  for (const thread of all.filter((each) => worth(each) < highest).sort((a, b) => worth(a) - worth(b))) {
    if (excessCount <= 0 && excessLength <= 0) break;
    dropped.add(thread);
    excessCount -= 1;
    excessLength -= lengthOfThreads([thread]);
  }
  return {
    closed: closing.filter((thread) => !dropped.has(thread)).slice(-limits.closedThreads),
    retracted: recorded.filter((thread) => dropped.has(thread)).flatMap(({ comments }) => comments),
  };
}

/** Ranks a suggestion without replies below a discussion, and an accepted one lowest. */
function worthOf({ outcome, comments: [first = '', ...replies] }: ClosedThread): number {
  if (replies.length > 0 || readRewording(readComment(first)) === null) return 2;
  return outcome === 'accepted' ? 0 : 1;
}
