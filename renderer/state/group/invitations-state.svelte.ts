import type { InvitationLine } from '../../../src/api/contract.ts';
import { wasLeftBehind } from '../../../src/api/cluster/left-behind.ts';
import type { GroupFolder } from '../../../src/api/shell/groups.ts';
import type { Arrival, Shell } from '../../../src/api/shell/shell.ts';
import { practiceUrl } from '../../lab/practice/practice-url.ts';
import { failureCode } from '../../client/failure.ts';
import type { FailureCode, MemberConnection } from '../../client/rpc.ts';
import { isNoteAddress } from '../../client/note-address.ts';
import type { GroupsState } from './groups-state.svelte.ts';

/** An opened invite that awaits the user's decision. The link is a secret, and is discarded afterwards. */
export type OpenedInvite =
  | { readonly type: 'invitation'; readonly link: string; readonly says: InvitationLine; readonly laptopName: string }
  | { readonly type: 'unreadable'; readonly why: FailureCode };

interface InvitationsWindow {
  readonly connection: MemberConnection;
  readonly shell: Shell;
  readonly groups: Pick<GroupsState, 'others'>;
  readonly closing: { switchTo(folder: GroupFolder, arrival: Arrival): Promise<void> };
}

/** How long an app launched by a link may take to find the rest of its group. */
const meetingMs = 30_000;

/**
 * Incoming invites, either pasted on the welcome screen or opened by the operating system. None is accepted
 * automatically.
 */
export class InvitationsState {
  /** Set on arriving in a group that was started for a room, until the Laptops page has offered its invite. */
  isRoomWanted = false;
  readonly #window: InvitationsWindow;
  readonly #openOther: (link: string) => void;
  /** A link that arrived while the member was disconnected. */
  #waiting: string | null = null;
  /** An invite to the current group, kept in case the group turns out to have recovered without this laptop. */
  #unneeded: { readonly link: string; readonly laptopName: string } | null = null;
  #opened = $state.raw<OpenedInvite | null>(null);

  /** `openOther` receives links to notes and to the practice lab, which the operating system delivers in the same way. */
  constructor(window: InvitationsWindow, openOther: (link: string) => void) {
    this.#openOther = openOther;
    this.#window = window;
    const { connection, shell } = window;
    shell.onInviteLink(() => void this.#take());
    // A link that launched the app has to wait until the member connects.
    connection.onConnected(() => void this.#take());
    connection.on('status', (status) => {
      if (wasLeftBehind(status)) void this.#offerUnneeded();
    });
  }

  get opened(): OpenedInvite | null {
    return this.#opened;
  }

  /**
   * Shows an invite's details, or switches groups if it is for another of this laptop's groups. Rejects if it cannot be
   * read.
   */
  async open(link: string, laptopName: string): Promise<void> {
    this.#opened = null;
    const { groups, closing } = this.#window;
    const says = await this.#read(link, laptopName);
    const joined = groups.others.find(({ clusterId }) => clusterId === says.clusterId);
    if (joined === undefined) this.#opened = { type: 'invitation', link, says, laptopName };
    else await closing.switchTo(joined.folder, { type: 'invite', link, laptopName });
  }

  /** Called after switching to an invite's group. Only prompts if this laptop needs the invite to rejoin. */
  async arriveWith(link: string, laptopName: string): Promise<void> {
    const says = await this.#read(link, laptopName);
    if (!isUnneeded(says)) this.#opened = { type: 'invitation', link, says, laptopName };
  }

  async #read(link: string, laptopName: string): Promise<InvitationLine> {
    const says = await this.#window.connection.call('readInvite', { link });
    const unneeded = isUnneeded(says) ? { link, laptopName } : null;
    this.#unneeded = unneeded;
    setTimeout(() => {
      if (this.#unneeded === unneeded) this.#unneeded = null;
    }, meetingMs);
    return says;
  }

  async #offerUnneeded(): Promise<void> {
    const invite = this.#unneeded;
    this.#unneeded = null;
    // If the member has stopped meanwhile, the user can open the link again.
    if (invite !== null) await this.arriveWith(invite.link, invite.laptopName).catch(() => undefined);
  }

  async #take(): Promise<void> {
    const link = (await this.#window.shell.takeInviteLink()) ?? this.#waiting;
    this.#waiting = null;
    if (link === null) return;
    if (link.startsWith(practiceUrl) || isNoteAddress(link)) return this.#openOther(link);
    await this.open(link, '').catch((error: unknown) => {
      const why = failureCode(error);
      if (why === 'disconnected') this.#waiting = link;
      else this.#opened = { type: 'unreadable', why };
    });
  }

  close(): void {
    this.#opened = null;
  }
}

const isUnneeded = ({ standing, rejoins }: InvitationLine): boolean => standing === 'same' && rejoins !== true;

/** True for an invite, false for an address. */
export function looksLikeInvite(text: string): boolean {
  return /raftpad:/i.test(text);
}
