/** Converts log entries and configurations between the core's types and the schema of network messages. */
import { peerIdFromString } from '@libp2p/peer-id';
import type {
  Configuration,
  ConfigurationChange,
  LogEntry,
  LogIndex,
  MemberId,
  Sequence,
  Term,
} from '../../raft/types.ts';
import { asLogIndex, asMemberId, asSequence, asTerm } from '../../raft/types.ts';
import { DecodeError, lookUpEnum, required, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';

/** The maximum number of members in a configuration. A larger one is treated as corrupt. */
export const maxMembers = 256;

/** The maximum number of entries per message. */
const maxEntries = 65_536;

/**
 * Caches the last encoded batch, because a leader sends the same entries to all followers in one turn of the event
 * loop. Without it, the leader of five members uses 20% more CPU time (`bench commit --parts registers`).
 */
let lastEncoded: { readonly entries: readonly LogEntry[]; readonly bytes: Uint8Array } | null = null;

export function encodeEntries(entries: readonly LogEntry[]): Uint8Array {
  const last = lastEncoded;
  if (last?.entries.length === entries.length && entries.every((entry, at) => entry === last.entries[at])) {
    return last.bytes;
  }
  const bytes = raftpad.Entries.encode(entriesToWire(entries));
  if (last === null) queueMicrotask(() => (lastEncoded = null));
  lastEncoded = { entries, bytes };
  return bytes;
}

/** Throws DecodeError. */
export function decodeEntries(bytes: Uint8Array): readonly LogEntry[] {
  const wire = raftpad.Entries.decode(bytes, { limits: { entries: maxEntries, proposers: maxEntries } });
  const proposers = wire.proposers.map((member) => memberId(member, 'entries.proposers'));
  return wire.entries.map((entry) => entryFromWire(entry, proposers));
}

function entriesToWire(entries: readonly LogEntry[]): raftpad.Entries {
  const proposers = new Map<MemberId, number>();
  const wire = entries.map((entry) => entryToWire(entry, proposers));
  return { entries: wire, proposers: [...proposers.keys()] };
}

function entryToWire(entry: LogEntry, proposers: Map<MemberId, number>): raftpad.Entry {
  const { index, term } = entry;
  switch (entry.kind) {
    case 'no-op':
      return { index, term, noOp: {} };
    case 'command': {
      const { member, sequence, payload } = entry;
      const proposer = proposers.getOrInsert(member, proposers.size);
      return { index, term, command: { proposer, sequence, payload } };
    }
    case 'configuration': {
      const { configuration, changes, requestedBy } = entry;
      const members = configurationToWire(configuration);
      return { index, term, configuration: { ...members, changes: changes.map(changeToWire), requestedBy } };
    }
    default:
      return entry satisfies never;
  }
}

function entryFromWire(wire: raftpad.Entry, proposers: readonly MemberId[]): LogEntry {
  const index = logIndex(wire.index, 'entry.index');
  if (index === 0) throw new DecodeError('entry.index is 0');
  const term = termNumber(wire.term, 'entry.term');
  if (wire.command) {
    return {
      kind: 'command',
      index,
      term,
      member: required(proposers[required(wire.command.proposer, 'command.proposer')], 'the proposer of a command'),
      sequence: sequenceNumber(wire.command.sequence, 'command.sequence'),
      payload: required(wire.command.payload, 'command.payload'),
    };
  }
  if (wire.configuration) {
    const { changes, requestedBy } = wire.configuration;
    return {
      kind: 'configuration',
      index,
      term,
      configuration: configurationFromWire(wire.configuration),
      changes: changesFromWire(changes),
      requestedBy: memberId(requestedBy, 'configuration.requestedBy'),
    };
  }
  if (wire.noOp) return { kind: 'no-op', index, term };
  throw new DecodeError('unknown kind of entry');
}

const changeKinds = {
  create: raftpad.ChangeKind.CREATE,
  'add-learner': raftpad.ChangeKind.ADD_LEARNER,
  promote: raftpad.ChangeKind.PROMOTE,
  remove: raftpad.ChangeKind.REMOVE,
  demote: raftpad.ChangeKind.DEMOTE,
  recover: raftpad.ChangeKind.RECOVER,
} as const;
const changeTypes = invertTable(changeKinds);

const causes = { resting: raftpad.DemotionCause.RESTING, silent: raftpad.DemotionCause.SILENT } as const;
const causeNames = invertTable(causes);

const voteRules = { keep: raftpad.VoteRule.KEEP, shrink: raftpad.VoteRule.SHRINK } as const;
const voteRuleNames = invertTable(voteRules);

export function changeToWire(change: ConfigurationChange): raftpad.ConfigurationChange {
  if (change.type === 'set-votes') {
    return { kind: changeKinds.promote, member: change.member, votes: voteRules[change.votes] };
  }
  if (change.type === 'add-learner' && change.isObserver) {
    return { kind: changeKinds[change.type], member: change.member, isObserver: true };
  }
  const because = change.type === 'demote' && change.because !== undefined ? { because: causes[change.because] } : {};
  return { kind: changeKinds[change.type], member: change.member, ...because };
}
export function changesFromWire(wire: readonly raftpad.ConfigurationChange[]): readonly ConfigurationChange[] {
  if (wire.length > maxMembers) throw new DecodeError(`changes are more than ${maxMembers}`);
  return wire.map(changeFromWire);
}

function changeFromWire(wire: raftpad.ConfigurationChange): ConfigurationChange {
  const type = lookUpEnum(changeTypes, wire.kind, 'change.kind');
  const member = memberId(wire.member, 'change.member');
  if (wire.votes !== undefined)
    return { type: 'set-votes', member, votes: lookUpEnum(voteRuleNames, wire.votes, 'votes') };
  if (type === 'add-learner' && wire.isObserver === true) return { type, member, isObserver: true };
  if (type !== 'demote' || wire.because === undefined) return { type, member };
  return { type, member, because: lookUpEnum(causeNames, wire.because, 'change.because') };
}

interface WireConfiguration {
  voters: string[];
  learners: string[];
  votersOutgoing: string[];
  demoted: string[];
  observers: string[];
  votes?: raftpad.VoteRule;
}
export function configurationToWire(configuration: Configuration): WireConfiguration {
  return {
    voters: [...configuration.voters],
    learners: [...configuration.learners],
    votersOutgoing: [...configuration.votersOutgoing],
    demoted: [...configuration.demoted],
    observers: [...(configuration.observers ?? [])],
    ...(configuration.votes === undefined ? {} : { votes: voteRules[configuration.votes] }),
  };
}
export function configurationFromWire(wire: WireConfiguration): Configuration {
  return {
    voters: memberIds(wire.voters, 'voters'),
    learners: memberIds(wire.learners, 'learners'),
    votersOutgoing: memberIds(wire.votersOutgoing, 'votersOutgoing'),
    demoted: memberIds(wire.demoted, 'demoted'),
    ...(wire.observers.length === 0 ? {} : { observers: memberIds(wire.observers, 'observers') }),
    ...(wire.votes === undefined ? {} : { votes: lookUpEnum(voteRuleNames, wire.votes, 'votes') }),
  };
}

/**
 * Checks only the format of a member ID. Entries and snapshots need no stricter check: a log with a member that does not
 * exist must still replicate, so that people can remove the member.
 */
const memberIdPattern = /^[1-9A-HJ-NP-Za-km-z]{10,120}$/;
export const isMemberId = (text: string): boolean => memberIdPattern.test(text);

/** Fully validates a PeerId by decoding it, which takes about 20 µs. Required for every member added to a configuration. */
export function isPeerId(text: string): boolean {
  try {
    return peerIdFromString(text).toString() === text;
  } catch {
    return false;
  }
}

export function memberId(value: string | undefined, field: string): MemberId {
  const id = required(value, field);
  if (!isMemberId(id)) throw new DecodeError(`${field} is not a PeerId`);
  return asMemberId(id);
}
export function memberIds(values: readonly string[], field: string): readonly MemberId[] {
  if (values.length > maxMembers) throw new DecodeError(`${field} has more than ${maxMembers} members`);
  return values.map((value) => memberId(value, field));
}

export const termNumber = (value: number | undefined, field: string): Term => asTerm(wholeNumber(value, field));
export const logIndex = (value: number | undefined, field: string): LogIndex => asLogIndex(wholeNumber(value, field));
export const sequenceNumber = (value: number | undefined, field: string): Sequence =>
  asSequence(wholeNumber(value, field));

/** Swaps the keys and values of a table. */
export function invertTable<K extends string, V extends string>(table: Readonly<Record<K, V>>): Partial<Record<V, K>> {
  const result: Partial<Record<V, K>> = {};
  for (const key in table) result[table[key]] = key;
  return result;
}
