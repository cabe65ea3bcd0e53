import type { Notice } from '../../src/api/contract.ts';
import type { FailureCode, MemberConnection } from '../client/rpc.ts';

/** Messages that a person sees once, from the member and from the window. */
export type WindowNotice =
  | Notice
  /** A call failed and no field or dialog is there to say so. */
  | { readonly type: 'failed'; readonly code: FailureCode }
  /** This laptop left its cluster; the notes stay in that folder. */
  | { readonly type: 'left'; readonly keptIn: string }
  /** The kept notes of a group were deleted. `remainsIn`: the folder of files that could not be deleted yet. */
  | { readonly type: 'copy-deleted'; readonly clusterName: string; readonly remainsIn: string | null }
  /** It started anew from what could be read of a damaged cluster, whose files stay in that folder. */
  | { readonly type: 'started-anew'; readonly keptIn: string };

export interface ShownNotice {
  readonly id: number;
  readonly notice: WindowNotice;
}

export class NoticesState {
  #shown = $state.raw<readonly ShownNotice[]>([]);
  /** A return can bring one for each note. They take turns, so that they do not cover the text. */
  #merges = $state.raw<readonly ShownNotice[]>([]);
  #nextId = 1;

  constructor(connection: MemberConnection) {
    connection.on('notice', (notice) => this.add(notice));
    connection.on('notes', (change) => {
      if (change.type === 'changed') this.#dismissDeletionsOf(change.notes);
    });
  }

  /** The guest may undo the deletion, and anyone may restore the note. */
  #dismissDeletionsOf(present: readonly { readonly note: string }[]): void {
    for (const { id, notice } of this.#merges)
      if (notice.type === 'deleted-by-guest' && present.some(({ note }) => note === notice.note)) this.dismiss(id);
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
      return;
    }
    // Lost text must not be pushed out by chatter: the oldest notice that holds none makes room.
    const kept = [...this.#shown];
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

/** True if a notice disappears by itself. Such a notice names no note, so a projector may show it. All others stay until they are dismissed. */
export function passes(notice: WindowNotice): boolean {
  if (notice.type === 'copy-deleted') return notice.remainsIn === null;
  return notice.type === 'join-decided' || notice.type === 'failed' || notice.type === 'peer-misbehaves';
}
