import type { Text } from '@codemirror/state';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { NoteId } from '../../notes/types.ts';
import type { Timer } from '../../system/clock.ts';
import { Throttle } from '../../system/emitter.ts';
import type { TagLink } from './group-links.ts';
import type { HeldNotes } from './held-notes.ts';
import type { TaggedNotes } from './tagged-notes.ts';
import { PendingShares, type PendingSharesOptions } from './pending-shares.ts';

export interface TagWatcherOptions extends PendingSharesOptions {
  readonly tagged: TaggedNotes;
  readonly held: Pick<HeldNotes, 'refresh'>;
}

interface WatchedLink {
  /** The notes that had the tag at the last scan, with the round in which that text appeared. */
  tagged: ReadonlyMap<NoteId, { readonly text: Text; readonly round: number }>;
  /** Null if the link belongs to another laptop. */
  readonly waiting: PendingShares | null;
}

const refreshIntervalMs = 250;
const countIntervalMs = 1_000;

/**
 * Tracks which notes have shared tags, and closes any that loses its tag through a merge or a deletion.
 */
export class TagWatcher {
  readonly #options: TagWatcherOptions;
  readonly #throttle: Throttle;
  #watched = new Map<string, WatchedLink>();
  #timer: Timer | undefined;
  #state: 'idle' | 'refreshing' | 'stopped' = 'idle';

  constructor(options: TagWatcherOptions) {
    this.#options = options;
    this.#throttle = new Throttle(options.clock, refreshIntervalMs, () => void this.#refresh());
  }

  /** Call this after any change to the notes, the links or the decisions. */
  changed(): void {
    const hasWork = this.#watched.size > 0 || this.#options.links.all().length > 0;
    if (hasWork && this.#state !== 'stopped') this.#throttle.ask();
  }

  stop(): void {
    this.#state = 'stopped';
    this.#throttle.stop();
    this.#timer?.cancel();
  }

  async #refresh(): Promise<void> {
    if (this.#state !== 'idle') return this.changed();
    this.#state = 'refreshing';
    await this.#refreshLinks();
    this.#scheduleCount();
  }

  async #refreshLinks(): Promise<void> {
    const { self, links, tagged, held } = this.#options;
    const tagLinks = links.forTags();
    const found = await tagged.withTags(tagLinks.map(({ tag }) => tag));
    held.refresh(found);
    const before = this.#watched;
    this.#watched = new Map();
    for (const link of tagLinks) {
      const watched = before.get(link.visit) ?? {
        tagged: new Map(),
        waiting: link.host === self ? new PendingShares(this.#options, link) : null,
      };
      this.#watched.set(link.visit, watched);
      this.#closeLost(link, watched, found.get(link.tag) ?? []);
      await watched.waiting?.refresh(found.get(link.tag) ?? []);
    }
  }

  /**
   * Unshares the notes that have lost the tag. Only ends the round in which the tag was seen, so that a laptop catching
   * up does not unshare a note that has since been shared again.
   */
  #closeLost(link: TagLink, watched: WatchedLink, notes: readonly SearchableNote[]): void {
    const { decisions } = this.#options;
    const before = watched.tagged;
    watched.tagged = new Map(
      notes.map(({ note, text }) => {
        const seen = before.get(note);
        return [note, seen?.text === text ? seen : { text, round: decisions.roundOf(link, note) }];
      }),
    );
    for (const [note, { round }] of before)
      if (!watched.tagged.has(note) && decisions.isShared(link, note)) decisions.close(link, note, round);
  }

  #scheduleCount(): void {
    if (this.#state === 'stopped') return;
    this.#state = 'idle';
    this.#timer?.cancel();
    if ([...this.#watched.values()].some(({ waiting }) => waiting?.isCounting === true))
      this.#timer = this.#options.clock.after(countIntervalMs, () => this.changed()).unref();
  }
}
