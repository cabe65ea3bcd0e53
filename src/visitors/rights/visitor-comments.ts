import { createHash } from 'node:crypto';
import type { Text } from '@codemirror/state';
import { visitorMarks } from '../../api/visits/visitor.ts';
import { readComment, type NoteComment } from '../../notes/text/critic-marks.ts';
import { commentSources } from '../../text/removed-threads.ts';
import type { ClosedThread, NoteId } from '../../notes/types.ts';
import type { Commenter } from '../../notebook/editing/thread-records.ts';
import type { ShareLink } from '../links/links-file.ts';

interface CommentingVisitor {
  readonly id: string;
  readonly name: string;
  readonly link: Pick<ShareLink, 'comments'>;
}

/** How many comments' owners are remembered per link. Older comments become unowned. */
const maxOwnedComments = 5_000;

/** One visitor's comments in one note. Anyone can type any name, so a comment belongs to the browser that sent it. */
export class VisitorComments implements Commenter {
  readonly #visitor: CommentingVisitor;
  readonly #note: NoteId;
  #hashes: ReadonlySet<string> | null = null;

  constructor(visitor: CommentingVisitor, note: NoteId) {
    this.#visitor = visitor;
    this.#note = note;
  }

  get name(): string {
    return this.#visitor.name + visitorMarks[0];
  }

  owns({ source }: Pick<NoteComment, 'source'>): boolean {
    return this.#has(this.#hashOf(source));
  }

  /** Returns a test for the comments that the visitor may add to `text` or remove from it. */
  editableIn(text: Text, closed: readonly ClosedThread[]): (comment: NoteComment) => boolean {
    const open = [...commentSources(text)];
    const existing = new Set([...open, ...closed.flatMap(({ comments }) => comments)]);
    // An edited comment keeps its signature, even if the visitor has changed their name since.
    const names = new Set([
      ...visitorMarks.map((mark) => this.#visitor.name + mark),
      ...open.filter((source) => this.owns({ source })).flatMap((source) => readComment(source).signature?.name ?? []),
    ]);
    const isOwnName = (name = ''): boolean =>
      names.has(name) ||
      visitorMarks.some(
        (mark) => name.endsWith(mark) && this.#has(nameHash(this.#visitor.id, name.slice(0, -mark.length))),
      );
    return (comment) => (existing.has(comment.source) ? this.owns(comment) : isOwnName(comment.signature?.name));
  }

  /** Takes ownership of the comments that the visitor's edit has added. Returns true if the link must be saved. */
  claimAdded(before: Text, after: Text, closed: readonly ClosedThread[]): boolean {
    const known = commentSources(before);
    const added = [...commentSources(after)].filter((source) => !known.has(source));
    if (added.length === 0) return false;
    const { comments } = this.#visitor.link;
    for (const { source } of added.map(readComment).filter(this.editableIn(before, closed)))
      comments.push(this.#hashOf(source));
    comments.splice(0, comments.length - maxOwnedComments);
    this.#hashes = null;
    return true;
  }

  #has(hash: string): boolean {
    this.#hashes ??= new Set(this.#visitor.link.comments);
    return this.#hashes.has(hash);
  }

  #hashOf(source: string): string {
    return shortHash(`${this.#visitor.id} ${this.#note} ${source}`);
  }
}

/**
 * Records a visitor's name, because comments that are signed with it may only arrive after they have changed it. Returns
 * true if the link must be saved.
 */
export function claimName({ id, name, link: { comments } }: CommentingVisitor): boolean {
  const hash = nameHash(id, name);
  if (comments.includes(hash)) return false;
  comments.push(hash);
  comments.splice(0, comments.length - maxOwnedComments);
  return true;
}

const nameHash = (visitor: string, name: string): string => shortHash(`${visitor} name ${name}`);

const shortHash = (text: string): string => createHash('sha256').update(text).digest('base64url').slice(0, 22);
