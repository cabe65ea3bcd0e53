import type { MemberView } from '../../../src/simulation/lab/view/view.ts';
import type { FaultTarget } from './fault-items.ts';
import { shownRole, type Words } from '../sentence.ts';

/** The object whose inspector is open. */
export type Selection = FaultTarget;

/** Opens the inspector of an object, next to the click or the focused element. */
export type Select = (selection: Selection, event: MouseEvent | KeyboardEvent) => void;

/** The role that a person sees. */
export interface Role {
  readonly id: string;
  readonly name: string;
}

export function rolesOf(members: readonly MemberView[], t: Words): Role[] {
  return members.map((member, number) => {
    const id = shownRole(number, member);
    return { id, name: t.role[id] };
  });
}
