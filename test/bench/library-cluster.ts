import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ProcessWatch } from '../support/process-watch.ts';
import type { ServerFacts } from './library-server.ts';
import { pidOf } from './usage.ts';

/** Nodes of `raftpad/raft` on loopback, each in a process of its own. */
export class LibraryCluster {
  /** The leader's is first, as of the last `leaderPort`. */
  #servers: { readonly child: ChildProcess; readonly watch: ProcessWatch }[] = [];

  static async start(size: number, folder: string): Promise<LibraryCluster> {
    const cluster = new LibraryCluster();
    const invite: string[] = [];
    for (let number = 0; number < size; number += 1) {
      const child = fork(join(import.meta.dirname, 'library-server.ts'), [
        join(folder, `library-${size}-${number}`),
        ...invite,
      ]);
      cluster.#servers.push({ child, watch: new ProcessWatch('library-server.ts', child) });
      invite[0] = (await factsOf(child)).invite;
    }
    return cluster;
  }

  get pids(): number[] {
    return this.#servers.map(pidOf);
  }

  async leaderPort(): Promise<number> {
    for (;;) {
      for (const server of this.#servers) {
        server.child.send('report');
        const { isLeader, port } = await factsOf(server.child);
        if (!isLeader) continue;
        this.#servers = [server, ...this.#servers.filter((other) => other !== server)];
        return port;
      }
      await delay(100);
    }
  }

  async stop(): Promise<void> {
    await Promise.all(this.#servers.map(({ watch }) => watch.end('SIGKILL')));
  }
}

async function factsOf(child: ChildProcess): Promise<ServerFacts> {
  const [facts] = await once(child, 'message');
  return facts;
}
