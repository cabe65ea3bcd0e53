/** Decides whether a cluster may be recovered. Recovering beside a working cluster would split it. */
import type { KnownMember } from '../../network/types.ts';
import { votersOf } from '../../raft/configuration.ts';
import { Log } from '../../raft/log.ts';
import type { MemberId, Restored } from '../../raft/types.ts';
import { delay, type Clock } from '../../system/clock.ts';
import { RaftError } from '../api/errors.ts';
import { decodePayload } from '../machine/payloads.ts';
import type { NodeFile } from './node-file.ts';
import type { NodeConnection } from './ports.ts';

/** What a storage held before its recovery. */
export interface LostCluster {
  readonly old: NodeFile;
  /** False for a copy, and for a node that was removed. */
  readonly mayRun: boolean;
  readonly restored: Restored;
  /** The addresses in the snapshot. */
  readonly addresses: ReadonlyMap<MemberId, readonly string[]>;
}

const retryMs = 500;

/**
 * Throws RaftError unless every other node stays unreachable for `timeoutMs`. One answer is enough, because this storage
 * may be too old to know the current members, or unable to talk to them.
 */
export async function requireLostCluster(
  lost: LostCluster,
  connection: Pick<NodeConnection, 'findRunning'>,
  clock: Clock,
  timeoutMs: number,
): Promise<void> {
  const { old, mayRun, restored } = lost;
  if (restored.snapshot === null && restored.entries.length === 0)
    throw refused('This node never received any data. Recover another one.');
  // Left in a script, the option would split the cluster whenever this node starts first.
  if (mayRun && old.file.isFreshlyRecovered)
    throw refused(
      'This storage has been recovered already. Omit recover. To recover it again, first open it once without.',
    );
  const voters = votersOf(new Log(restored.entries, restored.snapshot).configuration);
  if (mayRun && voters.every((voter) => voter === old.id))
    throw refused('This node is a majority on its own. Omit recover.');

  const nodes = nodesKnownTo(lost);
  const searching = new AbortController();
  const timer = clock.after(timeoutMs, () => searching.abort());
  try {
    while (!searching.signal.aborted) {
      const running = await connection.findRunning(nodes, searching.signal);
      if (running !== null)
        throw refused(
          `The node ${running} is still running. Omit recover, or stop all nodes first if the majority is lost.`,
        );
      await delay(clock, retryMs);
    }
  } finally {
    timer.cancel();
    searching.abort();
  }
}

/** Includes the storage's own node, which may be running from the original of a copy. */
function nodesKnownTo({ old, restored, addresses }: LostCluster): KnownMember[] {
  const introduced = old.file.cluster?.introduction?.members ?? [];
  const known = new Map([...introduced.map(({ member, addresses }) => [member, addresses] as const), ...addresses]);
  for (const entry of restored.entries) {
    const payload = entry.kind === 'command' ? decodePayload(entry.payload) : null;
    if (payload?.type === 'addresses') known.set(payload.member, payload.addresses);
  }
  return [...known].map(([member, addresses]) => ({ member, name: '', addresses }));
}

function refused(message: string): RaftError {
  return new RaftError('refused', 'no', message);
}
