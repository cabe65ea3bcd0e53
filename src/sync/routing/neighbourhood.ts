import { DraftLink } from '../drafts/link.ts';
import { maxHops } from '../drafts/messages.ts';
import type { DraftMessage, ListedNote, NoteMessage, VersionId } from '../drafts/messages.ts';
import {
  Neighbours,
  type Announcement,
  type LeaderlessAnnouncement,
  type ParentPredicate,
} from '../drafts/neighbours.ts';
import { groupOf, summaryOf, versionId } from '../drafts/version-id.ts';
import type { MergeFinding } from '../../notes/stamps/findings.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { editTiming } from '../timing.ts';
import type { EditorId, NoteId } from '../../notes/types.ts';
import type { LaptopParts, NotesInUse } from './notes-in-use.ts';

/**
 * | from               | event                                                       | to          |
 * | ------------------ | ----------------------------------------------------------- | ----------- |
 * | `led`              | `search`: the leader is gone, in a short outage             | `searching` |
 * | `led`, `searching` | `arrange`: the outage is long, or a neighbour has stayed    | `placed`    |
 * | any                | `leave`: a leader is heard                                  | `led`       |
 */
type Participation =
  /** This laptop has a leader, or has only just lost it. */
  | { readonly type: 'led' }
  /** This laptop is looking for neighbours, but keeps its drafts private. */
  | { readonly type: 'searching' }
  | { readonly type: 'placed'; readonly place: LeaderlessAnnouncement };

/**
 * Tracks the roles of this laptop's neighbours, sends them messages, and periodically compares all notes with them
 * (anti-entropy).
 */
export class Neighbourhood {
  readonly neighbours: Neighbours;
  readonly #parts: LaptopParts;
  readonly #inUse: NotesInUse;
  readonly #links = new Map<EditorId, DraftLink>();
  #participation: Participation = { type: 'led' };
  #forwarder: EditorId | null = null;
  #announcedAtMs = 0;
  #comparedAtMs = 0;

  constructor(parts: LaptopParts, inUse: NotesInUse) {
    this.#parts = parts;
    this.#inUse = inUse;
    this.neighbours = new Neighbours(parts.self);
  }

  /** True once this laptop has given up waiting for a leader and joined a sequencer's tree. */
  get hasNoLeader(): boolean {
    return this.#place !== null;
  }

