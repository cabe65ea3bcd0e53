import { ChangeSet, type Text } from '@codemirror/state';
import type { Events } from '../../api/contract.ts';
import { pauseReadingMs } from '../../api/visits/visits.ts';
import {
  followChange,
  trackNewRemarks,
  trackRemarks,
  type RemarkStep,
  type TrackedRemarks,
} from '../../markdown/remark-tracker.ts';
import { mayHaveRemarkLine } from '../../markdown/remarks.ts';
import type { SharingDecision } from '../../network/types.ts';
import { isFromOutage } from '../../notes/state/rebase-edit.ts';
import { insertedLength } from '../../notes/text/change-json.ts';
import type { AcceptedEdit, NoteId } from '../../notes/types.ts';
import type { MemberId } from '../../raft/types.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import { remoteClientId } from '../../sync/session/local-document.ts';
import type { Clock, Timer } from '../../system/clock.ts';
import { Emitter } from '../../system/emitter.ts';
import { runInSlices } from '../../system/time-slices.ts';
import { diffText } from '../../text/text-diff.ts';
import { sliceMs } from '../catalog/local-texts.ts';
import type { Documents } from '../editing/documents.ts';
import type { GroupLink, GroupLinks } from './group-links.ts';
import { findPastLoss, type NoteHistories } from './past-losses.ts';
import { startsPause, type Pauses } from './pauses.ts';
import type { TaggedNotes } from './tagged-notes.ts';

export interface RemarkGuardOptions {
  readonly clock: Clock;
  readonly self: MemberId;
  readonly notes: NoteHistories;
  readonly documents: Pick<Documents, 'local'>;
  readonly links: Pick<GroupLinks, 'all' | 'reports'>;
  readonly pauses: Pauses;
  readonly tagged: Pick<TaggedNotes, 'textsOf'>;
}

interface TrackedNote extends TrackedRemarks {
  /** The last text with clear marks before the latest change. */
  readonly earlier: Text | undefined;
}

/** What is known about the change that led to a note's current text. */
interface ChangeFacts {
  readonly changes?: ChangeSet | undefined;
  /** A `late` change was made without seeing the latest text: a merge, an edit from an outage, or a snapshot. */
  readonly origin?: 'here' | 'late' | undefined;
}

/** How far back the history is searched for losses. Laptops are rarely offline for longer. */
const recentMs = 30 * 86_400_000;

/**
 * Pauses a note when one of its remarks loses a mark, because a colleague may have been typing in that remark. Their
 * words can arrive days later, so from then on, every late change pauses the note again. Only a member can resume it.
 *
 * It runs synchronously with each change, so a note is paused before any visitor can be sent its text.
 */
export class RemarkGuard {
  /** Emitted when a pause becomes old enough to be resumed. */
  readonly becameResumable = new Emitter<void>();
  readonly #options: RemarkGuardOptions;
  /** The notes that may have a remark or have lost one. Empty while the group has no links. */
  readonly #tracked = new Map<NoteId, TrackedNote>();
  /** Each paused note's last text before the pause, if this laptop saw it start. */
  readonly #beforePause = new Map<NoteId, Text>();
  readonly #newPauses = new Map<NoteId, Timer>();
  /** Cached, because every keystroke needs them. Empty unless running. */
  #links: readonly GroupLink[] = [];
  #state: 'replaying' | 'running' | 'stopped' = 'replaying';

  constructor(options: RemarkGuardOptions) {
    this.#options = options;
    options.pauses.rounds.made.listen(({ decisions }) => {
      for (const decision of decisions) this.#decided(decision);
    });
  }

