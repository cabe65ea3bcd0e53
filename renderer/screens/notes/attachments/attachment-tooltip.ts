import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';

/** Returns the tooltip of an image or a file: its size, and the number of laptops that have it. */
export function attachmentTooltip(app: AppState, name: string): string | undefined {
  const line = app.attachments.stateOf(name);
  if (line === null) return undefined;
  const { onAll, onSome } = i18n.messages.images;
  const members = app.member.cluster?.members.length ?? 1;
  return `${i18n.bytes(line.bytes)} · ${line.holders >= members ? onAll(members) : onSome(line.holders, members)}`;
}
