import { safeFileName } from '../../../src/api/files/file-names.ts';

/** Leaves room for the date, which tells the files of a group apart. */
const maxGroupBytes = 100;

/** Suggests a name for a backup or a recording: `Field team 2026-11-22`. */
export function backupName(clusterName: string, now: Date): string {
  const two = (value: number): string => String(value).padStart(2, '0');
  const date = `${now.getFullYear()}-${two(now.getMonth() + 1)}-${two(now.getDate())}`;
  return `${safeFileName(clusterName, maxGroupBytes)} ${date}`.trim();
}