  /** Call this once the startup replay is complete. */
  start(): void {
    if (this.#state === 'replaying') this.#state = 'running';
    this.linksChanged();
    void this.recordPastLosses(this.#links.filter(({ host }) => host === this.#options.self));
  }

  stop(): void {
    this.#state = 'stopped';
    this.#links = [];
    for (const timer of this.#newPauses.values()) timer.cancel();
  }

  /** Call this when any member's links may have changed. */
  linksChanged(): void {
    if (this.#state !== 'running') return;
    const before = this.#links;
    // Include the links of members that are not in this laptop's log yet.
    this.#links = this.#options.links
      .reports()
      .flatMap(({ member: host, links }) => links.map((link) => ({ ...link, host })))
      .filter(({ lifetime }) => !lifetime.isOver);
    if (this.#links.some(({ visit }) => before.every((link) => link.visit !== visit))) this.refresh();
    if (this.#links.length > 0) return;
    this.#tracked.clear();
    this.#beforePause.clear();
  }

  /** Catches up with the `notes` (all by default), in case they changed without an event. */
  refresh(notes?: readonly NoteId[], origin?: 'late'): void {
    if (this.#links.length === 0) return;
    const texts = this.#options.tagged.textsOf(notes);
    for (const each of texts) this.#follow(each, { origin });
    this.#forgetErased(notes ?? this.#tracked.keys());
  }

  /** Call this for each change to the local text of a note that is in use. Only live typing has an author. */
  shown({ note, updates, by }: Extract<Events['document'], { type: 'updates' }>): void {
    if (this.#links.length === 0) return;
    const changes = updates.map((each) => ChangeSet.fromJSON(each.changes)).reduce((sum, each) => sum.compose(each));
    const isLate = by === undefined && insertedLength(changes) > 0;
    const origin = updates[0]?.clientId !== remoteClientId ? 'here' : isLate ? 'late' : undefined;
    for (const each of this.#options.tagged.textsOf([note])) this.#follow(each, { changes, origin });
  }

  /** Call this for each newly committed edit. */
  committed(note: NoteId, edit: AcceptedEdit): void {
    if (this.#links.length === 0) return;
    const { self, documents, tagged } = this.#options;
    const changes = documents.local(note) === null ? ChangeSet.fromJSON(edit.changes) : undefined;
    const origin = edit.editor !== self && isFromOutage(edit) ? 'late' : undefined;
    for (const each of tagged.textsOf([note])) this.#follow(each, { changes, origin });
  }

  /** Makes these links wary of late changes to the notes that have recently lost a mark. */
  async recordPastLosses(links: readonly Pick<GroupLink, 'visit' | 'scope'>[]): Promise<void> {
    const { pauses, tagged } = this.#options;
    const only = links.flatMap(({ scope }) => (scope.type === 'note' ? scope.note : []));
    const candidates = tagged.textsOf(only.length === links.length ? only : undefined);
    const lossy = await this.#run(this.#withPastLoss(candidates));
    for (const link of links) for (const note of lossy ?? []) if (mayShare(link, note)) pauses.recordLoss(link, note);
    this.refresh(lossy ?? []);
  }

  /** Whether the note's pause is so new that a click must have been meant for an earlier text. */
  isNewlyPaused(note: NoteId): boolean {
    return this.#newPauses.has(note);
  }

  /** Returns the notes that were resumed. */
  resume(notes: readonly NoteId[]): NoteId[] {
    const { links, pauses } = this.#options;
    return links.all().flatMap((link) => {
      const paused = notes.filter((note) => pauses.isPaused(link, note) && !this.isNewlyPaused(note));
      pauses.resume(link, paused);
      return paused;
    });
  }

  /** Returns a text from before the note's pause, or null if none is known. It may be older than necessary. */
  async textBeforePause(current: SearchableNote): Promise<Text | null> {
    const seen = this.#beforePause.get(current.note);
    return seen ?? (await this.#run(findPastLoss(this.#options.notes, current, 0)))?.before ?? null;
  }

  #follow({ note, text }: SearchableNote, { changes, origin }: ChangeFacts): void {
    const { self, pauses } = this.#options;
    const before = this.#tracked.get(note);
    if (before?.text === text && origin !== 'late') return;
    const relevant = this.#links.filter((link) => mayShare(link, note));
    if (relevant.length === 0) return void this.#tracked.delete(note);
    if (before === undefined && !mayHaveRemarkLine(text) && !relevant.some((link) => pauses.hasLoss(link, note)))
      return;
    const { hasLoss, ...tracked } = stepTo(text, before, changes);
    // A change can reach the local text just before the log reports that it was late.
    const earlier = before?.text === text || before?.isUnclear === true ? before.earlier : before?.text;
    this.#tracked.set(note, { ...tracked, earlier });
    for (const link of hasLoss || origin === 'late' ? relevant : []) {
      if (!hasLoss && !pauses.hasLoss(link, note)) continue;
      if (earlier !== undefined && !this.#beforePause.has(note)) this.#beforePause.set(note, earlier);
      if (link.host === self) pauses.pause(link, note);
      // The host may never see a remark that was written and deleted while it was offline.
      else if (hasLoss && origin === 'here') pauses.recordLoss(link, note);
    }
  }

  #decided(decision: SharingDecision): void {
    const { note } = decision;
    if (decision.isShared) this.#beforePause.delete(note);
    if (!startsPause(decision) || this.#state === 'stopped') return;
    const expire = (): void => {
      this.#newPauses.delete(note);
      this.becameResumable.emit();
    };
    this.#newPauses.get(note)?.cancel();
    this.#newPauses.set(note, this.#options.clock.after(pauseReadingMs, expire).unref());
  }

  /** Notes in the bin are kept, because they can come back. */
  #forgetErased(candidates: Iterable<NoteId>): void {
    const { notes, documents } = this.#options;
    for (const note of candidates) {
      if (notes.find(note) !== null || documents.local(note) !== null) continue;
      this.#tracked.delete(note);
      this.#beforePause.delete(note);
    }
  }

  *#withPastLoss(candidates: readonly SearchableNote[]): Generator<void, NoteId[]> {
    const { clock, notes } = this.#options;
    const found: NoteId[] = [];
    for (const each of candidates) {
      if ((yield* findPastLoss(notes, each, clock.dateMs() - recentMs)) !== null) found.push(each.note);
      yield;
    }
    return found;
  }

  #run<Result>(steps: Generator<void, Result>): Promise<Result | null> {
    return runInSlices(this.#options.clock, steps, sliceMs, { until: () => this.#state === 'stopped' });
  }
}

/** Any note can get a link's tag later. */
const mayShare = ({ scope }: Pick<GroupLink, 'scope'>, note: NoteId): boolean =>
  scope.type !== 'note' || scope.note === note;

function stepTo(text: Text, before: TrackedRemarks | undefined, changes: ChangeSet | undefined): RemarkStep {
  if (before?.text === text) return { ...before, hasLoss: false };
  // Without a known change, the note's earlier texts are unknown. With one, they had no marks.
  if (before === undefined)
    return { ...(changes === undefined ? trackRemarks(text) : trackNewRemarks(text)), hasLoss: false };
  const fits = changes?.length === before.text.length && changes.newLength === text.length;
  return followChange(before, fits ? changes : diffText(before.text, text), text);
}
