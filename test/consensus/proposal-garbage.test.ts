import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const source = (file: string): string => new URL(`../../src/${file}`, import.meta.url).href;

it("completed commands do not accumulate in the heap's old generation", async () => {
  const script = `
    import { getHeapSpaceStatistics } from 'node:v8';
    import { Proposals } from '${source('consensus/proposals.ts')}';
    import { systemClock } from '${source('system/clock.ts')}';
    import { allocateAllObjectsYoung } from '${source('system/young-objects.ts')}';
    allocateAllObjectsYoung();
    const oldBytes = () => getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space').space_used_size;
    let sequence = 0;
    const proposals = new Proposals(systemClock, () => ++sequence);
    const commands = 100_000;
    const inFlight = 500;
    gc();
    const bytesBefore = oldBytes();
    while (sequence < commands) {
      proposals.start({ type: 'name-cluster', name: 'Room ' + sequence }, () => undefined);
      proposals.applied(sequence - inFlight, { index: sequence, outcome: { type: 'applied' } });
    }
    console.log((oldBytes() - bytesBefore) / commands);`;
  // With this limit, V8 does not collect the old generation by itself.
  const options = ['--initial-old-space-size=500', '--expose-gc', '--input-type=module'];
  const { stdout } = await promisify(execFile)(process.execPath, [...options, '--eval', script]);
  const bytesPerCommand = Number.parseFloat(stdout);
  // Currently about 10 bytes per command. Keeping the waiters in a `Map` would make it 200.
  expect(bytesPerCommand).toBeLessThan(60);
});
