import { unreachable } from './invariant.ts';
import { limits } from './limits.ts';
import { mayBeRequested } from './membership.ts';
import { numberInSession } from './sessions.ts';
import { isCount } from './types.ts';
import type { Configuration, LogEntry, MemberId, Message, MessageOf, Sequence, SnapshotMetadata } from './types.ts';

/**
 * Checks a single message for defects that a correct member would never produce. Malformed messages are reported and ignored,
 * because a peer must never be able to crash this member.
 *
 * @returns the defect, or null
 */
export function validationErrorOf(message: Message): string | null {
  if (!isCount(message.term)) return 'invalid term';
  if (!isCount(message.epoch) || !isCount(message.event)) return 'invalid epoch or event';
  switch (message.type) {
    case 'pre-vote-request':
    case 'vote-request':
      if (message.term === 0) return 'an election in term 0';
      return isPosition(message.lastLogIndex, message.lastLogTerm) && message.lastLogTerm <= message.term
        ? null
        : 'invalid end of the log';
    case 'pre-vote-response':
      return isCount(message.askedTerm) ? null : 'invalid requested term';
    case 'append-request':
      return appendError(message);
    case 'append-accepted':
      return isCount(message.matchIndex) && isCount(message.round) ? null : 'invalid numbers';
    case 'append-rejected': {
      const { rejectedIndex, conflictIndex, conflictTerm, round } = message;
      const isPossible = isCount(rejectedIndex) && isPosition(conflictIndex, conflictTerm) && isCount(round);
      return isPossible && conflictIndex <= rejectedIndex ? null : 'invalid numbers';
    }
    case 'propose':
      return proposeError(message);
    case 'change-request':
      if (!isCount(message.request)) return 'invalid request ID';
      if (message.changes.length > limits.configurationMembers) return 'too many changes';
      if (message.changes.some(({ member }) => member === '')) return 'an empty member ID';
      return message.changes.every(mayBeRequested) ? null : 'a change that cannot be requested';
    case 'transfer-request':
      if (message.to === '') return 'an empty member ID';
      return isCount(message.request) ? null : 'invalid request ID';
    case 'snapshot-offer':
      if (message.term === 0) return 'a leader in term 0';
      if (![message.session, message.round, message.nextMs ?? 0].every(isCount)) return 'invalid numbers';
      if (message.snapshot.term > message.term) return 'a snapshot of a future term';
      return snapshotError(message.snapshot);
    case 'snapshot-accepted':
      return isCount(message.session) && isCount(message.round) ? null : 'invalid numbers';
    case 'transfer-response':
    case 'read-request':
    case 'change-response':
      return isCount(message.request) ? null : 'invalid request ID';
    case 'read-response':
      return isCount(message.request) && (message.readIndex === null || isCount(message.readIndex))
        ? null
        : 'invalid numbers';
    case 'vote-response':
    case 'timeout-now':
    case 'propose-held':
      return null;
    default:
      return unreachable(message);
  }
}

function appendError(message: MessageOf<'append-request'>): string | null {
  const { term, previousIndex, previousTerm, entries, leaderCommit, round } = message;
  if (term === 0) return 'a leader in term 0';
  if (!isCount(leaderCommit) || !isCount(round) || !isCount(message.nextMs ?? 0)) return 'invalid numbers';
  if (!isPosition(previousIndex, previousTerm)) return 'invalid position of the entries';
  let last: { readonly index: number; readonly term: number } = { index: previousIndex, term: previousTerm };
  for (const entry of entries) {
    if (entry.index !== last.index + 1 || !isPosition(entry.index, entry.term))
      return 'the entries are not consecutive';
    if (entry.term < last.term) return 'the terms of the entries decrease';
    const defect = entryError(entry);
    if (defect !== null) return defect;
    last = entry;
  }
  return last.term > term ? 'an entry of a future term' : null;
}

function entryError(entry: LogEntry): string | null {
  switch (entry.kind) {
    case 'no-op':
      return null;
    case 'command':
      if (!isSequence(entry.sequence)) return 'invalid sequence of a command';
      return entry.payload.length > limits.payloadBytes ? 'a command that is too large' : null;
    case 'configuration':
      if (entry.changes.length === 0) return 'a configuration without changes';
      return configurationError(entry.configuration);
    default:
      return unreachable(entry);
  }
}

function configurationError(configuration: Configuration): string | null {
  const { voters, learners, votersOutgoing, demoted, observers = [] } = configuration;
  const members = [...voters, ...learners];
  if (voters.length === 0) return 'a configuration without voters';
  if (members.length + votersOutgoing.length > 2 * limits.configurationMembers) {
    return 'a configuration with too many members';
  }
  const namesOnce = (names: readonly string[]): boolean => new Set(names).size === names.length && !names.includes('');
  if (!namesOnce(members) || !namesOnce(votersOutgoing)) return 'a configuration with a repeated or empty member ID';
  const staysLearner = (member: MemberId): boolean => learners.includes(member) && !votersOutgoing.includes(member);
  if (!namesOnce(observers) || !observers.every(staysLearner)) return 'an observer that is no learner';
  return demoted.every((member) => learners.includes(member)) ? null : 'a demoted member that is no learner';
}

function snapshotError(snapshot: SnapshotMetadata): string | null {
  const { index, term, configuration, configurationIndex, sessions } = snapshot;
  if (index === 0 || !isPosition(index, term)) return 'invalid position of the snapshot';
  if (!isCount(configurationIndex) || configurationIndex === 0 || configurationIndex > index) {
    return 'invalid position of the configuration';
  }
  if (sessions.some(([member, sequence]) => member === '' || !isSequence(sequence))) return 'invalid client table';
  return configurationError(configuration);
}

function proposeError({ commands }: MessageOf<'propose'>): string | null {
  let last = 0;
  for (const { sequence, payload } of commands) {
    if (!isSequence(sequence) || sequence <= last) return 'the commands are not in order';
    if (payload.length > limits.payloadBytes) return 'a command that is too large';
    last = sequence;
  }
  return commands.length > limits.messageEntries ? 'too many commands' : null;
}

/** Only the position before the first entry has term 0. */
function isPosition(index: number, term: number): boolean {
  return isCount(index) && isCount(term) && (index === 0) === (term === 0);
}

function isSequence(sequence: Sequence): boolean {
  return isCount(sequence) && numberInSession(sequence) >= 1;
}
