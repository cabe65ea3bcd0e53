import type { GroupFolder } from '../../../src/api/shell/groups.ts';
import type { AppState } from '../../state/app-state.svelte.ts';

/** Opens a group's recovered text, switching to that group if necessary. */
export function showRecoveredText({ groups, navigation, closing }: AppState, folder: GroupFolder): void {
  if (folder === groups.shown) navigation.show('recovered-text');
  else void closing.switchTo(folder, { type: 'recovered' });
}
