import type { MemberView } from '../../../src/simulation/lab/view/view.ts';
import type { FaultTarget } from './fault-items.ts';
import { shownRole, type Words } from '../sentence.ts';

/** The object whose inspector is open. */
export type Selection = FaultTarget;

/** The origin of a view: the lab's own core, the trace of real laptops, or a student's program, recorded or played by hand. */
export type ViewSource = 'simulation' | 'trace' | 'program' | 'played';

/** The role that a person sees. */
export interface Role {
  readonly id: string;
  readonly name: string;
  /** In the live view: the laptop through which this one is reached, as in "through Shelf". */
  readonly way?: string;
}

export function rolesOf(members: readonly MemberView[], t: Words): Role[] {
  return members.map((member, number) => {
    const id = shownRole(number, member);
    return { id, name: t.role[id] };
  });
}
