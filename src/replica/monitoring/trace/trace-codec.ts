/** Encodes and decodes `/raftpad/trace/1` messages. The decoders must cope with hostile input. */
import type {
  TracedEntries,
  TracedEntryKind,
  TracedEvent,
  TracedGroup,
  TracedMessageKind,
  TracedRole,
} from '../../../api/cluster/trace.ts';
import { tracedEntries } from '../../../api/cluster/trace.ts';
import { invertTable, maxMembers, memberId } from '../../../network/codec/entry-codec.ts';
import { DecodeError, guardDecode, lookUpEnum, required, wholeNumber } from '../../../wire/checks.ts';
import { raftpad } from '../../../wire/generated/raftpad.js';
import type { RecordedEvent } from './recorded-event.ts';

/**
 * A request for the next events. `afterMs` is the time of the last known event on the peer's clock, or null if there is
 * none.
 */
export interface TraceAsk {
  readonly afterMs: number | null;
}

export interface TraceAnswer {
  readonly events: readonly RecordedEvent[];
  /** True if these are retained events from before the first request. */
  readonly isPast: boolean;
  /** When the answer was sent, on the sender's clock. */
  readonly sentAtMs: number;
  /** The time from the request to this answer. */
  readonly heldMs: number;
}

/** The maximum number of events in an answer. */
export const maxEvents = 400;
/** A lower limit for past events, because a large cluster's configurations can list hundreds of members. */
export const maxPastEventsInAnswer = 100;
/** Allows for both halves of a joint configuration, plus other members that appear in events. */
const maxNames = 3 * maxMembers;
/** The latest valid timestamp: the year 3000. */
const latestMs = 32_503_680_000_000;

export function encodeTraceAsk({ afterMs }: TraceAsk): Uint8Array {
  return raftpad.TraceAsk.encode(afterMs === null ? {} : { afterMs });
}

export function decodeTraceAsk(bytes: Uint8Array): TraceAsk {
  return guardDecode('trace request', () => {
    const { afterMs } = raftpad.TraceAsk.decode(bytes);
    return { afterMs: afterMs === undefined ? null : time(afterMs, 'afterMs') };
  });
}

export function encodeTraceAnswer({ events, isPast, sentAtMs, heldMs }: TraceAnswer): Uint8Array {
  const names = new Map<string, number>();
  const wire = events.map(({ atMs, event }) => ({ atMs, ...eventToWire(event, names) }));
  return raftpad.TraceAnswer.encode({ members: [...names.keys()], events: wire, isPast, sentAtMs, heldMs });
}

const answerLimits = {
  members: maxNames,
  events: maxEvents,
  events$: {
    group: { voters: maxMembers, votersOutgoing: maxMembers, learners: maxMembers },
    state: { log: tracedEntries, group: { voters: maxMembers, votersOutgoing: maxMembers, learners: maxMembers } },
  },
};

export function decodeTraceAnswer(bytes: Uint8Array): TraceAnswer {
  return guardDecode('trace', () => {
    const wire = raftpad.TraceAnswer.decode(bytes, { limits: answerLimits });
    const members = wire.members.map((member) => memberId(member, 'members'));
    return {
      events: wire.events.map((event) => ({ atMs: time(event.atMs, 'atMs'), event: eventFromWire(event, members) })),
      isPast: required(wire.isPast, 'isPast'),
      sentAtMs: time(wire.sentAtMs, 'sentAtMs'),
      heldMs: time(wire.heldMs, 'heldMs'),
    };
  });
}

function time(value: number | undefined, field: string): number {
  const timeMs = required(value, field);
  if (!(timeMs >= 0 && timeMs <= latestMs)) throw new DecodeError(`${field} is out of range`);
  return timeMs;
}

const roles = {
  follower: raftpad.TracedRole.TRACED_FOLLOWER,
  'pre-candidate': raftpad.TracedRole.TRACED_PRE_CANDIDATE,
  candidate: raftpad.TracedRole.TRACED_CANDIDATE,
  leader: raftpad.TracedRole.TRACED_LEADER,
} as const satisfies Record<TracedRole, string>;
const roleNames = invertTable(roles);

const entryKinds = {
  command: raftpad.TracedEntry.TRACED_COMMAND_ENTRY,
  'no-op': raftpad.TracedEntry.TRACED_NO_OP,
  configuration: raftpad.TracedEntry.TRACED_CONFIGURATION,
} as const satisfies Record<TracedEntryKind, string>;
const entryKindNames = invertTable(entryKinds);

