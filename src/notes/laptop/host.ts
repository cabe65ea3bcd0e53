/** The ports of `LocalNotes`: everything that is not pure. */
import type { DraftMessage } from '../drafts/messages.ts';
import type { DocumentChange } from '../session/document-change.ts';
import type { LostEdits } from '../session/saved-session.ts';
import type { Command, EditorId, NoEffectReason, NoteId } from '../types.ts';

/** The most that a laptop has streams with. A leader needs a majority to count as one. */
export type GroupReach = 'leader' | 'majority' | 'minority';

/** No method may call `LocalNotes` to change something before it returns. */
export interface LocalHost {
  /** The wall clock, which also runs while the laptop sleeps. */
  now(): number;
  /** Returns an unpredictable number from 0 to below 1. */
  random(): number;
  /** See `VersionAuthor.time`. */
  localTime(atMs: number): string;
  /** Returns the same note ID for the same seed. */
  derivedId(seed: string): NoteId;
  /** Returns the name of a member, also of a former one and of one that the log does not name yet. Null: a stranger. */
  nameOf(editor: EditorId): string | null;
  /** True for a laptop that the cluster has removed. Reliable only while this laptop has caught up. */
  isRemoved(editor: EditorId): boolean;
  /** False if a neighbour of an earlier release would not accept this member as its stand-in. */
  isAcceptedByAll(editor: EditorId): boolean;
  /** Asks for a call of `takeWrite`, after the write that is under way. */
  wantsWrite(): void;
  /** Asks for one call of `tick`, in about 100 ms. */
  wantsTick(): void;
  /** `busy`: too many commands wait. */
  propose(command: Command | WithheldLines): 'proposed' | 'busy' | 'too-large';
  /** Stops sending a proposed command. The log may have the command already. */
  withdraw(command: Command): void;
  /**
   * Asks for a call of `caughtUp` when this laptop has applied all that is committed now, and the log has decided all its proposals,
   * also those from before this start. May fail silently.
   */
  catchUp(): void;
  send(peer: EditorId, message: DraftMessage): void;
  report(event: LocalEvent): void;
}

export type LocalEvent = { readonly note: NoteId } & (
  | /** For the windows. `by`: the author of an edit that the log or a stand-in has ordered. */
    {
      readonly type: 'text';
      readonly epoch: string;
      readonly change: DocumentChange;
      readonly by?: EditorId | undefined;
    }
    /** The title, the text, the waiting changes or the holders of the note may have changed. */
  | { readonly type: 'changed' }
  /** The note no longer exists for the windows. */
  | { readonly type: 'gone' }
  /** The commands up to `upTo` (see `NoteSession.accepted`) are committed at a log index, or rejected. */
  | { readonly type: 'settled'; readonly upTo: number; readonly result: number | NoEffectReason }
  | ({ readonly type: 'lost'; readonly title: string } & LostEdits)
  /** The note `former` left the bin, so the changes of this laptop are in a new note. */
  | { readonly type: 'rescued'; readonly title: string; readonly former: NoteId }
  /** Another person changed the note before its deletion on this laptop was committed, so the note stays. `changedBy` is '' if unknown. */
  | { readonly type: 'returned'; readonly title: string; readonly changedBy: EditorId }
  /** `doubtAt`: the position where the merge may have changed the meaning. */
  | {
      readonly type: 'merged';
      readonly title: string;
      readonly hasTwoVersions: boolean;
      readonly doubtAt: number | null;
    }
  /** The rules of a merge would have lost or invented a word or reversed two lines, and the gate has stepped in. */
  | { readonly type: 'merge-mended' }
  /** The local text differed from the log. This is a fault in Raftpad. */
  | { readonly type: 'repaired' }
);

/** Tells all members that changes of removed laptops were kept out of a note. Changes no state. */
export interface WithheldLines {
  readonly type: 'withhold-lines';
  readonly note: NoteId;
  readonly title: string;
  /** The names of these laptops. */
  readonly names: readonly string[];
  /** Empty: they have only deleted, or the lines are too long for the log. */
  readonly text: string;
}

/** The number of characters that fit into one log entry. */
export const longestWithheld = 100_000;

export interface FoundText {
  readonly note: NoteId;
  readonly title: string;
  readonly text: string;
  /** The names of the removed laptops that wrote the text. Absent: this laptop wrote it. */
  readonly removed?: readonly string[];
}

/** Persist `found` first, then the records in order. After a crash, any prefix of the records is consistent. */
export interface LocalWrite {
  readonly found: readonly FoundText[];
  /** Entries of the outbox. Null deletes one. */
  readonly records: readonly (readonly [key: string, value: Uint8Array | null])[];
  /** Call this when all records survive the end of the process, before their sync. */
  readonly cached: () => void;
}
