import type { Arrival } from '../../src/api/shell/shell.ts';
import type { GroupFolder } from '../../src/api/shell/groups.ts';
import { readNoteAddress } from '../client/note-address.ts';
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

export async function openNoteAddress(window: LinkedWindow, link: string): Promise<void> {
  const { groups, closing, notes, toast } = window;
  const address = readNoteAddress(link);
  if (address === null) return toast.show(i18n.messages.noteAddress.damaged);
  const { group, note } = address;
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
