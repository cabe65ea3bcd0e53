import { maxHops, type DraftMessage, type DraftStep, type NoteMessage, type VersionId } from '../drafts/messages.ts';
import { versionId } from '../drafts/version-id.ts';
import { covers, hasSeen, newestStamp, type Writer } from '../../notes/stamps/version-vector.ts';
import {
  findingsAbout,
  unreportedFindings,
  type MergeFinding,
  type VersionWithFindings,
} from '../../notes/stamps/findings.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { editTiming } from '../timing.ts';
import { limits, type EditorId, type NoteId } from '../../notes/types.ts';
import type { DraftManager, OpenDraft } from './draft-manager.ts';
import type { DraftMerger } from './draft-merger.ts';
import type { LaptopParts, NoteInUse, NotesInUse } from './notes-in-use.ts';
import type { Neighbourhood, VersionOptions } from './neighbourhood.ts';
import { TypingPauses } from './typing-pauses.ts';

type MessageOfType<Type> = Extract<DraftMessage, { type: Type }>;

/** Dropping versions beyond this limit is safe: the neighbour offers them again after its next comparison. */
const maxHeld = 64;
/** Encoding thousands of drafts at once, as after an import, would block the member for most of a second. */
const maxVersionsPerTick = 200;

/**
 * Shares drafts between leaderless laptops, which form a tree rooted at the sequencer. Edits and versions travel up to
 * the sequencer, which orders and merges them, and broadcasts the resulting steps and versions down the tree. Because
 * only the sequencer merges, the drafts converge.
 */
export class DraftExchange {
  readonly #parts: LaptopParts;
  readonly #inUse: NotesInUse;
  readonly #drafts: DraftManager;
  readonly #neighbourhood: Neighbourhood;
  /** The last request to the parent for each note: the version we offered, or null if we asked for the parent's. */
  readonly #asked = new Map<NoteId, { readonly id: VersionId | null; readonly atMs: number }>();
  /** Notes for which the next tick tells the neighbours who holds the draft. */
  readonly #toConfirm = new Set<NoteId>();
  /** Notes whose offer to the parent is left to a later tick. */
  readonly #toOffer = new Set<NoteId>();
  /** Notes to send to the forwarder on the next tick. */
  readonly #toForward = new Set<NoteId>();
  /** Each writer's newest version, held until a pause in typing lets the sequencer merge it. */
  readonly #held = new Map<NoteId, Map<Writer, StampedNote>>();
  readonly #pauses: TypingPauses;
  #versionsLeft = maxVersionsPerTick;

  constructor(
    parts: LaptopParts,
    inUse: NotesInUse,
    drafts: DraftManager,
    merger: DraftMerger,
    neighbourhood: Neighbourhood,
  ) {
    this.#parts = parts;
    this.#inUse = inUse;
    this.#drafts = drafts;
    this.#neighbourhood = neighbourhood;
    this.#pauses = new TypingPauses(merger);
  }

