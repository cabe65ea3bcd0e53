/** The rules about sending, accepting and deleting entries. */
import { serverNameOf, type AppendArgs } from '../protocol/protocol.ts';
import type { BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { agreeAt, containsAfter, termAt } from './logs.ts';

export function* followerRules(step: Transition, facts: ClusterFacts): BrokenRules {
  const { event, before, after, keptEntries, reply } = step;
  const name = serverNameOf(step.me);
  const deletes = keptEntries < before.log.length;
  const appends = keptEntries < after.log.length;

  // These two events are checked by the snapshot rules.
  if (event.event === 'InstallSnapshot' || event.event === 'compact') return;
  if (event.event !== 'AppendEntries') {
    if (deletes) yield ['append-entries-3', `${name} deletes entry ${keptEntries + 1} without an AppendEntries.`];
    if (appends && after.role !== 'leader') yield ['leaders-2', `${name} appends an entry, but does not lead.`];
    return;
  }

  const { term, prevLogIndex, prevLogTerm } = event.args;
  if (term < before.currentTerm && (reply?.isYes || deletes || appends))
    yield ['append-entries-1', `${name} is in term ${before.currentTerm}, but accepts a request of term ${term}.`];
  if (termAt(before.log, prevLogIndex) !== prevLogTerm && (reply?.isYes || appends))
    yield ['append-entries-2', `${name} accepts, but has no entry of term ${prevLogTerm} at index ${prevLogIndex}.`];

  // A program may also delete entries that the request does not mention, if the leader does not have them.
  const leaderLog = facts.inTerm(event.from, term).ledLog ?? [];
  if (deletes && agreeAt(before.log, leaderLog, keptEntries + 1))
    yield ['append-entries-3', `${name} deletes entry ${keptEntries + 1}, which the leader has too.`];
  if (reply?.isYes && !containsAfter(leaderLog, 0, after.log)) yield* leftoverRules(step, event.args);
  if (reply?.isYes && !containsAfter(after.log, prevLogIndex, event.args.entries))
    yield [
      'append-entries-4',
      `${name} accepts, but the log does not have the new entries after index ${prevLogIndex}.`,
    ];
}

/**
 * Checks a log containing entries that the leader lacks. That is only allowed for older entries that no request has
 * reached yet.
 */
function* leftoverRules({ me, before, after, keptEntries }: Transition, args: AppendArgs): BrokenRules {
  const name = serverNameOf(me);
  const { prevLogIndex, entries } = args;
  const offset = entries.findIndex(({ term }, at) => term !== (termAt(before.log, prevLogIndex + at + 1) ?? term));
  const conflict = prevLogIndex + offset + 1;
  if (offset >= 0 && keptEntries >= conflict)
    yield ['append-entries-3', `${name} accepts, but keeps entry ${conflict}, which conflicts with a new one.`];
  if (offset >= 0 && after.log.length > prevLogIndex + entries.length)
    yield ['append-entries-3', `${name} replaces entry ${conflict}, but keeps old entries after it.`];
  if (keptEntries < after.log.length)
    yield ['append-entries-4', `${name} puts an entry at an index where the leader does not have it.`];
}

export function* leaderRules(step: Transition, facts: ClusterFacts): BrokenRules {
  const { me, after } = step;
  const name = serverNameOf(me);
  for (const { message } of step.sent) {
    if (message.event !== 'AppendEntries') continue;
    if (after.role !== 'leader') yield ['leaders-1', `${name} sends AppendEntries as a ${after.role}.`];
    const wrong = wrongArgument(step, message.args);
    if (wrong !== null) yield ['append-entries-arguments', `${name} sends ${wrong}.`];
  }
  if (after.role !== 'leader') return;
  const misdated = after.log.slice(step.keptEntries).find(({ term }) => term !== after.currentTerm);
  if (misdated !== undefined && step.event.event !== 'compact')
    yield ['leaders-2', `${name} leads term ${after.currentTerm}, but appends an entry of term ${misdated.term}.`];
  yield* matchIndexRules(step, facts);
}

function wrongArgument({ me, after }: Transition, args: AppendArgs): string | null {
  const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = args;
  const ownTerm = termAt(after.log, prevLogIndex);
  if (term !== after.currentTerm) return `term ${term} instead of ${after.currentTerm}`;
  if (leaderId !== me) return `leaderId ${leaderId} instead of ${me}`;
  if (ownTerm === undefined) return `prevLogIndex ${prevLogIndex}, but the log ends at ${after.log.length}`;
  if (prevLogTerm !== ownTerm) return `prevLogTerm ${prevLogTerm} for index ${prevLogIndex}, whose term is ${ownTerm}`;
  if (!containsAfter(after.log, prevLogIndex, entries))
    return `entries that do not follow index ${prevLogIndex} in the log`;
  if (leaderCommit > after.commitIndex) return `leaderCommit ${leaderCommit}, but commitIndex is ${after.commitIndex}`;
  return null;
}

function* matchIndexRules({ me, event, before, after }: Transition, facts: ClusterFacts): BrokenRules {
  const term = after.currentTerm;
  const rule = event.event === 'InstallSnapshotReply' ? 'snapshot-sending' : 'leaders-3';
  for (const [id, match] of after.matchIndex?.entries() ?? []) {
    const isKnown = before.role === 'leader' && match === before.matchIndex?.[id];
    if (id === me || match === null || match === 0 || isKnown) continue;
    const follower = facts.server(id).state;
    const claim = `${serverNameOf(me)} has matchIndex ${match} for ${serverNameOf(id)}`;
    if ('reply' in event && event.event !== 'RequestVoteReply' && event.args.term !== term)
      yield [rule, `${claim} after a reply to a request of term ${event.args.term}. The term is now ${term}.`];
    if (!facts.inTerm(me, term).confirmers.has(id))
      yield ['match-index', `${claim}, without a success in term ${term}.`];
    // In a later term, another leader may have replaced the entry.
    if (follower.currentTerm <= term && !agreeAt(after.log, follower.log, match))
      yield [rule, `${claim}, who does not have that entry.`];
  }
}
