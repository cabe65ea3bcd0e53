import { isVoter, quorumOf } from './configuration.ts';
import { hasLiveLeader, sendPreVoteProbes } from './election.ts';
import { unreachable } from './invariant.ts';
import { limits } from './limits.ts';
import { becomeFollower } from './roles.ts';
import { asTerm } from './types.ts';
import type { Core } from './core.ts';
import type { MemberId, MessageBody, Term } from './types.ts';

/**
 * Limits when a higher term is accepted. A higher term normally replaces the current one and deposes its leader (§5.1), which
 * a faulty or malicious member could exploit to halt the cluster. Ignoring a message is always safe.
 */

/**
 * True if `term` is close enough to the last term with a known leader. The limit is not relative to the current term, because
 * many small increments could then push one member out of the others' range.
 *
 * The limit grows while there is no leader: a member may be pushed right up to it, and the others must still accept the next
 * term when that member campaigns. `raiseTermForFollower` handles a member that is already out of range.
 *
 * A member that has been offline for a long time may really be far behind, so it polls the voters and trusts a majority.
 */
export function isCredible(core: Core, from: MemberId, term: Term): boolean {
  const lastLedTerm = Math.max(core.log.lastTerm, core.joinedAt?.term ?? 0);
  const ledAtMs = core.role.type === 'leader' ? core.nowMs : core.newerTerms.ledAtMs;
  const electionTimeouts = (core.nowMs - ledAtMs) / core.timing.electionTimeoutMs;
  if (term <= lastLedTerm + limits.termOrEpochJump + termsPerTimeout * electionTimeouts) return true;
  const { configuration } = core.log;
  const { implausibleTerms } = core.newerTerms;
  if (!isVoter(configuration, from)) return false;
  const isNewTerm = implausibleTerms.get(from) !== term;
  implausibleTerms.set(from, term);
  const believed = quorumOf(configuration).agreed((voter) =>
    voter === core.self ? core.term : (implausibleTerms.get(voter) ?? 0),
  );
  if (believed > core.term) becomeFollower(core, asTerm(believed), null);
  else if (isNewTerm) sendPreVoteProbes(core);
  return term <= core.term;
}

/** More than correct members need, but too few to push a member's term far during a night without a leader. */
const termsPerTimeout = 1_000;

/** A follower whose term is too far ahead cannot lower it, so the leader raises its own term at a limited rate. */
export function raiseTermForFollower(core: Core, from: MemberId, message: MessageBody): void {
  if (core.role.type !== 'leader' || message.type !== 'append-rejected' || !isVoter(core.log.configuration, from))
    return;
  if (allowInterruption(core, from)) adoptTerm(core, asTerm(core.term + limits.termOrEpochJump / 2));
}

/**
 * True if this message may depose a leader or end a campaign. To converge on a term, correct members need only requests from a
 * newer leader or candidate, and rejections from a member with a higher term. While a leader is live, a candidate must be its
 * chosen successor (dissertation §4.2.3).
 */
export function mayInterrupt(core: Core, from: MemberId, message: MessageBody): boolean {
  const { role } = core;
  if (!core.extensions.checkQuorum) return true;
  switch (message.type) {
    case 'append-request':
    case 'snapshot-offer':
      return true;
    case 'vote-request':
      return isSuccessor(core, from) || (!hasLiveLeader(core, from) && allowInterruption(core, from));
    case 'pre-vote-response':
      return role.type === 'pre-candidate' && allowInterruption(core, from);
    case 'vote-response':
      return role.type === 'candidate' && allowInterruption(core, from);
    case 'append-rejected':
      return role.type === 'leader' && allowInterruption(core, from);
    case 'pre-vote-request':
    case 'append-accepted':
    case 'snapshot-accepted':
    case 'timeout-now':
    case 'propose':
    case 'propose-held':
    case 'change-request':
    case 'change-response':
    case 'transfer-request':
    case 'transfer-response':
    case 'read-request':
    case 'read-response':
      return false;
    default:
      return unreachable(message);
  }
}

/**
 * The shortest time between two interruptions by one member, in election timeouts. Correct members rarely interrupt. A
 * member that always sends newer terms must leave the others enough time to elect a leader and to remove that member.
 */
const interruptionPauses = { leader: 5, election: 1 / 4 } as const;

/** Records the interruption if it is allowed. */
function allowInterruption(core: Core, from: MemberId): boolean {
  const { interruptedAtMs } = core.newerTerms;
  const pause = interruptionPauses[hasLiveLeader(core, from) ? 'leader' : 'election'];
  const lastMs = interruptedAtMs.get(from) ?? -Infinity;
  if (core.nowMs - lastMs < pause * core.timing.electionTimeoutMs) return false;
  interruptedAtMs.set(from, core.nowMs);
  return true;
}

/** Only the leader itself names its successor, so no other member can pretend to be the successor. */
function isSuccessor({ role }: Core, member: MemberId): boolean {
  if (role.type === 'leader') return role.transfer?.target === member;
  return role.type === 'follower' && role.successor === member;
}

/**
 * Adopts a higher term. A deposed leader campaigns immediately, because its followers may still be connected and waiting for
 * it. The exception is a leadership transfer, where it would compete with its successor.
 */
export function adoptTerm(core: Core, term: Term): void {
  const isDeposed = core.role.type === 'leader' && core.role.transfer === null;
  becomeFollower(core, term, null);
  if (isDeposed && core.extensions.earlyRetries && core.role.type === 'follower')
    core.role.electionDeadlineMs = core.nowMs;
}
