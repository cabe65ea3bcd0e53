/** Compares an open note with its text at the end of the last visit, and remembers the text for the next one. Unread changes carry over. */
import type { Extension, Transaction } from '@codemirror/state';
import { ViewPlugin, type EditorView, type ViewUpdate } from '@codemirror/view';
import { on } from 'svelte/events';
import { SvelteMap } from 'svelte/reactivity';
import type { Difference } from '../../../../src/text/word-diff.ts';
import { applyStep } from '../../../editor/comments/commands.ts';
import { refuseIfSuggesting } from '../../../editor/suggesting/mode-commands.ts';
import { sharedTextOf, sharedTransactionOf } from '../../../editor/suggesting/mode-state.ts';
import { author } from '../../../editor/synchronization.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { RemoteChanges, isRemoteChange, type SeenAndCurrentText } from '../../shared/differences/remote-changes.ts';
import { isOwnWorkSince } from './own-versions.ts';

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
  /** Whether the user had never seen any text in this note. */
  readonly #isFirstVisit: boolean;
  readonly #stops: readonly (() => void)[];
  #changes: RemoteChanges;
  /** The changes since the user last opened the comparison. Until then, the same object as `#changes`. */
  #unread: RemoteChanges;
  /** Whether any unread changes arrived while the note was closed, its window was hidden or the laptop was offline. */
  #hasMissed: boolean;
  #isUnsaved = false;
  /** Counts the edits that may be other people's. */
  #arrivals = 0;
  #isDestroyed = false;
  #comparing: ReturnType<typeof setTimeout> | undefined;
  #saving: ReturnType<typeof setTimeout> | undefined;

  constructor(app: AppState, note: string, view: EditorView) {
    this.#app = app;
    this.#note = note;
    this.#view = view;
    this.#changes = new RemoteChanges(sharedTextOf(view.state), app.seenTexts.textOf(note));
    this.#isFirstVisit = (app.seenTexts.textOf(note) ?? '') === '';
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
    const edits = update.transactions
      .map((each) => [sharedTransactionOf(each), isRemoteChange(each) && !this.#isTypedOnOwnLaptop(each)] as const)
      .filter(([{ docChanged }]) => docChanged);
    if (edits.length === 0) return;
    if (this.#unread !== this.#changes) for (const edit of edits) this.#unread.follow(...edit);
    const textEdits = edits.filter((edit) => this.#changes.follow(...edit));
    if (!document.hidden) this.#see();
    if (!textEdits.some(([, isByOthers]) => isByOthers)) return;
    this.#arrivals += 1;
    this.#hasMissed ||= document.hidden || this.#isCatchingUp;
    this.#compareSoon();
  }

  destroy(): void {
    this.#isDestroyed = true;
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

  get #isCatchingUp(): boolean {
    return performance.now() - Math.max(this.#openedAtMs, this.#app.presence.reunitedAtMs) < catchUpMs;
  }

  #isOtherOwnLaptop(laptop: string | undefined): boolean {
    const { member } = this.#app;
    return laptop !== undefined && laptop !== member.self && member.isOwn(laptop);
  }

  /** A laptop also passes on its visitors' edits, and other people's offline work. The history decides about those. */
  #isTypedOnOwnLaptop(transaction: Transaction): boolean {
    if (!this.#isOtherOwnLaptop(transaction.annotation(author))) return false;
    return !this.#isCatchingUp && this.#app.shares.linksOf(this.#note).length === 0;
  }

  #markAsRead(): void {
    this.#unread = new RemoteChanges(sharedTextOf(this.#view.state), null);
    this.#hasMissed = false;
    this.#see();
  }

  #compareSoon(): void {
    this.#comparing ??= setTimeout(() => {
      this.#comparing = undefined;
      void this.#compare();
    }, compareMs);
  }

  async #compare(): Promise<void> {
    if (changedSinceSeen.has(this.#note) || !this.#hasUnread) return;
    const { seen, present } = this.#changes.texts;
    if (seen === present) {
      this.#hasMissed = false;
      return;
    }
    const { notes, connection, member } = this.#app;
    const arrivals = this.#arrivals;
    const writer = notes.find(this.#note)?.changedByMember;
    // A new note can open before its first text has arrived, as from a template. Later, a script's changes are news.
    const isOwnWork =
      (this.#isOtherOwnLaptop(writer) || (this.#isFirstVisit && writer === member.self)) &&
      (await isOwnWorkSince(seen, this.#note, connection, member).catch(() => false));
    if (this.#isDestroyed) return;
    if (!isOwnWork) changedSinceSeen.set(this.#note, this);
    // After a further edit, another comparison follows.
    else if (arrivals === this.#arrivals) {
      this.#markAsRead();
      this.#changes = this.#unread;
    }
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
