/** `npm run fuzz -- NAME --seeds A..B` runs a long seeded test. Without a name, it lists the targets. */
import { runScript, ScriptError } from '../../build/project.ts';

interface Target {
  readonly name: string;
  readonly summary: string;
  /** Loads a script that reads its options with `readCommandLine`, and sets `process.exitCode` if a seed fails. */
  readonly run: () => Promise<unknown>;
}

const targets: readonly Target[] = [
  {
    name: 'simulate',
    summary: 'the Raft core under simulated faults',
    run: () => import('../simulation/main.ts'),
  },
  {
    name: 'merges',
    summary: 'random edits through the pure three-way merge',
    run: () => import('../merge/random/main.ts'),
  },
  {
    name: 'drafts',
    summary: 'the sync rules under lost messages and partitions',
    run: () => import('../sync/routing/main.ts'),
  },
  {
    name: 'outbox',
    summary: 'crashes and power cuts at any step of an edit',
    run: () => import('../sync/routing/crashes/main.ts'),
  },
  {
    name: 'swarm',
    summary: 'random mixes of all features and faults, in virtual time',
    run: () => import('../virtual/swarm/main.ts'),
  },
  {
    name: 'days',
    summary: 'random days of online and offline editing',
    run: () => import('../virtual/days/main.ts'),
  },
  {
    name: 'stories',
    summary: 'scripted offline edits in every reconnection order',
    run: () => import('../virtual/stories/main.ts'),
  },
  {
    name: 'stalls',
    summary: 'outages while people type in one paragraph',
    run: () => import('../virtual/stalls/main.ts'),
  },
  {
    name: 'classroom',
    summary: 'a class on slow laptops or congested Wi-Fi',
    run: () => import('../virtual/classroom/main.ts'),
  },
  {
    name: 'visitors',
    summary: 'random sharing, checking that visitors receive nothing private',
    run: () => import('../virtual/visitors/main.ts'),
  },
  {
    name: 'checker',
    summary: 'raftpad check against planted bugs and correct programs',
    run: () => import('../check/sweep.ts'),
  },
  {
    name: 'crash',
    summary: 'real members killed at random times (Linux)',
    run: () => import('../crash/kills/main.ts'),
  },
  {
    name: 'torture',
    summary: 'real members on a faulty virtual network (Linux)',
    run: () => import('../lan/torture/main.ts'),
  },
];

const usage = `Usage: npm run fuzz -- NAME [--seeds FIRST..LAST] [OPTIONS]
       npm run fuzz -- NAME --help

Targets:
${targets.map(({ name, summary }) => `  ${name.padEnd(10)} ${summary}`).join('\n')}`;

await runScript(async () => {
  // Remove the name, so that the target sees only its own options.
  const [name = '--help'] = process.argv.splice(2, 1);
  const target = targets.find((each) => each.name === name);
  if (target !== undefined) await target.run();
  else if (name === '--help') console.log(usage);
  else throw new ScriptError(`There is no target named “${name}”.\n\n${usage}`);
  return Number(process.exitCode ?? 0);
});
