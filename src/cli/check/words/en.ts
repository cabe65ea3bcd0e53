import { hintsEn } from '../../../api/checked-run/handler-hints.ts';
import {
  checkedRules,
  damageTitles,
  figure2Rules,
  limitTitle,
  type CheckedRule,
  type DamageKind,
} from '../../../api/checked-run/rules.ts';
import type { SceneName } from '../../../api/checked-run/scenes.ts';
import { pluralize } from '../../shared/terminal.ts';

export type ReportStrings = typeof reportEn;

/** The text of the `raftpad check` report. The names of stages, rules and guarantees are the same in every language. */
export const reportEn = {
  /** Translates one of the checker's English sentences. */
  finding: (text: string): string => text,
  wrote: (file: string, command: string): string => `Wrote ${file}. Fill in its handlers, and run: ${command}`,
  playing: 'Open this address in a browser on this computer to try out your Raft. Press Ctrl+C to stop.',
  playingScenes: 'Playing the prepared scenes…',
  running: (run: number, runs: number): string => `run ${run} of ${runs}`,
  shrinking: 'Looking for a short run that reproduces the failure…',
  passed: (runs: number): string => `passed ${pluralize(runs, 'run')}`,
  failedInRun: (run: number): string => `FAILED in run ${run}`,
  failedInScene: (scene: SceneName): string => `FAILED in the scene "${scene}"`,
  foundEarly: (finding: string): string =>
    `A scene from a later stage found a bug, which is reported below. ${finding}`,
  earlierStagesFollow: 'Continuing with the random runs for the earlier stages. Press Ctrl+C to skip them.',
  advice: (text: string): string => `Advice: ${text}`,
  noFault: (seed: number): string => `No fault found with seed ${seed}.`,
  skipStages: (stage: string, seed: number): string =>
    `To skip the earlier stages, add --stage ${stage}. The seed was ${seed}.`,
  continueByHand: 'To continue the run manually, add --play and choose "Open the failed run".',
  seeInLab: (command: string): string => `See the run in the lab: ${command}`,
  link: (link: string): string => `Link to the run: ${link}`,
  notSaved: (reason: string): string => `The run was not saved. Choose another file with --out. ${reason}`,
  servers: (names: readonly string[]): string =>
    `Servers: ${names.map((name, id) => `${name} is ${id}`).join(', ')}. Each row shows a server after its event. Messages without a row are lost.`,
  brokenRule: (rule: CheckedRule, step: number): string =>
    `Broken rule ${rule in figure2Rules ? 'of figure 2 ' : ''}at step ${step}: ${checkedRules[rule].title}`,
  theRule: (rule: CheckedRule): string => `The rule: ${checkedRules[rule].text}`,
  hints: hintsEn,
  hintAt: (step: number, hint: string): string => `Hint for step ${step}: ${hint}`,
  noDamage: 'This has not caused damage in any run yet, but the rule must still hold.',
  limit: (step: number): string => `At step ${step}: ${limitTitle}`,
  programError: (step: number): string => `Program error at step ${step}`,
  damage: (kind: DamageKind, step: number): string => `Damage at step ${step}: ${damageTitles[kind]}`,
  severalRules: (rules: number, hasDamage: boolean): string =>
    `This run breaks ${rules} rules.${hasDamage ? ' Not all of them necessarily caused the damage.' : ''}`,
  correctFirst: 'One violation can cause another, so fix the first one listed and check again.',
  differs: (step: number): string => `This run is not reproducible: a new process answers differently at step ${step}.`,
  beRepeatable: 'Do not use clocks, random numbers or threads, and reset all state on each start event.',
  alsoBroken: (title: string, text: string): string => `Also broken: ${title}. ${text}`,
  lastErrors: (lines: string): string => `Last on stderr: ${lines}`,
  table: {
    header: ['step', 'server', 'event', 'role', 'term', 'vote', 'commit', 'terms in the log'],
    roles: { follower: 'follower', candidate: 'candidate', leader: 'leader' },
    comma: ', ',
    starts: 'starts',
    restarts: 'crashes and starts again',
    noAnswer: 'no answer',
    calm: (names: readonly string[]): string => `From here on, no message between ${names.join(', ')} is lost.`,
    gap: '… (the file has all steps)',
    omitted: (steps: number): string => `… and ${steps} more steps`,
    says: (answer: string): string => `says ${answer}`,
    yes: 'yes',
    no: 'no',
    term: (term: number): string => `term ${term}`,
    restores: (index: number): string => `restores up to ${index}`,
    applies: (indexes: string): string => `applies ${indexes}`,
    range: (first: number, last: number): string => `${first} to ${last}`,
    responds: (client: number, value: string): string => `responds "${value}" to client ${client}`,
    command: (command: string): string => `command "${command}"`,
    upTo: (event: string, index: number): string => `${event} up to ${index}`,
    after: (entries: string, index: number): string => `${entries} after ${index}`,
    call: (client: number, number: number, call: string): string => `call ${number} of client ${client}: ${call}`,
    message: (message: string, from: string, step: number): string => `${message} from ${from} (step ${step})`,
  },
};
