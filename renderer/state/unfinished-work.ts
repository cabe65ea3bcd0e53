import { joinUnsentText } from '../../src/api/notes/unsent-text.ts';
import { privateFolder } from '../../src/api/shell/groups.ts';
import { forgetReadingPositions, saveReadingPosition } from '../editor/reading-position.ts';
import type { UnsavedText } from '../session/open-notes.ts';
import type { ClosingWindow } from './closing-state.svelte.ts';
import type { EarlyStart } from './early-start.svelte.ts';
import type { FilesState } from './files/files-state.svelte.ts';
import type { GroupsState, HostedGuests } from './group/groups-state.svelte.ts';
import { hostedInvites } from './group/guests.ts';
import type { MemberState } from './group/member-state.svelte.ts';
import { stopIn } from './navigation.svelte.ts';
import { removeEmptyNotes, type EmptyNoteSources } from './notes/empty-notes.ts';
import type { GoneNotes } from './notes/gone-notes.ts';
import type { NoteListState } from './notes/note-list-state.svelte.ts';
import type { SeenTexts } from './notes/seen-texts.ts';
import type { UnreadNotes } from './notes/unread-notes.svelte.ts';
import type { UnsentInput } from './notes/unsent-input.ts';
import type { NoticesState } from './notices-state.svelte.ts';
import type { SettingsState } from './settings-state.svelte.ts';

interface WorkingWindow extends EmptyNoteSources {
  readonly member: MemberState;
  readonly notes: NoteListState;
  readonly groups: GroupsState;
  readonly settings: Pick<SettingsState, 'current'>;
  readonly notices: Pick<NoticesState, 'shown'>;
  readonly files: Pick<FilesState, 'runningImports'>;
  readonly earlyStart: Pick<EarlyStart, 'isWaiting' | 'ended'>;
  readonly unsent: Pick<UnsentInput, 'save' | 'all'>;
  readonly unread: Pick<UnreadNotes, 'save'>;
  readonly seenTexts: Pick<SeenTexts, 'save'>;
}

/** Gathers from all stores what `ClosingState` must wait for, save or ask about before the page goes. */
export class UnfinishedWork implements ClosingWindow {
  readonly #window: WorkingWindow;
  readonly #gone: Pick<GoneNotes, 'stored'>;

  constructor(window: WorkingWindow, gone: Pick<GoneNotes, 'stored'>) {
    this.#window = window;
    this.#gone = gone;
  }

  get isUndecided(): boolean {
    const { member, groups, settings } = this.#window;
    // Private notes are no reason to keep running in the background.
    const isSharing =
      (member.cluster !== null && !groups.isPrivate) || groups.openOthers.some((folder) => folder !== privateFolder);
    return isSharing && settings.current?.keepRunning === null;
  }

  get returnedTexts(): readonly UnsavedText[] {
    return this.#window.notices.shown.flatMap(({ notice }) => (notice.type === 'edit-lost' ? notice : []));
  }

  get isImporting(): boolean {
    return this.#window.files.runningImports > 0;
  }

  async unsavedWords(): Promise<readonly UnsavedText[]> {
    const { earlyStart, unsent } = this.#window;
    if (!earlyStart.isWaiting && (await unsent.save())) return [];
    return unsent.all.map((words) => ({ note: words.note, title: words.knownTitle, text: joinUnsentText(words) }));
  }

  async memberStarted(): Promise<void> {
    await this.#window.earlyStart.ended;
    await this.#gone.stored();
  }

  copiesFinished(): Promise<void> {
    return this.#window.groups.copiesFinished();
  }

  async hostedGuests(): Promise<readonly HostedGuests[]> {
    const { member, groups } = this.#window;
    return [{ folder: null, invites: hostedInvites(member.status) }, ...(await groups.guestsElsewhere())];
  }

  async tidyUp(): Promise<void> {
    const { member, notes, unread, unsent, seenTexts } = this.#window;
    unread.save();
    for (const stop of notes.panes.all.map(stopIn)) if (stop?.place) saveReadingPosition(stop.note, stop.place);
    if (notes.notes !== null || member.status?.cluster === null)
      forgetReadingPositions((note) => notes.find(note) === null);
    await removeEmptyNotes(this.#window, () => false);
    await Promise.all([unsent.save(), seenTexts.save()]);
  }
}
