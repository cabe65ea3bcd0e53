import type { CheckStage } from '../../../src/api/checked-run/checked-run.ts';
import type { CheckedRule } from '../../../src/api/checked-run/rules.ts';

/** Valid variations in how Raft can be implemented. `ModelServer` can combine them. */
export type Style =
  | 'no-op'
  | 'single entries'
  | 'ten entries'
  | 'steps back at each refusal'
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
  | 'resets the timer at a refusal'
  | 'takes every newer snapshot'
  | 'keeps its log instead of a snapshot'
  | 'leaves commitIndex behind its snapshot'
  | 'points behind its snapshot'
  | 'reads without the log'
  | 'reads in batches'
  | 'counts rounds in each term'
  | 'answers retries at once'
  | 'responds only to waiting clients';

export const correctPrograms: Readonly<Record<string, readonly Style[]>> = {
  plain: [],
  eager: [
    'no-op',
    'fast backtracking',
    'pipelining',
    'saves after sending',
    'refuses early commands',
    'points behind its snapshot',
    'reads without the log',
  ],
  literal: [
    'single entries',
    'falling commitIndex',
    'replies with the earlier term',
    'writes like Go',
    'takes every newer snapshot',
    'leaves commitIndex behind its snapshot',
  ],
  lazy: [
    'sends only at heartbeats',
    'applies late',
    'ignores old messages',
    'hides its indexes',
    'single entries',
    'responds only to waiting clients',
  ],
  clever: [
    'empty heartbeats',
    'commits what all have',
    'deletes at a refusal',
    'saves commitIndex',
    'saves after sending',
    'keeps its log instead of a snapshot',
    'answers retries at once',
  ],
  batching: ['no-op', 'reads without the log', 'reads in batches', 'counts rounds in each term'],
  wary: [
    'no-op',
    'notes the leader as its vote',
    'steps down without replies',
    'resets the timer at a refusal',
    'ten entries',
    'steps back at each refusal',
  ],
};

/** Picks a random, legal combination of styles. */
export function drawStyles(random: () => number): Style[] {
  const styles = new Set([...new Set(Object.values(correctPrograms).flat())].filter(() => random() < 0.4));
  // Without a no-op, the leader would refuse every command.
  if (styles.has('refuses early commands')) styles.add('no-op');
  if (styles.has('reads without the log')) styles.add('no-op');
  // The leader must follow the hint.
  if (styles.has('points behind its snapshot')) styles.add('fast backtracking');
  // Every request would undo the backtracking.
  if (styles.has('pipelining')) styles.delete('steps back at each refusal');
  // Together, these would never send an entry.
  if (styles.has('sends only at heartbeats')) styles.delete('empty heartbeats');
  return [...styles];
}

interface PlantedMistake {
  readonly rule: CheckedRule;
  /** Some mistakes only matter in a certain style. */
  readonly styles?: readonly Style[];
}

const electionMistakes = {
  'votes twice': { rule: 'request-vote-2' },
  'grants old requests': { rule: 'request-vote-1' },
  'does not note its vote': { rule: 'voted-for' },
  'keeps its vote in a new term': { rule: 'voted-for' },
  'forgets its vote at a heartbeat': { rule: 'voted-for' },
  'does not vote for itself': { rule: 'candidates-1' },
  'does not reset the timer to campaign': { rule: 'candidates-1' },
  'counts a vote twice': { rule: 'candidates-2' },
  'counts old votes': { rule: 'candidates-2' },
  'counts refusals': { rule: 'candidates-2' },
  'wins with half of the votes': { rule: 'candidates-2' },
  'keeps the votes of its last campaign': { rule: 'candidates-2' },
  'needs all votes': { rule: 'candidates-2' },
  'stays candidate under a leader': { rule: 'candidates-3' },
  'stays leader in a higher term': { rule: 'all-servers-2' },
  'echoes the term of the request': { rule: 'append-entries-results' },
  'sends no heartbeats': { rule: 'leaders-1' },
  'does not reset the timer at a heartbeat': { rule: 'followers' },
  'returns nothing to RequestVote': { rule: 'request-vote-results' },
  'returns nothing after it appends': { rule: 'append-entries-results' },
  'stays follower when it campaigns': { rule: 'candidates-1' },
  'steps down at an equal term': { rule: 'all-servers-2' },
  'answers each reply with heartbeats': { rule: 'leaders-3' },
} as const satisfies Record<string, PlantedMistake>;

