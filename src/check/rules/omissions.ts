/**
 * The duties of figure 2 that a step has left undone. A program may always do less or act later, so an omission is no fault.
 * It only explains a run that makes no progress, or earns advice.
 */
import { nameOf, type AppendArgs } from '../protocol/protocol.ts';
import type { BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { isUpToDate, termAt } from './logs.ts';
import { isIgnored } from './term-rules.ts';

export function* omissions(step: Transition, facts: ClusterFacts): BrokenRules {
  const { me, event, before, after, reply, sent } = step;
  const name = nameOf(me);
  const term = after.currentTerm;
  const forgotten = facts.ids.find((id) => id !== me && !sent.some(({ to }) => to === id));

  switch (event.event) {
    case 'electionTimeout':
      if (term === before.currentTerm)
        yield ['candidates-1', `The election timer of ${name} ends, but no new term begins.`];
      else if (forgotten !== undefined) yield ['candidates-1', `${name} does not ask ${nameOf(forgotten)} for a vote.`];
      break;
    case 'RequestVote': {
      const isFree = event.args.term > before.currentTerm || (event.args.term === term && before.votedFor === null);
      if (isFree && isUpToDate(event.args, after.log) && !reply?.isYes)
        yield [
          'request-vote-2',
          `${name} has a free vote, and ${nameOf(event.from)} is up-to-date, but does not get it.`,
        ];
      break;
    }
    case 'RequestVoteReply':
      if (after.role === 'candidate' && facts.inTerm(me, term).voters.size + 1 >= facts.majority)
        yield ['candidates-2', `${name} has the votes of a majority, but does not become leader.`];
      break;
    case 'heartbeatTimeout':
      if (forgotten !== undefined) yield ['leaders-1', `${name} sends no heartbeat to ${nameOf(forgotten)}.`];
      break;
    case 'command':
      if (after.log.at(-1)?.command !== event.command)
        yield ['leaders-2', `${name} does not append "${event.command}".`];
      break;
    case 'AppendEntries':
      if (event.args.term >= before.currentTerm) yield* followerOmissions(step, event.args);
      break;
    case 'AppendEntriesReply':
      if (after.role === 'leader' && event.args.term === term) yield* leaderOmissions(step, event, facts);
      break;
    case 'start':
      break;
  }

  const unapplied = after.log.slice(facts.server(me).lastApplied, after.commitIndex);
  if (unapplied.some(({ command }) => facts.commands.has(command)))
    yield [
      'all-servers-1',
      `${name} has commitIndex ${after.commitIndex}, but has not applied all entries up to there.`,
    ];
}

function* followerOmissions({ me, before, after, reply, resetsTimer }: Transition, args: AppendArgs): BrokenRules {
  const name = nameOf(me);
  const reachable = Math.min(args.leaderCommit, args.prevLogIndex + args.entries.length);
  if (!resetsTimer) yield ['followers', `${name} hears from the leader, but does not reset the election timer.`];
  if (!reply?.isYes && termAt(before.log, args.prevLogIndex) === args.prevLogTerm)
    yield [
      'append-entries-2',
      `The log of ${name} matches at index ${args.prevLogIndex}, but ${name} does not accept.`,
    ];
  if (reply?.isYes && after.commitIndex < reachable)
    yield [
      'append-entries-5',
      `${name} could raise commitIndex to ${reachable}, but leaves it at ${after.commitIndex}.`,
    ];
}

function* leaderOmissions(
  { me, after }: Transition,
  { from, args, reply }: Extract<Transition['event'], { event: 'AppendEntriesReply' }>,
  facts: ClusterFacts,
): BrokenRules {
  const name = nameOf(me);
  const { log, currentTerm, commitIndex } = after;
  const holders = facts.ids.filter((id) => id === me || facts.inTerm(id, currentTerm).acceptedIndex >= log.length);
  if (!reply.success)
    yield [
      'leaders-3',
      `${nameOf(from)} refuses prevLogIndex ${args.prevLogIndex}, and ${name} never repairs that log.`,
    ];
  else if (!holders.includes(from))
    yield ['leaders-3', `${nameOf(from)} accepts, but does not get the entries of ${name} up to index ${log.length}.`];
  else if (holders.length >= facts.majority && termAt(log, log.length) === currentTerm && commitIndex < log.length)
    yield ['leaders-4', `A majority has entry ${log.length}, but ${name} does not commit it.`];
  else if (args.leaderCommit < commitIndex)
    yield [
      'append-entries-arguments',
      `${name} has commitIndex ${commitIndex}, but sent leaderCommit ${args.leaderCommit}.`,
    ];
}

/** Returns a remark about behaviour that is safe, and that some real systems have, but that delays or disturbs elections. */
export function adviceFor(step: Transition): string | null {
  const { event, before, reply, resetsTimer } = step;
  if ('reply' in event && event.args.term === before.currentTerm && event.reply.term > before.currentTerm)
    return isIgnored(step) ? 'A server ignores the higher term in a reply. Become a follower of that term.' : null;
  if (reply === null || before.role === 'leader') return null;
  if (event.event === 'RequestVote' && resetsTimer !== reply.isYes)
    return resetsTimer
      ? 'A refused vote resets the election timer. Reset it only for a granted vote, or elections take longer.'
      : 'A granted vote does not reset the election timer. Reset it, or the voter competes with its candidate.';
  const isFromCurrentLeader = 'args' in event && event.args.term >= before.currentTerm;
  if (event.event === 'AppendEntries' && resetsTimer !== isFromCurrentLeader)
    return resetsTimer
      ? 'A leader of an older term resets the election timer. Reset it only for the current leader.'
      : 'An AppendEntries of the current leader does not reset the election timer. Reset it even if you refuse.';
  return null;
}
