import { createContext } from 'svelte';
import type { ClosedThreadLine, TwoVersionsSide } from '../../src/api/contract.ts';
import type { GroupNames } from '../../src/markdown/agenda/mentions.ts';
import type { CommentSignature } from '../../src/notes/text/critic-marks.ts';
import type { Person } from '../ui/people/person.ts';

/** What the comment components need from their host: the app or the visitor page. */
export interface CommentHost {
  /** Signs a new comment. */
  sign(time: string): Omit<CommentSignature, 'thread'>;
  isOwn(signature: CommentSignature): boolean;
  readonly closedThreads: {
    /** See `NoteLine.closedThreadsHash`. */
    readonly hash: number | undefined;
    list(): Promise<readonly ClosedThreadLine[]>;
    /** Returns the thread that “For me” has asked to show, once. */
    takeRequest(): string | null;
  };
  /** Undefined if there are none. The visitor page does not track them. */
  readonly unseenChanges?: UnseenChanges | undefined;
  readonly people: readonly Pick<Person, 'name' | 'color' | 'initials'>[];
  /** The names offered when typing an @mention. */
  readonly mentionable: readonly string[];
  readonly names: GroupNames;
  /** False for a reviewer, who cannot resolve, accept or reject. */
  readonly mayDecide: boolean;
  /** The display names of the review shortcuts. The visitor page has none. */
  readonly keys?: Readonly<Record<'next' | 'nextComment' | 'accept' | 'reject', string | null>>;
  /** Returns who wrote the two versions of a conflict, or nothing if unknown. `line` is the second version's heading. */
  conflictAuthorsAt(line: number): Promise<readonly ConflictAuthor[]>;
  /** See `ownSideLabels`. The visitor page has no laptops of its own. */
  ownSideLabels?(laptops: readonly (string | undefined)[]): readonly string[] | null;
  openLink(address: string): void;
  /** Announces a removal, and how to undo it. */
  announce(removal: 'deleted' | 'resolved'): void;
  /** Announces the last action, and how to undo it. */
  announceStep(done: string): void;
}

/** What other people have changed in the note since the user last looked. */
interface UnseenChanges {
  show(): void;
  dismiss(): void;
}

export type ConflictAuthor = Omit<TwoVersionsSide, 'text'>;

export const [useCommentHost, provideCommentHost] = createContext<CommentHost>();
