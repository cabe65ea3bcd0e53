import { isVoter, quorumOf } from './configuration.ts';
import { hasLiveLeader, sendPreVoteProbes } from './election.ts';
import { unreachable } from './invariant.ts';
import { limits } from './limits.ts';
import { becomeFollower } from './roles.ts';
import { asTerm } from './types.ts';
import type { Core } from './core.ts';
import type { MemberId, MessageBody, Term } from './types.ts';

/**
 * Limits for newer terms. A newer term replaces the current one (§5.1) and ends the leadership of the older term. A
 * malicious or broken member could use this to disable a cluster. Ignoring a message is always safe.
 */

/**
 * True if a term is close enough to the last term with a known leader. The current term is no base for this limit,
 * because many small steps could carry one member out of reach of the others.
 *
 * The limit grows while there is no leader. One member can bring another member to the limit, and the others must still
 * believe the next term, in which that member campaigns. `raiseTermForFollower` helps a member beyond the limit of the
 * others.
 *
 * A member that was away for a long time may really be far behind. It asks the voters, and believes a majority of them.
 */
export function isCredible(core: Core, from: MemberId, term: Term): boolean {
  const lastLedTerm = Math.max(core.log.lastTerm, core.joinedAt?.term ?? 0);
  const ledAtMs = core.role.type === 'leader' ? core.nowMs : core.newerTerms.ledAtMs;
  const electionTimeouts = (core.nowMs - ledAtMs) / core.timing.electionTimeoutMs;
  if (term <= lastLedTerm + limits.numberLead + termsPerTimeout * electionTimeouts) return true;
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

/** More than correct members need, but too few to carry a member far in a night without a leader. */
const termsPerTimeout = 1_000;

/**
 * A follower that is too far ahead cannot return to a lower term, so the leader raises its own term, with limited
 * speed.
 */
export function raiseTermForFollower(core: Core, from: MemberId, message: MessageBody): void {
  if (core.role.type !== 'leader' || message.type !== 'append-rejected' || !isVoter(core.log.configuration, from))
    return;
  if (allowInterruption(core, from)) adoptTerm(core, asTerm(core.term + limits.numberLead / 2));
}

/**
 * True if this message may end a leadership or a campaign. Correct members need only these messages to agree on a term:
 * from a newer leader or candidate, or the rejection by a member that cannot return to an older term. While a leader is
 * live, a candidate needs the leader's request (dissertation §4.2.3).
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
 * Adopts a newer term. A deposed leader campaigns immediately, because its followers may still be connected and wait
 * for nobody else. During a transfer it does not campaign, because it would compete with its successor.
 */
export function adoptTerm(core: Core, term: Term): void {
  const isDeposed = core.role.type === 'leader' && core.role.transfer === null;
  becomeFollower(core, term, null);
  if (isDeposed && core.extensions.earlyRetries && core.role.type === 'follower')
    core.role.electionDeadlineMs = core.nowMs;
}
