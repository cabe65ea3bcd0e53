import type { CheckedState } from '../../../src/api/checked-run/checked-run.ts';
import { maxVisibleEntries, type MemberView, type PeerView } from '../../../src/simulation/lab/view/view.ts';
import { entryViews } from './run-messages.ts';
import type { ReplayedStep } from '../../../src/api/checked-run/run-steps.ts';

export function unstartedMember(servers: number): MemberView {
  return {
    power: 'off',
    disk: 'normal',
    role: 'follower',
    term: 0,
    leader: null,
    votedFor: null,
    votes: [],
    electionTimer: null,
    commitIndex: 0,
    lastIndex: 0,
    durableIndex: 0,
    snapshotIndex: 0,
    log: [],
    group: { voters: Array.from({ length: servers }, (_, server) => server), votersOutgoing: [], learners: [] },
    appliedIndex: 0,
    applied: [],
    reported: {},
  };
}

/** The log stays visible, because the server should have it on its disk. The state machine is lost. */
export function crashedMember(member: MemberView): MemberView {
  return {
    ...member,
    power: 'off',
    role: 'follower',
    votes: [],
    peers: [],
    appliedIndex: 0,
    applied: [],
    reported: {},
  };
}

/** Returns a server's state as reported after one of its steps. It is unchanged if the program did not respond. */
export function memberAfter(member: MemberView, step: ReplayedStep): MemberView {
  const { state, event, applied, me, store } = step;
  if (state === null) return member;
  const before = event.type === 'start' ? unstartedMember(member.group.voters.length) : member;
  const { role, currentTerm: term, votedFor, commitIndex, log, snapshot } = state;
  const shownLog = log.slice(-maxVisibleEntries);
  return {
    ...before,
    power: 'on',
    role,
    term,
    votedFor,
    votes: votesAfter(before, step, state),
    refused: refusedIn(step, term) ?? (before.term === term ? (before.refused ?? null) : null),
    commitIndex,
    lastIndex: log.length,
    durableIndex: log.length,
    snapshotIndex: snapshot?.lastIncludedIndex ?? 0,
    snapshot: snapshot
      ? { lastIndex: snapshot.lastIncludedIndex, lastTerm: snapshot.lastIncludedTerm, group: before.group }
      : null,
    log: entryViews(shownLog, log.length - shownLog.length + 1),
    appliedIndex: applied.at(-1)?.index ?? before.appliedIndex ?? 0,
    applied: appliedAfter(before, step, state).slice(-maxVisibleEntries),
    reported: {
      values: store?.values?.map(([key, value]) => `${key}=${value}`),
      clients: store?.clients?.map(([client, call]) => `${client}: ${call}`),
    },
    peers: role === 'leader' ? peersOf(state, me) : [],
  };
}

/** A snapshot replaces the state machine with the commands up to its index. */
function appliedAfter(before: MemberView, { applied }: ReplayedStep, { log }: CheckedState): string[] {
  let commands = [...(before.applied ?? [])];
  for (const { index, command, isSnapshot } of applied) {
    if (isSnapshot) commands = log.slice(0, index).flatMap((entry) => entry.command ?? []);
    else if (command !== null) commands.push(command);
  }
  return commands;
}

/** Counts the votes that a candidate really has in its term, whatever its program counts. A leader shows them until its next step. */
function votesAfter(before: MemberView, { me, received }: ReplayedStep, state: CheckedState): number[] {
  if (state.role === 'follower' || (state.role === 'leader' && before.role === 'leader')) return [];
  const votes = new Set(before.term === state.currentTerm ? before.votes : []);
  if (state.votedFor === me) votes.add(me);
  if (received?.message.kind === 'RequestVoteReply') {
    const { args, reply } = received.message;
    if (reply.voteGranted && args.term === state.currentTerm) votes.add(received.from);
  }
  return [...votes];
}

function refusedIn({ sent }: ReplayedStep, term: number): number | undefined {
  return sent.find(
    (message) => message.kind === 'RequestVoteReply' && !message.reply.voteGranted && message.args.term === term,
  )?.to;
}

/** A program need not report these indexes. */
function peersOf({ nextIndex: next = [], matchIndex: match = [] }: CheckedState, leader: number): PeerView[] {
  return next.flatMap((nextIndex, member) => {
    const matchIndex = match[member] ?? null;
    return member === leader || nextIndex === null || matchIndex === null ? [] : { member, nextIndex, matchIndex };
  });
}
