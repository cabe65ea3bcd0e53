/**
 * `node library-server.ts FOLDER [INVITE]`: a key–value node on the built library. Clients send an ID, a key and a value
 * as a tab-separated line over TCP, and get the ID back once the write is committed and applied.
 */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { disk, openNode, tcp } from 'raftpad/raft';
import { LineSocket } from './line-socket.ts';

export interface ServerFacts {
  readonly port: number;
  readonly invite: string;
  readonly isLeader: boolean;
}

/** A busy machine should produce a slow result, not an error. */
const options = { timeoutMs: 120_000 };
const [, , folder = '', invite] = process.argv;

const node = await openNode({
  machine: {
    name: 'bench',
    initial: () => new Map<string, string>(),
    apply: (values, { key, value }: { key: string; value: string }) => void values.set(key, value),
  },
  storage: disk(join(folder, 'node'), { witness: join(folder, 'witness') }),
  transport: tcp({ listen: '127.0.0.1:0' }),
  create: invite === undefined,
  join: invite,
});

const server = createServer((socket) => {
  const client: LineSocket = new LineSocket(socket, (line) => {
    const [id = '', key = '', value = ''] = line.split('\t');
    void node.propose({ key, value }, options).then(() => client.send(id));
  });
  socket.on('error', () => undefined); // the benchmark kills its clients
}).listen(0, '127.0.0.1');
await once(server, 'listening');

const facts = { port: (server.address() as AddressInfo).port, invite: await node.invite() };
const report = (): void =>
  void process.send?.({ ...facts, isLeader: node.status.role === 'leader' } satisfies ServerFacts);
process.on('message', report);
report();
