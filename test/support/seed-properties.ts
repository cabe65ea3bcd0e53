/** Gives fast-check this run's seed and scale. */
import * as fc from 'fast-check';
import { oneSeed } from './seeded-random.ts';
import { sampleSize } from './thorough.ts';

fc.configureGlobal({ seed: oneSeed(), numRuns: sampleSize(500) });
