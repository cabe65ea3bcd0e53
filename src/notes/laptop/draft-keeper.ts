import { OwnWriter } from '../drafts/own-writer.ts';
import { isText } from '../session/listed-commands.ts';
import { NoteSession } from '../session/note-session.ts';
import { SessionDraft } from '../session/session-draft.ts';
import { mergeFinely, type FineMerge } from '../merging/merge-finely.ts';
import { covers, hasSeen, isLogWriter, type Clock, type Stamp } from '../stamps/clock.ts';
import { summarize, type MergeFinding } from '../stamps/findings.ts';
import { newNote, type StampedNote } from '../stamps/stamped-note.ts';
import { restamp } from '../stamps/steps.ts';
import { limits, type NoEffectReason, type NoteId } from '../types.ts';
import type { LaptopParts, NoteInUse, NotesInUse } from './notes-in-use.ts';

/** A note in use with its draft. */
export interface OpenDraft {
  readonly open: NoteInUse;
  readonly draft: SessionDraft;
}

/** Begins, changes and ends the drafts of this laptop. */
export class DraftKeeper {
  readonly writer: OwnWriter;
  readonly #parts: LaptopParts;
  readonly #inUse: NotesInUse;
  /** The clocks of drafts that the log has rejected. */
  readonly #rejected = new Map<NoteId, Clock>();

  constructor(parts: LaptopParts, inUse: NotesInUse) {
    this.#parts = parts;
    this.#inUse = inUse;
    this.writer = new OwnWriter(() => parts.host.random());
  }

  /** The outbox is read. Its drafts have steps that this laptop made under earlier names. */
  restored(): void {
    const [first] = this.#all();
    if (first !== undefined) this.writer.continueWith(first.draft.secret);
  }

  /** Returns the draft of a note, or else the committed note. */
  newest(note: NoteId): StampedNote | null {
    return this.#inUse.open.get(note)?.session.draft?.version ?? this.#parts.notes.stamped(note);
  }

  rememberRejected(note: NoteId, { clock }: StampedNote): void {
    this.#rejected.set(note, clock);
  }

  isRejected(note: NoteId, { clock }: StampedNote): boolean {
    const rejected = this.#rejected.get(note);
    return rejected !== undefined && covers(rejected, clock);
  }

