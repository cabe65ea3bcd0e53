/** The rules about asking for votes, granting them and counting them. */
import { serverNameOf } from '../protocol/protocol.ts';
import type { BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { isUpToDate, lastTerm } from './logs.ts';

export function* voterRules({ me, event, before, after, reply }: Transition, facts: ClusterFacts): BrokenRules {
  const name = serverNameOf(me);
  const term = after.currentTerm;
  const { vote } = facts.inTerm(me, term);
  const sender = 'from' in event ? event.from : null;

  if (event.event === 'RequestVote' && reply?.isYes) {
    const candidate = serverNameOf(event.from);
    const hasWonAlready = facts.inTerm(event.from, term).ledLog !== null;
    if (event.args.term < before.currentTerm)
      yield ['request-vote-1', `${name} is in term ${term}, but grants a request of term ${event.args.term}.`];
    if (vote !== null && vote !== event.from && !hasWonAlready)
      yield ['request-vote-2', `${name} votes for both ${serverNameOf(vote)} and ${candidate} in term ${term}.`];
    if (!isUpToDate(event.args, after.log)) {
      const theirs = `index ${event.args.lastLogIndex} of term ${event.args.lastLogTerm}`;
      const own = `index ${after.log.length} of term ${lastTerm(after.log)}`;
      yield [
        'request-vote-2',
        `${name} votes for ${candidate}, whose log ends at ${theirs}. The own log ends at ${own}.`,
      ];
    }
    if (after.votedFor !== event.from)
      yield ['voted-for', `${name} votes for ${candidate}, but does not set votedFor.`];
  }

  if (vote !== null && before.votedFor !== null && after.votedFor === null)
    yield ['voted-for', `${name} forgets the vote for ${serverNameOf(vote)}, although the term is still ${term}.`];
  // Some programs store a new term's leader in votedFor, which merely prevents a pointless vote.
  const keepsVote = term > before.currentTerm && after.role === 'follower' && after.votedFor === before.votedFor;
  if (keepsVote && sender !== null && after.votedFor !== null && after.votedFor !== sender)
    yield ['voted-for', `${name} keeps the vote of term ${before.currentTerm} in the new term ${term}.`, 'only delays'];
}

export function* candidateRules(step: Transition, facts: ClusterFacts): BrokenRules {
  const { me, event, before, after, reply } = step;
  const name = serverNameOf(me);
  const term = after.currentTerm;

  if (after.role === 'candidate' && after.votedFor !== me)
    yield ['candidates-1', `${name} campaigns, but votedFor is not ${name}.`];
  if (after.role === 'candidate' && before.role !== 'candidate' && term === before.currentTerm)
    yield ['candidates-1', `${name} campaigns without raising currentTerm.`];
  if (event.event === 'electionTimeout' && after.role !== 'leader' && !step.resetsTimer)
    yield [
      'candidates-1',
      `The election timer of ${name} ends, but ${name} does not ${term === before.currentTerm ? 'campaign' : 'reset it'}.`,
      'only delays',
    ];

  for (const { message } of step.sent) {
    if (message.event !== 'RequestVote') continue;
    const right = { term, candidateId: me, lastLogIndex: after.log.length, lastLogTerm: lastTerm(after.log) };
    for (const field of ['term', 'candidateId', 'lastLogIndex', 'lastLogTerm'] as const)
      if (message.args[field] !== right[field])
        yield ['request-vote-arguments', `${name} sends ${field} ${message.args[field]} instead of ${right[field]}.`];
  }

  const votes = 1 + facts.inTerm(me, term).voters.size;
  if (after.role === 'leader' && votes < facts.majority)
    yield ['candidates-2', `${name} leads with ${votes} of ${facts.ids.length} votes of term ${term}.`];
  if (after.role === 'leader' && before.role === 'follower')
    yield ['candidates-2', `${name} becomes leader of term ${term}, but is no candidate any more.`];
  if (event.event === 'AppendEntries' && event.args.term === term && reply !== null && after.role === 'candidate')
    yield [
      'candidates-3',
      `${name} answers ${serverNameOf(event.from)}, the leader of term ${term}, but stays candidate.`,
      'only delays',
    ];
}
