import type { Extension } from '@codemirror/state';
import { mount, unmount } from 'svelte';
import { attachments, type AttachmentPart } from '../../../editor/preview/attachments.ts';
import { diagrams } from '../../../editor/preview/diagrams.ts';
import { fileChips } from '../../../editor/preview/file-chips.ts';
import { pictureStyle } from '../../../editor/preview/images.ts';
import { pictureSizes } from '../../../editor/preview/picture-size.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import Icon from '../../../ui/Icon.svelte';
import { diagramHost, enlarge } from '../../shared/enlarge.ts';
import { actOnFile, report } from './file-actions.ts';
import FileDetails from './FileDetails.svelte';
import { diagramActions, imageActions } from './picture-actions.ts';
import { pictureMenu } from './picture-menu.ts';
import Picture from './Picture.svelte';
import PictureState from './PictureState.svelte';
import { attachmentTooltip } from './attachment-tooltip.ts';

/** Connects an editor to the images and files of the group, and lets it draw diagrams. */
export function noteImages(app: AppState): Extension {
  const host = attachments({
    add: (content, fileName) => app.attachments.add(content, fileName),
    act: (action, name, label) =>
      void (action === 'copy'
        ? report(app, imageActions(app, name, label).copy())
        : actOnFile(app, action, name, label)),
    draw(part, target) {
      const component = mountPart(app, part, target);
      return () => void unmount(component);
    },
  });
  const sizes = pictureSizes((name, label) => {
    if (!enlarge(app.attachments, name, label, imageActions(app, name, label)))
      app.toast.show(i18n.messages.images.missing);
  });
  const drawings = diagrams(diagramHost((source) => diagramActions(app, source)));
  return [host, pictureStyle, sizes, fileChips, drawings, pictureMenu(app)];
}

function mountPart(
  app: AppState,
  { part, name, label = '' }: AttachmentPart,
  target: HTMLElement,
): ReturnType<typeof mount> {
  if (part === 'icon') return mount(Icon, { target, props: { name: 'attachment', size: 16 } });
  if (part === 'file') return mount(FileDetails, { target, props: { app, name, label } });
  if (part === 'picture')
    return mount(Picture, {
      target,
      props: { images: app.attachments, name, tooltip: () => attachmentTooltip(app, name) },
    });
  return mount(PictureState, { target, props: { app, name } });
}
