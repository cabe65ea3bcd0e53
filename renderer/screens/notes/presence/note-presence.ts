import { EditorView, ViewPlugin } from '@codemirror/view';
import type { Extension } from '@codemirror/state';
import type { Shell } from '../../../../src/api/shell/shell.ts';
import type { NoteSelection } from '../../../../src/api/contract.ts';
import { newText, showNewText } from '../../../editor/people/new-text.ts';
import { remoteCursorLayer } from '../../../editor/people/people-layer.ts';
import type { PersonCursor } from '../../../editor/people/people.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { Member } from '../../../client/rpc.ts';
import type { DocumentSession } from '../../../session/document-session.ts';
import { LastVisits } from './last-visits.ts';
import { showCursors } from './show-cursors.ts';
import type { PresenceState } from '../../../state/notes/presence-state.svelte.ts';

export interface NotePresenceOptions {
  readonly note: string;
  /** A function, because the session does not exist yet when the editor is created. */
  readonly session: () => Pick<DocumentSession, 'selection' | 'toEditor' | 'catchUp'>;
  /** The member keeps one cursor for each person, so only the focused pane reports its own. */
  readonly isFocused: () => boolean;
  readonly member: Member;
  readonly presence: PresenceState;
  readonly shell: Pick<Shell, 'onClosing'>;
}

/** The minimum interval between selection reports, which matches how often members send them. */
const reportMs = 100;
/** Text that arrives this soon after reconnecting counts as written while offline. */
const catchUpMs = 10_000;

/** Shows other people in a note, and tells them which part of it this window shows. */
export function notePresence(options: NotePresenceOptions): Extension {
  return [remoteCursorLayer, newText, ViewPlugin.define((view) => new NotePresence(view, options))];
}

class NotePresence {
  readonly #view: EditorView;
  readonly #options: NotePresenceOptions;
  readonly #visits = new LastVisits(localStorage);
  readonly #stopListening: () => void;
  /** Needed because closing the window does not destroy the editor. */
  readonly #stopSavingAtClosing: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The selection as of the last check. */
  #known: NoteSelection | null = null;
  /** The version that this laptop showed before it received missed text. */
  #seenVersion: number | null = null;
  #reunitedAtMs = -Infinity;
  /** The cursor to which the window has scrolled. */
  #followed = '';

  constructor(view: EditorView, options: NotePresenceOptions) {
    this.#view = view;
    this.#options = options;
    this.#stopSavingAtClosing = options.shell.onClosing(() => this.#visits.saveNow());
    this.#stopListening = options.presence.onMoved(() => {
      this.#showPeople();
      this.update();
    });
    this.update();
  }

  update(): void {
    this.#timer ??= setTimeout(() => this.#synchronize(), reportMs);
  }

  destroy(): void {
    clearTimeout(this.#timer);
    this.#visits.saveNow();
    this.#stopListening();
    this.#stopSavingAtClosing();
    const { note, presence } = this.#options;
    if (presence.shownNote === note) presence.leave();
  }

  #synchronize(): void {
    // Remote cursors refer to the latest text.
    this.#options.session().catchUp();
    this.#timer = undefined;
    const { selection } = this.#options.session();
    if (selection === null) return; // the next update follows when the note is open
    this.#markMissedText(selection);
    const { note, presence, isFocused } = this.#options;
    const isNews = presence.shownNote !== note || JSON.stringify(selection) !== JSON.stringify(this.#known);
    this.#known = selection;
    if (isNews && isFocused()) void this.#report(selection);
    this.#showPeople();
  }

  #markMissedText({ note, epoch, version }: NoteSelection): void {
    const { reunitedAtMs } = this.#options.presence;
    const isVisit = this.#known === null || reunitedAtMs !== this.#reunitedAtMs;
    const hasNewText = epoch !== this.#known?.epoch || version !== this.#known.version;
    if (isVisit) this.#seenVersion = this.#visits.versionOf(note);
    this.#reunitedAtMs = reunitedAtMs;
    if (isVisit || (hasNewText && performance.now() - reunitedAtMs < catchUpMs)) void this.#showNewText();
  }

  async #report(selection: NoteSelection): Promise<void> {
    try {
      const version = await this.#options.presence.show(selection);
      if (version !== null) this.#visits.save(selection.note, version);
    } catch {
      // The note is opened again after a failure, and the selection is then reported with another epoch.
    }
  }

  async #showNewText(): Promise<void> {
    const { note, session, member, presence } = this.#options;
    const version = this.#seenVersion;
    if (version === null) return;
    try {
      const { ranges, ...position } = await member.call('notes.insertedSince', { note, version });
      session().catchUp();
      const marks = ranges.flatMap(({ from, to, by }) => {
        const range = session().toEditor({ ...position, anchor: from, head: to });
        if (range === null || range.anchor >= range.head) return [];
        return [
          { from: range.anchor, to: range.head, title: i18n.messages.presence.writtenBy(presence.person(by).name) },
        ];
      });
      this.#view.dispatch({ effects: showNewText.of(marks) });
    } catch {
      // The text is readable without the marks.
    }
  }

  #showPeople(): void {
    const { note, session, presence } = this.#options;
    const cursors = showCursors(this.#view, note, session(), presence);
    if (cursors !== null) this.#scrollToFollowed(cursors);
  }

  #scrollToFollowed(cursors: readonly PersonCursor[]): void {
    const followed = cursors.find(({ member }) => member === this.#options.presence.followed?.member);
    const place = followed === undefined ? '' : `${followed.member} ${followed.head}`;
    if (followed !== undefined && place !== this.#followed) {
      this.#view.dispatch({ effects: EditorView.scrollIntoView(followed.head, { y: 'nearest', yMargin: 100 }) });
    }
    this.#followed = place;
  }
}
