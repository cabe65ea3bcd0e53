import type { GroupFolder } from '../../../src/api/shell/groups.ts';
import type { Shell, ShellParams } from '../../../src/api/shell/shell.ts';
import { copyNotes, type CopySource, type CopyTarget } from './copy-notes.ts';

interface RoomGroupWindow {
  readonly connection: CopySource['member'];
  readonly shell: Pick<Shell, 'shareAttachment'>;
  readonly groups: {
    readonly shown: GroupFolder;
    start(names: ShellParams<'startGroup'>): Promise<GroupFolder>;
    memberOf(folder: GroupFolder): CopyTarget;
  };
}

/**
 * Starts a group for a room with copies of the current group's notes, and so with none of their past. The group only
 * starts once the notes and their attachments have proved readable. If copying fails after that, the group must not be
 * used for another attempt: it still holds the partial copies and their attachments.
 *
 * @throws MemberError
 */
export async function startRoomGroup(
  { connection, shell, groups }: RoomGroupWindow,
  names: ShellParams<'startGroup'>,
  notes: readonly string[],
): Promise<GroupFolder> {
  let starting: Promise<GroupFolder> | undefined;
  const started = (): Promise<GroupFolder> => (starting ??= groups.start(names));
  const source: CopySource = {
    member: connection,
    pathOf: async (name) => shell.shareAttachment({ name, from: groups.shown, folder: await started() }),
  };
  const target: CopyTarget = {
    call: async (method, params) => groups.memberOf(await started()).call(method, params),
  };
  await copyNotes(notes, source, target);
  return await started();
}
