import { isMember, isObserver } from './configuration.ts';
import { electionTimeoutMs, leaderOf, newWireRequest } from './core.ts';
import { isPresent, silentForMs } from './peer-contact.ts';
import { asLogIndex } from './types.ts';
import type { Core, Leader, Requester, Transfer } from './core.ts';
import type { MemberId, MessageOf, RequestId, TransferOutcome } from './types.ts';

/**
 * Leadership transfer (dissertation §3.10). The leader holds commands, replicates its whole log to the target, and
 * tells the target to campaign. If the target does not win within an election timeout, the leader aborts the transfer
 * and continues.
 */

/** Handles a transfer requested by the local driver. */
export function requestTransfer(core: Core, request: RequestId, to: MemberId | null): void {
  const leader = leaderOf(core);
  if (core.role.type === 'leader') {
    const outcome = beginTransfer(core, core.role, to, { from: core.self, request });
    if (outcome !== null) core.effects.transferSettled(request, outcome);
  } else if (leader === null) {
    core.effects.transferSettled(request, { type: 'refused', reason: 'not-leader' });
  } else {
    const wireRequest = newWireRequest(core);
    core.forwardedTransfers.set(wireRequest, { request, leader, term: core.term, to });
    core.effects.send(leader, { type: 'transfer-request', term: core.term, request: wireRequest, to });
  }
}

/**
 * Handles a transfer that another member requests. A success needs no response, because the requester sees the new
 * leader.
 */
export function receiveTransferRequest(core: Core, from: MemberId, message: MessageOf<'transfer-request'>): void {
  const { request, to } = message;
  if (core.role.type !== 'leader') {
    respond(core, from, request, { type: 'refused', reason: 'not-leader' });
  } else if (isObserver(core.log.configuration, from)) {
    respond(core, from, request, { type: 'refused', reason: 'observer' });
  } else if (isMember(core.log.configuration, from)) {
    const outcome = beginTransfer(core, core.role, to, { from, request });
    if (outcome !== null) respond(core, from, request, outcome);
  }
}

export function receiveTransferResponse(core: Core, from: MemberId, message: MessageOf<'transfer-response'>): void {
  const forwarded = core.forwardedTransfers.get(message.request);
  if (forwarded === undefined || forwarded.leader !== from) return;
  core.forwardedTransfers.delete(message.request);
  core.effects.transferSettled(forwarded.request, message.outcome);
}

/** The requester has stopped waiting. The transfer may still happen. */
export function forgetTransfer(core: Core, request: RequestId): void {
  for (const [wireRequest, forwarded] of core.forwardedTransfers) {
    if (forwarded.request === request) core.forwardedTransfers.delete(wireRequest);
  }
}

/** Sends `timeout-now` to a target that has the whole log. Aborts if the target lost its vote or takes too long. */
export function advanceTransfer(core: Core): void {
  const { role } = core;
  if (role.type !== 'leader' || role.transfer === null) return;
  const { transfer } = role;
  const progress = role.peers.get(transfer.target);
  if (progress === undefined || !core.log.configuration.voters.includes(transfer.target)) {
    abortTransfer(core, role, transfer, 'not-a-voter');
  } else if (core.nowMs >= transfer.deadlineMs) {
    abortTransfer(core, role, transfer, transfer.isTimeoutNowSent ? 'timeout' : 'target-behind');
  } else if (!transfer.isTimeoutNowSent && progress.matchIndex === core.log.lastIndex) {
    role.transfer = { ...transfer, isTimeoutNowSent: true };
    sendTimeoutNow(core, role, transfer.target);
  }
}

/** Aborts the transfer to a member whose connection closed. */
export function transferTargetDisconnected(core: Core, peer: MemberId): void {
  if (core.role.type !== 'leader' || core.role.transfer?.target !== peer) return;
  abortTransfer(core, core.role, core.role.transfer, 'target-unreachable');
}

/** Returns when the current transfer is aborted, or null if no transfer is in progress. */
export function transferDueMs(leader: Leader): number | null {
  return leader.transfer?.deadlineMs ?? null;
}

