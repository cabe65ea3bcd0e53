import { differentLogs, olderTerm, partition } from './lessons/conflicts.ts';
import { firstElection, leaderCrash, splitVote } from './lessons/elections.ts';
import { checkQuorum, earlyRetries, preVote, resending } from './lessons/extensions.ts';
import { newMembers, removedLeader } from './lessons/membership.ts';
import { latestText, replication, snapshot } from './lessons/replication.ts';
import type { Lesson } from './lesson.ts';

const inOrder = [
  // Raft as in the paper.
  firstElection,
  splitVote,
  replication,
  leaderCrash,
  partition,
  differentLogs,
  olderTerm,
  snapshot,
  latestText,
  // Without and with one extension.
  preVote,
  checkQuorum,
  earlyRetries,
  resending,
  // With all extensions.
  newMembers,
  removedLeader,
] as const;

export const lessons: readonly Lesson[] = inOrder;

/** All lessons with the names of their tasks and statements, so that no text can be missing. */
export type NamedLesson = (typeof inOrder)[number];
