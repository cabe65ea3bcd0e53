import type { OutdatedMember } from '../../api/cluster/cluster-status.ts';
import type { Network } from '../../network/network.ts';
import type { HelloInfo } from '../../network/types.ts';
import { supportedFeatureLevel } from '../../notes/supported-level.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { membersOf } from '../../raft/configuration.ts';
import type { MemberId } from '../../raft/types.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';
import type { MemberDirectory } from './member-directory.ts';

interface VersionSources {
  readonly network: Pick<Network, 'self' | 'nearby'>;
  readonly notes: Pick<NotesState, 'member'>;
  readonly consensus: Pick<NotesConsensus, 'status'>;
  readonly connected: Pick<ConnectedPeers, 'has'>;
  readonly directory: Pick<MemberDirectory, 'nameOf'>;
}

/**
 * Returns the members that last ran an older release. A hello or a raft stream takes precedence over the roster, which
 * cannot record an update without a majority.
 *
 * @param returning nearby laptops that a recovery has left out, and that cannot rejoin without the update
 */
export function outdatedMembers(sources: VersionSources, returning: readonly MemberId[] = []): OutdatedMember[] {
  const { network, notes, consensus, connected, directory } = sources;
  const hellos = new Map(network.nearby().map(({ peer, cluster }) => [peer, cluster]));
  return [...new Set([...membersOf(consensus.status().configuration), ...returning])].flatMap((member) => {
    if (member === network.self || connected.has(member)) return [];
    const hello = hellos.get(member) ?? null;
    const lastKnown = hello ?? notes.member(member);
    if (!lastKnown || !isOutdated(lastKnown)) return [];
    return { member, name: directory.nameOf(member), nearby: hello !== null };
  });
}

export function isOutdated({ featureLevel = 1 }: Pick<NonNullable<HelloInfo['cluster']>, 'featureLevel'>): boolean {
  return featureLevel < supportedFeatureLevel;
}
