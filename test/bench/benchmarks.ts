import { agedOptions, benchAged } from './aged/aged.ts';
import { check, checkOptions } from './check.ts';
import { benchClass, classOptions } from './class/class.ts';
import type { Options } from './command-line/options.ts';
import { benchCli, cliOptions } from './command.ts';
import { benchCommit, checkEtcdSize, commitOptions } from './commit.ts';
import { compare, compareOptions } from './compare/compare.ts';
import { benchEdits, editsOptions } from './edits/edits.ts';
import { installEditRivals } from './edits/install.ts';
import { benchFailover, failoverOptions } from './failover.ts';
import { benchFeatures, featuresOptions } from './features/features.ts';
import { benchIdle, idleOptions } from './idle.ts';
import { benchKeystroke, keystrokeOptions } from './keystroke.ts';
import { benchNotebook, notebookOptions } from './notebook.ts';
import { notes, notesOptions } from './notes.ts';
import { benchOrganize, organizeOptions } from './organize.ts';
import { benchPractice } from './practice.ts';
import { benchRecording, recordingOptions } from './recording.ts';
import { installSyncthing } from './rivals/syncthing.ts';
import { benchSoak } from './soak/soak.ts';
import { soakOptions } from './soak/options.ts';
import { trace, traceOptions } from './trace.ts';
import { benchTransfer, prepareTransfer, transferOptions } from './transfer/transfer.ts';
import type { Benchmark } from './types.ts';
import { benchVisitors, visitorsOptions } from './visitors.ts';
import { benchWakeUps } from './wake-ups.ts';

/** Lets the compiler check that `run` reads only declared options. */
const entry = <Declared extends Options>(name: string, benchmark: Benchmark<Declared>): [string, Benchmark] => [
  name,
  benchmark,
];

export const benchmarks: ReadonlyMap<string, Benchmark> = new Map([
  entry('compare', {
    summary: 'regressions in the headline figures since another version',
    options: compareOptions,
    run: compare,
    hasApps: true,
  }),
  entry('commit', {
    summary: 'commit throughput and latency',
    options: commitOptions,
    check: checkEtcdSize,
    run: benchCommit,
  }),
  entry('edits', {
    summary: 'the throughput of stored edits, beside Hocuspocus and automerge-repo',
    options: editsOptions,
    prepare: installEditRivals,
    run: benchEdits,
  }),
  entry('transfer', {
    summary: 'joining a large notebook and sending a photo over Wi-Fi',
    options: transferOptions,
    prepare: prepareTransfer,
    run: benchTransfer,
    hasApps: true,
  }),
  entry('failover', {
    summary: 'the time to replace a killed or unplugged leader',
    options: failoverOptions,
    run: benchFailover,
    separateRuns: 3,
  }),
  entry('class', {
    summary: 'groups of up to 40 members on a virtual network',
    options: classOptions,
    run: benchClass,
  }),
  entry('keystroke', {
    summary: 'keystroke latency and startup in real apps',
    options: keystrokeOptions,
    run: benchKeystroke,
    hasApps: true,
  }),
  entry('visitors', {
    summary: 'many visitors typing through one share link',
    options: visitorsOptions,
    run: benchVisitors,
    separateRuns: 3,
    hasApps: true,
  }),
  entry('soak', {
    summary: 'whether a member or a window grows or slows down with use',
    options: soakOptions,
    run: benchSoak,
    hasApps: true,
  }),
  entry('practice', {
    summary: 'the practice lab with nine simulated laptops',
    options: {},
    run: benchPractice,
    separateRuns: 3,
    hasApps: true,
  }),
  entry('check', {
    summary: 'how quickly raftpad check passes a program and finds a bug',
    options: checkOptions,
    run: check,
    separateRuns: 3,
  }),
  entry('recording', {
    summary: 'opening and scrubbing through a long recording',
    options: recordingOptions,
    run: benchRecording,
    separateRuns: 3,
    hasApps: true,
  }),
  entry('trace', {
    summary: 'the replay of a recorded editing session',
    options: traceOptions,
    run: trace,
    separateRuns: 3,
  }),
  entry('idle', {
    summary: 'the CPU time and memory of idle members and apps',
    options: idleOptions,
    run: benchIdle,
    separateRuns: 1,
    hasApps: true,
  }),
  entry('wake-ups', {
    summary: 'how often an idle app wakes the CPU, beside Syncthing',
    options: idleOptions,
    prepare: installSyncthing,
    run: benchWakeUps,
    separateRuns: 1,
    hasApps: true,
  }),
  entry('command', {
    summary: 'the overhead of raftpad cat over Node’s startup',
    options: cliOptions,
    run: benchCli,
    separateRuns: 3,
  }),
  entry('notes', {
    summary: 'a member with a large notebook and a year of history',
    options: notesOptions,
    run: notes,
    separateRuns: 3,
  }),
  entry('organize', {
    summary: 'tags, tasks, typing and startup in apps with a large notebook',
    options: organizeOptions,
    run: benchOrganize,
    hasApps: true,
  }),
  entry('notebook', {
    summary: 'keystroke latency in a large notebook, compared with one note',
    options: notebookOptions,
    run: benchNotebook,
    hasApps: true,
  }),
  entry('aged', {
    summary: 'a team’s notebook after two years of use',
    options: agedOptions,
    run: benchAged,
    hasApps: true,
  }),
  entry('features', {
    summary: 'each feature at its usual size and at ten times that',
    options: featuresOptions,
    run: benchFeatures,
    hasApps: true,
  }),
]);
