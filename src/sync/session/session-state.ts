import type { ChangeSet, Text } from '@codemirror/state';
import type { Closeness } from '../../merge/can-merge-by-position.ts';
import type { NoteDocument } from '../../notes/state/note.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { parseChanges } from '../../notes/text/change-json.ts';
import type { Edit } from '../../notes/text/rebase.ts';
import type { AcceptedEdit, NoteId } from '../../notes/types.ts';
import { documentChange, pendingRangesOf } from './document-change.ts';
import type { DocumentChange, PendingRanges } from './document-change.ts';
import type { PositionalEdits } from './positional-edits.ts';
import { LateEdits } from './late-edits.ts';
import { LateLogEdits } from './late-log-edits.ts';
import { LocalDocument } from './local-document.ts';
import type { LocalUpdate } from './local-document.ts';
import { recordReceivedUpdate, type ReceivedUpdates } from './received-updates.ts';
import type { SessionNotes, SessionParts } from './saved-session.ts';
import type { SessionDraft } from './session-draft.ts';
import { TurnTaking } from './turn-taking.ts';
import type { PendingCommands } from './pending-commands.ts';

/**
 * | from                | event                                                                       | to                  |
 * | ------------------- | --------------------------------------------------------------------------- | ------------------- |
 * | `follows-log`       | `DraftMode.begin`: edits cannot reach the log, in a short outage            | `has-private-draft` |
 * | `has-private-draft` | `DraftMode.withdraw`: the laptop has caught up, and the edits fit           | `follows-log`       |
 * | `has-private-draft` | `DraftMode.share`: neighbours or the log may get the draft; or a new title  | `has-draft`         |
 * | `follows-log`       | `DraftMode.begin`: in any other break, or a neighbour has a draft           | `has-draft`         |
 * | either draft        | `DraftMode.end`: the committed note covers the draft, or the log rejects it | `follows-log`       |
 * | `follows-log`       | `LineMergeMode.require`: edits of feature level 1 cannot reach the log      | `needs-line-merge`  |
 * | `needs-line-merge`  | `LineMergeMode.merge`: the laptop has caught up                             | `follows-log`       |
 */
type SessionMode =
  /** Pending edits are sent to the log, and rebased over the edits of others. */
  | { readonly type: 'follows-log' }
  /** Edits and renames go into the draft. */
  | ({ readonly type: 'has-draft' } & HeldDraft)
  /** Like `has-draft`, but no other laptop has the draft, so it can still be withdrawn. */
  | ({ readonly type: 'has-private-draft'; readonly positions: PositionalEdits } & HeldDraft)
  /** The session stays at its base: it skips accepted edits and sends nothing. Windows can keep typing. */
  | { readonly type: 'needs-line-merge' };

interface HeldDraft {
  readonly draft: SessionDraft;
  /** The value of `settledCount` when the draft began. */
  readonly settledBefore: number;
}

/** The state shared by all of a session's modes. Internal to this folder. */
export class SessionState {
  readonly note: NoteId;
  readonly waiting: PendingCommands;
  readonly document: LocalDocument;
  readonly turns = new TurnTaking();
  mode: SessionMode;
  confirmed: Text;
  received: readonly ReceivedUpdates[];
  /** The closeness when the last outage began. Later turn-taking must not affect how that outage's edits are checked. */
  closeness: Closeness = 'apart';
  /** Null if no edit has been late since the queue was last empty. */
  late: LateLogEdits | null = null;

  constructor({ waiting, confirmed, received, draft, needsLineMerge }: SessionParts, epoch: string) {
    this.note = waiting.note;
    this.received = received;
    this.waiting = waiting;
    this.confirmed = confirmed;
    if (draft !== undefined) this.mode = { type: 'has-draft', draft, settledBefore: 0 };
    else this.mode = { type: needsLineMerge === true ? 'needs-line-merge' : 'follows-log' };
    this.document = new LocalDocument(epoch, this.edits.localText(confirmed));
  }

  get draft(): SessionDraft | null {
    return 'draft' in this.mode ? this.mode.draft : null;
  }

  /** The queue for new edits and renames. */
  get edits(): PendingCommands {
    return this.draft?.waiting ?? this.waiting;
  }

  /** Applies a remote change to the local text. */
  show(edit: Edit | null): DocumentChange {
    if (edit === null || edit.changes.empty) return this.change([]);
    return this.change([this.applyRemote(edit)]);
  }

  /** Returns an accepted edit's effect on the local text, or null if it is our own edit in flight. */
  rebaseOver(edit: AcceptedEdit, present: NoteDocument | null): Edit | null {
    const changes = parseChanges(edit.changes, this.confirmed.length);
    if (changes === null)
      throw new Error(`edit ${edit.version} of note ${this.note} does not fit the session's confirmed text`);
    const meant = this.waiting.applied(edit, changes);
    this.confirmed = present?.version === edit.version ? present.text : applyChanges(changes, this.confirmed);
    return meant.type === 'confirmed' ? null : meant.edit;
  }

  pendingRanges(): PendingRanges {
    return pendingRangesOf(this.draft?.pendingChanges() ?? this.waiting.changes()?.desc);
  }

  present(notes: SessionNotes): NoteDocument {
    const present = notes.find(this.note);
    if (present === null) throw new Error(`note ${this.note} does not exist any more`);
    return present;
  }

  repair(changes: ChangeSet): DocumentChange {
    return this.change(changes.empty ? [] : [this.applyRemote({ changes, continues: false })]);
  }

  applyRemote(edit: Edit): LocalUpdate {
    const update = this.document.applyRemote(edit);
    this.late?.edits.received(edit.changes);
    this.draft?.late?.received(edit.changes);
    this.received = recordReceivedUpdate(this.received, update);
    return update;
  }

  /** Appends a local edit to any late edits awaiting review. */
  typed(edit: Edit): void {
    this.draft?.late?.typed(edit);
    // An edit to a shared draft builds on neighbours' text, so it is attributed to neither side.
    if (this.draft !== null && this.late?.isShared === true) this.late.edits.received(edit.changes);
    else this.late?.edits.typed(edit);
  }

  change(updates: readonly LocalUpdate[]): DocumentChange {
    return documentChange(this.document.version, updates, this.pendingRanges());
  }

  closenessOfWaiting(): Closeness {
    return this.turns.closenessAt(this.waiting.edits[0]?.sinceMs ?? 0);
  }

  /** Keeps the pending edits, and all that follow them, for a review. */
  keepForReview(): void {
    const edits = this.waiting.asOneEdit();
    if (edits === null) return;
    this.late ??= new LateLogEdits(
      new LateEdits(this.confirmed, edits, this.closenessOfWaiting()),
      this.waiting.version,
    );
  }

  restoreLateEdits(saved: unknown): void {
    this.late = LateLogEdits.restore(saved, this.document.text());
    // Opening the session has already rebased these edits over the rest of the log.
    this.late?.missed(this.waiting.version);
    if (this.draft !== null) this.late?.shared(this.waiting);
  }

  /** Settles the commands whose sequence numbers the log has consumed. */
  settleByLog(notes: SessionNotes): void {
    this.waiting.settledUpTo(notes.lastSequence(this.note, this.waiting.editor));
  }
}
