import { isOpen, isRevokedAsInviter, isRevokedAutomatically, type Invite } from '../../notes/state/invite-table.ts';
import { ownRegisters } from '../../notes/state/registers.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { isAlias } from '../../notes/text/author-ids.ts';
import { asMemberId, type MemberId } from '../../raft/types.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { readCommand } from '../../replica/raft/command-codec.ts';
import { decodeFacts } from '../../membership/recovery/recovery-facts.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';
import { waitUntil } from './wait-until.ts';

const stepTimeoutMs = 15_000;

/**
 * Repeats the abandoned epoch's invite revocations and removals, but none of the access that it granted. Resolves once
 * they are committed, and the surviving side has decided on the removal of each voter.
 *
 * @throws ApiError
 */
export async function replayRevocations(abandoned: AbandonedEpoch, cluster: Cluster): Promise<void> {
  const { notes, invitations, admissions } = cluster.parts;
  const { rejoins } = admissions;
  // Without its record, a recovery would look like the removal of everyone else.
  if (abandoned.epoch !== 0 && abandoned.facts === null) return;

  const revoked = uncarriedRemovals(abandoned, cluster);
  const needsConfirmation = (laptop: MemberId): boolean =>
    cluster.voters().includes(laptop) ||
    // The removal may be older than the fork, and the surviving side may have admitted the laptop again on purpose.
    (abandoned.base === null &&
      cluster.members().includes(laptop) &&
      rejoins.admittedIndex(laptop) > abandoned.commonIndex);
  const proposed = revoked.filter(needsConfirmation);
  const expelled = revoked.filter((laptop) => !proposed.includes(laptop));
  // Whoever loses access, even a guest, may have seen one of this side's links. A laptop that is unknown here has lost nothing.
  const keepInvites = !expelled.some((laptop) => cluster.canExpel(laptop));
  if (expelled.length > 0) await cluster.expel(expelled, stepTimeoutMs, { keepInvites });
  for (const invite of [...invitesToRevoke(abandoned, notes), ...unknownEndedInvites(abandoned, notes)])
    await invitations.carryRevocation(invite, stepTimeoutMs);
  if (revoked.length > 0) await rejoins.carried(abandoned.epoch, revoked, proposed);
  await waitUntil(cluster.parts, () => !rejoins.awaitsDecision(abandoned.epoch));
}

/**
 * Used instead by a laptop that is not trusted to revoke anything. Waits for decisions on the removals that others have
 * carried over.
 *
 * @returns false if a removed laptop can still receive notes, or a revoked invite is still open, because nobody has
 * carried that over
 * @throws ApiError
 */
export async function awaitRevocations(abandoned: AbandonedEpoch, cluster: Cluster): Promise<boolean> {
  const { rejoins, former } = cluster.parts.admissions;
  await waitUntil(cluster.parts, () => !rejoins.awaitsDecision(abandoned.epoch));
  const hasAccess = (laptop: MemberId): boolean => cluster.members().includes(laptop) || former.mayReturn(laptop);
  return (
    !uncarriedRemovals(abandoned, cluster).some(hasAccess) &&
    !invitesToRevoke(abandoned, cluster.parts.notes).some(isOpen)
  );
}

/**
 * Includes invites that the surviving side has only revoked automatically. If that side is abandoned in turn, its rejoin
 * would not carry those over.
 */
function invitesToRevoke(abandoned: AbandonedEpoch, surviving: NotesState): Invite[] {
  return surviving
    .invites()
    .filter((invite) => isOpen(invite) || isRevokedAutomatically(invite))
    .filter((invite) => wasEnded(abandoned.notes.invite(invite.id), abandoned));
}

/**
 * Returns the ended invites that the surviving side has never had. They may still be open in a third epoch, which that
 * side may rejoin in turn. An expired invite needs no record, because it expires in every epoch.
 */
function unknownEndedInvites(abandoned: AbandonedEpoch, surviving: NotesState): Invite[] {
  return abandoned.notes
    .invites()
    .filter(({ id }) => (surviving.invite(id) ?? abandoned.base?.invite(id) ?? null) === null)
    .filter((invite) => invite.state.type !== 'expired' && wasEnded(invite, abandoned));
}

function uncarriedRemovals(abandoned: AbandonedEpoch, cluster: Cluster): MemberId[] {
  const { self, notes, admissions } = cluster.parts;
  const excludedAtFork = abandoned.base === null ? [] : excludedMembersIn(abandoned.base);
  const alreadyOut = excludedMembersIn(notes);
  return excludedMembersIn(abandoned.notes).filter(
    (laptop) =>
      laptop !== self &&
      !excludedAtFork.includes(laptop) &&
      !alreadyOut.includes(laptop) &&
      !admissions.rejoins.wasRelayed(abandoned.epoch, laptop),
  );
}

/** Returns the laptops that were members once, and now need an approval to return. */
export function excludedMembersIn(notes: NotesState): MemberId[] {
  const { former = [] } = decodeFacts(notes.register(ownRegisters.recovery)) ?? {};
  return notes
    .roster()
    .filter(({ member }) => !isAlias(member))
    .map(({ member }) => asMemberId(member))
    .filter((laptop) => !notes.members.includes(laptop) && !former.includes(laptop));
}

/**
 * Ignores invites that a recovery revoked automatically by leaving out their inviter, because nobody chose to end
 * those.
 */
function wasEnded(invite: Invite | null, abandoned: AbandonedEpoch): boolean {
  if (invite === null || isOpen(invite)) return false;
  const { facts } = abandoned;
  const mayBeByRecovery = facts !== null && invite.inviter !== facts.by && isRevokedAsInviter(invite);
  return !mayBeByRecovery || (!isRevokedAutomatically(invite) && mayHaveOwnRevocation(invite, abandoned));
}

/**
 * Below feature level 6, only the log shows who ended an invite. If that part has been compacted, assume that it was
 * deliberate.
 */
function mayHaveOwnRevocation({ id, inviter }: Invite, { entries, notes, commonIndex }: AbandonedEpoch): boolean {
  if ((entries[0]?.index ?? Infinity) > commonIndex + 1) return true;
  return entries.some((entry) => {
    if (entry.kind !== 'command' || entry.member !== inviter) return false;
    const command = readCommand(entry.payload, notes.featureLevel);
    return command?.type === 'end-invite' && command.invite === id;
  });
}
