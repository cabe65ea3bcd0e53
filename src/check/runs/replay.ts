import type { CheckedRequest } from '../../api/checked-run/checked-run.ts';
import type { InFlightMessage, Trial, TrialStep } from './trial.ts';

export interface ReplayOptions {
  readonly until: 'breach' | 'damage';
  /** Whether to replace a message that no longer exists with the latest one of the same kind between the same servers. */
  readonly hasStandIns: boolean;
}

/** Replays another trial's steps, skipping any that are no longer possible. Returns the number of substituted messages. */
export async function replay(trial: Trial, steps: readonly TrialStep[], options: ReplayOptions): Promise<number> {
  let standIns = 0;
  /** Keyed by the original trial's call. When steps are removed, calls get different numbers and values. */
  const requests = new Map<string, CheckedRequest>();
  for (const { move, label } of steps) {
    if (options.until === 'breach' ? trial.hasFailed : trial.damage !== null) break;
    if (move.type === 'request') {
      const { client, number, op, key } = move.request;
      const request = requests.get(`${client}/${number}`) ?? trial.facts.calls.next(client, op, key);
      if ((await trial.perform({ ...move, request }, label)) !== null) requests.set(`${client}/${number}`, request);
      continue;
    }
    if (move.type !== 'deliver') {
      await trial.perform(move, label);
      continue;
    }
    const similar = trial.letters.filter((other) => isSimilar(other, move.letter));
    const same = similar.find(({ cause, rank }) => cause === move.letter.cause && rank === move.letter.rank);
    const letter = same ?? (options.hasStandIns ? similar.at(-1) : undefined);
    if (letter !== same) standIns += 1;
    if (letter !== undefined) await trial.perform({ type: 'deliver', letter }, label);
  }
  return standIns;
}

function isSimilar(a: InFlightMessage, b: InFlightMessage): boolean {
  return a.from === b.from && a.to === b.to && a.message.event === b.message.event;
}
