import type { BackupLine } from '../api/contract.ts';
import { ApiError } from '../rpc/errors.ts';

/** The names that the app gave to private notes up to release 0.8, whose backups have no other mark. */
const privateNames = ['Private', '私人笔记'];

/** Recognises private notes in a backup without a mark. Returns null if they could also be a group of one. */
export function looksPrivate({ name, members }: { name: string; members: readonly string[] }): boolean | null {
  if (members.length > 1) return false;
  return privateNames.includes(name) ? true : null;
}

/** Throws `refused` if private notes would reach a member that other laptops can join, unless the caller has asked for that. */
export function requireKeptPrivate(
  backup: Pick<BackupLine, 'isPrivate'>,
  member: { readonly isPrivate: boolean },
  share: boolean,
): void {
  if (backup.isPrivate !== true || member.isPrivate || share) return;
  throw new ApiError(
    'refused',
    'This backup holds private notes, and other laptops could read them here. Nothing was changed. Open it in the app, ' +
      'or use a member with --listen none. To share the notes, pass --share (in the API, share: true).',
  );
}
