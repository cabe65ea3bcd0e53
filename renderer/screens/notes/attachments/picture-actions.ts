/** Copies and saves a note's images and diagrams. */
import { attachmentMarkdown } from '../../../../src/api/attachments/attachments.ts';
import { diagramAddress } from '../../../../src/api/shell/diagram-address.ts';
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
      return resultOfCopy(await (await loadImages()).copyAttachedImage(address, passage));
    },
    save: () => resultOfFileAction(app, 'save', name, label),
  };
}

export function diagramActions(app: AppState, source: string): PictureActions {
  return {
    async copy() {
      const { copyDiagram, diagramRaster } = await loadImages();
      return resultOfCopy(await copyDiagram(diagramRaster(source, diagramAddress)));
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

const resultOfCopy = (isCopied: boolean): string => isCopied ? i18n.messages.app.copied : i18n.messages.images.notCopied;
