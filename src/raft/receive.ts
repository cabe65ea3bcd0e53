import { receiveAppendRequest, rejectOldTerm } from './append.ts';
import * as election from './election.ts';
import * as idleCluster from './idle-cluster.ts';
import { unreachable } from './invariant.ts';
import { limits } from './limits.ts';
import * as membership from './membership.ts';
import * as newerTerms from './newer-terms.ts';
import * as proposals from './proposals.ts';
import * as reads from './reads.ts';
import * as replication from './replication.ts';
import { becomeFollower } from './roles.ts';
import * as snapshots from './snapshots.ts';
import * as transfer from './transfer.ts';
import { validationErrorOf } from './validate.ts';
import type { Core } from './core.ts';
import type { MemberId, Message, MessageBody } from './types.ts';

const responses: ReadonlySet<Message['type']> = new Set([
  'pre-vote-response',
  'vote-response',
  'append-accepted',
  'append-rejected',
]);

/** Applies the rules for every message (§5.1; figure 2, "Rules for Servers"), then the rules for its type. */
export function receive(core: Core, from: MemberId, message: Message): void {
  const isResponse = responses.has(message.type);
  core.verdict = isResponse ? 'not-needed' : 'handled';
  const defect = from === core.self ? 'the sender has the ID of this member' : validationErrorOf(message);
  if (defect !== null) return ignore(core, from, message, defect);
  if (!hasSameEpoch(core, from, message)) return;
  if (idleCluster.isRequest(message)) idleCluster.wakeUp(core);
  // A pre-vote request carries a term that the candidate has not entered yet, so no member adopts that term.
  if (message.type === 'pre-vote-request') return election.receivePreVoteRequest(core, from, message);
  if (message.term > core.term) {
    if (!newerTerms.isCredible(core, from, message.term)) {
      newerTerms.raiseTermForFollower(core, from, message);
      return ignore(core, from, message, 'the term is too far ahead');
    }
    if (!newerTerms.mayInterrupt(core, from, message)) return election.ignoreVoteRequest(core, from, message);
    newerTerms.adoptTerm(core, message.term);
    if (isResponse) core.verdict = 'newer-term';
  }
  if (message.term < core.term && message.type !== 'pre-vote-response') return receiveOldTerm(core, from, message);
  const validationErrorInContext = dispatch(core, from, message);
  if (validationErrorInContext !== null) ignore(core, from, message, validationErrorInContext);
}

/**
 * Ignores members from another epoch (see `HardState`), whose logs may contradict this one.
 *
 * A new member's log is empty, so it can adopt a newer epoch, but only from a leader: in the wrong epoch, it would ignore its
 * real leader. It never does so during a snapshot transfer, which is about to give it a log.
 */
function hasSameEpoch(core: Core, from: MemberId, { epoch, type }: Message): boolean {
  if (epoch === core.epoch) return true;
  const isFromLeader = type === 'append-request' || type === 'snapshot-offer';
  const isNewer = epoch > core.epoch && epoch <= core.epoch + limits.termOrEpochJump;
  const isNewMember = core.log.lastIndex === 0 && core.joinedAt?.replacesLog !== true;
  if (isNewer && isFromLeader && isNewMember && core.receiving === null) {
    core.epoch = epoch;
    becomeFollower(core, core.term, null); // the leader of this term in the old epoch does not lead in the new one
    return true;
  }
  core.effects.trace({ type: 'other-epoch', from, epoch, own: core.epoch });
  return false;
}

/** Answers requests, so that the sender learns the newer term. Ignores responses, which are outdated. */
function receiveOldTerm(core: Core, from: MemberId, message: MessageBody): void {
  core.verdict = 'stale-term';
  if (message.type === 'append-request') rejectOldTerm(core, from, message.previousIndex);
  else if (message.type === 'snapshot-offer') rejectOldTerm(core, from, message.snapshot.index);
  else if (message.type === 'vote-request') election.receiveVoteRequest(core, from, message);
}

/** @returns how this message violates the protocol, or null if it is valid */
function dispatch(
  core: Core,
  from: MemberId,
  message: Exclude<MessageBody, { type: 'pre-vote-request' }>,
): string | null {
  switch (message.type) {
    case 'append-request':
      return receiveAppendRequest(core, from, message);
    case 'append-accepted':
      return replication.receiveAppendAccepted(core, from, message);
    case 'append-rejected':
      return replication.receiveAppendRejected(core, from, message);
    case 'snapshot-offer':
      return snapshots.receiveSnapshotOffer(core, from, message);
    case 'snapshot-accepted':
      return snapshots.receiveSnapshotAccepted(core, from, message);
    case 'timeout-now': {
      const voteRequest = election.receiveTimeoutNow(core, from, message.successor);
      if (voteRequest !== null) receive(core, message.successor, voteRequest);
      core.verdict = 'handled';
      return null;
    }
    case 'pre-vote-response':
      election.receivePreVoteResponse(core, from, message);
      return null;
    case 'vote-request':
      election.receiveVoteRequest(core, from, message);
      return null;
    case 'vote-response':
      election.receiveVoteResponse(core, from, message);
      return null;
    case 'propose':
      proposals.receivePropose(core, from, message);
      return null;
    case 'propose-held':
      proposals.receiveProposeHeld(core, from, message);
      return null;
    case 'transfer-request':
      transfer.receiveTransferRequest(core, from, message);
      return null;
    case 'transfer-response':
      transfer.receiveTransferResponse(core, from, message);
      return null;
    case 'change-request':
      membership.receiveChangeRequest(core, from, message);
      return null;
    case 'change-response':
      membership.receiveChangeResponse(core, from, message);
      return null;
    case 'read-request':
      reads.receiveReadRequest(core, from, message);
      return null;
    case 'read-response':
      reads.receiveReadResponse(core, from, message);
      return null;
    default:
      return unreachable(message);
  }
}

function ignore(core: Core, from: MemberId, message: Message, reason: string): void {
  core.verdict = 'impossible';
  core.effects.trace({ type: 'rejected-message', from, reason: `${message.type}: ${reason}` });
}
