import type { LabAction } from '../../../src/simulation/lab/actions.ts';
import type { Messages } from '../../i18n/en/index.ts';
import { command, playerCommands, type LabCommand } from '../keys/commands.ts';
import type { PracticeState } from './practice-state.svelte.ts';

/** The commands for the whole lab. */
export function labCommands(practice: PracticeState, t: Messages['lab']): readonly LabCommand[] {
  const inMenu = true;
  const { menu } = t;
  return [
    ...playerCommands(practice, t),
    command('continue', 'turn', t.continue, ['f'], () => practice.continueFromHere()),
    command('write', 'pen', menu.writeAnywhere, ['c'], () => practice.write(), inMenu),
    command('restart', 'power', menu.restartLeader, ['r'], () => practice.restartLeader(), inMenu),
    command('align', 'wait', menu['align-timers'], ['a'], () => practice.act({ type: 'align-timers' }), inMenu),
    command('spread', 'wait', menu['spread-timers'], ['t'], () => practice.act({ type: 'spread-timers' }), inMenu),
    command('split', 'cut', menu.split, ['s'], () => practice.splitNetwork(), inMenu),
    command('repair', 'link', menu.repairAll, ['b'], () => practice.repairAll(), inMenu),
    command('add', 'plus', menu.newLaptop, [], () => practice.addLaptop(), inMenu),
  ];
}

const commandOfAction: Partial<Record<LabAction['type'], string>> = {
  'align-timers': 'align',
  'spread-timers': 'spread',
  'heal-all': 'repair',
  add: 'add',
};

/** True if the current lesson asks for this command. An action on an existing member is in that member's menu instead. */
export function isRequested({ id }: LabCommand, { view, requestedActions }: PracticeState): boolean {
  return requestedActions.some(
    (action) => commandOfAction[action.type] === id && !('member' in action && view?.members[action.member]),
  );
}
