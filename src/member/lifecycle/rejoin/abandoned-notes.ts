import { basename } from 'node:path';
import {
  inferredBase,
  withForkedWriter,
  withMergeBase,
  withoutProposals,
} from '../../../notes/drafts/abandoned-version.ts';
import { OwnWriter } from '../../../notes/drafts/own-writer.ts';
import { NoteSession } from '../../../notes/session/note-session.ts';
import { covers, hasSeen, type VersionVector } from '../../../notes/stamps/version-vector.ts';
import { derivedId } from '../../../notes/stamps/lines.ts';
import { newNote, type StampedNote } from '../../../notes/stamps/stamped-note.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';
import { excludedIn } from './carry-revocations.ts';

/** A note as this laptop showed it before the rejoin. */
export interface AbandonedNote {
  readonly note: NoteId;
  /** Has the unsent changes. */
  readonly session: NoteSession;
  /** Drafts for the surviving epoch: the committed note, the unsent text, both or neither. Null: a merge would not be safe. */
  readonly drafts: readonly StampedNote[] | null;
}

/** Reads the notes of an abandoned epoch, and decides which of them can be merged. Changes nothing. */
export class AbandonedNotes {
  readonly #abandoned: AbandonedEpoch;
  readonly #surviving: ClusterParts;
  /** The laptops that only the surviving side has removed. They may have kept writing in the abandoned epoch. */
  readonly #removed: ReadonlySet<string>;

  constructor(abandoned: AbandonedEpoch, surviving: ClusterParts) {
    this.#abandoned = abandoned;
    this.#surviving = surviving;
    const excludedHere = excludedIn(abandoned.notes);
    this.#removed = new Set(excludedIn(surviving.notes).filter((laptop) => !excludedHere.includes(laptop)));
  }

  /** Includes the notes in the bin, and those that exist only in the outbox. Least recently changed first. */
  ids(): NoteId[] {
    const { notes, outbox } = this.#abandoned;
    const logged = [...notes.texts(), ...notes.deletedNotes()].map(({ note }) => note).reverse();
    return [...new Set([...logged, ...outbox.keys()])];
  }

  /** Null: the unsent edits no longer fit the note. */
  read(note: NoteId): AbandonedNote | null {
    const { notes, outbox } = this.#abandoned;
    const opened = NoteSession.open(notes, { note, editor: '', epoch: '', saved: outbox.get(note) ?? null });
    if (opened.type !== 'open' || opened.lost !== null) return null;
    return { note, session: opened.session, drafts: this.#draftsOf(opened.session) };
  }

  #draftsOf(session: NoteSession): StampedNote[] | null {
    if (!this.#hasCompatibleStamps() || session.needsLineMerge) return null;
    const drafts: StampedNote[] = [];
    for (const version of this.#versionsOf(session)) {
      const draft = this.#asDraft(session, version);
      if (draft === null) return null;
      drafts.push(draft);
    }
    return drafts;
  }

  #hasCompatibleStamps(): boolean {
    const { notes, base, isIntact, commonIndex, hasRivalEntries, ofCommonEpoch } = this.#abandoned;
    if (!isIntact || commonIndex === 0 || (hasRivalEntries && ofCommonEpoch === null)) return false;
    const [own, theirs] = [notes.rules, this.#surviving.notes.rules];
    const isReadable = (theirs.vouches || !own.vouches) && (theirs.namesVisitors || !own.namesVisitors);
    return (base ?? notes).rules.hasStamps && theirs.hasStamps && isReadable;
  }

  #versionsOf(session: NoteSession): StampedNote[] {
    const { notes, commonIndex } = this.#abandoned;
    const { note } = session;
    const isChanged = (notes.summary(note)?.changedIndex ?? notes.deletedIndex(note) ?? 0) > commonIndex;
    const isRelinked = (notes.clock(note)?.get(notes.logWriter ?? '') ?? 0) > commonIndex;
    const committed = isChanged || isRelinked ? this.#loggedVersion(note) : null;
    const unsent = this.#unsentVersion(session);
    if (committed === null || unsent === null) return [committed ?? unsent ?? []].flat();
    return covers(unsent.clock, committed.clock) ? [unsent] : [committed, unsent];
  }

  /**
   * Returns the note at the end of the abandoned log. Another laptop of that epoch can have different entries after the commit index,
   * with the same stamps, so these steps get their own writer. Logs that end in the same term agree, and share that writer.
   */
  #loggedVersion(note: NoteId): StampedNote | null {
    const { notes, entries, epoch, committed, commonIndex } = this.#abandoned;
    const [version, writer, last] = [notes.stamped(note), notes.logWriter, entries.at(-1)];
    const step = Math.max(committed, commonIndex);
    if (version === null || writer === null || last === undefined || last.index <= step) return version;
    return withForkedWriter(version, { writer, step }, derivedId(writer, epoch, last.term));
  }

  #unsentVersion(session: NoteSession): StampedNote | null {
    if (!session.hasDraft && !session.hasWaitingText && !session.isNew) return null;
    const { folder } = this.#abandoned;
    // A second attempt after a crash must produce the same stamps, or it would insert the text twice.
    let draws = 0;
    const seed = [this.#surviving.self, basename(folder), session.note];
    const writer = new OwnWriter(
      () => (derivedId(...seed, draws++) % 2 ** 32) / 2 ** 32,
      () => this.#abandoned.notes.rules,
    );
    const committed = this.#loggedVersion(session.note) ?? newNote(session.title ?? '', null);
    const draft = session.draft ?? session.drafting.begin(committed, writer, 0);
    draft.takeWaiting(writer);
    return draft.version;
  }

  #asDraft({ note, changedAtMs }: NoteSession, version: StampedNote): StampedNote | null {
    const { notes, base } = this.#abandoned;
    const theirs = this.#surviving.notes.stamped(note);
    const own = withoutProposals(this.#withUniqueStamps(note, version));
    if (this.#hasLinesOfRemoved(own, theirs?.clock ?? base?.clock(note) ?? new Map())) return null;
    if (theirs === null || covers(theirs.clock, own.clock)) return own;
    const summary = notes.summary(note);
    const deleter = { editor: this.#surviving.self, sequence: 0, atMs: changedAtMs ?? summary?.changedAtMs ?? 0 };
    const mergeBase = this.#mergeBase(note, theirs, own);
    return mergeBase && withMergeBase(own, mergeBase, deleter);
  }

  #mergeBase(note: NoteId, theirs: StampedNote, own: StampedNote): StampedNote | null {
    const { base } = this.#abandoned;
    const committed = this.#withUniqueStamps(note, this.#loggedVersion(note) ?? newNote('', null));
    if (covers(theirs.clock, committed.clock)) return committed;
    return base?.stamped(note) ?? inferredBase(theirs, own);
  }

  #withUniqueStamps(note: NoteId, version: StampedNote): StampedNote {
    const { epoch, commonIndex, hasRivalEntries, ofCommonEpoch } = this.#abandoned;
    const writer = ofCommonEpoch?.logWriter ?? null;
    if (!hasRivalEntries || writer === null) return version;
    // The log rejects a version vector that claims a step beyond the last one of its note.
    const step = Math.min(commonIndex, this.#surviving.notes.clock(note)?.get(writer) ?? 0);
    return withForkedWriter(version, { writer, step }, derivedId(writer, epoch));
  }

  #hasLinesOfRemoved({ title, runs }: StampedNote, known: VersionVector): boolean {
    return [title, ...runs.slice()].some(
      ({ edit, stamp }) => edit !== null && this.#removed.has(edit.editor) && !hasSeen(known, stamp),
    );
  }
}
