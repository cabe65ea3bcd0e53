/** The plain model server as a real program. The argument names a mistake. */
import { createInterface } from 'node:readline';
import { ModelServer } from './model-server.ts';
import type { Mistake } from './variations.ts';

const switches = new Set(process.argv.slice(2) as Mistake[]);
const servers: ModelServer[] = [];

createInterface({ input: process.stdin }).on('line', (line) => {
  const event = JSON.parse(line);
  if (event.event === 'start') servers[event.me] = new ModelServer(event.me, event.servers, event.saved, switches);
  if (event.event === 'electionTimeout') console.error(`\x1b[31m${event.me} campaigns`);
  console.log(JSON.stringify({ id: event.id, ...servers[event.me]!.answer(event) }));
});
