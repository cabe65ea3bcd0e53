/** Gives the properties of fast-check the seed of the run. */
import fc from 'fast-check';
import { oneSeed } from './seeded-random.ts';

fc.configureGlobal({ seed: oneSeed() });
