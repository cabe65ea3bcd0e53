import { i18n } from '../../i18n/i18n.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';

/** With a majority, a lost laptop is simply removed, as the guide explains. Without one, the group may need a recovery. */
export function helpWithLostLaptop(app: AppState): void {
  if (app.member.hasMajority) app.showGuide(i18n.messages.alone.guide.lost);
  else app.navigation.show('missing');
}
