import type { EditorState } from '@codemirror/state';
import type { LinkKeys } from '../../../src/visitor-channel/link-keys.ts';
import { MemberConnection } from '../../client/rpc.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { MemberState } from '../../state/group/member-state.svelte.ts';
import { NoteListState } from '../../state/notes/note-list-state.svelte.ts';
import { PresenceState } from '../../state/notes/presence-state.svelte.ts';
import { SearchState } from '../../state/notes/search-state.svelte.ts';
import type { Range } from '../../session/editor-positions.ts';
import { ToastState } from '../../ui/feedback/toast-state.svelte.ts';
import type { ListPosition } from '../../ui/virtual-list.svelte.ts';
import { setStorage } from '../../ui/window-memory.ts';
import { HostLink } from './host-link.svelte.ts';
import { LinkedNotes } from './linked-notes.ts';
import { VisitorNotes } from './visitor-notes.svelte.ts';
import { LinkStorage } from './link-storage.ts';
import { OwnComments } from './own-comments.ts';
import { PageUpdates } from './page-updates.ts';
import { PendingPhotos } from './pending-photos.svelte.ts';
import { UnsentTexts } from './unsent-texts.svelte.ts';
import { VisitFiles } from './visit-files.svelte.ts';
import { VisitHistory } from './visit-history.svelte.ts';
import { WaitingEditors } from './waiting-editors.ts';

/** A range of a note, or the heading that a link names. */
type WantedPlace = Range | string;

/** The root state for one link. It is the visitor's equivalent of `AppState`, and is built from the same parts. */
export class VisitState {
  readonly connection = new MemberConnection();
  readonly member = new MemberState(this.connection, null, () => i18n.messages.ownLaptops.unknown);
  readonly notes = new NoteListState(this.connection);
  readonly search = new SearchState(this.connection, this.notes);
  readonly presence = new PresenceState({ connection: this.connection, member: this.member, notes: this.notes });
  readonly files = new VisitFiles(this.connection);
  readonly noteLinks = new LinkedNotes(this.connection, this.notes);
  readonly history = new VisitHistory();
  readonly waitingEditors = new WaitingEditors();
  readonly toast = new ToastState();
  readonly link: HostLink;
  readonly text: VisitorNotes;
  readonly unsent: UnsentTexts;
  readonly photos: PendingPhotos;
  readonly ownComments: OwnComments;
  readonly #updates = new PageUpdates(this.connection, () => this.#hasUnsafeWork);
  /** The contents of the search field. */
  #query = $state('');
  /** The location to scroll to. The editor clears this once it has done so. */
  wantedPlace = $state.raw<WantedPlace | null>(null);
  /** Where the list was scrolled to when a note replaced it. */
  listPosition: ListPosition | null = null;
  /** The latest state of the editor on the screen, for its buttons. */
  editorState = $state.raw<EditorState | null>(null);
  /** Whether text typed in suggesting mode is still only in the editor. */
  hasUnpublished = $state(false);

  constructor(keys: LinkKeys) {
    const storage = new LinkStorage(keys);
    // Reading positions are derived from note text, so they go in the encrypted storage too.
    setStorage(storage);
    this.link = new HostLink(keys, storage, this.connection);
    this.text = new VisitorNotes(this.connection, storage, (note) => this.notes.find(note)?.title);
    this.unsent = new UnsentTexts(storage, this.text, this.notes);
    this.photos = new PendingPhotos(storage);
    this.ownComments = new OwnComments(storage);
    this.connection.onConnected(() => {
      if (this.link.welcome !== null) this.unsent.welcomed(this.link.welcome.hostKey);
      if (this.#query !== '') this.search.find(this.#query);
    });
  }

  /** True while something exists only in this tab, or is on its way to the host. */
  get #hasUnsafeWork(): boolean {
    return this.text.waiting.length > 0 || !this.unsent.isStored || this.isUploading;
  }

  /** Includes the pictures in pasted text. */
  get isUploading(): boolean {
    return this.photos.isAdding || this.files.isSending;
  }

  get canWrite(): boolean {
    return this.link.welcome?.access === 'write';
  }

  get canComment(): boolean {
    return this.canWrite || this.link.welcome?.access === 'suggest';
  }

  get hasList(): boolean {
    return this.link.welcome?.scope.type !== 'note';
  }

  /** Null while the list is showing. */
  get shownNote(): string | null {
    const scope = this.link.welcome?.scope;
    return scope?.type === 'note' ? scope.note : this.history.note;
  }

  get query(): string {
    return this.#query;
  }

  set query(query: string) {
    this.#query = query;
    this.listPosition = null;
    this.search.find(query);
  }

  /** Shows a note, or the list if `note` is null. Pushes a history entry, so that the browser's Back gesture works. */
  show(note: string | null, place: WantedPlace | null = null): void {
    if (note !== this.shownNote || place !== null) this.history.push(note);
    this.wantedPlace = place;
  }

  stop(): void {
    this.waitingEditors.closeAll();
    this.#updates.stop();
    this.link.stop();
    this.link.end.stop();
    this.text.stop();
    this.unsent.store();
  }
}
