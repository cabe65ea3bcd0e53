import type { CheckedRequest } from '../../api/checked-run/checked-run.ts';
import type { Letter, Trial, TrialStep } from './trial.ts';

export interface ReplayOptions {
  readonly until: 'breach' | 'damage';
  /** If a letter no longer exists, delivers the newest one of the same kind between the same servers. */
  readonly hasStandIns: boolean;
}

/** Performs the steps of another trial, and skips those that have become impossible. Returns the number of stand-ins. */
export async function replay(trial: Trial, steps: readonly TrialStep[], options: ReplayOptions): Promise<number> {
  let standIns = 0;
  /** By the call in the other trial. Without some of its steps, the calls get other numbers and values. */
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

function isSimilar(a: Letter, b: Letter): boolean {
  return a.from === b.from && a.to === b.to && a.message.event === b.message.event;
}
