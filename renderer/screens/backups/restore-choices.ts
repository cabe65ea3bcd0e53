import type { BackupLine, NearbyStatus, Results } from '../../../src/api/contract.ts';
import type { RestoreAction, RestoreChoice, RestoreStep } from '../../../src/api/shell/guided-restore.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';

/** A group that may still exist is joined, because starting it from a backup would split it. */
export function actionFor(app: AppState, { clusterId, isPrivate, members }: BackupLine): RestoreAction {
  if (clusterId === '') return 'text';
  const isNearby = app.member.nearby?.clusters.some(({ id }) => id === clusterId) === true;
  const isHere = app.groups.lines.some((line) => line.clusterId === clusterId);
  if (isNearby || members.length > 1 || (isHere && isPrivate === false)) return 'join';
  // If the backup does not say, nothing is shared.
  return isPrivate === false ? 'start' : 'private';
}

export function choiceFor(backup: BackupLine, file: string, action: RestoreAction, laptopName: string): RestoreChoice {
  const { clusterId, clusterName: groupName, members, savedBy } = backup;
  const others = members.filter((_, position) => position !== members.indexOf(savedBy));
  const unsentAtMs = backup.hasUnsentWork ? backup.savedAtMs : undefined;
  return { file, action, clusterId, groupName, laptopName, others, oldLaptopTag: backup.savedByTag, unsentAtMs };
}

export function nameOfChoice({ action, clusterId, groupName }: RestoreChoice): string {
  const t = i18n.messages;
  return action === 'private' ? t.restore.privateNotes : clusterId === '' ? t.restore.recoveredText : groupName;
}

/** Falls back on the name, because a colleague may have started the group again from a backup of their own. */
export function nearbyGroupsOf(app: AppState, { clusterId, groupName }: RestoreChoice): NearbyStatus['clusters'] {
  const clusters = app.member.nearby?.clusters ?? [];
  const same = clusters.filter(({ id }) => id === clusterId);
  return same.length > 0 ? same : clusters.filter(({ name }) => name === groupName);
}

export function whyNothingToRestore({ notDownloaded, unreadable }: Results['backup.scan']): string {
  const t = i18n.messages.restore;
  if (notDownloaded.length > 0) return t.notDownloaded;
  return unreadable.length > 0 ? t.allDamaged : t.noBackups;
}

/** Returns why a step has failed, or null. */
export function failureOfStep({ state }: RestoreStep): string | null {
  const t = i18n.messages;
  if (state.type !== 'failed') return null;
  if (state.code === 'no-free-folder') return t.groups.full;
  return state.code === 'file-unreadable' ? t.restore.driveMissing : t.failures[state.code];
}
