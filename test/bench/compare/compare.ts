import { agedOptions, benchAged } from '../aged/aged.ts';
import {
  countOption,
  defaultsOf,
  required,
  secondsOption,
  versionOption,
  withDefaultPer,
  type Values,
} from '../command-line/options.ts';
import { benchCommit } from '../commit.ts';
import { benchKeystroke } from '../keystroke.ts';
import { soakMember } from '../soak/member.ts';
import { soakOptions } from '../soak/options.ts';
import type { Report } from '../types.ts';
import { headlineMetrics, regressionsIn } from './headline-metrics.ts';

/**
 * Commits and window-to-window latency are the noisiest figures. Over ten rounds, their ratios vary by as much as the
 * tolerance.
 */
const roundsFactors = { commit: 4, otherWindow: 3 };
const soakDefaults = defaultsOf(soakOptions);

/** The defaults keep the run below twenty minutes. */
export const compareOptions = {
  file: agedOptions.file,
  against: required(versionOption),
  rounds: withDefaultPer(
    countOption,
    `the number of rounds, times ${roundsFactors.commit} for commit and ${roundsFactors.otherWindow} for window-to-window latency`,
    { commit: 10, keystroke: 10, soak: 10, aged: 5 },
  ),
  seconds: withDefaultPer(secondsOption, 'the duration of each load in commit, and the idle time in soak', {
    commit: 0.5,
    soak: soakDefaults.seconds,
  }),
  edits: countOption('the number of edits in soak', 60_000),
  notes: countOption('the number of notes in soak', soakDefaults.notes),
};

/** Compares the headline figures with those of another version. */
export async function compare(options: Values<typeof compareOptions>): Promise<Report> {
  const { file, against, rounds, seconds, edits, notes } = options;
  const commitSize = { rounds: roundsFactors.commit * rounds.commit, seconds: seconds.commit };
  const otherWindowRounds = roundsFactors.otherWindow * rounds.keystroke;
  const measured = {
    ...(await benchCommit({ against, ...commitSize, members: [3], parts: ['edits'] })).figures,
    ...(await benchKeystroke({ against, parts: ['other-window'], rounds: otherWindowRounds })).figures,
    ...(await benchKeystroke({ against, parts: ['start', 'long-note'], rounds: rounds.keystroke })).figures,
    ...(await soakMember({ ...soakDefaults, against, edits, notes, rounds: rounds.soak, seconds: seconds.soak })),
    ...(await benchAged({ against, file, notes: [5_000], parts: ['start', 'sidebar'], rounds: rounds.aged })).figures,
  };
  const names = Object.keys(headlineMetrics).flatMap((name) => [name, `${name}.ratio`]);
  const losses = regressionsIn(measured);
  return {
    figures: Object.fromEntries(names.map((name) => [name, measured[name] ?? NaN])),
    remarks: losses.length > 0 ? losses : ['No headline figure is over 15 % worse.'],
    hasFailed: losses.length > 0,
  };
}