const messageKinds = {
  entries: raftpad.TracedMessage.TRACED_ENTRIES,
  stored: raftpad.TracedMessage.TRACED_STORED,
  conflict: raftpad.TracedMessage.TRACED_CONFLICT,
  'pre-vote-request': raftpad.TracedMessage.TRACED_PRE_VOTE_REQUEST,
  'pre-vote': raftpad.TracedMessage.TRACED_PRE_VOTE,
  'vote-request': raftpad.TracedMessage.TRACED_VOTE_REQUEST,
  vote: raftpad.TracedMessage.TRACED_VOTE,
  'no-vote': raftpad.TracedMessage.TRACED_NO_VOTE,
  snapshot: raftpad.TracedMessage.TRACED_SNAPSHOT,
  command: raftpad.TracedMessage.TRACED_COMMAND,
  'campaign-now': raftpad.TracedMessage.TRACED_CAMPAIGN_NOW,
  other: raftpad.TracedMessage.TRACED_OTHER,
} as const satisfies Record<TracedMessageKind, string>;
const messageKindNames = invertTable(messageKinds);

const reasons = {
  'disk-stalled': raftpad.TracedStepDown.TRACED_DISK_STALLED,
  'no-quorum': raftpad.TracedStepDown.TRACED_NO_QUORUM,
  removed: raftpad.TracedStepDown.TRACED_REMOVED,
} as const satisfies Record<Extract<TracedEvent, { type: 'stepped-down' }>['reason'], string>;
const reasonNames = invertTable(reasons);

type Event = RecordedEvent['event'];

/** @param names the index of each member mentioned so far. New ones are added. */
function eventToWire(event: Event, names: Map<string, number>): raftpad.TracedEvent {
  const position = (member: string): number => names.getOrInsert(member, names.size);
  const roleToWire = ({ role, term, leader }: Pick<Extract<Event, { type: 'role' }>, 'role' | 'term' | 'leader'>) => ({
    role: roles[role],
    term,
    ...(leader === null ? {} : { leader: position(leader) }),
  });
  const groupToWire = ({ voters, votersOutgoing, learners }: TracedGroup) => ({
    voters: voters.map(position),
    votersOutgoing: votersOutgoing.map(position),
    learners: learners.map(position),
  });
  switch (event.type) {
    case 'state': {
      const { votedFor, commitIndex, lastIndex, durableIndex, snapshotIndex } = event;
      const vote = votedFor === null ? {} : { votedFor: position(votedFor) };
      const log = { commitIndex, lastIndex, durableIndex, snapshotIndex, log: event.log.map(entriesToWire) };
      return { state: { role: roleToWire(event), ...vote, ...log, group: groupToWire(event) } };
    }
    case 'role':
      return { role: roleToWire(event) };
    case 'vote': {
      const { term, candidate, granted, isPreVote } = event;
      return { vote: { term, candidate: position(candidate), granted, isPreVote } };
    }
    case 'heartbeat':
      return { heartbeat: event.term };
    case 'sent': {
      const { id, to, kind, term, index } = event;
      return { sent: { id, to: position(to), kind: messageKinds[kind], term, index } };
    }
    case 'received':
      return { received: { id: event.id, from: position(event.from) } };
    case 'appended':
      return { appended: entriesToWire(event) };
    case 'truncated':
      return { truncated: event.from };
    case 'stored':
      return { stored: { index: event.index, tookMs: event.tookMs } };
    case 'committed':
      return { committed: event.index };
    case 'group':
      return { group: { index: event.index, ...groupToWire(event) } };
    case 'transfer':
      return { transfer: position(event.to) };
    case 'snapshot-taken':
      return { snapshotTaken: event.index };
    case 'snapshot-installed':
      return { snapshotInstalled: event.index };
    case 'snapshot-sent':
      return { snapshotSent: { index: event.index, to: position(event.to) } };
    case 'stepped-down':
      return { steppedDown: reasons[event.reason] };
    default:
      return event satisfies never;
  }
}

