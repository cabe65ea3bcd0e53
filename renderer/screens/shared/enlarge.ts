import { mount, unmount } from 'svelte';
import type { DiagramHost } from '../../editor/diagrams/diagram-box.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { PictureSource } from '../../state/files/attachments-state.ts';
import EnlargedPicture from './EnlargedPicture.svelte';
import type { PictureActions } from './picture-actions.ts';

/** Opens an image in the lightbox. Returns false if it has not been downloaded yet. */
export function enlarge(images: PictureSource, name: string, label: string, actions?: PictureActions): boolean {
  const line = images.find(name);
  const address = images.addressOf(name);
  if (line === null || address === null) return false;
  showEnlarged({ address, label, width: line.width, height: line.height, background: 'transparent' }, actions);
  return true;
}

/** Lets an editor enlarge its diagrams like pictures. */
export const diagramHost = (actionsOf?: (source: string) => PictureActions): Omit<DiagramHost, 'addressOf'> => ({
  words: () => i18n.messages.diagrams,
  enlarge: (picture, source) => showEnlarged({ ...picture, isDiagram: true }, actionsOf?.(source)),
});

/** A visitor gets no `actions`, because the browser's own menu has them. */
function showEnlarged(
  picture: Parameters<DiagramHost['enlarge']>[0] & { readonly isDiagram?: boolean },
  actions?: PictureActions,
): void {
  const onclose = (): void => void unmount(dialog);
  const dialog = mount(EnlargedPicture, { target: document.body, props: { ...picture, actions, onclose } });
}
