/** A log entry, summarised for display. The client builds a localised sentence from `what`. */
export interface LogLine {
  readonly index: number;
  readonly term: number;
  readonly what:
    | { readonly type: 'no-op' }
    | {
        readonly type: 'configuration';
        /** The changes made in this step. Never empty. */
        readonly changes: readonly ConfigurationLine[];
        /** Set if a joint configuration begins or ends here. During one, old and new voters must both agree. */
        readonly joint: 'begins' | 'ends' | null;
      }
    | {
        readonly type:
          | 'create-note'
          | 'rename-note'
          | 'delete-note'
          | 'restore-note'
          | 'begin-revision'
          | 'merge-note'
          | 'add-history'
          | 'spare-note'
          | 'settle-doubt'
          | 'record-threads'
          | 'withhold-lines'
          | 'update-links';
        readonly note: string;
        readonly title: string;
      }
    | { readonly type: 'pin-note'; readonly note: string; readonly title: string; readonly pinned: boolean }
    | { readonly type: 'empty-bin' }
    | {
        readonly type: 'edit-note';
        readonly note: string;
        readonly title: string;
        readonly inserted: string;
        readonly deletedLength: number;
        /** Present if `inserted` contains comment markup: the inserted words or, if there are none, the first comment's text. */
        readonly withoutMarkup?: string;
        /** Present if that comment is a suggestion. */
        readonly suggestion?: { readonly before: string; readonly after: string };
      }
    | { readonly type: 'set-register' | 'compare-and-set-register'; readonly name: string; readonly bytes: number }
    /** An invite was created, claimed, used or revoked. `MemberStatus.invites` has the result. */
    | { readonly type: 'invites' }
    | { readonly type: 'introduce-member'; readonly memberName: string }
    /** After this entry, members may use features that require this level. */
    | { readonly type: 'raise-feature-level'; readonly level: number }
    | { readonly type: 'name-cluster'; readonly name: string }
    /** All members compute a digest of their notes at this entry. */
    | { readonly type: 'digest-mark' }
    /** The digest of one member at the entry `mark`: 32 hexadecimal digits. */
    | { readonly type: 'digest-report'; readonly mark: number; readonly digest: string }
    /** The member withdrew its command because the change became part of a draft. */
    | { readonly type: 'withdrawn' }
    | { readonly type: 'unknown'; readonly bytes: number };
  /** The member that proposed the entry. */
  readonly by: { readonly member: string; readonly name: string } | null;
  readonly committed: boolean;
}

export interface ConfigurationLine {
  /** `add-observer`: a learner that never votes. `keep-votes`, `shrink-votes`: the member chose this rule for the votes of absent members. */
  readonly change:
    | 'create'
    | 'recover'
    | 'add-learner'
    | 'add-observer'
    | 'promote'
    | 'demote'
    | 'remove'
    | 'keep-votes'
    | 'shrink-votes';
  /** The reason for an automatic demotion: the member shut down (`resting`) or stopped responding (`silent`). */
  readonly because: 'resting' | 'silent' | null;
  readonly member: string;
  readonly memberName: string;
}
