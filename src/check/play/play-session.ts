/**
 * Handles requests from the `raftpad check --play` page. A program cannot be rewound, so going back replays the steps
 * from the start.
 */
import {
  basicStages,
  checkStages,
  type CheckedRun,
  type CheckedStep,
  type CheckStage,
} from '../../api/checked-run/checked-run.ts';
import type { PlayAction, PlayAnswer, PlayRemark, PlayRequest } from '../../api/checked-run/play.ts';
import { faultsUntil } from '../../api/checked-run/run-network.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import { Trial, type TrialSetup } from '../runs/trial.ts';
import { InteractiveTrial } from './interactive-trial.ts';
import { repeatSteps, replayRun } from './repeat-run.ts';

export interface PlayOptions {
  /** For display only. */
  readonly command: string;
  /** The stage of the first run, or null to pick the last one that the program seems ready for. */
  readonly stage: CheckStage | null;
  /** Seeds the election timeouts. */
  readonly seed: number;
}

interface PlayOutcome {
  readonly played: InteractiveTrial;
  readonly remark: PlayRemark | null;
}

interface RunningProgram {
  readonly program: RaftProgram;
  readonly codeVersion: string;
}

const usualServers = 3;

export class PlaySession {
  readonly #launch: () => RaftProgram;
  readonly #options: PlayOptions;
  readonly #savedVersion: () => Promise<string>;
  #running: RunningProgram | null = null;
  /** The trial whose final state the program's servers are currently in. */
  #latest: InteractiveTrial | null = null;
  #queue: Promise<unknown> = Promise.resolve();

  /** `launch` starts the program in a new process. `savedVersion` changes with the student's code. */
  constructor(launch: () => RaftProgram, options: PlayOptions, savedVersion = () => Promise.resolve('')) {
    this.#launch = launch;
    this.#options = options;
    this.#savedVersion = savedVersion;
  }

  /** The program has a single state, so requests from multiple pages are serialised. */
  answer(request: PlayRequest): Promise<PlayAnswer> {
    const answer = this.#queue.then(async (): Promise<PlayAnswer> => {
      const { program, codeVersion } = await this.#programFor(request);
      const { played, remark } = await this.#handle(program, request);
      this.#latest = played;
      const { command, stage } = this.#options;
      const known = [...basicStages, ...played.trial.announcedStages, stage, played.run.stage];
      return {
        command,
        stages: checkStages.filter((each) => known.includes(each)),
        run: played.run,
        codeVersion,
        remark,
      };
    });
    this.#queue = answer.catch(() => (this.#latest = null));
    return answer;
  }

  /** Every new step runs the saved code. Only `resume` may return an old run, so that the page can replay it. */
  async #programFor({ type }: PlayRequest): Promise<RunningProgram> {
    const running = this.#running;
    if (running !== null && type === 'resume' && this.#latest !== null) return running;
    const codeVersion = await this.#savedVersion();
    if (running?.codeVersion === codeVersion && type !== 'replay' && !this.#latest?.trial.hasProgramEnded)
      return running;
    await running?.program.close();
    this.#latest = null;
    return (this.#running = { program: this.#launch(), codeVersion });
  }

  async #handle(program: RaftProgram, request: PlayRequest): Promise<PlayOutcome> {
    switch (request.type) {
      case 'resume':
        return { played: this.#latest ?? (await this.#beginFirstRun(program)), remark: null };
      case 'begin':
        return { played: await this.#begin(program, { stage: request.stage, servers: request.servers }), remark: null };
      case 'act':
        return await this.#act(program, request);
      case 'replay': {
        const { played, ...result } = await replayRun(program, request.run);
        return { played, remark: { type: 'replayed', ...result } };
      }
    }
  }

  async #begin(program: RaftProgram, setUp: TrialSetup): Promise<InteractiveTrial> {
    return new InteractiveTrial(await Trial.begin(program, setUp), this.#options.seed, []);
  }

  /**
   * Probes for a suitable stage, so that a student who has not implemented persistence yet does not break its rule on
   * every first step.
   */
  async #beginFirstRun(program: RaftProgram): Promise<InteractiveTrial> {
    const { stage } = this.#options;
    if (stage !== null) return await this.#begin(program, { stage, servers: usualServers });
    const probe = await this.#begin(program, { stage: 'persistence', servers: usualServers });
    await probe.perform({ type: 'electionTimeout', me: 0 });
    if (probe.trial.hasProgramEnded) return probe;
    const saves = probe.trial.facts.server(0).saved !== null;
    const latestStage = probe.trial.announcedStages.at(-1) ?? (saves ? 'persistence' : 'replication');
    return await this.#begin(program, { stage: latestStage, servers: usualServers });
  }

  async #act(
    program: RaftProgram,
    { run: given, step, actions }: Extract<PlayRequest, { type: 'act' }>,
  ): Promise<PlayOutcome> {
    const run = { ...given, stage: stageFor(actions, given.stage) };
    const played = this.#latestAt(run, step) ?? (await repeatSteps(program, run, step)).played;
    const differsAt = firstDifference(run, step, played.run);
    if (differsAt !== null) return { played, remark: { type: 'differs', step: differsAt } };
    for (const action of actions) {
      const reason = await played.perform(action);
      if (reason !== null) return { played, remark: { type: 'refused', reason } };
      if (played.trial.damage !== null) break;
    }
    return { played, remark: null };
  }

  /** Returns the latest trial if the program is already at this step of this run, otherwise null. */
  #latestAt(run: CheckedRun, step: number): InteractiveTrial | null {
    const latest = this.#latest;
    if (latest === null || latest.trial.calm !== null || latest.trial.steps.length !== step) return null;
    if (latest.run.stage !== run.stage || firstDifference(run, step, latest.run) !== null) return null;
    return new InteractiveTrial(latest.trial, run.seed, faultsUntil(run, step));
  }
}

/**
 * Moves up to the persistence stage on a crash, which could otherwise violate a guarantee without any rule to explain
 * why.
 */
function stageFor(actions: readonly PlayAction[], stage: CheckStage): CheckStage {
  const crashes = actions.some(({ type }) => type === 'crash' || type === 'start');
  return crashes && checkStages.indexOf(stage) < checkStages.indexOf('persistence') ? 'persistence' : stage;
}

/** Returns the first step up to `lastStep` at which the runs differ, or null. Ignores stderr output and stores. */
function firstDifference(run: CheckedRun, lastStep: number, other: CheckedRun): number | null {
  const isSame = (a: CheckedStep, b: CheckedStep | undefined): boolean =>
    JSON.stringify({ ...a, prints: '', store: undefined }) === JSON.stringify({ ...b, prints: '', store: undefined });
  if (run.servers !== other.servers || !run.starts.every((start, me) => isSame(start, other.starts[me]))) return 0;
  const position = run.steps.slice(0, lastStep).findIndex((step, at) => !isSame(step, other.steps[at]));
  return position < 0 ? null : position + 1;
}
