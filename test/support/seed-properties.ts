/** Seeds fast-check with this run's seed. */
import * as fc from 'fast-check';
import { oneSeed } from './seeded-random.ts';

fc.configureGlobal({ seed: oneSeed() });
