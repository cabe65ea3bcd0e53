import type { Text } from '@codemirror/state';
import { tagQuietMs } from '../../api/visits/visits.ts';
import { isAtTag } from '../../markdown/tags/tag-at-cursor.ts';
import { isWithin } from '../../markdown/tags/tag-names.ts';
import { findTagOccurrences } from '../../markdown/tags/tag-occurrences.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { NoteId } from '../../notes/types.ts';
import { asMemberId, type MemberId } from '../../raft/types.ts';
import type { Clock } from '../../system/clock.ts';
import { sliceMs } from '../catalog/local-texts.ts';
import type { NoteList } from '../catalog/note-list.ts';
import type { NoteVersions } from '../catalog/note-versions.ts';
import type { Presence } from '../editing/presence.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';
import type { MemberDirectory } from '../../membership/peers/member-directory.ts';
import { ApiError } from '../../rpc/errors.ts';
import { runInSlices } from '../../system/time-slices.ts';
import type { Decisions } from './decisions.ts';
import type { GroupLinks, TagLink } from './group-links.ts';

export interface PendingSharesOptions {
  readonly clock: Clock;
  readonly self: MemberId;
  readonly noteList: Pick<NoteList, 'line'>;
  readonly versions: Pick<NoteVersions, 'authors'>;
  readonly presence: Pick<Presence, 'cursorsIn'>;
  readonly connected: Pick<ConnectedPeers, 'has'>;
  readonly directory: Pick<MemberDirectory, 'peers'>;
  readonly links: GroupLinks;
  readonly decisions: Decisions;
}

interface NoteWait {
  readonly round: number;
  /** The members that may have typed the tag. */
  readonly writers: Set<MemberId>;
  /** False until the authors from the history have been added to `writers`. */
  hasAuthors: boolean;
  /** Since when no cursor has been on the tag, or null while one is. */
  quietSinceMs: number | null;
}

/** A longer gap between scans means that this laptop was asleep or stalled, and missed the cursors. */
const longestGapMs = 3_000;
/** How many occurrences of a tag to examine, since a note can have 300,000. */
const maxPlaces = 20;

/** Shares notes through one of this laptop's links once no cursor has been on their tag for ten seconds. */
export class PendingShares {
  readonly #options: PendingSharesOptions;
  readonly #link: TagLink;
  #waits = new Map<NoteId, NoteWait>();
  /** The shared notes that lack the tag, and since when. */
  #untagged = new Map<NoteId, number>();
  #refreshedAtMs = -Infinity;

  constructor(options: PendingSharesOptions, link: TagLink) {
    this.#options = options;
    this.#link = link;
  }

  /** True while `refresh` must be called every second. */
  get isCounting(): boolean {
    return this.#waits.size + this.#untagged.size > 0;
  }

  /** @param tagged all notes that have the tag */
  async refresh(tagged: readonly SearchableNote[]): Promise<void> {
    const { clock, links, decisions } = this.#options;
    const held = new Set(links.heldBy(this.#link));
    const waiting = tagged.filter(({ note }) => !held.has(note) && !decisions.isShared(this.#link, note));
    const hasGap = clock.uptimeMs() - this.#refreshedAtMs > longestGapMs;
    this.#refreshedAtMs = clock.uptimeMs();
    this.#closeUntagged(new Set(tagged.map(({ note }) => note)));
    const waits = new Map<NoteId, NoteWait>();
    for (const { note, text } of waiting) {
      const wait = this.#waitOf(note);
      if (!wait.hasAuthors && this.#isAnyoneAway()) await this.#addAuthors(wait, note, text);
      if (hasGap) wait.quietSinceMs = null;
      wait.quietSinceMs = this.#mayBeUnfinished(note, text, wait) ? null : (wait.quietSinceMs ?? clock.awakeMs());
      waits.set(note, wait);
    }
    this.#waits = waits;
    const finished = [...waits].filter(
      ([, { quietSinceMs }]) => clock.awakeMs() - (quietSinceMs ?? Infinity) >= tagQuietMs,
    );
    decisions.take(finished.map(([note, { round }]) => ({ visit: this.#link.visit, note, round, isShared: true })));
  }

  /**
   * Unshares notes whose tag never arrived. Decisions travel ahead of their text, and a leftover one must not apply to
   * a tag that someone types later.
   */
  #closeUntagged(tagged: ReadonlySet<NoteId>): void {
    const { clock, decisions } = this.#options;
    const untagged = decisions.sharedBy(this.#link).filter((note) => !tagged.has(note));
    this.#untagged = new Map(untagged.map((note) => [note, this.#untagged.get(note) ?? clock.awakeMs()]));
    for (const [note, sinceMs] of this.#untagged)
      if (clock.awakeMs() - sinceMs >= tagQuietMs) decisions.close(this.#link, note);
  }

  #waitOf(note: NoteId): NoteWait {
    const round = this.#options.decisions.roundOf(this.#link, note);
    const known = this.#waits.get(note);
    return known?.round === round ? known : { round, writers: new Set(), hasAuthors: false, quietSinceMs: null };
  }

  #isAnyoneAway(): boolean {
    const { directory, connected } = this.#options;
    return [...directory.peers().keys()].some((member) => !connected.has(member));
  }

  /**
   * Whether someone may still be typing the tag. Members that watch the link report their own cursors, but everyone
   * else's come from presence, which is lost on disconnection. So this is also true while an author is offline without
   * a report that matches the text.
   */
  #mayBeUnfinished(note: NoteId, text: Text, { writers }: NoteWait): boolean {
    const { self, presence, connected, links } = this.#options;
    const link = this.#link;
    const unreported = presence
      .cursorsIn(note)
      .filter(({ member, isVisitor }) => isVisitor || !links.isWatching(member, link))
      .filter(({ isVisitor, selection }) => (selection === null ? !isVisitor : isAtTag(text, selection, link.tag)));
    for (const { member, isVisitor } of unreported) if (!isVisitor) writers.add(member);
    const isKnown = (member: MemberId): boolean =>
      member === self || connected.has(member) || (links.isWatching(member, link) && links.fitsTexts(member));
    return links.hasCursorAt(link, note) || unreported.length > 0 || ![...writers].every(isKnown);
  }

  /** Adds the last authors of the note, and of each line with the tag. Parses the whole note. */
  async #addAuthors(wait: NoteWait, note: NoteId, text: Text): Promise<void> {
    const { clock, noteList } = this.#options;
    const written = (await runInSlices(clock, findTagOccurrences(text.toString()), sliceMs, {})) ?? [];
    const places = written.flatMap(({ name, range }) => (isWithin(name, this.#link.tag) ? (range?.from ?? 0) : []));
    const ofLines = places.slice(0, maxPlaces).flatMap((place) => this.#authorsAt(note, place));
    for (const member of [noteList.line(note)?.changedByMember ?? [], ofLines].flat())
      wait.writers.add(asMemberId(member));
    wait.hasAuthors = true;
  }

  #authorsAt(note: NoteId, place: number): string[] {
    try {
      return this.#options.versions.authors(note, place, place).ranges.flatMap(({ by }) => by?.member ?? []);
    } catch (error) {
      if (error instanceof ApiError) return []; // the note has been permanently deleted meanwhile
      throw error;
    }
  }
}
