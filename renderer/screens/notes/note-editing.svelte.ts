import type { EditorView } from '@codemirror/view';
import { onMount } from 'svelte';
import { closeEditor, createEditor, resumeEditor, type EditorViewOptions } from '../../editor/editor.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { CommentHost } from '../../review/comment-host.ts';
import type { DocumentSession } from '../../session/document-session.ts';
import { editorOnScreen } from '../../session/editor-on-screen.ts';
import { showPending } from '../../session/pending-ranges.ts';
import type { Editor, SessionState } from '../../session/session-view.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { DelayedFlag } from '../../ui/delayed-flag.svelte.ts';
import { watch } from '../../ui/watch.svelte.ts';
import { commentHost, reviewButton } from './app-comments.ts';
import { appExtensions } from './app-extensions.ts';
import { referenceHost } from './attachments/reference-host.ts';
import { editorStrings } from './editor-strings.ts';
import { linkTargets } from './links/link-targets.ts';

/** The place on the page for an editor. */
export interface EditorFrame {
  readonly parent: HTMLElement;
  /** Called with each editor that has been put into `parent`. */
  show(view: EditorView): void;
}

/**
 * A note's editor and its session with the member. Both live outside Svelte's reactivity, and this class mirrors what
 * the page shows of them: only the first keystroke after a pause changes any state.
 */
export class NoteEditing {
  readonly note: string;
  readonly host: CommentHost;
  readonly #app: AppState;
  #view = $state.raw<EditorView | null>(null);
  #session = $state.raw<DocumentSession | null>(null);
  #phase = $state.raw<SessionState>({ type: 'opening' });
  #isTooLong = $state(false);
  #hasUnpublished = $state(false);
  /** True from a keystroke until the member has it on disk. */
  #isUnsettled = $state(false);
  #pendingCount = $state(0);
  /** Most edits reach a majority before anyone could see an underline. */
  readonly #isPendingLate = new DelayedFlag(() => this.#pendingCount > 0, 2_000);

  /** Must be called during component setup. The note is open while the component is mounted. */
  constructor(app: AppState, note: string, frame: () => EditorFrame) {
    this.#app = app;
    this.note = note;
    this.host = commentHost(app, note);
    onMount(() => this.#open(frame()));
    $effect(() => {
      if (!this.#isUnsettled) return undefined;
      const timer = setInterval(() => (this.#isUnsettled = this.#session?.isSettled === false), 100);
      return () => clearInterval(timer);
    });
    watch(
      () => (this.#underlinesPending ? (this.#session?.pendingRanges ?? []) : []),
      (ranges) => this.#view?.dispatch(showPending(ranges)),
    );
    // A note enters the list when it is restored, or when someone else starts its day.
    const line = $derived(app.notes.find(note));
    watch(
      () => line,
      () => {
        if (line !== null) this.#session?.appeared();
      },
    );
  }

  /** Null until the text has arrived. */
  get view(): EditorView | null {
    return this.#view;
  }

  get session(): DocumentSession | null {
    return this.#session;
  }

  get phase(): SessionState {
    return this.#phase;
  }

  get isDeleted(): boolean {
    return this.#phase.type === 'deleted';
  }

  /** Whether the last change was rejected because the note would be too long. */
  get isTooLong(): boolean {
    return this.#isTooLong;
  }

  get hasUnpublished(): boolean {
    return this.#hasUnpublished;
  }

  get #underlinesPending(): boolean {
    const { settings, listFilter } = this.#app;
    return this.#isPendingLate.holds && (settings.showsRaft || listFilter.active?.scope.type === 'only-here');
  }

  /** The note list learns about pending edits later than the editor does. */
  get hasUnconfirmed(): boolean {
    return this.#isUnsettled || (this.#pendingCount > 0 && this.#app.notes.find(this.note)?.waiting === false);
  }

  /** Returns a function that closes the note. */
  #open(frame: EditorFrame): () => void {
    const app = this.#app;
    const { note } = this;
    const options = this.#viewOptions(frame.parent, () => session);
    const show = (view: EditorView): Editor => {
      this.#view = view;
      frame.show(view);
      return editorOnScreen(view);
    };
    const session: DocumentSession = app.openNotes.enter(note, {
      makeEditor: (text, synchronization) =>
        show(
          createEditor({
            ...options,
            text,
            extensions: [synchronization, appExtensions(app, note, () => session)],
            references: referenceHost(app, note),
            openLink: (address) => void app.shell.openLink(address),
          }),
        ),
      resumeEditor: (state) => show(resumeEditor(options, state)),
      showPending: (ranges) => {
        this.#pendingCount = ranges.length;
        if (this.#underlinesPending) this.#view?.dispatch(showPending(ranges));
      },
      onState: (phase) => (this.#phase = phase),
      whenIdle: (callback) => requestIdleCallback(callback, { timeout: 100 }),
    });
    this.#session = session;
    this.#isUnsettled = !session.isSettled;
    return () => {
      if (this.#view !== null) closeEditor(this.#view);
      app.openNotes.leave(note);
      app.toast.stepIsOver();
    };
  }

  #viewOptions(parent: HTMLElement, session: () => DocumentSession): EditorViewOptions {
    const app = this.#app;
    const { note } = this;
    return {
      note,
      parent,
      words: { ...editorStrings(), ...(app.days.lacksNote(note) && { placeholder: i18n.messages.days.placeholder }) },
      targets: linkTargets(app, note),
      review: { comment: reviewButton(app, 'comment'), suggest: reviewButton(app, 'suggest') },
      drafts: app.unsent.commentsOf(note),
      suggester: {
        author: this.host,
        notify: (notice) => app.toast.show(i18n.messages.comments.mode.notices[notice]),
        onUnpublished: (has) => (this.#hasUnpublished = has),
      },
      onTyping: (state) => session().send(state),
      onLocalChange: () => {
        this.#isTooLong = false;
        this.#isUnsettled = true;
        session().send();
        app.toast.stepIsOver();
      },
      onTooLong: () => (this.#isTooLong = true),
      notify: (message) => app.toast.show(message),
    };
  }
}
