/** The rules about terms and persistence. */
import { serverNameOf } from '../protocol/protocol.ts';
import { voteOf } from '../protocol/parse-response.ts';
import type { BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { commonLength, isSameLog, lastIncludedIndexOf } from './logs.ts';

/** The rule for the reply to each request. */
export const resultRules = {
  RequestVote: 'request-vote-results',
  AppendEntries: 'append-entries-results',
  InstallSnapshot: 'install-snapshot-results',
} as const;

export function* startRules(step: Transition, facts: ClusterFacts): BrokenRules {
  const { event, after } = step;
  if (event.event !== 'start') return;
  const name = serverNameOf(step.me);
  const { currentTerm = 0, votedFor, snapshot } = event.saved ?? {};
  const differs = (field: string) =>
    event.saved === null
      ? `${name} has saved nothing, but does not start with the initial ${field}.`
      : `${name} does not start with the ${field} that was saved.`;
  if (after.currentTerm !== currentTerm) yield ['persistent-state', differs('currentTerm')];
  if (after.votedFor !== voteOf(votedFor)) yield ['persistent-state', differs('votedFor')];
  const hasSavedSnapshot =
    lastIncludedIndexOf(after) === (snapshot?.lastIncludedIndex ?? 0) &&
    (after.snapshot === undefined || after.snapshot.lastIncludedTerm === snapshot?.lastIncludedTerm);
  if (facts.hasSnapshots && !hasSavedSnapshot) yield ['snapshot-saving', differs('snapshot')];
  else if (!isSameLog(after.log, facts.savedLog(step.me))) yield ['persistent-state', differs('log')];
  if (after.role !== 'follower') yield ['followers', `${name} starts as ${after.role}.`];
  if (after.commitIndex > Math.min(facts.committed.length, commonLength(after.log, facts.committed)))
    yield [
      'persistent-state',
      `${name} starts with commitIndex ${after.commitIndex}, but that entry is not committed.`,
    ];
}

export function* termRules(step: Transition): BrokenRules {
  const { event, before, after, reply } = step;
  const name = serverNameOf(step.me);
  if (after.currentTerm < before.currentTerm)
    yield ['current-term', `currentTerm of ${name} falls from ${before.currentTerm} to ${after.currentTerm}.`];
  if (!('args' in event)) return;

  const { term } = 'reply' in event ? event.reply : event.args;
  if (term > before.currentTerm && !isIgnored(step)) {
    if (after.currentTerm < term)
      yield ['all-servers-2', `${name} sees term ${term}, but stays in term ${after.currentTerm}.`];
    if (after.currentTerm === term && after.role !== 'follower')
      yield ['all-servers-2', `${name} takes the higher term ${term}, but is still ${after.role}.`];
  }
  // Replying with the term from before the request is harmless, because the sender already has a higher one.
  if (reply !== null && !('reply' in event) && reply.term !== after.currentTerm && reply.term !== before.currentTerm)
    yield [resultRules[event.event], `${name} is in term ${after.currentTerm}, but replies with term ${reply.term}.`];
}

/** Whether the server ignored a message, which is equivalent to the network losing it. */
export function isIgnored({ event, before, after, reply, sent }: Transition): boolean {
  const isOutdatedReply = 'reply' in event && event.args.term < before.currentTerm;
  return reply === null && (sent.length === 0 || isOutdatedReply) && JSON.stringify(before) === JSON.stringify(after);
}

/**
 * Checks that state is persisted in time. A leader may send entries before persisting them (section 10.2.1 of Ongaro's
 * thesis), but must not count its own copy until it has.
 */
export function* persistenceRules({ me, event, after, reply, sent }: Transition, facts: ClusterFacts): BrokenRules {
  const asksForVotes = sent.some(({ message }) => message.event === 'RequestVote');
  if (!facts.hasCrashes || (reply === null && !asksForVotes)) return;
  const { currentTerm = 0, votedFor } = facts.server(me).saved ?? {};
  const unsaved = (part: string) =>
    `${serverNameOf(me)} ${reply ? 'replies' : 'asks for votes'} before ${part} is saved.`;
  if (currentTerm !== after.currentTerm) yield ['persistent-state', unsaved('currentTerm')];
  if (voteOf(votedFor) !== after.votedFor) yield ['persistent-state', unsaved('votedFor')];
  if (event.event !== 'AppendEntries' || !reply?.isYes) return;
  const savedEntries = commonLength(facts.savedLog(me), after.log);
  if (savedEntries < event.args.prevLogIndex + event.args.entries.length)
    yield ['persistent-state', unsaved(`entry ${savedEntries + 1} of the log`)];
}
