import type { Figure2Rule } from '../../../src/api/checked-run/rules.ts';

/** Legal ways to write Raft. `ModelServer` can combine them. */
export type Style =
  | 'no-op'
  | 'single entries'
  | 'empty heartbeats'
  | 'sends only at heartbeats'
  | 'fast backtracking'
  | 'pipelining'
  | 'falling commitIndex'
  | 'commits what all have'
  | 'saves after sending'
  | 'saves commitIndex'
  | 'applies late'
  | 'deletes at a refusal'
  | 'ignores old messages'
  | 'replies with the earlier term'
  | 'notes the leader as its vote'
  | 'refuses early commands'
  | 'steps down without replies'
  | 'writes like Go'
  | 'hides its indexes'
  | 'resets the timer at a refusal';

export const correctPrograms: Readonly<Record<string, readonly Style[]>> = {
  plain: [],
  eager: ['no-op', 'fast backtracking', 'pipelining', 'saves after sending', 'refuses early commands'],
  literal: ['single entries', 'falling commitIndex', 'replies with the earlier term', 'writes like Go'],
  lazy: ['sends only at heartbeats', 'applies late', 'ignores old messages', 'hides its indexes', 'single entries'],
  clever: [
    'empty heartbeats',
    'commits what all have',
    'deletes at a refusal',
    'saves commitIndex',
    'saves after sending',
  ],
  wary: ['no-op', 'notes the leader as its vote', 'steps down without replies', 'resets the timer at a refusal'],
};

interface PlantedMistake {
  /** The check must name one of these. */
  readonly rules: readonly Figure2Rule[];
  /** Some mistakes only matter in a certain style. */
  readonly styles?: readonly Style[];
}

export const mistakes = {
  'votes twice': { rules: ['request-vote-2'] },
  'grants old requests': { rules: ['request-vote-1'] },
  'does not note its vote': { rules: ['voted-for'] },
  'keeps its vote in a new term': { rules: ['voted-for'] },
  'forgets its vote at a heartbeat': { rules: ['voted-for'] },
  'does not vote for itself': { rules: ['candidates-1'] },
  'does not reset the timer to campaign': { rules: ['candidates-1'] },
  'campaigns only once': { rules: ['candidates-1'] },
  'counts a vote twice': { rules: ['candidates-2'] },
  'counts old votes': { rules: ['candidates-2'] },
  'counts refusals': { rules: ['candidates-2'] },
  'wins with half of the votes': { rules: ['candidates-2'] },
  'wins as a follower': { rules: ['candidates-2'] },
  'needs all votes': { rules: ['candidates-2'] },
  'stays candidate under a leader': { rules: ['candidates-3'] },
  'stays leader in a higher term': { rules: ['all-servers-2'] },
  'misses the term of a reply': { rules: ['all-servers-2'] },
  'echoes the term of the request': { rules: ['append-entries-results'] },
  'sends no heartbeats': { rules: ['leaders-1'] },
  'does not reset the timer at a heartbeat': { rules: ['followers'] },
  'compares only the length of logs': { rules: ['request-vote-2'] },
  'compares only the last term of logs': { rules: ['request-vote-2'] },
  'wants a better log than its own': { rules: ['request-vote-2'] },
  'sends currentTerm as lastLogTerm': { rules: ['request-vote-arguments'] },
  'accepts an old leader': { rules: ['append-entries-1'] },
  'does not compare prevLogTerm': { rules: ['append-entries-2'] },
  'does not check the log at a heartbeat': { rules: ['append-entries-2'] },
  'always truncates': { rules: ['append-entries-3'] },
  'never truncates': { rules: ['append-entries-3'] },
  'overwrites without truncating': { rules: ['append-entries-3'] },
  'appends entries twice': { rules: ['append-entries-4'] },
  'commits to the end of its log': { rules: ['append-entries-5'], styles: ['single entries'] },
  'takes leaderCommit as it is': { rules: ['append-entries-5'], styles: ['empty heartbeats'] },
  'never commits as a follower': { rules: ['append-entries-5'] },
  'sends currentTerm as prevLogTerm': { rules: ['append-entries-arguments'] },
  'never lowers nextIndex': { rules: ['leaders-3'] },
  'trusts old replies': { rules: ['leaders-3'] },
  'takes matchIndex from its own log': { rules: ['leaders-3'] },
  'takes matchIndex from its own log, unseen': { rules: ['leaders-4'], styles: ['hides its indexes'] },
  'keeps matchIndex after an election': { rules: ['match-index'] },
  'commits without a majority': { rules: ['leaders-4'] },
  'commits only what all have': { rules: ['leaders-4'] },
  'commits old entries': { rules: ['leaders-4-term'] },
  'commits old entries, with no-ops': { rules: ['leaders-4-term'], styles: ['no-op', 'single entries'] },
  'applies only the newest entry': { rules: ['all-servers-1'] },
  'applies before it commits': { rules: ['all-servers-1'] },
  'never applies': { rules: ['all-servers-1'] },
  'does not save its term': { rules: ['persistent-state'] },
  'does not save its vote': { rules: ['persistent-state'] },
  'saves the log only when it grows': { rules: ['persistent-state'] },
  'does not save as a leader': { rules: ['persistent-state'] },
  'does not load its vote': { rules: ['persistent-state'] },
  'saves lastApplied': { rules: ['all-servers-1'] },
} as const satisfies Record<string, PlantedMistake>;

export type Mistake = keyof typeof mistakes;

export function stylesOf(mistake: Mistake): readonly Style[] {
  const planted: PlantedMistake = mistakes[mistake];
  return planted.styles ?? [];
}
