import type { LabAction, memberActions } from '../actions.ts';
import type { LabView } from '../view/view.ts';

type Solution = (view: LabView) => readonly LabAction[];

export function memberAction(member: number, type: (typeof memberActions)[number]): Solution {
  return () => [{ type, member }];
}

export function cutOff(member: number): Solution {
  return ({ members }) => members.flatMap((_, to) => (to === member ? [] : [{ type: 'cut', from: member, to }]));
}

export const healLinks: Solution = () => [{ type: 'heal-all' }];