  /** Returns the draft of a session, which begins now if necessary. Null: the edits are from feature level 1. */
  begin(open: NoteInUse): OpenDraft | null {
    const { session, proposal } = open;
    if (session.draft !== null) return { open, draft: session.draft };
    const committed = open.committed ?? (session.isNew ? newNote(open.title, null) : null);
    if (committed === null || session.needsLineMerge || this.#parts.notes.featureLevel < 2) return null;
    if (proposal !== null && isText(proposal)) {
      this.#parts.host.withdraw(proposal);
      open.proposal = null;
    }
    this.writer.avoid(committed.clock);
    const draft = session.beginDraft(committed, this.writer);
    draft.firstLogStep = committed.clock.get(this.#parts.notes.logWriter ?? '') ?? 0;
    this.#changedSteps(open);
    return { open, draft };
  }

  /** Like `begin`, for a change by a neighbour. An unknown note begins with `first`. */
  beginFor(note: NoteId, first?: StampedNote): OpenDraft | null {
    if (first === undefined || this.#inUse.isKnown(note)) {
      const open = this.#inUse.use(note);
      return typeof open === 'string' ? null : this.begin(open);
    }
    // The log would reject these notes anyway.
    if (this.#inUse.open.size >= limits.notes) return null;
    const draft = SessionDraft.begin(first, note, this.#parts.self, this.writer);
    const open = this.#inUse.enter(NoteSession.ofDraft(draft, this.#inUse.newEpoch()));
    this.#inUse.changed(open);
    return { open, draft };
  }

  /** Makes the waiting edits and titles steps of this laptop. */
  takeWaiting({ open, draft }: OpenDraft): void {
    draft.takeWaiting(this.writer);
    this.#changedSteps(open);
  }

  /** Continues with a version that covers the draft. Returns false if waiting edits became steps instead. */
  adopt({ open, draft }: OpenDraft, version: StampedNote): boolean {
    const edit = draft.adopt(version, open.session.typingAt);
    if (edit === null) {
      this.takeWaiting({ open, draft });
      return false;
    }
    this.#inUse.emit(open, open.session.show(edit));
    this.#inUse.changed(open);
    this.#report(open.session.note, draft.version, draft.findings);
    draft.findings = [];
    return true;
  }

  merge(theirs: StampedNote, own: StampedNote, nextStamp: () => Stamp): FineMerge {
    const { host } = this.#parts;
    return mergeFinely(theirs, own, nextStamp, ({ editor, atMs }) => ({
      name: host.nameOf(editor) ?? '?',
      time: host.localTime(atMs),
    }));
  }

  /** Ends a draft that the committed note covers. Edits that still wait go to the log. */
  endIfCommitted(each: OpenDraft, index: number): void {
    const { open, draft } = each;
    const committed = this.#parts.notes.stamped(open.session.note);
    if (committed === null) return;
    this.distrust(open.session.note, committed.clock);
    if (!covers(committed.clock, draft.version.clock)) return;
    if (draft.waiting.sentEdit !== null) this.takeWaiting(each);
    else if (this.adopt(each, committed)) this.#end(open, index);
  }

  /** Drops a draft that the log has rejected, and keeps its text in `found/`. */
  reject(each: OpenDraft, reason: NoEffectReason): void {
    const { open, draft } = each;
    const { note, text } = open.session;
    const committed = this.#parts.notes.stamped(note);
    this.takeWaiting(each);
    this.rememberRejected(note, draft.version);
    // Rule 1: the next step will not build on those of this draft.
    this.writer.renew();
    if (committed === null) return this.#inUse.rejected(open, reason);
    this.#inUse.reportLost(note, open.title, { reason, text: text.toString() });
    this.adopt(each, committed);
    this.#end(open, reason);
  }

  /** Protects the steps of this laptop from a clock that claims to have seen steps that it never made. */
  distrust(note: NoteId, clock: Clock): void {
    this.writer.avoid(clock);
    const open = this.#inUse.open.get(note);
    const draft = open?.session.draft ?? null;
    if (open === undefined || draft === null) return;
    for (const [writer, last] of draft.version.clock) {
      const step = clock.get(writer) ?? last;
      if (step === last || draft.distrusted.has(writer) || !this.writer.isForged({ writer, step })) continue;
      draft.distrusted.add(writer);
      this.#restamp({ open, draft }, (stamp) => stamp.writer === writer);
    }
  }

  /**
   * A recovery commits the whole log of this laptop, whose last entries can differ from those that the lost members committed. Both
   * have the same stamps, so the lines of the lost entries would count as deleted.
   */
  prepareRecovery(): void {
    for (const each of this.#all()) {
      const committed: Clock = this.#parts.notes.clock(each.open.session.note) ?? new Map();
      const isLost = (stamp: Stamp): boolean => isLogWriter(stamp.writer) && !hasSeen(committed, stamp);
      if ([...each.draft.version.clock].some(([writer, step]) => isLost({ writer, step }))) this.#restamp(each, isLost);
    }
  }

  /** Tells the person about lines of a committed merge, as soon as the windows have its text. */
  tell(note: NoteId, findings: readonly MergeFinding[]): void {
    if (findings.length === 0) return;
    const draft = this.#inUse.open.get(note)?.session.draft ?? null;
    const committed = this.#parts.notes.stamped(note);
    if (draft !== null) draft.findings = [...draft.findings, ...findings];
    else if (committed !== null) this.#report(note, committed, findings);
  }

  /** Removes the claim of a draft to have seen steps of the log that do not exist. */
  repairClock({ open, draft }: OpenDraft): void {
    const { notes } = this.#parts;
    const logWriter = notes.logWriter ?? '';
    const last = notes.clock(open.session.note)?.get(logWriter) ?? 0;
    const isFalse = ({ writer, step }: Stamp): boolean => writer === logWriter && step > last;
    // Rule 1: the next step does not cover the previous one.
    this.writer.renew();
    const version = restamp(draft.version, isFalse, this.writer.nextStamp());
    // A merge under the false clock may have dropped any later line of the log.
    const seen = Math.min(draft.firstLogStep, last);
    const others = [...version.clock].filter(([writer]) => writer !== logWriter);
    draft.restamp({ ...version, clock: new Map(seen === 0 ? others : [[logWriter, seen], ...others]) });
    this.#inUse.changed(open);
  }

  #all(): OpenDraft[] {
    return [...this.#inUse.open.values()].flatMap((open) =>
      open.session.draft === null ? [] : { open, draft: open.session.draft },
    );
  }

  #restamp({ open, draft }: OpenDraft, isInDoubt: (stamp: Stamp) => boolean): void {
    draft.restamp(restamp(draft.version, isInDoubt, this.writer.nextStamp()));
    this.#inUse.changed(open);
  }

  /** `version`: the text that the waiting edits of the note apply to. */
  #report(note: NoteId, version: StampedNote, findings: readonly MergeFinding[]): void {
    if (findings.length === 0) return;
    const open = this.#inUse.open.get(note);
    const { hasTwoVersions, doubtAt: at } = summarize(findings, version);
    const doubtAt = at === null ? null : (open?.session.localSelection({ anchor: at, head: at }).head ?? at);
    this.#parts.host.report({
      type: 'merged',
      note,
      title: open?.title ?? version.title.text,
      hasTwoVersions,
      doubtAt,
    });
  }

  #changedSteps(open: NoteInUse): void {
    open.waitingSinceMs = null;
    this.#inUse.emit(open, open.session.show(null));
    this.#inUse.changed(open);
  }

  #end(open: NoteInUse, result: number | NoEffectReason): void {
    open.session.endDraft(this.#parts.notes);
    open.waitingSinceMs = null;
    this.#inUse.refresh(open);
    this.#inUse.settled(open, result);
    this.#inUse.leaveIfDeleted(open);
  }
}
