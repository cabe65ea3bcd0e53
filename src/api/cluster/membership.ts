/** The methods that lead into and out of a cluster, also after a lost majority. */
import { z } from 'zod';
import type { NewlyShared } from '../shared/newly-shared.ts';
import type { FoundTextLine, InvitationLine } from './member-status.ts';
import { memberId, name, none, noteId, title, wait } from '../shared/parameters.ts';

/** The six digits of a request to join, with or without the gap in the middle. */
const joinCode = z.string().regex(/^[0-9]{3} ?[0-9]{3}$/, 'six digits');

/** Any pasted text. The call explains why it is not a valid link. */
const inviteLink = z.string().min(1).max(20_000);

const inviteId = z.string().regex(/^[0-9a-f]{32}$/, '32 hex digits');

/** See `ClusterStatus.votes`. */
const votes = z.enum(['keep', 'shrink']);

export const membershipMethods = {
  /** Creates a cluster with this laptop as its only member. `votes`: `shrink` by default. */
  create: z.object({ clusterName: name, name: name.optional(), votes: votes.optional() }).strict(),
  /** Changes the rule for the votes of absent members. Fails with `refused` while a member needs an update for it. */
  setVotes: z.object({ votes, ...wait }).strict(),
  /** Asks to join a cluster nearby, or the cluster of the laptop at `address`. `status.phase` shows the decision. */
  requestJoin: z.union([
    z
      .object({
        clusterId: z.string().min(1).max(64),
        epoch: z.number().int().min(0).optional(),
        name: name.optional(),
      })
      .strict(),
    z.object({ address: z.string().min(1).max(300), name: name.optional() }).strict(),
  ]),
  /** Cancels `requestJoin` or `joinByInvite`. */
  cancelJoin: none,
  /** Creates an invite. Every person with the link can join, and only this call returns it. */
  createInvite: z
    .object({
      /** True: the link admits several laptops, its guests, until it ends. Default: one laptop. */
      room: z.boolean().optional(),
      /** False: the guests of the room are observers, which never vote. Fails with `refused` below feature level 3. Default: true. */
      guestsVote: z.boolean().optional(),
      expiresInMs: z
        .number()
        .int()
        .min(1_000)
        .max(7 * 24 * 3_600_000)
        .optional(),
      ...wait,
    })
    .strict(),
  revokeInvite: z.object({ invite: inviteId, ...wait }).strict(),
  /** Ends an invite for a room, and removes all its guests in one change of membership. Needs a majority. */
  removeGuests: z.object({ invite: inviteId, ...wait }).strict(),
  /** Decodes an invite link, without the network. */
  readInvite: z.object({ link: inviteLink }).strict(),
  /** Joins the cluster of the invite. Resolves when this laptop is a member. `status.phase` shows the progress. `merge`: see `rejoin`. */
  joinByInvite: z.object({ link: inviteLink, name: name.optional(), merge: z.boolean().optional() }).strict(),
  /**
   * Admits laptops that asked to join, in one change of membership. Returns the admitted laptops, without those that have
   * cancelled their request. Fails with `unknown-member` if none is left.
   *
   * `codes` contains the six digits that a person read on the screens of the joining laptops, by member. If one of them is
   * wrong, the call fails with `wrong-code` and admits no laptop.
   */
  approve: z
    .object({ members: z.array(memberId).min(1).max(64), codes: z.record(memberId, joinCode).optional(), ...wait })
    .strict(),
  refuse: z.object({ member: memberId, ...wait }).strict(),
  /**
   * Leaves the cluster. A leader transfers its leadership first. The notes stay in the data directory. Without a majority
   * the call fails with `no-majority`. With `force` this laptop leaves anyway, but the others still count it as a member.
   * An observer needs no majority. The last member that can vote removes the observers.
   */
  leave: z.object({ force: z.boolean().optional(), ...wait }).strict(),
  /**
   * Removes other members, in one change of membership. A leader among them transfers its leadership first. A laptop from
   * `cluster.recovery.former` is blocked: it needs an approval or an invite from now on. No invite that exists now admits any of them.
   */
  remove: z.object({ members: z.array(memberId).min(1).max(64), ...wait }).strict(),
  /** Transfers leadership to the voter `to`, or to the voter with the longest log. Works on every member. */
  handOver: z.object({ to: memberId.optional(), ...wait }).strict(),
  /**
   * Continues the cluster on this laptop alone, after the majority was lost. Fails with `refused` while a leader exists
   * or can be elected. `clusterName`: typed by a person to confirm.
   */
  recover: z.object({ clusterName: z.string().max(200) }).strict(),
  /**
   * Joins another epoch of this cluster: one from `cluster.elsewhere`, or from the step `recovered` of a repair. The
   * files of this laptop are archived, and its revocations and permanent deletions carry over. `found.list` then contains every text
   * that exists only here. With `merge: true`, this laptop's work is merged, and only what cannot be merged is listed.
   */
  rejoin: z.object({ epoch: z.number().int().min(0), merge: z.boolean().optional() }).strict(),
  /** Cancels `rejoin`. Fails with `refused` if the other members have already admitted this laptop. */
  cancelRejoin: none,
  /** Keeps a member from `cluster.proposedRemovals`. */
  declineRemoval: z.object({ member: memberId }).strict(),
  /** Lists texts that exist only on this laptop: after `rejoin`, or after its removal while edits were waiting. */
  'found.list': none,
  'found.read': z.object({ id: noteId }).strict(),
  /** Creates a note with the text, for all members, and removes the text from the list. */
  'found.add': z.object({ id: noteId, title: title.optional(), ...wait }).strict(),
  'found.discard': z.object({ id: noteId }).strict(),
} as const;

export interface MembershipResults {
  create: Record<string, never>;
  setVotes: Record<string, never>;
  requestJoin: Record<string, never>;
  cancelJoin: Record<string, never>;
  createInvite: { invite: string; link: string; expiresAtMs: number };
  revokeInvite: Record<string, never>;
  /** `staying`: the guests that a majority needs, because too many of the other members are away. */
  removeGuests: { removed: string[]; staying: string[] };
  readInvite: InvitationLine;
  joinByInvite: Record<string, never>;
  approve: { approved: string[] };
  refuse: Record<string, never>;
  leave: { keptIn: string };
  remove: Record<string, never>;
  /** `leader`: the new leader. */
  handOver: { leader: string };
  recover: Record<string, never>;
  rejoin: Record<string, never>;
  cancelRejoin: Record<string, never>;
  declineRemoval: Record<string, never>;
  'found.list': { texts: FoundTextLine[] };
  'found.read': { text: string };
  'found.add': { note: string } & NewlyShared;
  'found.discard': Record<string, never>;
}
