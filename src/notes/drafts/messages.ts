/** The messages with which neighbours share drafts. docs/development/protocol.md describes the protocol. */
import type { StepRules } from '../stamps/steps.ts';
import type { WithAuthors } from '../text/edit-authors.ts';
import type { ChangeJson, EditorId, NoteId } from '../types.ts';

/** Names one version of a note: a hash of its version vector, in 16 hexadecimal digits. */
export type VersionId = string;

/** The notes are compared in this many groups, by the first two digits of their IDs. */
export const groupCount = 256;

/**
 * The longest path to a sequencer. Parents can form a cycle until the next announcements. This limit ends the search for a
 * sequencer that has left, and stops messages from going round such a cycle.
 */
export const maxHops = 8;

/** An edit of a draft. `editor` and `sequence` name it wherever it is applied. */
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
  /** One 32-bit hash for each group of notes. */
  | { readonly type: 'summary'; readonly hashes: readonly number[] }
  /** Answers a summary with all notes of the groups that differ. */
  | { readonly type: 'list'; readonly groups: readonly number[]; readonly notes: readonly ListedNote[] }
  | NoteMessage;

/** `hops`: the number of laptops that have passed the message on towards the sequencer. */
export type NoteMessage = { readonly note: NoteId } & (
  | /** Asks for the receiver's version. `isWhole`: the sender could not read a delta. */
    { readonly type: 'want'; readonly isWhole: boolean }
    /**
     * A version, encoded as a delta against `base`, the previous version of this note on this link. `follows`: the
     * sequencer has replaced that version with this one, and rejects all edits that it has not ordered yet.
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
