/** `raftpad invite` and `raftpad status`: calls of a running member from the terminal. */
import { createConnection } from 'node:net';
import { createInterface } from 'node:readline';
import { once } from 'node:events';
import type { MemberLine, Phase, Results, RpcResponse } from '../../api/contract.ts';
import { controlSocketPath } from '../../system/control-socket-path.ts';

/** Prints only the link to standard output, so that scripts can use it. Throws errors whose message is for people. */
export async function printInvite(dataDirectory: string): Promise<void> {
  const { link, expiresAtMs } = await call(dataDirectory, 'createInvite');
  console.log(link);
  console.error(`This link admits one laptop, until ${new Date(expiresAtMs).toLocaleString()}. Treat it like a key.`);
}

/** Throws errors whose message is for people. */
export async function printStatus(dataDirectory: string): Promise<void> {
  const { self, phase, cluster } = await call(dataDirectory, 'status');
  console.log(`${self.name} (${self.fingerprint}) ${standingOf(phase, cluster?.name ?? '')}.`);
  if (cluster === null) return;
  if (!cluster.writable) console.log('Changes wait until a majority of the laptops can store them.');
  for (const line of cluster.members) console.log(`  ${line.name} (${line.fingerprint}): ${stateOf(line)}`);
}

function standingOf(phase: Phase, clusterName: string): string {
  if (phase.type === 'member') return `is in the group “${clusterName}”`;
  if (phase.type === 'alone') return 'is in no group. Start it with --join LINK or --create NAME';
  return `is in the phase “${phase.type}”${'clusterName' in phase ? `, with the group “${phase.clusterName}”` : ''}`;
}

const stateOf = ({ connected, role }: MemberLine): string => (connected ? `here, ${role}` : 'away');

async function call<M extends 'createInvite' | 'status'>(dataDirectory: string, method: M): Promise<Results[M]> {
  const socket = createConnection(controlSocketPath(dataDirectory));
  try {
    await once(socket, 'connect').catch((cause: unknown) => {
      throw new Error(
        `No member of this account runs in ${dataDirectory}. Start one with “raftpad member”, or name its folder with --data-dir.`,
        { cause },
      );
    });
    socket.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method })}\n`);
    for await (const line of createInterface({ input: socket })) {
      const response = JSON.parse(line) as RpcResponse;
      if ('error' in response) throw new Error(response.error.message);
      return response.result as Results[M];
    }
    throw new Error('The member ended before it answered.');
  } finally {
    socket.destroy();
  }
}
