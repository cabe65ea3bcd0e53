import { globalActions, linkActions, memberActions, messageActions } from '../../../src/simulation/lab/actions.ts';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';
import type { LabView } from '../../../src/simulation/lab/view/view.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';

/** Picks a random action, which may not be valid in the current state. */
export function drawAction(random: Random, { members, messages }: LabView): LabAction {
  const member = random.below(members.length);
  const drawn = random.next();
  if (drawn < 0.3) return { type: 'write', member, text: `text ${random.below(100)}` };
  if (drawn < 0.6) {
    const type = random.pick(memberActions);
    return { type, member: type === 'add' ? random.below(members.length + 1) : member };
  }
  if (drawn < 0.8) return { type: random.pick(linkActions), from: member, to: random.below(members.length) };
  if (drawn < 0.85 || messages.length === 0) return { type: random.pick(globalActions) };
  return { type: random.pick(messageActions), message: random.pick(messages).id };
}
