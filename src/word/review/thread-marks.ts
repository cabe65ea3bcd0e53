/** Writes the marks of new threads and replies into a note that may already have others. */
import type { TextRange } from '../../notes/text/text-range.ts';
import type { CommentFreeText } from '../../text/comment-free-text.ts';
import { passageEnd, passageStart } from '../../notes/text/critic-marks.ts';
import type { Splice } from '../../notes/text/splices.ts';

export interface NewThread {
  readonly id: string;
  /** The commented range, in the note's source with comment markup stripped. */
  readonly passage: TextRange;
  /** The markup for the thread's comments. */
  readonly comments: string;
}

/** Returns the insertions in order. Where several meet, replies come first, then the ends of passages, then their starts. */
export function threadMarks(
  bare: CommentFreeText,
  threads: readonly NewThread[],
  replies: readonly Splice[],
): Splice[] {
  const starts: Splice[] = [];
  const ends: Splice[] = [];
  for (const thread of threads) {
    const { id, passage, comments } = thread;
    const from = bare.sourceOf(passage.from);
    const to = bare.sourceOf(passage.to - 1) + 1;
    if (passage.from === passage.to) {
      ends.push({ from, to: from, insert: comments });
      continue;
    }
    const words = bare.text.slice(passage.from, passage.to);
    const overlaps = threads.some(
      (other) => other !== thread && other.passage.from < passage.to && passage.from < other.passage.to,
    );
    const needsLabel = overlaps || words.includes('\n') || words.length < to - from;
    starts.push({ from, to: from, insert: passageStart(needsLabel ? id : null) });
    ends.push({ from: to, to, insert: passageEnd + comments });
  }
  return [...replies, ...ends, ...starts].sort((a, b) => a.from - b.from);
}
