import { benchAged } from '../aged/aged.ts';
import { benchCommit } from '../commit.ts';
import { benchKeystroke } from '../keystroke.ts';
import { soakMember } from '../soak/member.ts';
import type { BenchOptions, Report } from '../types.ts';
import { headlineMetrics, regressionsIn } from './headline-metrics.ts';

/**
 * Window-to-window latency is the noisiest figure. Over ten rounds, identical versions can differ by more than the
 * tolerance.
 */
const otherWindowRoundsFactor = 3;

/** Compares the headline figures with those of another version. The sizes keep the run below fifteen minutes. */
export async function compare(given: BenchOptions): Promise<Report> {
  const options = { ...given, rounds: given.rounds ?? 10 };
  const otherWindowRounds = otherWindowRoundsFactor * options.rounds;
  const measured = {
    ...(await benchCommit({ ...options, members: [3], parts: ['edits'], seconds: given.seconds ?? 1 })).figures,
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