/** After losing leadership, keeps the local driver's transfer request until the next leader is known. */
export function keepLedTransferRequest(core: Core, led: Leader): void {
  const { transfer } = led;
  if (transfer === null || transfer.requester?.from !== core.self) return;
  const { requester, target } = transfer;
  const term = led.term;
  core.forwardedTransfers.set(newWireRequest(core), {
    request: requester.request,
    leader: core.self,
    term,
    to: target,
  });
  led.transfer = null;
}

/** Answers the requesters once a newer term has a leader. */
export function settleTransfers(core: Core): void {
  const leader = leaderOf(core);
  if (leader === null) return;
  for (const [wireRequest, { request, leader: asked, term, to }] of core.forwardedTransfers) {
    if (core.term <= term) continue;
    core.forwardedTransfers.delete(wireRequest);
    const isTransferred = to === null ? leader !== asked : leader === to;
    core.effects.transferSettled(
      request,
      isTransferred ? { type: 'transferred', leader } : { type: 'refused', reason: 'leadership-lost' },
    );
  }
}

/**
 * Tells the most up-to-date voter to campaign, before this leader steps down. Without this message, the other members
 * would wait for an election timeout.
 */
export function nameSuccessor(core: Core, leader: Leader): void {
  const target = mostUpToDateVoter(core, leader);
  if (target !== null) sendTimeoutNow(core, leader, target);
}

function sendTimeoutNow(core: Core, leader: Leader, successor: MemberId): void {
  for (const peer of leader.peers.keys()) core.effects.send(peer, { type: 'timeout-now', term: core.term, successor });
  core.effects.trace({ type: 'transfer', to: successor, phase: 'told' });
}

/** @returns the outcome if it is known immediately, or null if the transfer is in progress */
export function beginTransfer(
  core: Core,
  leader: Leader,
  to: MemberId | null,
  requester: Requester | null,
): TransferOutcome | null {
  if (to === core.self) return { type: 'already' };
  const target = to ?? mostUpToDateVoter(core, leader);
  if (target === null) return { type: 'refused', reason: 'no-voter-present' };
  if (!core.log.configuration.voters.includes(target)) return { type: 'refused', reason: 'not-a-voter' };
  if (leader.transfer?.target === target) return { type: 'refused', reason: 'transfer-in-progress' };
  // An unresponsive target would block commands for a whole election timeout. A new leader first gives it time to respond.
  const isSilent = silentForMs(core, leader, target) >= electionTimeoutMs(core);
  if (isSilent) return { type: 'refused', reason: 'target-unreachable' };
  if (leader.transfer !== null) abortTransfer(core, leader, leader.transfer, 'superseded');
  const deadlineMs = core.nowMs + electionTimeoutMs(core);
  leader.transfer = { target, requester, deadlineMs, isTimeoutNowSent: false };
  core.effects.trace({ type: 'transfer', to: target, phase: 'begun' });
  return null;
}

/** Returns the voter with the longest known log, excluding those that are going offline or unresponsive. */
export function mostUpToDateVoter(core: Core, leader: Leader): MemberId | null {
  let furthest: MemberId | null = null;
  let matchIndex = asLogIndex(-1);
  for (const voter of core.log.configuration.voters) {
    const progress = leader.peers.get(voter);
    if (progress === undefined || progress.isResting || !isPresent(core, leader, voter)) continue;
    if (progress.matchIndex <= matchIndex) continue;
    furthest = voter;
    ({ matchIndex } = progress);
  }
  return furthest;
}

function abortTransfer(
  core: Core,
  leader: Leader,
  { target, requester }: Transfer,
  reason: Extract<TransferOutcome, { type: 'refused' }>['reason'],
): void {
  leader.transfer = null;
  core.effects.trace({ type: 'transfer', to: target, phase: 'given-up' });
  if (requester === null) return;
  const outcome: TransferOutcome = { type: 'refused', reason };
  if (requester.from === core.self) core.effects.transferSettled(requester.request, outcome);
  else respond(core, requester.from, requester.request, outcome);
}

function respond(core: Core, to: MemberId, request: RequestId, outcome: TransferOutcome): void {
  core.effects.send(to, { type: 'transfer-response', term: core.term, request, outcome });
}
