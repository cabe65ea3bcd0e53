import type { BarButton } from '../../../editor/commands/format-bar.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { command, keysOf } from '../../commands/commands.ts';

/** The command of the app that begins a comment, as a button of the bar at a selection. */
export function commentButton(app: AppState): BarButton {
  const comment = command(app, 'comment');
  const run = (): boolean => {
    comment.run();
    return true;
  };
  return { icon: 'comment', label: comment.label, key: keysOf('comment')[0], run };
}
