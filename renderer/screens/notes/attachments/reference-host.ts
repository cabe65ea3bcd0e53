import { groupFolders } from '../../../../src/api/shell/groups.ts';
import type { ReferenceHost } from '../../../editor/paste/references/carried-references.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';

/** Tells the clipboard where a passage comes from, and brings pasted attachments over from other groups. */
export function referenceHost(app: AppState, note: string): ReferenceHost {
  return {
    origin: () => ({ group: app.groups.shown, note, title: app.notes.find(note)?.title ?? '' }),
    fetchAttachments: (names, group, rename) =>
      void app.groups.holdSwitchFor(fetchAttachments(app, names, group, rename)),
  };
}

async function fetchAttachments(
  app: AppState,
  names: readonly string[],
  group: string,
  rename: (name: string, newName: string) => void,
): Promise<void> {
  let failures = 0;
  for (const name of names) {
    const newName =
      app.attachments.stateOf(name) === null ? await copyAttachment(app, name, group).catch(() => null) : name;
    if (newName === null) failures += 1;
    else if (newName !== name) rename(name, newName);
  }
  if (failures > 0) app.toast.show(i18n.messages.editor.paste.missingAttachments(failures));
}

/** Returns the attachment's name in this group, or null if the other group has no intact copy. */
async function copyAttachment(
  { shell, groups, connection }: AppState,
  name: string,
  group: string,
): Promise<string | null> {
  const from = groupFolders.find((folder) => folder === group);
  if (from === undefined || !(await groups.memberOf(from).call('files.check', { name })).intact) return null;
  const path = await shell.shareAttachment({ name, from, folder: groups.shown });
  return (await connection.call('files.add', { path, fileName: name })).name;
}
