import { benchAged } from '../aged/aged.ts';
import { benchCommit } from '../commit.ts';
import { benchKeystroke } from '../keystroke.ts';
import { soakMember } from '../soak/member.ts';
import type { BenchOptions, Report } from '../types.ts';
import { headlineMetrics, regressionsIn } from './headline-metrics.ts';

/**
 * Commits and window-to-window latency are the noisiest figures. Over ten rounds, their ratios vary by as much as the
 * tolerance.
 */
const roundsFactors = { commit: 4, otherWindow: 3 };

/** Compares the headline figures with those of another version. The sizes keep the run below twenty minutes. */
export async function compare(given: BenchOptions): Promise<Report> {
  const options = { ...given, rounds: given.rounds ?? 10 };
  const commitSize = { rounds: roundsFactors.commit * options.rounds, seconds: given.seconds ?? 0.5 };
  const otherWindowRounds = roundsFactors.otherWindow * options.rounds;
  const measured = {
    ...(await benchCommit({ ...options, ...commitSize, members: [3], parts: ['edits'] })).figures,
    ...(await benchKeystroke({ ...options, parts: ['other-window'], rounds: otherWindowRounds })).figures,
    ...(await benchKeystroke({ ...options, parts: ['start', 'long-note'] })).figures,
    ...(await soakMember({ ...options, edits: given.edits ?? 60_000 })),
    ...(await benchAged({ ...options, notes: 5_000, parts: ['start', 'sidebar'], rounds: given.rounds ?? 5 })).figures,
  };
  const names = Object.keys(headlineMetrics).flatMap((name) => [name, `${name}.ratio`]);
  const losses = regressionsIn(measured);
  return {
    figures: Object.fromEntries(names.map((name) => [name, measured[name] ?? NaN])),
    remarks: losses.length > 0 ? losses : ['No headline figure is over 15 % worse.'],
    hasFailed: losses.length > 0,
  };
}
