import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { fixedSeed } from '../support/seeded-random.ts';
import { roundResult } from './bench-results.ts';
import { pathOption, required, type Values } from './command-line/options.ts';
import { readTrace } from './trace/format.ts';
import { replay } from './trace/replay.ts';
import type { Report } from './types.ts';

export const traceOptions = { file: required(pathOption('FILE', 'the editing trace')) };

/** Replays a published editing trace. Throws unless every laptop ends up with the published text. */
export async function trace({ file }: Values<typeof traceOptions>): Promise<Report> {
  const published = readTrace(file);
  const seed = fixedSeed(Math.floor(Math.random() * 2 ** 32));
  console.error(`RAFTPAD_SEED=${seed} repeats this run.`);
  const heapBefore = usedHeap();
  const result = await replay(published, seed);
  if (result.texts.some((text) => text !== published.endContent))
    throw new Error(`The laptops do not have the published text. Repeat this run with RAFTPAD_SEED=${seed}.`);
  const heapMb = (usedHeap() - heapBefore) / 1e6;
  return {
    figures: {
      'trace.editsPerSecond': roundResult(result.edits / result.seconds),
      'trace.heapMb': roundResult(heapMb),
      'trace.snapshotKb': roundResult(result.snapshot.length / 1000),
    },
    remarks: [
      `${result.edits} edits of ${result.authors.length} people, ${result.entries} log entries: the text is the published one.`,
    ],
  };
}

/** Returns the heap size in bytes, after garbage collection. */
function usedHeap(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed;
}
