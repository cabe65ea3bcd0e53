import { ChangeSet, type Text } from '@codemirror/state';
import { hashOfAttachment } from '../../api/attachments/attachments.ts';
import type { NoteResults } from '../../api/contract.ts';
import { visitLimits } from '../../api/visits/visitor.ts';
import { templateTag } from '../../markdown/tags/tag-names.ts';
import { refusedEdit } from '../../sync/session/document-change.ts';
import type { NoteId } from '../../notes/types.ts';
import { logger } from '../../system/logger.ts';
import { sliceMs } from '../../notebook/catalog/local-texts.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { refusalError, type LocalNote } from '../../notebook/editing/documents.ts';
import { localClosedThreads } from '../../notebook/editing/thread-records.ts';
import { ApiError, messageOf } from '../../rpc/errors.ts';
import type { ValidatedParams } from '../../rpc/server/rpc.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import { runInSlices } from '../../system/time-slices.ts';
import type { ShareLink } from '../links/links-file.ts';
import { attachmentHashes, reviewEdit, type EditReview } from './edit-review.ts';
import { Corrections, reviewTyping, type TypedEdit, type TypingReview } from './unfinished-words.ts';
import { claimName, VisitorComments } from './visitor-comments.ts';
import { VisitorOriginals, type OriginalClaims } from './visitor-originals.ts';

/** The parts of a visitor that editing needs. */
export interface EditingVisitor {
  readonly id: string;
  readonly name: string;
  readonly link: ShareLink;
  readonly parts: Pick<ClusterParts, 'clock' | 'documents' | 'notes' | 'sharing'>;
  readonly openNotes: ReadonlySet<NoteId>;
  readonly hasEnded: boolean;
  requireUnpaused(note: NoteId): Promise<void>;
  requireShared(note: NoteId): Promise<void>;
  wasInterrupted(note: NoteId): boolean;
}

type PushParams = ValidatedParams<'notes.push'>;
type PushReview = TypingReview & Omit<OriginalClaims, 'toTyped'>;
type PushAnswer = NoteResults['notes.push'];

/** Checking a long note takes several event loop turns, and is retried if a member types in the meantime. */
const reviewAttempts = 3;

/** Checks every visitor's edits before they are applied, so that no other laptop ever sees a refused part. */
export class VisitorEdits {
  readonly originals = new VisitorOriginals();
  /** Each edit is checked against the result of the previous one, because two harmless edits can combine to form a tag. */
  readonly #queue = new SerialQueue();
  /** The hashes of attachments that visitors have deleted from a note, which they may bring back by pasting or undoing. */
  readonly #cutAttachments = new WeakMap<LocalNote, ReadonlySet<string>>();
  readonly #corrections = new Corrections();
  readonly #saveLinks: () => Promise<void>;

  constructor(saveLinks: () => Promise<void>) {
    this.#saveLinks = saveLinks;
  }

  /** To be called when a visitor connects. */
  welcome(visitor: EditingVisitor): void {
    if (visitor.link.access === 'suggest' && claimName(visitor)) void this.#saveOwners();
  }

  /** Like `Documents.push`. */
  async push(visitor: EditingVisitor, params: PushParams): Promise<PushAnswer> {
    if (params.updates.length > visitLimits.updates)
      throw new ApiError('too-large', 'This call has too many updates. Nothing was changed.');
    const { persisted } = await this.#queue.run(() => this.#reviewAndApply(visitor, params));
    return persisted;
  }

