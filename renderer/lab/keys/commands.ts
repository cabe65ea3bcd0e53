import type { Messages } from '../../i18n/en/index.ts';
import { namesOfKey } from '../../ui/input/shortcuts.ts';
import type { LabIcon } from '../inspector/fault-items.ts';
import type { Player } from '../time/player.ts';

export interface LabCommand {
  readonly id: string;
  readonly icon: LabIcon;
  readonly label: string;
  /** Key names as returned by `namesOfKey`. The bindings match RaftScope's. */
  readonly keys: readonly string[];
  /** False if the interface has a button for the command. */
  readonly isInMenu: boolean;
  readonly run: () => void;
}

export function playerCommands(player: Player, t: Messages['lab']): readonly LabCommand[] {
  return [
    command('play', 'play', t.keys.playPause, [' ', '.'], () => player.toggle()),
    command('step-back', 'previous', t.stepBack, ['arrowleft'], () => player.step(true)),
    command('step', 'next', t.step, ['arrowright'], () => player.step()),
  ];
}

/** Runs the command bound to a key, unless a dialog, a menu or the focused element handles that key. */
export function handleKey(event: KeyboardEvent, commands: readonly LabCommand[], showKeys: () => void): void {
  const { target, key } = event;
  const isElsewhere = document.querySelector('dialog[open], :popover-open') !== null;
  const isForField =
    target instanceof HTMLInputElement
      ? target.type !== 'range' || key.startsWith('Arrow')
      : target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement;
  if (isElsewhere || isForField || event.ctrlKey || event.metaKey || event.altKey) return;
  // Space clicks the focused button.
  if (key === ' ' && target instanceof HTMLButtonElement) return;
  const names = namesOfKey(event);
  const run = key === '?' ? showKeys : commands.find(({ keys }) => names.some((name) => keys.includes(name)))?.run;
  if (run === undefined) return;
  event.preventDefault();
  run();
}

export function command(
  id: string,
  icon: LabIcon,
  label: string,
  keys: readonly string[],
  run: () => void,
  isInMenu = false,
): LabCommand {
  return { id, icon, label, keys, isInMenu, run };
}
