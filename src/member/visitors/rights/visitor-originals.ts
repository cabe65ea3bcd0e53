import type { ChangeSet } from '@codemirror/state';
import { diffText } from '../../../notes/text/text-diff.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { LocalNote } from '../../cluster/editing/documents.ts';
import type { ValidatedParams } from '../../server/rpc.ts';
import type { VisitLink } from '../links/links-file.ts';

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
  readonly link: VisitLink;
  readonly parts: Pick<ClusterParts, 'documents'>;
  wasInterrupted(note: NoteId): boolean;
}

/** The first version of the local text that a link has shown in a round of sharing. */
interface FirstShown {
  readonly round: number;
  readonly version: number;
}

/** Decides how far the host follows a visitor's `original` edits. */
export class VisitorOriginals {
  readonly #firstShown = new WeakMap<LocalNote, WeakMap<VisitLink, FirstShown>>();

  opened(link: VisitLink, session: LocalNote, round: number): void {
    const ofNote = this.#firstShown.get(session) ?? new WeakMap<VisitLink, FirstShown>();
    this.#firstShown.set(session, ofNote);
    if (ofNote.get(link)?.round !== round) ofNote.set(link, { round, version: session.position().version });
  }

  claimsOf(visitor: PushingVisitor, session: LocalNote, push: ValidatedParams<'notes.push'>): OriginalClaims {
    // A reviewer could use an original to offer an arbitrary change as one side of a conflict or merge warning.
    if (visitor.link.access !== 'write') return { original: undefined, toTyped: null, conflict: null };
    const { note, original } = push;
    const typed = original?.back === undefined ? null : (session.clientEdits?.typedText(push) ?? null);
    // A conflict quotes the text that the edits were typed on, which must not predate the sharing.
    const firstShown = this.#firstShown.get(session)?.get(visitor.link)?.version ?? Infinity;
    const oldestQuotable = visitor.wasInterrupted(note) ? Infinity : firstShown;
    return {
      original: original?.back !== undefined && typed === null ? undefined : original,
      toTyped: typed && diffText(session.text, typed),
      conflict: visitor.parts.documents.conflictIn({ ...push, oldestQuotable }, visitor.name),
    };
  }
}
