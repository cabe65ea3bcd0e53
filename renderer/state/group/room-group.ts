import type { GroupFolder } from '../../../src/api/shell/groups.ts';
import type { Shell } from '../../../src/api/shell/shell.ts';
import { copyNotes, type CopySource, type CopyTarget } from './copy-notes.ts';
import type { GroupsState } from './groups-state.svelte.ts';

interface RoomGroupWindow {
  readonly connection: CopySource['member'];
  readonly shell: Pick<Shell, 'shareAttachment'>;
  readonly groups: Pick<GroupsState, 'shown' | 'start' | 'memberOf'>;
}

/** A new group for a room. It gets copies of the current group's notes, and so none of their past. */
export class RoomGroup {
  readonly #window: RoomGroupWindow;
  /** Kept after a failure, so that trying again does not start a second group. */
  #folder: GroupFolder | null = null;

  constructor(window: RoomGroupWindow) {
    this.#window = window;
  }

  /** Throws MemberError. The group only starts once the notes and their attachments have proved readable. */
  async start(names: { clusterName: string; name: string }, notes: readonly string[]): Promise<GroupFolder> {
    const { connection, shell, groups } = this.#window;
    const started = async (): Promise<GroupFolder> => (this.#folder ??= await groups.start(names));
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
}
