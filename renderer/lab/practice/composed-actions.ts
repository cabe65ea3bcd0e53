import { leaderIn, type LabView } from '../../../src/simulation/lab/view/view.ts';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';

/** Returns the actions that clear all laptop and link faults. */
export function repairActions({ members, links }: LabView): readonly LabAction[] {
  return [
    ...members.flatMap(({ power, disk }, member): LabAction[] => [
      ...(power === 'off' ? [{ type: 'start', member } as const] : []),
      ...(power === 'paused' ? [{ type: 'resume', member } as const] : []),
      ...(disk === 'normal' ? [] : [{ type: 'normal-disk', member } as const]),
    ]),
    ...(links.length > 0 ? [{ type: 'heal-all' } as const] : []),
  ];
}

/** Puts the leader and its neighbours on the smaller side, where nothing can be committed. */
export function splitAction(view: LabView): LabAction {
  const { length } = view.members;
  const size = Math.max(1, Math.floor((length - 1) / 2));
  const from = Math.min(leaderIn(view) ?? 0, length - size);
  return { type: 'split', from, to: from + size - 1 };
}

/** Switches the leader off and on again. */
export function restartLeaderActions(view: LabView): readonly LabAction[] {
  const member = leaderIn(view);
  return member === null
    ? []
    : [
        { type: 'stop', member },
        { type: 'start', member },
      ];
}
