/** Runs the plain model server as a real process. The arguments select a planted mistake and implementation styles. */
import { createInterface } from 'node:readline';
import { ModelServer } from './model-server.ts';
import { ModelStore } from './model-store.ts';
import type { Mistake } from './variations.ts';

const switches = new Set(process.argv.slice(2) as Mistake[]);
const servers: (ModelServer | ModelStore)[] = [];

createInterface({ input: process.stdin }).on('line', (line) => {
  const event = JSON.parse(line);
  if (event.event === 'start') {
    const server = new ModelServer(event.me, event.servers, event.saved, switches);
    servers[event.me] = event.stage === 'clients' ? new ModelStore(server, event.servers.length, switches) : server;
  }
  if (event.event === 'electionTimeout') console.error(`\x1b[31m${event.me} campaigns`);
  console.log(JSON.stringify({ id: event.id, ...servers[event.me]!.answer(event) }));
});
