import type { ChangeSet } from '@codemirror/state';
import { diffText } from '../../text/text-diff.ts';
import type { NoteId } from '../../notes/types.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { LocalNote } from '../../notebook/editing/documents.ts';
import type { ValidatedParams } from '../../rpc/server/rpc.ts';
import type { ShareLink } from '../links/links-file.ts';

/** What follows from a visitor's account of what they typed. Both changes still need the checks of an edit. */
export interface OriginalClaims {
  readonly original: ValidatedParams<'notes.push'>['original'];
  /** Turns the local text into the visitor's, which a warning would offer. Null if the host knows the text they saw. */
  readonly toTyped: ChangeSet | null;
  /** See `NoteSession.conflictIn`. */
  readonly conflict: ChangeSet | null;
}

interface PushingVisitor {
  readonly name: string;
  readonly link: ShareLink;
  readonly parts: Pick<ClusterParts, 'documents'>;
  wasInterrupted(note: NoteId): boolean;
}

/** The versions of the local text that a link has shown in a round of sharing. */
interface ShownVersions {
  readonly round: number;
  readonly epoch: string;
  oldestQuotable: number;
  /** Both ends are included. The versions in between may have had a remark. */
  ranges: { readonly from: number; to: number }[];
}

const maxRanges = 100;

/** Decides how far the host follows a visitor's `original` edits. */
export class VisitorOriginals {
  readonly #shown = new WeakMap<LocalNote, WeakMap<ShareLink, ShownVersions>>();

  /** Returns a function to call with each version that the visitor is sent from now on. */
  opened(link: ShareLink, session: LocalNote, round: number): (version: number) => void {
    const ofNote = this.#shown.getOrInsertComputed(session, () => new WeakMap());
    const known = ofNote.get(link);
    const { epoch, version: from } = session.position();
    const shown =
      known?.round === round && known.epoch === epoch ? known : { round, epoch, oldestQuotable: from, ranges: [] };
    ofNote.set(link, shown);
    const range = { from, to: -1 };
    shown.ranges = [...shown.ranges.slice(-maxRanges), range];
    return (version) => (range.to = version);
  }

  claimsOf(visitor: PushingVisitor, session: LocalNote, push: ValidatedParams<'notes.push'>): OriginalClaims {
    // A reviewer could use an original to offer an arbitrary change as one side of a conflict or merge warning.
    if (visitor.link.access !== 'write') return { original: undefined, toTyped: null, conflict: null };
    const { note, original } = push;
    const typed = original?.back === undefined ? null : (session.clientEdits?.typedText(push) ?? null);
    // A conflict quotes the text that the edits were typed on, which must not predate the sharing.
    const shown = this.#shown.get(session)?.get(visitor.link);
    const wasShown = (version: number): boolean =>
      shown?.ranges.some(({ from, to }) => from <= version && version <= to) === true;
    // Nor may it be a withheld version. Later pushes can continue this one, so the limit applies to them too.
    if (shown !== undefined && ![push.version, original?.version ?? push.version].every(wasShown))
      shown.oldestQuotable = session.position().version;
    const oldestQuotable = visitor.wasInterrupted(note) ? Infinity : (shown?.oldestQuotable ?? Infinity);
    return {
      original: original?.back !== undefined && typed === null ? undefined : original,
      toTyped: typed && diffText(session.text, typed),
      conflict: visitor.parts.documents.conflictIn({ ...push, oldestQuotable }, visitor.name),
    };
  }
}
