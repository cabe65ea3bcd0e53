/** The same as `--seeds SEED` of `main.ts`, but with a static import of the core. Can be bundled for other runtimes. */
import { Raft, limits, recoverFromLostMajority } from '../../src/raft/raft.ts';
import { replay } from './replay.ts';
import { defaultOptions } from './simulation.ts';

const seed = Number(process.argv[2]);
process.stdout.write(replay({ Raft, limits, recoverFromLostMajority }, seed, defaultOptions).text);