  /** Called when the path to the sequencer changes, since edits in flight will never be acknowledged. */
  restart(): void {
    this.stop();
    for (const open of [...this.#inUse.open.values()]) {
      const { note, draft, hasWaitingText } = open.session;
      if (hasWaitingText) this.writeAlone(open);
      else if (draft?.awaitsSequencer === true) this.#publish({ open, draft });
      if (draft !== null) this.#toConfirm.add(note);
    }
  }

  /** Drops pending requests and held versions. Their owners will offer them again. */
  stop(): void {
    this.#asked.clear();
    this.#toOffer.clear();
    this.#held.clear();
    this.#pauses.clear();
  }

  /** Sends a note's pending edits and title changes towards the sequencer. */
  advance(open: NoteInUse): void {
    const { session } = open;
    const { parent, sequencer } = this.#neighbourhood;
    if (!session.hasWaitingText || this.#drafts.isMerging(session.note)) return;
    if (parent === null || session.isNew) return this.writeAlone(open);
    const draft = this.#drafts.begin(open)?.draft;
    if (draft === undefined) return;
    const { note } = session;
    if (draft.waiting.sentEdit !== null) return;
    if (draft.awaitsSequencer) return this.#offer(note);
    // An edit for the sequencer cannot carry a title, a new revision, closed threads or a large text.
    const hasClosings = !session.threadChanges.every((each) => draft.carries(each));
    if (
      draft.waiting.title !== null ||
      draft.waiting.has('begin-revision') ||
      hasClosings ||
      draft.waiting.startsWithLargeEdit
    )
      return this.writeAlone(open);
    const edit = draft.takeForSending();
    this.#parts.outbox.save(session);
    if (edit !== null) this.#neighbourhood.send(parent, { type: 'edit', note, sequencer, hops: 0, ...edit });
  }

  /** Turns a note's pending edits and title changes into local steps, and shares the result. */
  writeAlone(open: NoteInUse): void {
    const before = open.session.draftId ?? (open.committed === null ? null : versionId(open.committed.vector));
    const openDraft = this.#drafts.begin(open);
    if (openDraft === null) return;
    if (!openDraft.draft.waiting.isEmpty) this.#drafts.takeWaiting(openDraft);
    this.#publish(openDraft, before);
  }

  /** Adopts and shares a version that only adds merge warnings to the draft. */
  warn({ open, draft }: OpenDraft, { note: warned, findings }: VersionWithFindings): void {
    const before = draft.id;
    // A private draft could still be withdrawn, which would lose its warnings.
    open.session.drafting.share();
    draft.restamp(warned);
    this.#inUse.changed(open);
    this.#drafts.notices.tell(open.session.note, warned, findings);
    if (this.#neighbourhood.hasNoLeader) this.#publish({ open, draft }, before, findings);
  }

  received(from: EditorId, message: Exclude<NoteMessage, { type: 'version' | 'want' }>): void {
    const { parent, neighbours } = this.#neighbourhood;
    if (message.type === 'saved') this.#confirmed(message);
    else if (message.type === 'step' && from === parent) this.#takeStep(message);
    else if (message.type === 'edit' && neighbours.isChild(from)) this.#takeEdit(from, message);
  }

  receivedList(from: EditorId, { groups, notes }: MessageOfType<'list'>): void {
    const { parent, forwarder } = this.#neighbourhood;
    if (from !== parent && from !== forwarder) return;
    const { other, onlyHere } = this.#neighbourhood.differences(groups, notes);
    for (const note of other) this.#neighbourhood.send(from, { type: 'want', note, isWhole: false });
    for (const note of onlyHere) {
      if (from === parent) this.#offer(note);
      else this.#toForward.add(note);
    }
  }

  receivedVersion(from: EditorId, note: NoteId, version: StampedNote, options: VersionOptions): void {
    const { parent, forwarder, neighbours } = this.#neighbourhood;
    const isChild = neighbours.isChild(from);
    // A former parent may still reply, now with a committed note. Merging it here would duplicate the merge in the log.
    if (from !== parent && from !== forwarder && !isChild) return;
    this.#drafts.distrust(note, version.vector);
    const own = this.#drafts.newest(note);
    if (from === parent) this.#follow(note, version, options);
    else if (own === null || !covers(own.vector, version.vector)) this.#include(note, version, (options.hops ?? 0) + 1);
    else if (isChild) this.#neighbourhood.sendVersion(from, note, own);
    else if (!covers(version.vector, own.vector)) this.#toForward.add(note);
  }

  tick(nowMs: number): void {
    const { parent, forwarder } = this.#neighbourhood;
    for (const [note, { atMs }] of this.#asked)
      if (Math.abs(nowMs - atMs) >= editTiming.askAgainMs) this.#asked.delete(note);
    for (const note of [...this.#held.keys()]) this.#mergeHeld(note);
    for (const note of this.#toConfirm) {
      const draft = this.#inUse.open.get(note)?.session.draft ?? null;
      if (draft === null) continue;
      const message = { type: 'saved', note, id: draft.id, members: [this.#parts.self, ...draft.holders] } as const;
      if (parent !== null) this.#neighbourhood.send(parent, message);
      this.#neighbourhood.sendDown(message);
    }
    this.#versionsLeft = maxVersionsPerTick;
    for (const note of this.#toOffer) {
      if (this.#versionsLeft === 0) break;
      this.#offer(note);
    }
    for (const note of this.#toForward) {
      if (this.#versionsLeft === 0) break;
      this.#toForward.delete(note);
      const version = this.#drafts.newest(note);
      if (forwarder === null || version === null) continue;
      this.#versionsLeft -= 1;
      const draft = this.#inUse.open.get(note)?.session.draft ?? null;
      this.#neighbourhood.sendVersion(forwarder, note, version, { findings: draft?.findingsForAbsent.take() ?? [] });
    }
    this.#toConfirm.clear();
  }

  /** Shares a draft that has changed locally since version `before`. */
  #publish({ open, draft }: OpenDraft, before: VersionId | null = null, findings: readonly MergeFinding[] = []): void {
    const { note } = open.session;
    this.#changed(note);
    if (this.#neighbourhood.parent !== null) return this.#offer(note);
    draft.reachedSequencer();
    const steps = (before === null ? null : draft.changesSince(before))?.map(({ step }) => step);
    if (steps?.every((step) => step !== null) !== true)
      return this.#sendVersionDown(note, draft.version, { follows: before, findings });
    for (const step of steps) this.#neighbourhood.sendDown({ type: 'step', note, ...step });
  }

  /** Offers the local version to the sequencer. Later edits wait for the result. */
  #offer(note: NoteId): void {
    const open = this.#inUse.open.get(note);
    const draft = open?.session.draft ?? null;
    if (open !== undefined && draft !== null) {
      if (draft.waiting.sentEdit !== null) this.#drafts.takeWaiting({ open, draft });
      draft.offeredToSequencer();
    }
    const { parent } = this.#neighbourhood;
    const version = this.#drafts.newest(note);
    if (this.#versionsLeft === 0) return void this.#toOffer.add(note);
    this.#toOffer.delete(note);
    if (parent === null || version === null || !this.#mayAsk(note, versionId(version.vector))) return;
    this.#versionsLeft -= 1;
    this.#neighbourhood.sendVersion(parent, note, version);
  }

  #mayAsk(note: NoteId, id: VersionId | null): boolean {
    if (this.#asked.get(note)?.id === id) return false;
    this.#asked.set(note, { id, atMs: this.#parts.host.now() });
    return true;
  }

  /** Passes a version with unseen steps up the tree or, on the sequencer, queues it for merging. */
  #include(note: NoteId, version: StampedNote, hops: number): void {
    if (hops > maxHops || this.#drafts.rejected.has(note, version)) return;
    const { parent } = this.#neighbourhood;
    if (parent !== null) return this.#neighbourhood.sendVersion(parent, note, version, { hops });
    const held = this.#held.get(note) ?? new Map<Writer, StampedNote>();
    const { writer } = newestStamp(version.vector);
    const previous = held.get(writer);
    if (previous === undefined ? held.size >= maxHeld : covers(previous.vector, version.vector)) return;
    this.#held.set(note, held.set(writer, version));
    this.#mergeHeld(note);
  }

  #mergeHeld(note: NoteId): void {
    if (this.#drafts.isMerging(note)) return this.#parts.wantsTick();
    const held = this.#held.get(note) ?? new Map<Writer, StampedNote>();
    const own = this.#drafts.newest(note);
    const nowMs = this.#parts.host.now();
    // Check every version before merging any, because a merge would count as typing.
    const ready = [...held].filter(
      ([writer, version]) =>
        own === null || !this.#pauses.mustWait(`${note} ${writer}`, { note, theirs: version, own }, nowMs),
    );
    for (const [writer, version] of ready) {
      if (this.#drafts.isMerging(note)) break;
      held.delete(writer);
      this.#pauses.forget(`${note} ${writer}`);
      this.#merge(note, version);
    }
    if (held.size === 0) this.#held.delete(note);
    else this.#parts.wantsTick();
  }

  /** Merges a version into the shared draft. Runs only on the sequencer. */
  #merge(note: NoteId, version: StampedNote): void {
    const own = this.#drafts.newest(note);
    if (own !== null && covers(own.vector, version.vector)) return this.#sendVersionDown(note, own, {});
    const openDraft = this.#drafts.beginFor(note, version);
    if (openDraft === null) return;
    const before = own === null ? null : openDraft.draft.id;
    this.#drafts.mergeInto(openDraft, { note, theirs: version, own: openDraft.draft.version }, (merged) => {
      // A laptop that is no longer the sequencer leaves the merge to the one that gets the version next.
      if (!this.#neighbourhood.hasNoLeader || this.#neighbourhood.parent !== null) return;
      if (merged === null) this.#include(note, version, 0);
      else this.#takeMerge(openDraft, before, merged);
    });
  }

  #takeMerge(openDraft: OpenDraft, before: VersionId | null, { note: merged, findings }: VersionWithFindings): void {
    const { draft } = openDraft;
    // Leave the drafts unmerged: people can shorten each one, but cannot edit a text that exceeds the limit.
    if (merged.text.length > limits.noteLength) return;
    // The sequencer's user is also asked to review findings whose authors are all absent.
    const isNeighbour = (editor: EditorId): boolean => this.#neighbourhood.neighbours.hasNoLeader(editor);
    draft.findings.add(
      findings.filter(({ editors }) => editors.includes(this.#parts.self) || !editors.some(isNeighbour)),
    );
    this.#keepForAbsent(draft, findings);
    this.#drafts.adopt(openDraft, merged);
    this.#publish(openDraft, before, findings);
  }

  /** Adopts the parent's version, or offers ours if it has steps that the parent lacks. */
  #follow(note: NoteId, version: StampedNote, options: VersionOptions): void {
    const own = this.#drafts.newest(note);
    this.#inUse.open.get(note)?.session.draft?.findings.add(findingsAbout(options.findings ?? [], this.#parts.self));
    if (own !== null && !covers(version.vector, own.vector)) return this.#offer(note);
    this.#asked.delete(note);
    if (own !== null && covers(own.vector, version.vector)) this.#followSame(note, version, options);
    else if (!this.#drafts.rejected.has(note, version)) this.#followLater(note, version, options);
  }

  /** Handles a parent's version that equals ours. */
  #followSame(note: NoteId, version: StampedNote, options: VersionOptions): void {
    const open = this.#inUse.open.get(note);
    const draft = open?.session.draft ?? null;
    if (open === undefined || draft === null) return;
    if (draft.awaitsSequencer) this.#sendVersionDown(note, version, { findings: options.findings ?? [] });
    this.#joinedParent({ open, draft });
  }

  /** Handles a parent's version that is strictly newer than ours. */
  #followLater(note: NoteId, version: StampedNote, { follows = null, findings = [] }: VersionOptions): void {
    const openDraft = this.#drafts.beginFor(note, version);
    if (openDraft === null) return;
    const { draft } = openDraft;
    // Any version other than the direct successor may already contain the edit in flight.
    if (follows !== draft.id && draft.waiting.sentEdit !== null) return this.#offer(note);
    openDraft.open.session.drafting.watch(this.#parts.host.now());
    if (!this.#drafts.adopt(openDraft, version)) return this.#offer(note);
    this.#keepForAbsent(draft, findings);
    // The children have not seen this laptop's local steps.
    this.#sendVersionDown(note, version, { follows: draft.awaitsSequencer ? null : follows, findings });
    this.#joinedParent(openDraft);
  }

  #joinedParent({ open, draft }: OpenDraft): void {
    draft.reachedSequencer();
    this.#changed(open.session.note);
    this.advance(open);
  }

  #takeEdit(from: EditorId, edit: MessageOfType<'edit'>): void {
    const { note } = edit;
    const { parent } = this.#neighbourhood;
    if (edit.sequencer !== this.#neighbourhood.sequencer || this.#parts.host.nameOf(edit.editor) === null) return;
    if (edit.hops >= maxHops) return;
    if (parent !== null) return this.#neighbourhood.send(parent, { ...edit, hops: edit.hops + 1 });
    // The edit would miss the merge. Its author sends it again on receiving the result.
    if (this.#drafts.isMerging(note)) return;
    const openDraft = this.#draftAt(note, edit.base);
    const step = openDraft?.draft.order(edit, this.#drafts.writer, this.#parts.host.now()) ?? null;
    const own = this.#drafts.newest(note);
    if (openDraft !== null && step !== null) return void this.#apply(openDraft, step);
    if (own !== null) this.#neighbourhood.sendVersion(from, note, own);
    // If the rejected edit started a draft, don't leave that draft behind.
    if (openDraft?.draft.waiting.isEmpty === true) this.#drafts.endIfCommitted(openDraft, 0);
  }

  #takeStep(step: MessageOfType<'step'>): void {
    const { note, writer } = step;
    if (writer === this.#drafts.writer.name) return;
    const openDraft = this.#draftAt(note, step.base);
    if (openDraft?.draft.needsMergeWith(step) === true) return this.writeAlone(openDraft.open);
    if (openDraft !== null && this.#apply(openDraft, step)) return this.advance(openDraft.open);
    const { parent } = this.#neighbourhood;
    const own = this.#drafts.newest(note);
    if (own !== null && hasSeen(own.vector, step)) return;
    if (openDraft?.draft.awaitsSequencer === true) this.#offer(note);
    else if (parent !== null && this.#mayAsk(note, null))
      this.#neighbourhood.send(parent, { type: 'want', note, isWhole: false });
  }

  /** Returns the note's draft, starting one only if the committed note is at version `base`. */
  #draftAt(note: NoteId, base: VersionId): OpenDraft | null {
    const vector = this.#parts.notes.find(note)?.vector ?? null;
    const hasDraft = this.#inUse.open.get(note)?.session.hasDraft === true;
    return hasDraft || (vector !== null && versionId(vector) === base) ? this.#drafts.beginFor(note) : null;
  }

  #apply({ open, draft }: OpenDraft, step: DraftStep): boolean {
    const { note } = open.session;
    const nowMs = this.#parts.host.now();
    open.session.drafting.watch(nowMs);
    const effect = draft.apply(step, nowMs);
    if (effect === null) return false;
    if (effect === 'confirmed') {
      this.#parts.unanswered.forget(open.session);
      if (!draft.waiting.isEmpty) this.#parts.unanswered.watch(open.session);
    }
    draft.reachedSequencer();
    this.#inUse.emit(open, open.session.drafting.showTyped(effect === 'confirmed' ? null : effect), step.editor);
    this.#inUse.changed(open);
    this.#inUse.keepChangedNote(open, step.editor);
    this.#neighbourhood.sendDown({ ...step, type: 'step', note });
    this.#changed(note);
    return true;
  }

  #confirmed({ note, id, members }: MessageOfType<'saved'>): void {
    const { self, host } = this.#parts;
    const draft = this.#inUse.open.get(note)?.session.draft;
    if (draft?.id !== id) return;
    const { holders } = draft;
    const known = holders.size;
    for (const member of members) if (member !== self && host.nameOf(member) !== null) holders.add(member);
    if (holders.size > known) host.report({ type: 'changed', note });
    if (holders.size > known || members.length <= holders.size) this.#toConfirm.add(note);
  }

  #keepForAbsent(draft: OpenDraft['draft'], findings: readonly MergeFinding[]): void {
    const isHere = (editor: EditorId): boolean =>
      editor === this.#parts.self || this.#neighbourhood.neighbours.hasNoLeader(editor);
    draft.findingsForAbsent.add(unreportedFindings(findings, isHere));
  }

  #sendVersionDown(note: NoteId, version: StampedNote, options: VersionOptions): void {
    for (const child of this.#neighbourhood.neighbours.children())
      this.#neighbourhood.sendVersion(child, note, version, options);
  }

  #changed(note: NoteId): void {
    if (this.#neighbourhood.isEmpty) return;
    this.#toConfirm.add(note);
    if (this.#neighbourhood.forwarder !== null) this.#toForward.add(note);
  }
}
