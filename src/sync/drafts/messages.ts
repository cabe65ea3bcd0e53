/** The messages that neighbours use to share drafts. See docs/development/protocol.md. */
import type { StepRules } from '../../notes/stamps/steps.ts';
import type { WithAuthors } from '../../notes/text/edit-authors.ts';
import type { ChangeJson, EditorId, NoteId } from '../../notes/types.ts';

/** Identifies a version of a note by a hash of its version vector, as 16 hex digits. */
export type VersionId = string;

/** Notes are compared in this many buckets, keyed by the first two digits of their IDs. */
export const groupCount = 256;

/**
 * The longest path to a sequencer. Parents can form a cycle until the next announcements. This limit ends the search for a
 * sequencer that has left, and stops messages from going round such a cycle.
 */
export const maxHops = 8;

/** An edit to a draft, identified by `editor` and `sequence` wherever it is applied. */
export interface DraftEdit extends WithAuthors {
  /** The version that `changes` applies to. */
  readonly base: VersionId;
  readonly editor: EditorId;
  readonly sequence: number;
  readonly changes: ChangeJson;
  readonly continues: boolean;
  readonly atMs: number;
}

/** An edit that a writer has ordered, with its stamp. */
export interface DraftStep extends DraftEdit, StepRules {
  readonly writer: string;
  readonly step: number;
}

export interface ListedNote {
  readonly note: NoteId;
  readonly id: VersionId;
}

export type DraftMessage =
  /** The sender has no leader. It reaches `sequencer` over `hops` links, the first of them to `parent`. */
  | { readonly type: 'apart'; readonly sequencer: EditorId; readonly hops: number; readonly parent: EditorId | null }
  /** The sender has a leader. */
  | { readonly type: 'led' }
  /** One 32-bit hash for each bucket of notes (see `groupCount`). */
  | { readonly type: 'summary'; readonly hashes: readonly number[] }
  /** The response to a summary, listing every note in the buckets whose hashes differ. */
  | { readonly type: 'list'; readonly groups: readonly number[]; readonly notes: readonly ListedNote[] }
  | NoteMessage;

/** A message about one note. `hops` counts the laptops that have forwarded it towards the sequencer. */
export type NoteMessage = { readonly note: NoteId } & (
  | /** Asks for the receiver's version. `isWhole`: the sender could not read a delta. */
    { readonly type: 'want'; readonly isWhole: boolean }
  /**
   * A version, delta-encoded against `base`, the note's previous version on this link. If `follows` is set, the
   * sequencer has replaced that version with this one, and rejects any edits it has not yet ordered.
   */
  | {
      readonly type: 'version';
      readonly base: VersionId | null;
      readonly bytes: Uint8Array;
      readonly follows: VersionId | null;
      readonly hops: number;
    }
  | ({ readonly type: 'edit'; readonly sequencer: EditorId; readonly hops: number } & DraftEdit)
  | ({ readonly type: 'step' } & DraftStep)
  /** The `members` have this version on disk. */
  | { readonly type: 'saved'; readonly id: VersionId; readonly members: readonly EditorId[] }
);