  get #place(): LeaderlessAnnouncement | null {
    return this.#participation.type === 'placed' ? this.#participation.place : null;
  }

  get size(): number {
    return this.#links.size;
  }

  get isEmpty(): boolean {
    return this.#links.size === 0;
  }

  /** The next hop towards the sequencer. Null if this laptop is the sequencer or isn't in a tree. */
  get parent(): EditorId | null {
    return this.#place?.parent ?? null;
  }

  get sequencer(): EditorId {
    return this.#place?.sequencer ?? this.#parts.self;
  }

  /** The neighbour that has a leader and proposes drafts on this laptop's behalf. */
  get forwarder(): EditorId | null {
    return this.#forwarder;
  }

  connected(peer: EditorId): void {
    this.#links.set(peer, new DraftLink());
    this.neighbours.forget(peer);
    if (this.#place !== null) this.send(peer, this.#place);
  }

  disconnected(peer: EditorId): void {
    this.#links.delete(peer);
    this.neighbours.forget(peer);
  }

  link(peer: EditorId): DraftLink | undefined {
    return this.#links.get(peer);
  }

  /** Picks the best place in the tree. Returns true if the path to the sequencer has changed. */
  arrange(test: ParentPredicate, forwardAfterMs: number): boolean {
    const before = this.#place;
    const place = this.neighbours.place(this.parent, test);
    const forwarder = this.neighbours.forwarder(forwardAfterMs);
    const isNewForwarder = forwarder !== this.#forwarder;
    this.#participation = { type: 'placed', place };
    this.#forwarder = forwarder;
    const isNewParent = place.parent !== before?.parent;
    const isNewPath = isNewParent || place.sequencer !== before.sequencer;
    if (isNewPath || place.hops !== before.hops) this.#announce(place);
    this.#compareWith([isNewParent ? place.parent : null, isNewForwarder ? forwarder : null]);
    return isNewPath;
  }

  /**
   * Probes for neighbours without joining a tree. Announcing the maximum hop count stops them from choosing this laptop
   * as a parent.
   */
  search(nowMs: number): void {
    if (this.#participation.type === 'searching' && Math.abs(nowMs - this.#announcedAtMs) < editTiming.announceMs)
      return;
    this.#participation = { type: 'searching' };
    this.#announce({ type: 'apart', sequencer: this.#parts.self, hops: maxHops, parent: null });
  }

  /** Leaves the tree because this laptop has a leader again. */
  leave(): void {
    if (this.#participation.type !== 'led') this.#announce({ type: 'led' });
    this.#participation = { type: 'led' };
    this.#forwarder = null;
  }

  tick(nowMs: number): void {
    this.neighbours.forgetSilent(nowMs, editTiming.silentNeighbourMs);
    if (this.#place === null) return;
    if (Math.abs(nowMs - this.#announcedAtMs) >= editTiming.announceMs) this.#announce(this.#place);
    if (Math.abs(nowMs - this.#comparedAtMs) >= editTiming.compareMs) this.#compareWith([this.parent, this.#forwarder]);
  }

  /** Sends a message once all earlier changes are on disk. */
  send(peer: EditorId, message: DraftMessage): void {
    const link = this.#links.get(peer);
    this.#parts.outbox.afterWrite(() => {
      if (link !== undefined && this.#links.get(peer) === link) this.#parts.host.send(peer, message);
    });
  }

  sendVersion(peer: EditorId, note: NoteId, version: StampedNote, options: VersionOptions = {}): void {
    const { follows = null, hops = 0, findings = [] } = options;
    const packed = this.#links.get(peer)?.pack(note, { note: version, findings });
    if (packed !== undefined) this.send(peer, { type: 'version', note, ...packed, follows, hops });
  }

  sendDown(message: NoteMessage): void {
    for (const child of this.neighbours.children()) this.send(child, message);
  }

  /** Replies with the notes in each hash bucket (`group`) that differs. */
  answerSummary(peer: EditorId, hashes: readonly number[]): void {
    if (this.#links.get(peer)?.takesSummary(this.#parts.host.now()) !== true) return;
    const listed = this.#listed();
    const own = summaryOf(listed);
    const groups = [...own.keys()].filter((group) => own[group] !== hashes[group]);
    const notes = listed.filter(({ note }) => own[groupOf(note)] !== hashes[groupOf(note)]);
    if (groups.length > 0) this.send(peer, { type: 'list', groups, notes });
  }

  /** Returns the notes whose version differs on the neighbour, and those that only this laptop has. */
  differences(groups: readonly number[], notes: readonly ListedNote[]): { other: NoteId[]; onlyHere: NoteId[] } {
    const differing = new Set(groups);
    const theirs = new Set(notes.map(({ note }) => note));
    const state = this.#parts.notes;
    const isWanted = ({ note, id }: ListedNote): boolean => {
      const own = this.#idOf(note);
      return own === null ? !state.isDeleted(note) : own !== id;
    };
    return {
      other: notes.filter(isWanted).map(({ note }) => note),
      onlyHere: this.#notes().filter((note) => differing.has(groupOf(note)) && !theirs.has(note)),
    };
  }

  #announce(announcement: Announcement): void {
    this.#announcedAtMs = this.#parts.host.now();
    for (const peer of this.#links.keys()) this.send(peer, announcement);
  }

  #compareWith(peers: readonly (EditorId | null)[]): void {
    if (peers.every((peer) => peer === null)) return;
    this.#comparedAtMs = this.#parts.host.now();
    const hashes = summaryOf(this.#listed());
    for (const peer of peers) if (peer !== null) this.send(peer, { type: 'summary', hashes });
  }

  #listed(): ListedNote[] {
    return this.#notes().flatMap((note) => {
      const id = this.#idOf(note);
      return id === null ? [] : { note, id };
    });
  }

  /** Returns the notes to compare with neighbours. A laptop with a leader only shares committed ones. */
  #notes(): NoteId[] {
    const committed = this.#parts.notes.texts().map(({ note }) => note);
    const drafts = this.hasNoLeader ? [...this.#inUse.open].filter(([, { session }]) => session.hasDraft) : [];
    return [...new Set([...committed, ...drafts.map(([note]) => note)])];
  }

  #idOf(note: NoteId): VersionId | null {
    const draft = this.hasNoLeader ? this.#inUse.open.get(note)?.session.draft : null;
    const vector = draft?.version.vector ?? this.#parts.notes.find(note)?.vector ?? null;
    return vector === null ? null : versionId(vector);
  }
}

export interface VersionOptions {
  readonly findings?: readonly MergeFinding[];
  readonly follows?: VersionId | null;
  readonly hops?: number;
}
