/**
 * Requests sent by the `raftpad check --play` page. Each one includes its run, so only the page keeps a history. A
 * request can never specify which program to run.
 */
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

/** The `<html>` attribute that switches the lab page to `--play` mode. Its value is a language, or empty. */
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
  /** Makes a new call from a client that is not waiting for a response. */
  z.object({
    type: z.literal('call'),
    me: whole,
    client: z.literal(playedClients),
    op: z.enum(callKinds),
    key: z.string().check(z.maxLength(runLimits.commandLength)),
  }),
  /** Resends a client's last call. */
  z.object({ type: z.literal('retry'), me: whole, client: whole }),
  /** Can also redeliver a message that has already arrived or been lost. */
  z.object({ type: z.literal('deliver'), id: whole }),
  /** Advances time to the next step. */
  z.object({ type: z.literal('wait') }),
]);

export const playRequest = z.discriminatedUnion('type', [
  /** Returns the latest run, or begins the first one. */
  z.object({ type: z.literal('resume') }),
  z.object({ type: z.literal('begin'), stage: z.enum(checkStages), servers: z.literal(playedSizes) }),
  /** Discards everything after `step`, then performs the actions. */
  z.object({ type: z.literal('act'), run, step: whole, actions: z.array(action).check(z.maxLength(runLimits.faults)) }),
  /** Restarts the program and replays the steps. */
  z.object({ type: z.literal('replay'), run }),
]);

export type PlayAction = z.infer<typeof action>;
export type DirectAction = Exclude<PlayAction, { type: 'wait' }>;
export type PlayRequest = z.infer<typeof playRequest>;

export interface PlayAnswer {
  /** The program, as given on the command line. */
  readonly command: string;
  /** The stages that the program supports. */
  readonly stages: readonly CheckStage[];
  readonly run: CheckedRun;
  /** The version of the student's code that played the run. */
  readonly codeVersion: string;
  readonly remark: PlayRemark | null;
}

/** Restarts the program and plays a stage's scenes. */
export const scenesRequest = z.object({ stage: z.enum(checkStages) });

export interface ScenesAnswer {
  /** The stages that the program supports, or null if it failed to start. */
  readonly stages: readonly CheckStage[] | null;
  readonly scenes: readonly PlayedScene[];
}

export interface PlayedScene {
  readonly name: SceneName;
  /** Null if the program exited during an earlier scene. */
  readonly run: CheckedRun | null;
  /** Null if the program fails before reaching the situation that the lesson is about, or never reaches it. */
  readonly steps: LessonSteps | null;
  /** If false, the scene is only shown when the program fails it. */
  readonly isListed: boolean;
}

/** A lesson opens after the step `question`, and stops after the step `answer`. */
export interface LessonSteps {
  readonly question: number;
  readonly answer: number;
}

export type PlayRemark =
  /** `changedSteps` counts the steps that were no longer possible or delivered a different message. */
  | { readonly type: 'replayed'; readonly verdict: ReplayVerdict; readonly changedSteps: number }
  /** The program's answers no longer match the recording, so no action was performed. */
  | { readonly type: 'differs'; readonly step: number }
  /** Any actions after the rejected one were skipped too. */
  | { readonly type: 'refused'; readonly reason: PlayRefusal };

/** `full`: the run has reached its size limits. `still`: no messages are in flight and no timers are running. */
export type PlayRefusal = 'impossible' | 'full' | 'still';

/**
 * How a replay's failure compares with the original. `unknown` means that the recorded steps are not enough to
 * reproduce it.
 */
export type ReplayVerdict = 'gone' | 'same' | 'other' | 'new' | 'none' | 'unknown';
