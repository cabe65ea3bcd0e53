import { MemberError } from '../../../client/rpc.ts';
import type { FileAction } from '../../../editor/preview/attachments.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';

/** Saves a file, or reveals a copy in the file manager. Reports the result in a toast. */
export async function actOnFile(
  app: AppState,
  action: Exclude<FileAction, 'copy'>,
  name: string,
  label: string,
): Promise<void> {
  const t = i18n.messages;
  try {
    if (app.attachments.stateOf(name)?.here !== true) return app.toast.show(t.chips.notHere);
    const { intact } = await app.connection.call('files.check', { name });
    if (!intact) return app.toast.show(t.chips.damaged);
    if (action === 'show') return await app.shell.showAttachment({ name, label });
    const saved = await app.shell.saveAttachment({ name, label });
    if (saved !== null) app.toast.show(t.files.saved(saved));
  } catch (error) {
    app.toast.show(t.failures[error instanceof MemberError ? error.code : 'file-unwritable']);
  }
}
