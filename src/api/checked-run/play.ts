/** The requests of the page of `raftpad check --play`. Each one carries its run, so only the page has a history. None names a program. */
import * as z from 'zod/mini';
import { checkStages, parseCheckedRun, runFault, runLimits, type CheckedRun, type CheckStage } from './checked-run.ts';
import type { SceneName } from './scenes.ts';

/** Relative to the page. */
export const playPaths = {
  request: 'play',
  scenes: 'scenes',
  codeVersion: 'code-version',
  failedRun: 'failed-run',
} as const;

/** The attribute of `<html>` that turns the page of the lab into the page of `--play`. Its value is a language, or empty. */
export const playMark = 'data-plays';

export const playedSizes = [3, 4, 5] as const;

export const playedClients = [1, 2, 3] as const;
export const callKinds = ['append', 'put', 'get'] as const;

const whole = z.int().check(z.gte(0));
const run = z.pipe(
  z.transform(parseCheckedRun),
  z.custom<CheckedRun>((parsed: unknown) => parsed !== null),
);

const action = z.union([
  runFault,
  z.object({ type: z.enum(['electionTimeout', 'heartbeatTimeout', 'command', 'start', 'compact']), me: whole }),
  /** The next call of a client that does not wait. */
  z.object({
    type: z.literal('call'),
    me: whole,
    client: z.literal(playedClients),
    op: z.enum(callKinds),
    key: z.string().check(z.maxLength(runLimits.commandLength)),
  }),
  /** The last call of a client, once more. */
  z.object({ type: z.literal('retry'), me: whole, client: whole }),
  /** Also repeats a message that has arrived or got lost. */
  z.object({ type: z.literal('deliver'), id: whole }),
  /** Lets time run until the next step. */
  z.object({ type: z.literal('wait') }),
]);

export const playRequest = z.discriminatedUnion('type', [
  /** Returns the latest run, or begins the first one. */
  z.object({ type: z.literal('resume') }),
  z.object({ type: z.literal('begin'), stage: z.enum(checkStages), servers: z.literal(playedSizes) }),
  /** Discards all that follows `step`, and then performs the actions. */
  z.object({ type: z.literal('act'), run, step: whole, actions: z.array(action).check(z.maxLength(runLimits.faults)) }),
  /** Starts the program anew, and repeats the steps. */
  z.object({ type: z.literal('replay'), run }),
]);

export type PlayAction = z.infer<typeof action>;
export type DirectAction = Exclude<PlayAction, { type: 'wait' }>;
export type PlayRequest = z.infer<typeof playRequest>;

export interface PlayAnswer {
  /** The program, as the command names it. */
  readonly command: string;
  /** The stages that the program can play. */
  readonly stages: readonly CheckStage[];
  readonly run: CheckedRun;
  readonly remark: PlayRemark | null;
}

/** Starts the program anew, and plays the scenes of a stage. */
export const scenesRequest = z.object({ stage: z.enum(checkStages) });

export interface ScenesAnswer {
  /** The stages that the program can play. Null if it did not start. */
  readonly stages: readonly CheckStage[] | null;
  readonly scenes: readonly PlayedScene[];
}

export interface PlayedScene {
  readonly name: SceneName;
  /** Null if the program has ended in an earlier scene. */
  readonly run: CheckedRun | null;
  /** Null if the program fails before the situation of the lesson arises, or never gets into it. */
  readonly steps: LessonSteps | null;
  /** False: the scene is shown only if the program fails it. */
  readonly isListed: boolean;
}

/** A lesson opens after the step `question`, and stops after the step `answer`. */
export interface LessonSteps {
  readonly question: number;
  readonly answer: number;
}

export type PlayRemark =
  /** `changedSteps` were no longer possible, or got another message. */
  | { readonly type: 'replayed'; readonly verdict: ReplayVerdict; readonly changedSteps: number }
  /** The program no longer answers as in the run, so no action was performed. */
  | { readonly type: 'differs'; readonly step: number }
  /** The actions after the refused one were left out too. */
  | { readonly type: 'refused'; readonly reason: PlayRefusal };

/** `full`: the run has reached its limits. `still`: no message waits, and no timer runs. */
export type PlayRefusal = 'impossible' | 'full' | 'still';

/** Compares the failure of a run with that of its replay. `unknown`: the failure needs more than the recorded steps. */
export type ReplayVerdict = 'gone' | 'same' | 'other' | 'new' | 'none' | 'unknown';
