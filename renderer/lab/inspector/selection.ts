import type { MemberView } from '../../../src/simulation/lab/view/view.ts';
import type { FaultTarget } from './fault-items.ts';
import { displayRole, type NarrationStrings } from '../sentence.ts';

/** The object whose inspector is open. */
export type Selection = FaultTarget;

/**
 * Where a view comes from: the simulator, a trace of real laptops, or a recorded or interactive run of a student's
 * program.
 */
export type ViewSource = 'simulation' | 'trace' | 'program' | 'played';

/** A role as displayed to the user. */
export interface Role {
  readonly id: string;
  readonly name: string;
  /** In the live view, the relay through which this laptop is reached, as in "via Shelf". */
  readonly way?: string;
}

export function rolesOf(members: readonly MemberView[], t: NarrationStrings): Role[] {
  return members.map((member, number) => {
    const id = displayRole(number, member);
    return { id, name: t.role[id] };
  });
}
