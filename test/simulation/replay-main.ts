/** Replays one seed like `main.ts` does, but imports the core statically, so that it can be bundled for other runtimes. */
import { Raft, limits, recoverFromLostMajority } from '../../src/raft/raft.ts';
import { replay } from './replay.ts';
import { defaultOptions } from './simulation.ts';

const seed = Number(process.argv[2]);
process.stdout.write(replay({ Raft, limits, recoverFromLostMajority }, seed, defaultOptions).text);
