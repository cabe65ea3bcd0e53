/** `node library-client.ts PORT`: writes the same keys and values as etcd-client.ts to library-server.ts. */
import { createConnection } from 'node:net';
import { LineSocket } from './line-socket.ts';
import { maxInFlight, registerName, registerValue, serveLoads } from './load.ts';

serveLoads(async () => {
  const waiting: (() => void)[] = [];
  const server = new LineSocket(createConnection(Number(process.argv[2]), '127.0.0.1'), (slot) =>
    waiting[Number(slot)]!(),
  );
  const requests = Array.from({ length: maxInFlight }, (_, slot) =>
    [slot, registerName(slot), registerValue(slot)].join('\t'),
  );
  return (slot, done) => {
    waiting[slot] = done;
    server.send(requests[slot]!);
  };
});