const replicationMistakes = {
  'campaigns only once': { rule: 'candidates-1' },
  'misses the term of a reply': { rule: 'all-servers-2' },
  'compares only the length of logs': { rule: 'request-vote-2' },
  'compares only the last term of logs': { rule: 'request-vote-2' },
  'wants a newer and a longer log': { rule: 'request-vote-2' },
  'wants a newer or a longer log': { rule: 'request-vote-2' },
  'wants a better log than its own': { rule: 'request-vote-2' },
  'sends currentTerm as lastLogTerm': { rule: 'request-vote-arguments' },
  'accepts an old leader': { rule: 'append-entries-1' },
  'does not compare prevLogTerm': { rule: 'append-entries-2' },
  'does not check the log at a heartbeat': { rule: 'append-entries-2' },
  'always truncates': { rule: 'append-entries-3' },
  'never truncates': { rule: 'append-entries-3' },
  'overwrites without truncating': { rule: 'append-entries-3' },
  'appends entries twice': { rule: 'append-entries-4' },
  'commits to the end of its log': { rule: 'append-entries-5', styles: ['empty heartbeats'] },
  'commits to the end of its log, in small requests': {
    rule: 'append-entries-5',
    styles: ['ten entries', 'steps back at each refusal'],
  },
  'commits at a refusal': { rule: 'append-entries-5' },
  'commits only with new entries': { rule: 'append-entries-5' },
  'takes leaderCommit as it is': { rule: 'append-entries-5', styles: ['empty heartbeats'] },
  'never commits as a follower': { rule: 'append-entries-5' },
  'sends currentTerm as prevLogTerm': { rule: 'append-entries-arguments' },
  'never lowers nextIndex': { rule: 'leaders-3' },
  'never raises matchIndex': { rule: 'leaders-3' },
  'repeats entries only with a command': { rule: 'leaders-3', styles: ['empty heartbeats'] },
  'adds each success to matchIndex': { rule: 'leaders-3' },
  'trusts old replies': { rule: 'leaders-3' },
  'takes matchIndex from its own log': { rule: 'leaders-3' },
  'takes matchIndex from its own log, unseen': { rule: 'leaders-4', styles: ['hides its indexes'] },
  'keeps matchIndex after an election': { rule: 'match-index' },
  'commits without a majority': { rule: 'leaders-4' },
  'commits with half of the servers': { rule: 'leaders-4' },
  'commits only what all have': { rule: 'leaders-4' },
  'commits old entries': { rule: 'leaders-4-term' },
  'commits old entries, with no-ops': { rule: 'leaders-4-term', styles: ['no-op', 'single entries'] },
  'checks the term of its last entry': { rule: 'leaders-4-term', styles: ['single entries'] },
  'applies only the newest entry': { rule: 'all-servers-1' },
  'applies before it commits': { rule: 'all-servers-1' },
  'never applies': { rule: 'all-servers-1' },
} as const satisfies Record<string, PlantedMistake>;

const persistenceMistakes = {
  'does not save its term': { rule: 'persistent-state' },
  'does not save its vote': { rule: 'persistent-state' },
  'saves the log only when it grows': { rule: 'persistent-state' },
  'does not save as a leader': { rule: 'persistent-state' },
  'does not load its vote': { rule: 'persistent-state' },
  'saves lastApplied': { rule: 'all-servers-1' },
} as const satisfies Record<string, PlantedMistake>;

const snapshotMistakes = {
  'ignores compact': { rule: 'compaction' },
  'keeps the entries of its snapshot': { rule: 'compaction' },
  'discards its whole log at compact': { rule: 'compaction' },
  'compacts up to lastApplied': { rule: 'compaction' },
  'takes currentTerm as lastIncludedTerm': { rule: 'compaction' },
  'does not save its own snapshot': { rule: 'snapshot-saving' },
  'does not save an installed snapshot': { rule: 'snapshot-saving' },
  'saves its snapshot without the log': { rule: 'snapshot-saving' },
  'does not load its snapshot': { rule: 'snapshot-saving' },
  'campaigns without its snapshot': { rule: 'request-vote-arguments' },
  'votes without its snapshot': { rule: 'request-vote-2' },
  'sends commitIndex as lastIncludedIndex': { rule: 'install-snapshot-arguments' },
  'installs from an old leader': { rule: 'install-snapshot-1' },
  'installs an older snapshot': { rule: 'install-snapshot-5' },
  'discards matching entries': { rule: 'install-snapshot-6' },
  'keeps conflicting entries': { rule: 'install-snapshot-7' },
  'does not restore after a crash': { rule: 'install-snapshot-8' },
  'does not restore an installed snapshot': { rule: 'install-snapshot-8' },
  'restores a snapshot that it has passed': { rule: 'install-snapshot-8', styles: ['takes every newer snapshot'] },
  'skips requests into its snapshot': { rule: 'append-entries-4' },
  'refuses requests into its snapshot': { rule: 'append-entries-2' },
  'takes matchIndex from its newest snapshot': { rule: 'snapshot-sending' },
  'trusts an old reply to its snapshot': { rule: 'snapshot-sending' },
  'sends its snapshot once too often': { rule: 'snapshot-sending' },
  'never sends its snapshot': { rule: 'snapshot-sending' },
  'ignores the reply to its snapshot': { rule: 'snapshot-sending' },
} as const satisfies Record<string, PlantedMistake>;

