import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Method, Params, Results } from '../../src/api/contract.ts';
import { privateFolder, type GroupFolder } from '../../src/api/shell/groups.ts';
import type { RestoreChoice, RestoreFailure, RestoreOutcome } from '../../src/api/shell/guided-restore.ts';
import type { Groups, GroupProcess } from '../member/groups.ts';
import type { MemberProcess } from '../member/member-process.ts';
import type { Messages } from '../messages.ts';

type RestoringMember = Pick<MemberProcess, 'allow' | 'call'>;
export type RestoringGroups = Pick<Groups<GroupProcess & RestoringMember>, 'list' | 'memberOf' | 'withFreeFolder'>;

/** A backup's absolute path, and the keys that the user has entered. */
export interface ChosenBackup {
  readonly path: string;
  readonly keys: readonly string[];
}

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

  /** Brings back the backup's unsent work, recovered text and attachments. */
  async recover(folder: GroupFolder, choice: RestoreChoice, chosen: ChosenBackup): Promise<RestoreOutcome> {
    const member = this.#memberOf(folder);
    const backup = existsSync(chosen.path) ? chosen : await successorOf(chosen, choice, member);
    // The user has only vouched for the file that they were asked about.
    const vouch = choice.isOldLaptopLost === true ? choice.vouch === true && backup === chosen : undefined;
    const { recovered, merged, incompleteNotes } = await call(member, 'backup.recover', {
      path: await ticketFor(backup, member),
      vouch,
    });
    return { recovered, merged, incompleteNotes };
  }

  /** Keeps any private notes that exist. */
  async restorePrivately(choice: RestoreChoice, backup: ChosenBackup): Promise<RestoreOutcome> {
    const { action, laptopName: name } = choice;
    const { privateNotes: clusterName, importedMark: mark } = this.#messages();
    const member = this.#memberOf(privateFolder);
    const isEmpty = (await call(member, 'status', {})).phase.type === 'alone';
    const ticket = await ticketFor(backup, member);
    if (action === 'private' && isEmpty) return await restore(member, { path: ticket, clusterName, name });
    if (action === 'private') await call(member, 'backup.import', { path: ticket, mark });
    else if (isEmpty) await call(member, 'create', { clusterName, name });
    return await this.recover(privateFolder, choice, backup);
  }

  async startGroup(
    { groupName: clusterName, laptopName: name }: RestoreChoice,
    backup: ChosenBackup,
    onStart: (folder: GroupFolder) => void,
  ): Promise<{ readonly folder: GroupFolder } & RestoreOutcome> {
    const started = await this.#groups.withFreeFolder(async (folder, member) => {
      onStart(folder);
      return { folder, ...(await restore(member, { path: await ticketFor(backup, member), clusterName, name })) };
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

async function restore(member: RestoringMember, params: Params<'backup.restore'>): Promise<RestoreOutcome> {
  const { incompleteNotes } = await call(member, 'backup.restore', params);
  return { recovered: (await call(member, 'status', {})).foundTexts, merged: 0, incompleteNotes };
}

async function ticketFor(backup: ChosenBackup, member: RestoringMember): Promise<string> {
  for (const key of backup.keys) await call(member, 'backup.unlock', { key });
  return await member.allow(backup.path, 'read');
}

/** The old laptop may have kept backing up while this one was waiting to join, so that the chosen file has expired. */
async function successorOf(
  gone: ChosenBackup,
  { clusterId }: RestoreChoice,
  member: RestoringMember,
): Promise<ChosenBackup> {
  const folder = path.dirname(gone.path);
  const { backups } = await call(member, 'backup.scan', { path: await ticketFor({ ...gone, path: folder }, member) });
  const latest = backups.find((backup) => backup.clusterId === clusterId);
  if (latest === undefined) throw new RestoreError('file-unreadable');
  return { ...gone, path: path.join(folder, latest.file) };
}

async function call<M extends Method>(member: RestoringMember, method: M, params: Params<M>): Promise<Results[M]> {
  const response = await member.call(method, params);
  if (response === null) throw new RestoreError('disconnected');
  if ('error' in response) throw new RestoreError(response.error.data.code);
  // The member is built from the same contract.
  return response.result as Results[M];
}
