import type { InviteLine, Params, Results, RpcResponse } from '../../../src/api/contract.ts';
import type { MethodWith } from '../../../src/api/method-traits.ts';
import {
  firstFolder,
  privateFolder,
  type GroupFolder,
  type GroupLine,
  type GroupList,
} from '../../../src/api/shell/groups.ts';
import type { Arrival, Shell, ShellParams } from '../../../src/api/shell/shell.ts';
import { MemberError, type Member } from '../../client/rpc.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { setStorageGroup } from '../../ui/window-memory.ts';
import { hostedInvites } from './guests.ts';

type MethodAcrossGroups = MethodWith<'isAcrossGroups'>;

export type OtherGroupClient = Member<MethodAcrossGroups>;

/** The invites through which this laptop has admitted guests to one group. */
export interface HostedGuests {
  /** Null for the current group. */
  readonly folder: GroupFolder | null;
  readonly invites: readonly InviteLine[];
}

/** The notes that the user is copying or moving to another group. */
export interface NoteTransfer {
  readonly notes: readonly string[];
}

/** A member that hangs must not keep the window open. */
const statusLimitMs = 2_000;

/** The app's groups. A page shows the same group for its whole lifetime. */
export class GroupsState {
  /** The action to perform on arriving in this group, or null if there is none or it is done. */
  arrival = $state.raw<Arrival | null>(null);
  transfer = $state.raw<NoteTransfer | null>(null);
  readonly #shell: Shell;
  #copying: Promise<unknown> = Promise.resolve();
  #list = $state.raw<GroupList>({ shown: firstFolder, lines: [], free: null });

  constructor(shell: Shell) {
    this.#shell = shell;
    // During a switch, the incoming list already marks the next group as shown.
    shell.onGroups((list) => (this.#list = { ...list, shown: this.shown }));
  }

  /** Call this before the window connects to its member. */
  async load(): Promise<void> {
    [this.arrival, this.#list] = await Promise.all([this.#shell.takeArrival(), this.#shell.groups()]);
    setStorageGroup(this.shown === firstFolder ? null : this.shown);
  }

  get shown(): GroupFolder {
    return this.#list.shown;
  }

  get isPrivate(): boolean {
    return this.shown === privateFolder;
  }

  get lines(): readonly GroupLine[] {
    return this.#list.lines;
  }

  get others(): readonly GroupLine[] {
    return this.lines.filter(({ folder }) => folder !== this.shown);
  }

  /** The other groups whose notes can be read and written. */
  get openOthers(): readonly GroupFolder[] {
    return this.others.filter(({ state }) => state === 'open').map(({ folder }) => folder);
  }

  /** The number of new "For me" items across all groups. */
  get newLines(): number {
    return this.lines.reduce((sum, { newLines }) => sum + newLines, 0);
  }

  /** The folder for a new group, or null if all are in use. */
  get free(): GroupFolder | null {
    return this.#list.free;
  }

  nameOf(folder: GroupFolder): string {
    const words = i18n.messages.groups;
    if (folder === privateFolder) return words.private;
    return this.lines.find((line) => line.folder === folder)?.name || words.unnamed;
  }

  /** Calls reject with a `MemberError`. */
  memberOf(folder: GroupFolder): OtherGroupClient {
    const call = async <M extends MethodAcrossGroups>(method: M, params: Params<M>): Promise<Results[M]> =>
      // The member is built from the same contract.
      resultOf(await this.#shell.callGroup({ folder, method, params })) as Results[M];
    return { call };
  }

  /** Starts another group without showing it. Throws MemberError. */
  async start(names: ShellParams<'startGroup'>): Promise<GroupFolder> {
    const started = await this.#shell.startGroup(names);
    if (started === null) throw new MemberError('refused', 'every folder has a group');
    resultOf(started.response);
    return started.folder;
  }

  /** Delays group switches until `copy` settles, since reloading the page would interrupt it. */
  holdSwitchFor(copy: Promise<void>): Promise<void> {
    this.#copying = Promise.allSettled([this.#copying, copy]);
    return copy;
  }

  async copiesFinished(): Promise<void> {
    await this.#copying;
  }

  async guestsElsewhere(): Promise<readonly HostedGuests[]> {
    const tooLate = new Promise<null>((resolve) => setTimeout(() => resolve(null), statusLimitMs));
    return await Promise.all(
      this.openOthers.map(async (folder) => {
        const status = this.memberOf(folder).call('status', {});
        return { folder, invites: hostedInvites(await Promise.race([status.catch(() => null), tooLate])) };
      }),
    );
  }
}

function resultOf(response: RpcResponse | null): unknown {
  if (response === null) throw new MemberError('disconnected', 'the member of that group does not run');
  if ('error' in response) throw new MemberError(response.error.data.code, response.error.message);
  return response.result;
}
