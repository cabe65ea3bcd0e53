import { fork } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { Laptops, leaderOf } from '../../support/members/harness.ts';
import { reservePort } from '../../support/ports.ts';
import { ProcessWatch } from '../../support/process-watch.ts';
import { medians, prefixKeys, withRivals, type BenchResults } from '../bench-results.ts';
import { ClientProcess } from '../client-process.ts';
import { countOption, secondsOption, seedOption, versionOption, type Values } from '../command-line/options.ts';
import { measureInterleaved } from '../measure-interleaved.ts';
import type { Report } from '../types.ts';
import { documentCount } from './documents.ts';
import { rivalPackages } from './install.ts';

export const editsOptions = {
  members: countOption('the size of Raftpad’s group', 3, { max: 5 }),
  rounds: countOption('the number of rounds', 5),
  seconds: secondsOption('the duration of each load in a round', 2),
  seed: seedOption,
  against: versionOption,
};

const hocuspocus = `Hocuspocus ${rivalPackages['@hocuspocus/server']}`;
const whatIsStored = [
  'Before an edit is acknowledged:',
  '- Raftpad has synced it to the logs of a majority.',
  `- .hocuspocus (${hocuspocus}, no debounce) has written the whole document to SQLite on one server.`,
  `- .hocuspocusDefault (${hocuspocus}) has it in memory, and stores the document 2 to 10 s later.`,
  `- .automerge (automerge-repo ${rivalPackages['@automerge/automerge-repo']}) has written it to a local file, without a sync or a network.`,
];

/** Measures one-character edits, each of which waits for its acknowledgement, in Raftpad and in its alternatives. */
export async function benchEdits(options: Values<typeof editsOptions>): Promise<Report> {
  const { members, rounds, seconds, against } = options;
  const seed = String(options.seed ?? randomInt(1_000_000));
  const laptops = new Laptops();
  const servers: ProcessWatch[] = [];
  const clients = new Map<string, ClientProcess>();
  try {
    clients.set('raftpad', await startRaftpad(laptops, members, null, seed));
    if (against !== null) clients.set('other', await startRaftpad(laptops, members, against, seed));
    for (const [name, mode] of Object.entries({ hocuspocus: 'stored', hocuspocusDefault: 'default' })) {
      const port = String(await reservePort());
      const database = join(await laptops.folder(), 'documents.sqlite');
      const server = fork(join(import.meta.dirname, 'hocuspocus-server.ts'), [port, database, mode]);
      servers.push(new ProcessWatch('Hocuspocus', server));
      await once(server, 'message');
      clients.set(name, new ClientProcess('edits/hocuspocus-client.ts', port, mode, seed));
    }
    clients.set('automerge', new ClientProcess('edits/automerge-client.ts', await laptops.folder(), seed));

    const figures: Record<string, number> = {};
    for (const inFlight of [documentCount, 1]) {
      const measure = async (client: ClientProcess): Promise<BenchResults[]> => {
        const { perSecond, p50Ms, p99Ms } = await client.apply({ inFlight, seconds });
        return [{ perSecond, p50Ms, p99Ms }];
      };
      const samples = await measureInterleaved([...clients.values()], rounds, measure);
      const { raftpad = {}, ...rivals } = Object.fromEntries(
        [...clients.keys()].map((name, at) => [name, medians(samples[at] ?? [])]),
      );
      Object.assign(figures, prefixKeys(`edits.${inFlight}`, withRivals(raftpad, rivals)));
    }
    return { figures, remarks: [`Seed ${seed}`, ...whatIsStored] };
  } finally {
    for (const client of clients.values()) await client.stop();
    for (const server of servers) await server.end('SIGKILL');
    await laptops.close();
  }
}

/** Starts a group, and returns a client of its leader. */
async function startRaftpad(
  laptops: Laptops,
  size: number,
  checkout: string | null,
  seed: string,
): Promise<ClientProcess> {
  const version = checkout === null ? {} : { bundle: join(checkout, 'out/member.cjs') };
  const members = await laptops.clusterOf(
    Array.from({ length: size }, (_, at) => ({ name: `Laptop ${at}`, ...version })),
  );
  const { dataDirectory } = await leaderOf(members);
  for (const member of members) member.client.close();
  return new ClientProcess('raftpad-client.ts', dataDirectory, 'edits', seed);
}
