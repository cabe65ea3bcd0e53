import { attendance } from './attendance.ts';
import { elections } from './elections.ts';
import { epochs } from './epochs.ts';
import { logAndCommit } from './log-and-commit.ts';
import { membership } from './membership.ts';
import { persistence } from './persistence.ts';
import { preconditions } from './preconditions.ts';
import { readsAndSessions } from './reads-and-sessions.ts';
import { snapshots } from './snapshots.ts';
import { timerMistake, commonMistakes } from './common-mistakes.ts';
import type { Mutation } from './mutation.ts';

export const allMutations: readonly Mutation[] = [
  ...elections,
  ...logAndCommit,
  ...membership,
  ...attendance,
  ...snapshots,
  ...readsAndSessions,
  ...persistence,
  ...epochs,
  ...preconditions,
  ...commonMistakes,
];

/** Looks up the mutation behind one of the lab's bugs. */
export function mutationNamed(name: string): Mutation {
  const mutation = [...allMutations, timerMistake].find((each) => each.name === name);
  if (mutation === undefined) throw new Error(`There is no mutation “${name}”.`);
  return mutation;
}
