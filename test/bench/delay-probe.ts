/**
 * A worker that reads a register every few milliseconds, and reports the worst latency when asked. It has its own
 * thread and connection, so that the time the benchmark spends reading a large response is not blamed on the member.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { ControlClient } from '../support/members/harness.ts';
import { sleep, time } from './usage.ts';

const member = await ControlClient.connect(workerData as string);
const read = (): Promise<number> => time(() => member.call('registers.get', { name: 'any' }));
let longestDelayMs = 0;
parentPort?.on('message', () => {
  parentPort?.postMessage(longestDelayMs);
  longestDelayMs = 0;
});
await read();
parentPort?.postMessage('ready');
for (;;) {
  const delayMs = await read();
  longestDelayMs = Math.max(longestDelayMs, delayMs);
  await sleep(0.005);
}
