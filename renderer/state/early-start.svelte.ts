import type { LastAnswers } from '../../src/api/shell/last-answers.ts';
import type { MemberConnection } from '../client/rpc.ts';
import type { AttachmentsState } from './files/attachments-state.ts';
import type { MemberState } from './group/member-state.svelte.ts';
import type { NoteListState } from './notes/note-list-state.svelte.ts';
import type { SeenTexts } from './notes/seen-texts.ts';
import type { UnsentInput } from './notes/unsent-input.ts';
import type { OpenNotes } from '../session/open-notes.ts';

interface EarlyWindow {
  readonly connection: Pick<MemberConnection, 'holdCallsUntil'>;
  readonly member: Pick<MemberState, 'takeRecorded' | 'whenDown'>;
  readonly notes: Pick<NoteListState, 'takeRecorded' | 'whenLoaded' | 'find' | 'panes'>;
  readonly openNotes: Pick<OpenNotes, 'prepare' | 'whenReopened' | 'sessionOf'>;
  readonly attachments: Pick<AttachmentsState, 'takeRecorded'>;
  readonly seenTexts: Pick<SeenTexts, 'takeRecorded'>;
  readonly unsent: Pick<UnsentInput, 'takeRecorded'>;
}

/**
 * Shows the notes as they were at the last shutdown, until the member has started. For the editors, this is the same as
 * a restart of the member: they keep what is typed, and carry it over once they can open their notes.
 */
export class EarlyStart {
  readonly #window: EarlyWindow;
  #isWaiting = $state(false);
  #ended = Promise.resolve();

  constructor(window: EarlyWindow) {
    this.#window = window;
  }

  /** True from `begin` until the member has been sent the early typing, or has failed to start. */
  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  /** Resolves once `isWaiting` is false. */
  get ended(): Promise<void> {
    return this.#ended;
  }

  begin(answers: LastAnswers): void {
    const { connection, member, notes, openNotes, attachments, seenTexts, unsent } = this.#window;
    this.#isWaiting = true;
    this.#ended = Promise.race([openNotes.whenReopened, member.whenDown]).then(() => {
      this.#isWaiting = false;
    });
    // The typing goes first, because a later action may copy, export or delete its note.
    connection.holdCallsUntil(this.#ended);
    for (const { note, text } of answers.open) openNotes.prepare(note, text);
    attachments.takeRecorded(answers.attachments);
    seenTexts.takeRecorded(answers.viewed);
    unsent.takeRecorded(answers.unsent);
    notes.takeRecorded(answers.notes);
    member.takeRecorded(answers.status);
    void notes.whenLoaded.then(() => this.#closeDeleted(answers));
  }

  /** A window that had waited for its member would not have opened these notes. One with typing offers to keep it. */
  #closeDeleted({ open }: LastAnswers): void {
    const { notes, openNotes } = this.#window;
    for (const { note } of open) {
      const session = openNotes.sessionOf(note);
      if (notes.find(note) === null && session?.isSettled === true && !session.wasEdited) notes.panes.close(note);
    }
  }
}
