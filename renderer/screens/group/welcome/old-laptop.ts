import type { Params } from '../../../../src/api/contract.ts';
import type { RestoreStep } from '../../../../src/api/shell/guided-restore.ts';

export type LostLaptopClaim = Params<'requestJoin'>['lostLaptop'];

/** Returns null until the user has answered for all of `steps`. */
export function isOldLaptopLost(steps: readonly RestoreStep[]): boolean | null {
  const [answer, ...others] = new Set(steps.map((step) => step.isOldLaptopLost));
  return others.length === 0 ? (answer ?? null) : null;
}

/** What a request to join one of the groups in `steps` says about the old laptop, whose tag differs in each group. */
export function claimFor(steps: readonly RestoreStep[]): LostLaptopClaim {
  if (isOldLaptopLost(steps) !== true) return undefined;
  return { tag: steps.length === 1 ? steps[0]?.oldLaptopTag : undefined };
}

/** Returns the steps whose unsent work a thief may have written, unless the user vouches for its time. */
export function stepsInDoubt(steps: readonly RestoreStep[]): RestoreStep[] {
  return steps.filter((step) => step.isOldLaptopLost === true && step.unsentAtMs !== undefined);
}

/** Whether the user has answered every question about the old laptop. */
export function isAnswered(steps: readonly RestoreStep[]): boolean {
  return isOldLaptopLost(steps) !== null && stepsInDoubt(steps).every(({ vouch }) => vouch !== undefined);
}
