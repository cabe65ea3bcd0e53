import { differentLogs, olderTerm, partition } from './conflicts.ts';
import { firstElection, leaderCrash, quickReturn, splitVote } from './elections.ts';
import { checkQuorum, earlyRetries, preVote, resending } from './extensions.ts';
import { newMembers, removedLeader } from './membership.ts';
import { latestText, replication, snapshot } from './replication.ts';
import { sameOrder } from './state-machines.ts';
import type { Lesson } from './lesson.ts';

const inOrder = [
  // Raft as in the paper.
  firstElection,
  splitVote,
  replication,
  sameOrder,
  leaderCrash,
  quickReturn,
  partition,
  differentLogs,
  olderTerm,
  snapshot,
  latestText,
  // Lessons that compare Raft with and without one extension.
  preVote,
  checkQuorum,
  earlyRetries,
  resending,
  // Lessons with all extensions enabled.
  newMembers,
  removedLeader,
] as const;

export const lessons: readonly Lesson[] = inOrder;

/** Preserves the literal IDs of all lessons, tasks and statements, so that missing text is a compile error. */
export type NamedLesson = (typeof inOrder)[number];