function eventFromWire(wire: raftpad.TracedEvent, members: readonly string[]): Event {
  const memberAt = (position: number | undefined, field: string): string =>
    required(members[required(position, field)], field);
  const memberOrNull = (position: number | undefined, field: string): string | null =>
    position === undefined ? null : memberAt(position, field);
  const roleFromWire = (role: raftpad.TracedEvent.Role) => ({
    role: lookUpEnum(roleNames, role.role, 'role'),
    term: wholeNumber(role.term, 'role.term'),
    leader: memberOrNull(role.leader, 'role.leader'),
  });
  const groupFromWire = (group: raftpad.TracedEvent.Group): TracedGroup => ({
    voters: group.voters.map((position) => memberAt(position, 'voters')),
    votersOutgoing: group.votersOutgoing.map((position) => memberAt(position, 'votersOutgoing')),
    learners: group.learners.map((position) => memberAt(position, 'learners')),
  });
  if (wire.sent) {
    return {
      type: 'sent',
      id: wholeNumber(wire.sent.id, 'sent.id'),
      to: memberAt(wire.sent.to, 'sent.to'),
      kind: lookUpEnum(messageKindNames, wire.sent.kind, 'sent.kind'),
      term: wholeNumber(wire.sent.term, 'sent.term'),
      index: wholeNumber(wire.sent.index, 'sent.index'),
    };
  }
  if (wire.received) {
    const { id, from } = wire.received;
    return { type: 'received', id: wholeNumber(id, 'received.id'), from: memberAt(from, 'received.from') };
  }
  if (wire.appended) return { type: 'appended', ...entriesFromWire(wire.appended) };
  if (wire.stored) {
    const { index, tookMs } = wire.stored;
    return { type: 'stored', index: wholeNumber(index, 'stored.index'), tookMs: time(tookMs, 'stored.tookMs') };
  }
  if (wire.committed !== undefined) return { type: 'committed', index: wholeNumber(wire.committed, 'committed') };
  if (wire.heartbeat !== undefined) return { type: 'heartbeat', term: wholeNumber(wire.heartbeat, 'heartbeat') };
  if (wire.truncated !== undefined) return { type: 'truncated', from: wholeNumber(wire.truncated, 'truncated') };
  if (wire.role) return { type: 'role', ...roleFromWire(wire.role) };
  if (wire.vote) {
    return {
      type: 'vote',
      term: wholeNumber(wire.vote.term, 'vote.term'),
      candidate: memberAt(wire.vote.candidate, 'vote.candidate'),
      granted: required(wire.vote.granted, 'vote.granted'),
      isPreVote: required(wire.vote.isPreVote, 'vote.isPreVote'),
    };
  }
  if (wire.group) {
    return { type: 'group', index: wholeNumber(wire.group.index, 'group.index'), ...groupFromWire(wire.group) };
  }
  if (wire.state) {
    const { state } = wire;
    return {
      type: 'state',
      ...roleFromWire(required(state.role, 'state.role')),
      votedFor: memberOrNull(state.votedFor, 'state.votedFor'),
      commitIndex: wholeNumber(state.commitIndex, 'state.commitIndex'),
      lastIndex: wholeNumber(state.lastIndex, 'state.lastIndex'),
      durableIndex: wholeNumber(state.durableIndex, 'state.durableIndex'),
      snapshotIndex: wholeNumber(state.snapshotIndex, 'state.snapshotIndex'),
      log: state.log.map(entriesFromWire),
      ...groupFromWire(required(state.group, 'state.group')),
    };
  }
  if (wire.transfer !== undefined) return { type: 'transfer', to: memberAt(wire.transfer, 'transfer') };
  if (wire.snapshotTaken !== undefined) {
    return { type: 'snapshot-taken', index: wholeNumber(wire.snapshotTaken, 'snapshotTaken') };
  }
  if (wire.snapshotInstalled !== undefined) {
    return { type: 'snapshot-installed', index: wholeNumber(wire.snapshotInstalled, 'snapshotInstalled') };
  }
  if (wire.snapshotSent) {
    const { index, to } = wire.snapshotSent;
    return { type: 'snapshot-sent', index: wholeNumber(index, 'snapshotSent.index'), to: memberAt(to, 'snapshotSent') };
  }
  if (wire.steppedDown !== undefined) {
    return { type: 'stepped-down', reason: lookUpEnum(reasonNames, wire.steppedDown, 'steppedDown') };
  }
  throw new DecodeError('unknown kind of event');
}

function entriesToWire({ from, to, term, kind }: TracedEntries): raftpad.TracedEvent.Appended {
  return { from, to, term, kind: entryKinds[kind] };
}

function entriesFromWire({ from, to, term, kind }: raftpad.TracedEvent.Appended): TracedEntries {
  return {
    from: wholeNumber(from, 'entries.from'),
    to: wholeNumber(to, 'entries.to'),
    term: wholeNumber(term, 'entries.term'),
    kind: lookUpEnum(entryKindNames, kind, 'entries.kind'),
  };
}
