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
