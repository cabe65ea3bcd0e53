import { MemberError } from '../../../client/rpc.ts';
import type { FileAction } from '../../../editor/preview/attachments.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';

/** Saves a file, or reveals a copy in the file manager. Reports the result in a toast. */
export function actOnFile(app: AppState, action: FileAction, name: string, label: string): Promise<void> {
  return report(app, resultOfFileAction(app, action, name, label));
}

export async function report({ toast }: AppState, result: Promise<string | null>): Promise<void> {
  const message = await result;
  if (message !== null) toast.show(message);
}

/** Like `actOnFile`, but returns the message, or null if there is nothing to say. */
export async function resultOfFileAction(
  app: AppState,
  action: FileAction,
  name: string,
  label: string,
): Promise<string | null> {
  const t = i18n.messages;
  try {
    if (app.attachments.stateOf(name)?.here !== true) return t.chips.notHere;
    const { intact } = await app.connection.call('files.check', { name });
    if (!intact) return t.chips.damaged;
    if (action === 'show') return await app.shell.showAttachment({ name, label }).then(() => null);
    const saved = await app.shell.saveAttachment({ name, label });
    return saved === null ? null : t.files.saved(saved);
  } catch (error) {
    return t.failures[error instanceof MemberError ? error.code : 'file-unwritable'];
  }
}
