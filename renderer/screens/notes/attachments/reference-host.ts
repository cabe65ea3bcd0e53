import { groupFolders } from '../../../../src/api/shell/groups.ts';
import type { ReferenceHost } from '../../../editor/paste/references/carried-references.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';

/** Tells the clipboard where a passage comes from, and brings pasted attachments over from other groups. */
export function referenceHost(app: AppState, note: string): ReferenceHost {
  return {
    origin: () => ({ group: app.groups.shown, note, title: app.notes.find(note)?.title ?? '' }),
    fetchAttachments: (names, group) => void app.groups.holdSwitchFor(fetchAttachments(app, names, group)),
  };
}

async function fetchAttachments(app: AppState, names: readonly string[], group: string): Promise<void> {
  let failures = 0;
  for (const name of names) {
    const isAvailable =
      app.attachments.stateOf(name) !== null || (await copyAttachment(app, name, group).catch(() => false));
    if (!isAvailable) failures += 1;
  }
  if (failures > 0) app.toast.show(i18n.messages.editor.paste.missingAttachments(failures));
}

async function copyAttachment({ shell, groups, connection }: AppState, name: string, group: string): Promise<boolean> {
  const from = groupFolders.find((folder) => folder === group);
  if (from === undefined) return false;
  const path = await shell.shareAttachment({ name, from, folder: groups.shown });
  // Names are content hashes, so a corrupt file would get a different one.
  return (await connection.call('files.add', { path, fileName: name })).name === name;
}
