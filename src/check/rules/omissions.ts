/**
 * Yields the things that a step should have done but did not. A program may always do less or act later, so an omission
 * is not an error in itself. It is only used to explain a lack of progress, or to give advice.
 */
import { serverNameOf, type AppendArgs } from '../protocol/protocol.ts';
import type { RuleViolation, BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { applyRuleFor } from './commit-rules.ts';
import { isUpToDate, lastIncludedIndexOf, termAt } from './logs.ts';
import { isIgnored, resultRules } from './term-rules.ts';

export function* omissions(step: Transition, facts: ClusterFacts): BrokenRules {
  const { me, event, before, after, reply } = step;
  const name = serverNameOf(me);
  const isCurrentRequest = 'args' in event && !('reply' in event) && event.args.term >= before.currentTerm;
  if (isCurrentRequest && reply === null)
    yield [resultRules[event.event], `${name} gives no reply to ${event.event}. Does the handler return nothing?`];
  else yield* omissionsOfEvent(step, facts);
  yield* needlessChanges(step);

  const { lastApplied } = facts.server(me);
  if (after.log.slice(lastApplied, after.commitIndex).some(({ command }) => facts.commands.has(command)))
    yield [
      applyRuleFor(step, lastApplied + 1),
      `${name} has commitIndex ${after.commitIndex}, but has not applied all entries up to there.`,
    ];
}

/** Yields unnecessary step-downs and new terms. These are always safe, but prevent progress if they keep happening. */
function* needlessChanges({ me, event, before, after }: Transition): BrokenRules {
  if (event.event === 'electionTimeout') return;
  const name = serverNameOf(me);
  const seenTerm = 'reply' in event ? event.reply.term : 'args' in event ? event.args.term : 0;
  const hearsLeader = event.event === 'AppendEntries' || event.event === 'InstallSnapshot';
  const hasReason = seenTerm > before.currentTerm || (hearsLeader && seenTerm === before.currentTerm);
  if (after.currentTerm > Math.max(before.currentTerm, seenTerm))
    yield ['all-servers-2', `${name} raises currentTerm at ${event.event}, beyond any term that it has seen.`];
  else if (before.role !== 'follower' && after.role === 'follower' && !hasReason)
    yield [
      'all-servers-2',
      `${name} is ${before.role}, and becomes a follower at ${event.event} without a higher term.`,
    ];
}

function* omissionsOfEvent(step: Transition, facts: ClusterFacts): BrokenRules {
  const { me, event, before, after, reply, sent } = step;
  const name = serverNameOf(me);
  const term = after.currentTerm;
  const forgotten = facts.ids.find((id) => id !== me && !sent.some(({ to }) => to === id));

  switch (event.event) {
    case 'electionTimeout':
      if (term === before.currentTerm)
        yield ['candidates-1', `The election timer of ${name} ends, but no new term begins.`];
      else if (after.role === 'follower') yield ['candidates-1', `${name} begins a new term, but stays a follower.`];
      else if (forgotten !== undefined)
        yield ['candidates-1', `${name} does not ask ${serverNameOf(forgotten)} for a vote.`];
      break;
    case 'RequestVote': {
      const isFree = event.args.term > before.currentTerm || (event.args.term === term && before.votedFor === null);
      if (isFree && isUpToDate(event.args, after.log) && !reply?.isYes)
        yield [
          'request-vote-2',
          `${name} has a free vote, and ${serverNameOf(event.from)} is up-to-date, but does not get it.`,
        ];
      break;
    }
    case 'RequestVoteReply':
      if (after.role === 'candidate' && facts.inTerm(me, term).voters.size + 1 >= facts.majority)
        yield ['candidates-2', `${name} has the votes of a majority, but does not become leader.`];
      break;
    case 'heartbeatTimeout':
      if (after.role === 'leader') yield* heartbeatOmissions(step, forgotten, facts);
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
    case 'InstallSnapshot':
      if (event.args.term === term && !step.resetsTimer) yield unresetTimer(me);
      break;
    case 'InstallSnapshotReply': {
      const index = event.args.lastIncludedIndex;
      if (after.role === 'leader' && event.args.term === term && (after.nextIndex?.[event.from] ?? 0) <= index)
        yield [
          'snapshot-sending',
          `${serverNameOf(event.from)} has the snapshot up to ${index}, but ${name} does not go on behind it.`,
        ];
      break;
    }
    case 'request': {
      const { client, number } = event.request;
      if (!step.responses.some(({ call }) => call.request.client === client))
        yield [
          'client-responses',
          `${name} leads, and gets call ${number} of client ${client}, but never responds to this request.`,
        ];
      break;
    }
    case 'start':
    case 'compact':
      break;
  }
}

function* heartbeatOmissions(step: Transition, forgotten: number | undefined, facts: ClusterFacts): BrokenRules {
  const { me, before, sent } = step;
  const name = serverNameOf(me);
  if (forgotten !== undefined)
    yield needsSnapshot(step, forgotten, facts)
      ? missingSnapshot(me, forgotten)
      : ['leaders-1', `${name} sends no heartbeat to ${serverNameOf(forgotten)}.`];
  for (const { to, message } of sent)
    if (message.event === 'InstallSnapshot' && (before.nextIndex?.[to] ?? 0) > message.args.lastIncludedIndex)
      yield [
        'snapshot-sending',
        `${name} sends the snapshot to ${serverNameOf(to)} again and again, although nextIndex lies behind its end.`,
      ];
  // A leader may cap leaderCommit at the request's last entry.
  const [stale] = sent.flatMap(({ message: { event, args } }) =>
    event === 'AppendEntries' &&
    args.leaderCommit < Math.min(before.commitIndex, args.prevLogIndex + args.entries.length)
      ? [args]
      : [],
  );
  if (stale !== undefined)
    yield [
      'append-entries-arguments',
      `${name} has commitIndex ${before.commitIndex}, but sends leaderCommit ${stale.leaderCommit}.`,
    ];
}

function needsSnapshot({ after }: Transition, follower: number, facts: ClusterFacts): boolean {
  const index = lastIncludedIndexOf(after);
  return termAt(facts.server(follower).state.log, index) !== termAt(after.log, index);
}

function missingSnapshot(leader: number, follower: number): RuleViolation {
  return [
    'snapshot-sending',
    `${serverNameOf(follower)} needs entries that ${serverNameOf(leader)} has discarded, but gets no snapshot.`,
  ];
}

function unresetTimer(follower: number): RuleViolation {
  return ['followers', `${serverNameOf(follower)} hears from the leader, but does not reset the election timer.`];
}

function* followerOmissions({ me, before, after, reply, resetsTimer }: Transition, args: AppendArgs): BrokenRules {
  const name = serverNameOf(me);
  const reachable = Math.min(args.leaderCommit, args.prevLogIndex + args.entries.length);
  if (!resetsTimer) yield unresetTimer(me);
  const hint =
    args.prevLogIndex < lastIncludedIndexOf(before)
      ? ' Entries in a snapshot always match: skip them, and store the rest.'
      : '';
  if (!reply?.isYes && termAt(before.log, args.prevLogIndex) === args.prevLogTerm)
    yield [
      'append-entries-2',
      `The log of ${name} matches at index ${args.prevLogIndex}, but ${name} does not accept.${hint}`,
    ];
  if (reply?.isYes && after.commitIndex < reachable)
    yield [
      'append-entries-5',
      `${name} could raise commitIndex to ${reachable}, but leaves it at ${after.commitIndex}.`,
    ];
}

function* leaderOmissions(
  step: Transition,
  { from, args, reply }: Extract<Transition['event'], { event: 'AppendEntriesReply' }>,
  facts: ClusterFacts,
): BrokenRules {
  const { me, before, after, sent } = step;
  const name = serverNameOf(me);
  const { log, currentTerm, commitIndex } = after;
  const confirmed = args.prevLogIndex + args.entries.length;
  const matchIndex = after.matchIndex?.[from] ?? confirmed;
  const isUncommitted = termAt(log, log.length) === currentTerm && commitIndex < log.length;
  const holders = facts.ids.filter((id) => id === me || facts.inTerm(id, currentTerm).acceptedIndex >= log.length);
  // An unnecessary rejection is the follower's omission, not the leader's.
  if (!reply.success && termAt(facts.server(from).state.log, args.prevLogIndex) === args.prevLogTerm) return;
  if (needsSnapshot(step, from, facts)) yield missingSnapshot(me, from);
  else if (!reply.success)
    yield [
      'leaders-3',
      `${serverNameOf(from)} refuses prevLogIndex ${args.prevLogIndex}, and ${name} never repairs that log.`,
    ];
  else if (sent.length > 1 && commitIndex === before.commitIndex)
    yield ['leaders-3', `${name} answers one success with ${sent.length} requests, so the messages multiply.`];
  else if (isUncommitted && matchIndex < confirmed)
    yield [
      'leaders-3',
      `${serverNameOf(from)} confirms entry ${confirmed}, but ${name} leaves matchIndex at ${matchIndex}.`,
    ];
  else if (!holders.includes(from) || (isUncommitted && matchIndex < log.length))
    yield [
      'leaders-3',
      `${serverNameOf(from)} accepts, but the requests of ${name} do not bring the entries up to index ${log.length}.`,
    ];
  else if (holders.length >= facts.majority && isUncommitted)
    yield ['leaders-4', `A majority has entry ${log.length}, but ${name} does not commit it.`];
}

/** Returns advice about behaviour that is safe, and found in some real systems, but that delays or disrupts elections. */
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
