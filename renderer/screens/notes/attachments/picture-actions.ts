/** Copies and saves a note's images and diagrams. */
import { attachmentMarkdown } from '../../../../src/api/attachments/attachments.ts';
import { diagramAddress } from '../../../../src/api/shell/diagram-address.ts';
import { claimClipboard, picturePlaceholder } from '../../../editor/copy/clipboard-claim.ts';
import type { IsLatest } from '../../../editor/copy/clipboard-images.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import type { PictureActions } from '../../shared/picture-actions.ts';
import { resultOfFileAction } from './file-actions.ts';

const loadImages = () => import('../../../editor/copy/clipboard-images.ts');

export function imageActions(app: AppState, name: string, label: string): PictureActions {
  return {
    async copy() {
      const address = app.attachments.addressOf(name);
      if (address === null) return i18n.messages.images.missing;
      const text = attachmentMarkdown(name, label);
      const passage = { group: app.groups.shown, note: '', title: '', text, definitions: '' };
      const isLatest = await reserveClipboard(app);
      return resultOfCopy(await (await loadImages()).copyAttachedImage(address, passage, isLatest));
    },
    save: () => resultOfFileAction(app, 'save', name, label),
  };
}

export function diagramActions(app: AppState, source: string): PictureActions {
  return {
    async copy() {
      const isLatest = await reserveClipboard(app);
      const { copyDiagram, diagramRaster } = await loadImages();
      return resultOfCopy(await copyDiagram(diagramRaster(source, diagramAddress), isLatest));
    },
    async save() {
      const t = i18n.messages;
      const raster = await (await loadImages()).diagramRaster(source, diagramAddress);
      if (raster === null) return t.diagrams.problems.failed;
      const bytes = new Uint8Array(await raster.blob.arrayBuffer());
      return await app.shell.savePng({ name: t.diagrams.title, bytes }).then(
        (saved) => (saved === null ? null : t.files.saved(saved)),
        () => t.failures['file-unwritable'],
      );
    },
  };
}

/** The clipboard holds a placeholder while the image is encoded, so that a later copy in any app is noticed. */
async function reserveClipboard({ shell }: AppState): Promise<IsLatest> {
  const claim = claimClipboard((text) => shell.mayCopyAgain(text));
  await shell.copyText(picturePlaceholder);
  // Asking renews the right to write, which expires while a menu is open.
  await claim(picturePlaceholder);
  return () => claim(picturePlaceholder);
}

const resultOfCopy = (isCopied: boolean): string =>
  isCopied ? i18n.messages.app.copied : i18n.messages.images.notCopied;
