import type { Extension } from '@codemirror/state';
import { mount, unmount } from 'svelte';
import { fileReporter } from '../../editor/paste/dropped-files.ts';
import { attachments, type AttachmentPart } from '../../editor/preview/attachments.ts';
import { fileChips } from '../../editor/preview/file-chips.ts';
import { pictureStyle } from '../../editor/preview/images.ts';
import { pictureSizes } from '../../editor/preview/picture-size.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import Picture from '../../screens/notes/attachments/Picture.svelte';
import { enlarge } from '../../screens/shared/enlarge.ts';
import Icon from '../../ui/Icon.svelte';
import type { VisitState } from '../state/visit-state.svelte.ts';
import FileButton from './FileButton.svelte';

/** Connects an editor to the pictures and files of the shared notes. */
export function noteFiles({ files, photos, toast }: VisitState): Extension {
  const save = (name: string, label: string): Promise<void> =>
    files.save(name, label).then(
      () => toast.show(i18n.messages.visitorPage.heldDownload),
      () => toast.show(i18n.messages.visitorPage.fileFailed),
    );

  function mountPart({ part, name, label = '' }: AttachmentPart, target: HTMLElement): ReturnType<typeof mount> {
    if (part === 'icon') return mount(Icon, { target, props: { name: 'attachment', size: 16 } });
    if (part === 'picture') return mount(Picture, { target, props: { images: files, name } });
    return mount(FileButton, { target, props: { files, name, label, onsave: () => save(name, label) } });
  }

  const host = attachments({
    add: (content) => files.add(content),
    act: (_action, name, label) => void save(name, label),
    draw(part, target) {
      // The number of laptops that have a picture means nothing to a visitor.
      if (part.part === 'state') return () => undefined;
      const component = mountPart(part, target);
      return () => void unmount(component);
    },
  });
  const sizes = pictureSizes((name, label) => void enlarge(files, name, label));
  return [host, fileReporter.of(photos), pictureStyle, sizes, fileChips];
}
