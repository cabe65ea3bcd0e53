import type { Arrival } from '../../src/api/shell/shell.ts';
import type { GroupFolder } from '../../src/api/shell/groups.ts';
import type { MemberConnection } from '../client/rpc.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import type { ToastState } from '../ui/feedback/toast-state.svelte.ts';
import type { GroupsState } from './group/groups-state.svelte.ts';
import type { Navigation } from './navigation.svelte.ts';
import type { BinState } from './notes/bin-state.svelte.ts';
import type { NoteListState } from './notes/note-list-state.svelte.ts';

interface LinkedWindow {
  readonly connection: Pick<MemberConnection, 'call'>;
  readonly groups: Pick<GroupsState, 'lines' | 'shown'>;
  readonly closing: { switchTo(folder: GroupFolder, arrival: Arrival): Promise<void> };
  readonly notes: Pick<NoteListState, 'whenLoaded'>;
  readonly navigation: Pick<Navigation, 'openNote'>;
  readonly bin: Pick<BinState, 'previewed'>;
  readonly projector: { readonly isOn: boolean };
  readonly toast: Pick<ToastState, 'show'>;
}

const start = 'raftpad://note/';
/** With the group's whole ID, a reader could test which date a daily note's ID stands for. */
const groupDigits = 12;
const address = new RegExp(`^${start}([0-9a-f]{${groupDigits}})/([0-9a-f]{32})/?$`);

/** Returns a link for other apps. It consists of IDs, so it survives a rename, and grants nothing. */
export function noteAddress(clusterId: string, note: string): string {
  return `${start}${clusterId.slice(0, groupDigits)}/${note}`;
}

/** Also true for a damaged link. */
export const isNoteAddress = (text: string): boolean => text.trim().toLowerCase().startsWith(start);

export async function openNoteAddress(window: LinkedWindow, link: string): Promise<void> {
  const { groups, closing, notes, toast } = window;
  const [, group, note] = address.exec(link.trim().toLowerCase()) ?? [];
  if (group === undefined || note === undefined) return toast.show(i18n.messages.noteAddress.damaged);
  await notes.whenLoaded;
  const line = groups.lines.find(({ clusterId, state }) => state !== 'former' && clusterId?.startsWith(group) === true);
  if (line === undefined) toast.show(i18n.messages.noteAddress.otherGroup);
  else if (line.folder === groups.shown) await openLinkedNote(window, note);
  else await closing.switchTo(line.folder, { type: 'linked', note });
}

/** Opens a note of the shown group, or says why it cannot. */
export async function openLinkedNote(window: LinkedWindow, note: string): Promise<void> {
  const { connection, navigation, bin, projector, toast } = window;
  if (projector.isOn) return toast.show(i18n.messages.live.textsHidden);
  const lists = (notes: readonly { readonly note: string }[]): boolean => notes.some((line) => line.note === note);
  if (lists((await connection.call('notes.list', { named: note })).notes)) navigation.openNote(note);
  else if (lists((await connection.call('bin.list', {})).notes)) bin.previewed = note;
  else toast.show(i18n.messages.noteAddress.missing);
}
