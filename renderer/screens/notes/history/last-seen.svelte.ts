/** Compares an open note with its text at the end of the last visit, and remembers the text for the next one. Unread changes carry over. */
import type { Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView, type ViewUpdate } from '@codemirror/view';
import { on } from 'svelte/events';
import { SvelteMap } from 'svelte/reactivity';
import type { Difference } from '../../../../src/text/word-diff.ts';
import { applyStep } from '../../../editor/comments/commands.ts';
import { refuseIfSuggesting } from '../../../editor/suggesting/mode-commands.ts';
import { sharedTextOf, sharedTransactionOf } from '../../../editor/suggesting/mode-state.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { RemoteChanges, isRemoteChange, type SeenAndCurrentText } from '../../shared/differences/remote-changes.ts';

/** The open notes with changes to show: edits that the user missed, or any deletion of text that they had seen. */
export const changedSinceSeen = new SvelteMap<string, LastSeen>();

export const lastSeenText = (app: AppState, note: string): Extension =>
  ViewPlugin.define((view) => new LastSeen(app, note, view));

const compareMs = 300;
/** Saving before the note closes only matters after a crash, so it can wait for a pause. */
const saveMs = 5_000;
/** Text that arrives this soon after opening the note or reconnecting counts as written while the user was away. */
const catchUpMs = 3_000;

class LastSeen {
  /** The diff shown over the editor. It does not update while people type. */
  shown = $state.raw<SeenAndCurrentText | null>(null);
  readonly #app: AppState;
  readonly #note: string;
  readonly #view: EditorView;
  readonly #openedAtMs = performance.now();
  readonly #stops: readonly (() => void)[];
  #changes: RemoteChanges;
  /** The changes since the user last opened the comparison. Until then, the same object as `#changes`. */
  #unread: RemoteChanges;
  /** Whether any unread changes arrived while the note was closed, its window was hidden or the laptop was offline. */
  #hasMissed: boolean;
  #isUnsaved = false;
  #comparing: ReturnType<typeof setTimeout> | undefined;
  #saving: ReturnType<typeof setTimeout> | undefined;

  constructor(app: AppState, note: string, view: EditorView) {
    [this.#app, this.#note, this.#view] = [app, note, view];
    this.#changes = new RemoteChanges(sharedTextOf(view.state), app.seenTexts.textOf(note));
    this.#unread = this.#changes;
    this.#hasMissed = !this.#changes.isEmpty;
    // Closing or reloading the window does not destroy the editor, so save explicitly.
    this.#stops = [
      app.shell.onClosing(() => this.#save()),
      on(window, 'beforeunload', () => this.#save()),
      on(document, 'visibilitychange', () => this.#see()),
    ];
    if (!document.hidden) this.#see();
    if (this.#hasMissed) this.#compareSoon();
  }

  update(update: ViewUpdate): void {
    const transactions = update.transactions.map(sharedTransactionOf).filter(({ docChanged }) => docChanged);
    if (transactions.length === 0) return;
    if (this.#unread !== this.#changes) for (const transaction of transactions) this.#unread.follow(transaction);
    const textEdits = transactions.filter((transaction) => this.#changes.follow(transaction));
    if (!document.hidden) this.#see();
    if (!textEdits.some(isRemoteChange)) return;
    const sinceMs = performance.now() - Math.max(this.#openedAtMs, this.#app.presence.reunitedAtMs);
    this.#hasMissed ||= document.hidden || sinceMs < catchUpMs;
    this.#compareSoon();
  }

  destroy(): void {
    this.#save();
    clearTimeout(this.#comparing);
    for (const stop of this.#stops) stop();
    changedSinceSeen.delete(this.#note);
  }

  show(): void {
    this.shown = this.#changes.texts;
    this.#markAsRead();
  }

  dismiss(): void {
    this.#markAsRead();
    this.#changes = this.#unread;
    this.hide();
    changedSinceSeen.delete(this.#note);
    this.#view.focus();
  }

  hide(): void {
    this.shown = null;
  }

  /** Returns false if the note has not changed. */
  restoreChange(difference: Difference): boolean {
    const { shown } = this;
    if (refuseIfSuggesting(this.#view)) return false;
    const hasChanged =
      shown !== null &&
      !this.#view.state.readOnly &&
      applyStep(this.#view, () => this.#changes.restoreChange(shown, difference) ?? {});
    this.show();
    return hasChanged;
  }

  get #hasUnread(): boolean {
    return this.#hasMissed || this.#unread.hasRemovals;
  }

  #markAsRead(): void {
    this.#unread = new RemoteChanges(sharedTextOf(this.#view.state), null);
    this.#hasMissed = false;
    this.#see();
  }

  #compareSoon(): void {
    this.#comparing ??= setTimeout(() => {
      this.#comparing = undefined;
      if (changedSinceSeen.has(this.#note) || !this.#hasUnread) return;
      const { seen, present } = this.#changes.texts;
      if (seen !== present) changedSinceSeen.set(this.#note, this);
      else this.#hasMissed = false;
    }, compareMs);
  }

  #see(): void {
    this.#isUnsaved = true;
    clearTimeout(this.#saving);
    this.#saving = setTimeout(() => this.#save(), saveMs);
  }

  #save(): void {
    clearTimeout(this.#saving);
    if (this.#isUnsaved && this.#app.notes.find(this.#note) !== null)
      this.#app.seenTexts.keep(
        this.#note,
        this.#hasUnread ? this.#unread.texts.seen : sharedTextOf(this.#view.state).toString(),
      );
    this.#isUnsaved = false;
  }
}