  /**
   * Checks and applies an edit. The promise for its disk write is returned in a wrapper, so that the next edit does not
   * have to wait for it.
   */
  async #reviewAndApply(
    visitor: EditingVisitor,
    params: PushParams,
  ): Promise<{ readonly persisted: Promise<PushAnswer> }> {
    const { note, epoch, version, updates } = params;
    for (let attempt = 1; attempt <= reviewAttempts; attempt += 1) {
      await visitor.requireShared(note);
      await visitor.requireUnpaused(note);
      const { clock, notes, documents, sharing } = visitor.parts;
      const session = visitor.openNotes.has(note) ? documents.local(note) : null;
      if (session === null) throw refusalError(refusedEdit('stale-document'));
      const changes = session.preview(epoch, version, updates);
      if (typeof changes === 'string') throw refusalError(refusedEdit(changes));
      const before = session.text;
      const reviewedVersion = session.position().version;
      const rules = {
        tags: [templateTag, ...new Set(sharing.links.forTags().map(({ tag }) => tag))],
        attachments: new Set([
          ...(this.#cutAttachments.get(session) ?? []),
          ...visitor.link.photos.map(({ name }) => hashOfAttachment(name)),
        ]),
        reviewer:
          visitor.link.access === 'write'
            ? null
            : new VisitorComments(visitor, note).editableIn(before, localClosedThreads(notes, note, session)),
      };
      const reader = sharing.tagged.readerOf(session);
      const check = (change: ChangeSet): Generator<void, EditReview> => reviewEdit(before, change, rules, reader);
      const lastUpdate = ChangeSet.fromJSON(updates.at(-1)?.changes ?? []);
      const typed = { before, changes, lastUpdate, earlier: this.#corrections.of(visitor, session), tags: rules.tags };
      const checks = this.#review(check, typed, this.originals.claimsOf(visitor, session, params));
      const review = await runInSlices(clock, checks, sliceMs, { until: () => visitor.hasEnded });
      if (review === null) break;
      // A member who types continuously must not lock visitors out, so on the last attempt, treat the member's edit as
      // if it came after the visitor's.
      const isCurrent = session.position().version === reviewedVersion;
      if (isCurrent || (attempt === reviewAttempts && review.kept === null))
        return { persisted: this.#apply(visitor, session, params, isCurrent ? review : { ...review, conflict: null }) };
    }
    throw new ApiError('busy', 'The note is changing faster than this edit can be checked. Nothing was changed.');
  }

  /** Checks an edit, and everything that would bring the visitor's account of what they typed into the note. */
  *#review(
    check: (changes: ChangeSet) => Generator<void, EditReview>,
    edit: TypedEdit,
    { original, toTyped, conflict }: OriginalClaims,
  ): Generator<void, PushReview> {
    const { changes } = edit;
    const review = yield* reviewTyping(edit, check);
    const isTrusted = review.kept === null && (toTyped === null || (yield* check(toTyped)).refused === null);
    if (!isTrusted) return { ...review, original: undefined, conflict: null };
    const isAllowed = conflict !== null && (yield* check(changes.compose(conflict))).refused === null;
    return { ...review, original, conflict: isAllowed ? conflict : null };
  }

  async #apply(
    visitor: EditingVisitor,
    session: LocalNote,
    params: PushParams,
    review: PushReview,
  ): Promise<PushAnswer> {
    const { note, epoch, version, updates } = params;
    const { kept, original, conflict } = review;
    const before = session.text;
    const { documents, notes } = visitor.parts;
    const { name } = visitor;
    const by = new VisitorComments(visitor, note);
    // Read the closed threads first. An undo erases their records, which would make their comments look new.
    const closed = localClosedThreads(notes, note, session);
    const persisted = documents.push({ note, epoch, version, updates, original }, { kept, name, conflict, by });
    this.#corrections.set(visitor, session, visitor.link.access === 'write' ? review.correction : null);
    const hasCommented = by.claimAdded(before, session.text, closed);
    this.#rememberCut(session, before);
    const [{ refused }] = await Promise.all([persisted, hasCommented ? this.#saveOwners() : null]);
    return { refused: review.refused ?? refused };
  }

  /**
   * Saves comment ownership. Errors are only logged, because the edit has already been accepted and the save is
   * retried.
   */
  #saveOwners(): Promise<void> {
    return this.#saveLinks().catch((error: unknown) => logger.error(messageOf(error)));
  }

  #rememberCut(session: LocalNote, before: Text): void {
    const present = new Set(attachmentHashes(session.text));
    const known = [...(this.#cutAttachments.get(session) ?? []), ...attachmentHashes(before)];
    this.#cutAttachments.set(session, new Set(structuredClone(known.filter((hash) => !present.has(hash)))));
  }
}
