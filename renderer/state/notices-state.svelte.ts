import type { Events, MemberStatus, Notice } from '../../src/api/contract.ts';
import type { FailureCode, MemberConnection } from '../client/rpc.ts';
import { hasOpenPlace } from './open-places.ts';

/** Messages that a person sees once, from the member and from the window. */
export type WindowNotice =
  | Notice
  /** A call failed and no field or dialog is there to say so. */
  | { readonly type: 'failed'; readonly code: FailureCode }
  /** This laptop left its cluster; the notes stay in that folder. */
  | { readonly type: 'left'; readonly keptIn: string }
  /** The archived notes of a group were deleted. `remainsIn`: the folder of files that could not be deleted yet. */
  | { readonly type: 'copy-deleted'; readonly clusterName: string; readonly remainsIn: string | null }
  /** It started anew from what could be read of a damaged cluster, whose files stay in that folder. */
  | { readonly type: 'started-anew'; readonly keptIn: string };

export interface ShownNotice {
  readonly id: number;
  readonly notice: WindowNotice;
}

export class NoticesState {
  #shown = $state.raw<readonly ShownNotice[]>([]);
  /** A return can bring one for each note. They take turns, so that they leave room for the text. */
  #merges = $state.raw<readonly ShownNotice[]>([]);
  #nextId = 1;
  readonly #connection: Pick<MemberConnection, 'call' | 'on'>;
  /** The notices whose reason this window has seen. A notice may arrive first, and older groups store no doubts. */
  readonly #confirmed = new WeakSet<WindowNotice>();
  readonly #awaitingCheck = new WeakSet<ShownNotice>();

  constructor(connection: Pick<MemberConnection, 'call' | 'on'>) {
    this.#connection = connection;
    connection.on('notice', (notice) => this.add(notice));
    connection.on('notes', (change) => this.#notesChanged(change));
    connection.on('status', (status) => this.#statusChanged(status));
  }

  #notesChanged(change: Events['notes']): void {
    for (const shown of this.#merges) {
      const { id, notice } = shown;
      if (!('note' in notice)) continue;
      const isChanged = change.type === 'replaced' || change.notes.some(({ note }) => note === notice.note);
      const isDeleted = change.type === 'changed' && change.deleted.includes(notice.note);
      // The guest may undo the deletion, and anyone may restore the note. All other notices need their note.
      const isOver = notice.type === 'deleted-by-guest' ? isChanged && change.type === 'changed' : isDeleted;
      if (isOver) this.dismiss(id);
      else if (isChanged) this.#checkPlaceSoon(shown);
    }
  }

  #statusChanged({ cluster, foundTexts }: MemberStatus): void {
    for (const shown of this.#shown) {
      const { type } = shown.notice;
      if (type === 'lines-withheld') this.#follow(shown, foundTexts > 0);
      if (type === 'notes-disputed') this.#follow(shown, cluster?.agreement.state === 'disputed');
    }
  }

  /** A person who types in the note must not cause a question with each letter. */
  #checkPlaceSoon(shown: ShownNotice): void {
    if (this.#awaitingCheck.has(shown)) return;
    this.#awaitingCheck.add(shown);
    setTimeout(() => {
      this.#awaitingCheck.delete(shown);
      void this.#checkPlace(shown);
    }, checkIntervalMs);
  }

  /** After a failure, the next change of the note asks again. */
  async #checkPlace(shown: ShownNotice): Promise<void> {
    const { notice } = shown;
    if (notice.type !== 'two-versions' && notice.type !== 'check-merge') return;
    const isOpen = await hasOpenPlace(this.#connection, notice).catch(() => null);
    if (isOpen !== null) this.#follow(shown, isOpen);
  }

  /** Dismisses a notice whose reason was there, and is gone. */
  #follow({ id, notice }: ShownNotice, hasReason: boolean): void {
    if (hasReason) this.#confirmed.add(notice);
    else if (this.#confirmed.has(notice)) this.dismiss(id);
  }

  get shown(): readonly ShownNotice[] {
    return [...this.#merges.slice(0, 1), ...this.#shown];
  }

  /** Returns the number of notices that appear one by one after this one. */
  waitingBehind(id: number): number {
    return this.#merges[0]?.id === id ? this.#merges.length - 1 : 0;
  }

  add(notice: WindowNotice): void {
    const id = this.#nextId++;
    if (aboutMerge.has(notice.type)) {
      this.#merges = [...this.#merges, { id, notice }];
      void this.#checkPlace({ id, notice });
      return;
    }
    // Lost text must not be pushed out by chatter: the oldest notice that holds none makes room.
    const kept = this.#shown.filter((each) => endedBy[each.notice.type] !== notice.type);
    while (kept.length >= shownAtMost) {
      const expendable = kept.findIndex((each) => each.notice.type !== 'edit-lost');
      kept.splice(Math.max(expendable, 0), 1);
    }
    this.#shown = [...kept, { id, notice }];
    if (passes(notice)) setTimeout(() => this.dismiss(id), shownForMs);
  }

  dismiss(id: number): void {
    this.#shown = this.#shown.filter((each) => each.id !== id);
    this.#merges = this.#merges.filter((each) => each.id !== id);
  }

  dismissQuestionsIn(note: string): void {
    for (const { id, notice } of this.#merges)
      if ((notice.type === 'two-versions' || notice.type === 'check-merge') && notice.note === note) this.dismiss(id);
  }

  dismissMerges(): void {
    this.#merges = [];
  }

  /** The notes and laptops that these notices name are gone with the cluster, and must not show in the next one. */
  dismissThoseOfCluster(): void {
    this.dismissMerges();
    for (const { id, notice } of this.#shown) if (aboutCluster.has(notice.type)) this.dismiss(id);
  }
}

const shownAtMost = 5;
const shownForMs = 10_000;
const checkIntervalMs = 500;
/** The later notice says that the reason of the earlier one is gone. */
const endedBy: Readonly<Partial<Record<WindowNotice['type'], WindowNotice['type']>>> = {
  'own-notes-differ': 'own-notes-reloaded',
  'storage-failed': 'repaired',
  left: 'copy-deleted',
};
const aboutMerge = new Set<WindowNotice['type']>([
  'deleted-by-guest',
  'note-returned',
  'note-rescued',
  'two-versions',
  'check-merge',
]);
const aboutCluster = new Set<WindowNotice['type']>([
  'lines-withheld',
  'came-back',
  'join-decided',
  'notes-differ',
  'notes-disputed',
]);

/** True if a notice disappears by itself. Such a notice names no note, so a projector may show it. All others stay until their reason is gone, or until they are dismissed. */
export function passes(notice: WindowNotice): boolean {
  if (notice.type === 'copy-deleted') return notice.remainsIn === null;
  return ['join-decided', 'failed', 'peer-misbehaves', 'own-notes-reloaded'].includes(notice.type);
}
