import type { Method, Params, Results } from '../../src/api/contract.ts';
import { privateFolder, type GroupFolder } from '../../src/api/shell/groups.ts';
import type { RestoreChoice, RestoreFailure } from '../../src/api/shell/guided-restore.ts';
import type { Groups, GroupProcess } from '../member/groups.ts';
import type { MemberProcess } from '../member/member-process.ts';
import type { Messages } from '../messages.ts';

type RestoringMember = Pick<MemberProcess, 'allow' | 'call'>;
export type RestoringGroups = Pick<Groups<GroupProcess & RestoringMember>, 'list' | 'memberOf' | 'withFreeFolder'>;

class RestoreError extends Error {
  readonly code: RestoreFailure;

  constructor(code: RestoreFailure) {
    super(code);
    this.code = code;
  }
}

/** Anything but a member's own error means that it has stopped. */
export const failureOf = (error: unknown): RestoreFailure =>
  error instanceof RestoreError ? error.code : 'disconnected';

/** Has the app's members read one backup each. All methods throw errors for `failureOf`. */
export class BackupRestorer {
  readonly #groups: RestoringGroups;
  readonly #messages: () => Messages;

  constructor(groups: RestoringGroups, messages: () => Messages) {
    this.#groups = groups;
    this.#messages = messages;
  }

  /** The folder in which this laptop is a member of that cluster. */
  folderOf(id: string): GroupFolder | undefined {
    return this.#groups.list.lines.find(({ clusterId, state }) => clusterId === id && state === 'open')?.folder;
  }

  /** Brings back the backup's unsent work and recovered text, and returns the number of texts. */
  async recover(folder: GroupFolder, file: string): Promise<number> {
    const member = this.#memberOf(folder);
    return (await call(member, 'backup.recover', { path: await member.allow(file, 'read') })).recovered;
  }

  /** Keeps any private notes that exist. Returns the number of recovered texts. */
  async restorePrivately({ action, laptopName: name }: RestoreChoice, file: string): Promise<number> {
    const { privateNotes: clusterName, importedMark: mark } = this.#messages();
    const member = this.#memberOf(privateFolder);
    const isEmpty = (await call(member, 'status', {})).phase.type === 'alone';
    const path = await member.allow(file, 'read');
    if (action === 'private' && isEmpty) return await restore(member, { path, clusterName, name });
    if (action === 'private') await call(member, 'backup.import', { path, mark });
    else if (isEmpty) await call(member, 'create', { clusterName, name });
    return await this.recover(privateFolder, file);
  }

  async startGroup(
    { groupName: clusterName, laptopName: name }: RestoreChoice,
    file: string,
    onStart: (folder: GroupFolder) => void,
  ): Promise<{ readonly folder: GroupFolder; readonly recovered: number }> {
    const started = await this.#groups.withFreeFolder(async (folder, member) => {
      onStart(folder);
      return {
        folder,
        recovered: await restore(member, { path: await member.allow(file, 'read'), clusterName, name }),
      };
    });
    if (started === null) throw new RestoreError('no-free-folder');
    return started;
  }

  /** Acts on the user's answer, however this laptop has got in. Without one, the window asks about the old laptop. */
  async reportOldLaptop(
    folder: GroupFolder,
    { oldLaptopTag: tag, isOldLaptopLost: isLost }: RestoreChoice,
  ): Promise<void> {
    if (tag !== undefined && isLost !== undefined)
      await call(this.#memberOf(folder), 'reportOldLaptop', { tag, isLost });
  }

  #memberOf(folder: GroupFolder): RestoringMember {
    const member = this.#groups.memberOf(folder);
    if (member === null) throw new RestoreError('disconnected');
    return member;
  }
}

/** Returns the number of recovered texts. */
async function restore(member: RestoringMember, params: Params<'backup.restore'>): Promise<number> {
  await call(member, 'backup.restore', params);
  return (await call(member, 'status', {})).foundTexts;
}

async function call<M extends Method>(member: RestoringMember, method: M, params: Params<M>): Promise<Results[M]> {
  const response = await member.call(method, params);
  if (response === null) throw new RestoreError('disconnected');
  if ('error' in response) throw new RestoreError(response.error.data.code);
  // The member is built from the same contract.
  return response.result as Results[M];
}
