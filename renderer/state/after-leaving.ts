import type { AppState } from './app-state.svelte.ts';

/** Opens another group if there is one, or else the private notes. Otherwise the start screen says what happened. */
export function moveOnAfterLeaving(app: AppState, groupName: string): void {
  app.panes.closeAll();
  app.navigation.show('notes');
  const [next] = app.groups.openOthers;
  if (next === undefined) app.notices.add({ type: 'left' });
  else void app.closing.switchTo(next, { type: 'left', groupName });
}