const readsOutside = ['no-op', 'reads without the log'] as const;

const clientMistakes = {
  'carries out each retry': { rule: 'client-once' },
  'looks for retries only at the request': { rule: 'client-once', styles: ['answers retries at once'] },
  'knows only the retry of the last call': { rule: 'client-once' },
  'notes calls only as a leader': { rule: 'client-once' },
  'answers a retry with the newest value': { rule: 'client-once' },
  'leaves its clients out of the snapshot': { rule: 'client-once' },
  'keeps its own clients at a restore': { rule: 'client-once' },
  'leaves its values out of the snapshot': { rule: 'client-store' },
  'keeps one number for all clients': { rule: 'client-store' },
  'responds before it commits': { rule: 'client-commit' },
  'responds by the index alone': { rule: 'client-commit', styles: ['responds only to waiting clients'] },
  'reads at any server': { rule: 'client-reads' },
  'reads at once as a leader': { rule: 'client-reads' },
  'reads before it commits in its term': { rule: 'client-reads', styles: readsOutside },
  'reads after old heartbeats': { rule: 'client-reads', styles: readsOutside },
  'trusts one follower with a read': { rule: 'client-reads', styles: readsOutside },
  'counts repeated replies for a read': { rule: 'client-reads', styles: readsOutside },
  'counts a reply that deposes it': { rule: 'client-reads', styles: readsOutside },
  'lets a read join a running round': { rule: 'client-reads', styles: readsOutside },
  'takes a new read for a retry': { rule: 'client-reads', styles: readsOutside },
  'keeps the confirmations of its last read': { rule: 'client-reads', styles: readsOutside },
  'shares confirmations between reads': { rule: 'client-reads', styles: readsOutside },
  'takes a commit as a confirmation': { rule: 'client-reads', styles: readsOutside },
  'takes its no-op as a confirmation': { rule: 'client-reads', styles: readsOutside },
  'confirms reads with replies of an earlier term': { rule: 'client-reads', styles: readsOutside },
  'confirms reads with any reply to a snapshot': { rule: 'client-reads', styles: readsOutside },
  'reads when it has waited long enough': { rule: 'client-reads', styles: readsOutside },
  'reads after a commit of any term': { rule: 'client-reads', styles: readsOutside },
  'waits for a commit only in its first term': { rule: 'client-reads', styles: readsOutside },
  'reads the value when the request arrives': { rule: 'client-reads', styles: readsOutside },
  'reads uncommitted writes': { rule: 'client-reads', styles: readsOutside },
  'answers all reads with the first': { rule: 'client-reads', styles: [...readsOutside, 'reads in batches'] },
  'confirms reads by the term of the reply': {
    rule: 'client-reads',
    styles: [...readsOutside, 'counts rounds in each term'],
  },
  'reads before it has applied': { rule: 'client-reads', styles: [...readsOutside, 'applies late'] },
  'does not respond to a retry': { rule: 'client-responses' },
} as const satisfies Record<string, PlantedMistake>;

export const mistakes = {
  ...electionMistakes,
  ...replicationMistakes,
  ...persistenceMistakes,
  ...snapshotMistakes,
  ...clientMistakes,
};
export type Mistake = keyof typeof mistakes;

export function stylesOf(mistake: Mistake): readonly Style[] {
  const planted: PlantedMistake = mistakes[mistake];
  return planted.styles ?? [];
}

/** Returns the stage that must find the mistake. An earlier one may find it too. */
export function stageOf(mistake: Mistake): CheckStage {
  if (mistake in electionMistakes) return 'elections';
  if (mistake in replicationMistakes) return 'replication';
  if (mistake in persistenceMistakes) return 'persistence';
  return mistake in snapshotMistakes ? 'snapshots' : 'clients';
}
