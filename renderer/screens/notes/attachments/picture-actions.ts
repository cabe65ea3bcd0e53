/** Copies and saves a note's images and diagrams, and reports the result in a toast. */
import { attachmentMarkdown } from '../../../../src/api/attachments/attachments.ts';
import { diagramAddress } from '../../../../src/api/shell/diagram-address.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import type { PictureActions } from '../../shared/picture-actions.ts';
import { actOnFile } from './file-actions.ts';

const loadImages = () => import('../../../editor/copy/clipboard-images.ts');

export function imageActions(app: AppState, name: string, label: string): PictureActions {
  return {
    async copy() {
      const address = app.attachments.addressOf(name);
      if (address === null) return app.toast.show(i18n.messages.images.missing);
      const text = attachmentMarkdown(name, label);
      const passage = { group: app.groups.shown, note: '', title: '', text, definitions: '' };
      reportCopy(app, await (await loadImages()).copyAttachedImage(address, passage));
    },
    save: () => actOnFile(app, 'save', name, label),
  };
}

export function diagramActions(app: AppState, source: string): PictureActions {
  return {
    async copy() {
      const { copyDiagram, diagramRaster } = await loadImages();
      reportCopy(app, await copyDiagram(diagramRaster(source, diagramAddress)));
    },
    async save() {
      const t = i18n.messages;
      const raster = await (await loadImages()).diagramRaster(source, diagramAddress);
      if (raster === null) return app.toast.show(t.diagrams.problems.failed);
      const bytes = new Uint8Array(await raster.blob.arrayBuffer());
      await app.shell.savePng({ name: t.diagrams.title, bytes }).then(
        (saved) => saved === null || app.toast.show(t.files.saved(saved)),
        () => app.toast.show(t.failures['file-unwritable']),
      );
    },
  };
}

function reportCopy({ toast }: AppState, isCopied: boolean): void {
  toast.show(isCopied ? i18n.messages.app.copied : i18n.messages.images.notCopied);
}
