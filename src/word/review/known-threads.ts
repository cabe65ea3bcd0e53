import type { ClosedThreadLine } from '../../api/notes/threads.ts';
import type { CommentedNote } from '../../markdown/only-comments.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { CommentFreeText } from '../../text/comment-free-text.ts';
import type { CommentThread } from '../../text/comment-threads.ts';
import { readComment, type NoteComment } from '../../notes/text/critic-marks.ts';
import { readRewording } from '../../text/suggestions.ts';
import { fingerprintsOf } from '../fingerprints.ts';
import type { Attribution } from '../reader/document.ts';
import { segmentText, type FileEdit, type TrackedChange } from './file-text.ts';
import { NoteText } from './note-text.ts';
import { withoutSpaces } from '../plain-text.ts';
import type { AttributedText } from './quotes.ts';
import { authorNameOf, utcTimeOf } from './signatures.ts';

export type KnownThread = { readonly id: string; readonly comments: readonly NoteComment[] } & (
  | { readonly state: 'open'; readonly thread: CommentThread }
  | { readonly state: ClosedThreadLine['outcome']; readonly record: ClosedThreadLine }
);

/** Whether someone has resolved, accepted or rejected a thread. Deleting it along with its text does not count. */
export const isDecided = ({ state }: KnownThread): boolean => state !== 'open' && state !== 'removed';

/** The plain text of a decided suggestion. */
interface DecidedWording {
  readonly thread: KnownThread;
  readonly before: string;
  readonly after: string;
  readonly surroundings: string;
}

/** How many characters next to a change must match for it to be in the same place. */
const neighbourLength = 8;

/**
 * Recognises the comments and changes that a note already has, so that an import does not duplicate them. Imported
 * threads have IDs derived from the file, and exported ones have fingerprints. Exports from 0.6 lack those, so threads
 * are also compared by author, wording and position.
 */
export class KnownThreads {
  readonly #threads: readonly KnownThread[];
  readonly #byId = new Map<string, KnownThread[]>();
  readonly #authors: ReadonlySet<string | undefined>;
  readonly #decided: readonly DecidedWording[];
  readonly #bare: CommentFreeText;
  readonly #exported: ReadonlySet<string>;

  constructor({ threads, bare }: CommentedNote, closed: readonly ClosedThreadLine[], exported: ReadonlySet<string>) {
    this.#threads = [
      ...threads.map((thread): KnownThread => ({ id: thread.key, comments: thread.comments, state: 'open', thread })),
      ...closed.map((record): KnownThread => {
        const comments = record.comments.map(({ source }) => readComment(source));
        return { id: record.thread, comments, state: record.outcome, record };
      }),
    ];
    for (const thread of this.#threads) this.#byId.set(thread.id, [...this.allWithId(thread.id), thread]);
    this.#authors = new Set(this.#threads.map(({ comments }) => comments[0]?.signature?.name));
    this.#decided = this.#threads.filter(isDecided).flatMap(wordingOf);
    this.#bare = bare;
    this.#exported = exported;
  }

  /** Looks up a thread, preferring an open one to a closed one with the same ID. */
  withId(id: string): KnownThread | undefined {
    return this.allWithId(id)[0];
  }

  allWithId(id: string): readonly KnownThread[] {
    return this.#byId.get(id) ?? [];
  }

  hasAuthor(by: Attribution): boolean {
    return this.#authors.has(authorNameOf(by));
  }

  /** Returns the passages of the open suggestions, in the note's source without comments. */
  suggestedPassages(): TextRange[] {
    return this.#threads.flatMap((each) => (readRewording(each.comments[0]) === null ? [] : this.#passagesOf(each)));
  }

  /**
   * Returns the threads that contain a comment. `place` is its range in the note's source with comments stripped, or
   * null if the passage is gone.
   */
  withComment(comment: AttributedText, place: TextRange | null): KnownThread[] {
    const isSameOccasion = (thread: KnownThread, own: NoteComment): boolean =>
      thread.state === 'open'
        ? isSameMinute(own, comment) || this.#touches(thread, place)
        : mayBeSameMinute(own, comment);
    return this.#threads.filter((thread) =>
      thread.comments.some((own) => isSameComment(own, comment) && isSameOccasion(thread, own)),
    );
  }

  isExported({ author, minute, text }: AttributedText): boolean {
    return this.#hasAll(fingerprintsOf('comment', author, minute, text));
  }

  /**
   * Finds accepted or rejected suggestions that made the same edit. Matching by ID misses them if the adjacent text has
   * since changed.
   */
  decidedLike({ segments, by }: FileEdit, [prefix, suffix]: readonly [string, string]): KnownThread[] {
    const textWithout = (side: 'inserted' | 'deleted'): string =>
      segments.map((segment) => (segment[side] ? '' : segmentText(segment))).join('');
    const deleted = textWithout('inserted');
    const inserted = textWithout('deleted');
    const neighbours = [lettersOf(prefix).slice(-neighbourLength), lettersOf(suffix).slice(0, neighbourLength)].filter(
      Boolean,
    );
    return this.#decided
      .filter((wording) => replaces(wording, deleted, inserted))
      .filter(({ surroundings }) => neighbours.length === 0 || neighbours.some((text) => surroundings.includes(text)))
      .map(({ thread }) => thread)
      .filter(({ comments: [first] }) => isAuthoredBy(first, by) && mayBeSameMinute(first, by));
  }

  /** Whether a change came from the export, or matches an open suggestion other than the `ignored` ones. */
  hasChange(
    { segments, by, newRole }: TrackedChange,
    place: TextRange | null,
    ignored: ReadonlySet<KnownThread>,
  ): boolean {
    const isAmended = segments.some(({ inserted, deleted }) => (deleted ?? inserted ?? by).author !== by.author);
    if (newRole !== undefined || isAmended) return false;
    const [deleted = '', inserted = ''] = (['deleted', 'inserted'] as const).map((side) =>
      segments
        .map((segment) => (segment[side] ? segmentText(segment) : (segment.inserted ?? segment.deleted) ? '' : ' '))
        .join(''),
    );
    const fingerprints = (type: 'del' | 'ins', text: string): string[] =>
      text.trim() === '' ? [] : fingerprintsOf(type, by.author, by.minute, text);
    if (this.#hasAll([...fingerprints('del', deleted), ...fingerprints('ins', inserted)])) return true;

    const rewordings = this.#threads.flatMap((thread) => {
      if (thread.state !== 'open' || ignored.has(thread)) return [];
      const [first] = thread.comments;
      const isHere = place === null ? isSameMinute(first, by) : this.#touches(thread, place);
      return isHere && isAuthoredBy(first, by) ? (readRewording(first) ?? []) : [];
    });
    const covers = (side: 'before' | 'after', text: string): boolean => {
      const known = rewordings.map((rewording) => rewording[side] + new NoteText(rewording[side]).text).join();
      return text.split(/\s/).every((word) => known.includes(word));
    };
    return rewordings.length > 0 && covers('before', deleted) && covers('after', inserted);
  }

  #hasAll(fingerprints: readonly string[]): boolean {
    return fingerprints.length > 0 && fingerprints.every((each) => this.#exported.has(each));
  }

  #touches(thread: KnownThread, range: TextRange | null): boolean {
    return range !== null && this.#passagesOf(thread).some(({ from, to }) => from <= range.to && range.from <= to);
  }

  #passagesOf(known: KnownThread): TextRange[] {
    const places = known.state === 'open' ? known.thread.places : [];
    return places.map(({ from, to }) => ({ from: this.#bare.positionOf(from), to: this.#bare.positionOf(to) }));
  }
}

function wordingOf(thread: KnownThread): DecidedWording[] {
  const rewording = readRewording(thread.comments[0]);
  if (rewording === null || thread.state === 'open') return [];
  const plain = (markdown: string): string => new NoteText(markdown).text.trim();
  const { prefix, passage, suffix } = thread.record;
  const surroundings = lettersOf(prefix.slice(prefix.lastIndexOf('\n') + 1) + passage + suffix.replace(/\n.*/s, ''));
  return [{ thread, before: plain(rewording.before), after: plain(rewording.after), surroundings }];
}

const lettersOf = (text: string): string => text.replace(/[^\p{L}\p{N}]/gu, '');

/** Whether replacing `deleted` with `inserted` somewhere in `before` gives `after`. */
function replaces({ before, after }: DecidedWording, deleted: string, inserted: string): boolean {
  if (deleted === inserted || after.length - before.length !== inserted.length - deleted.length) return false;
  for (let at = 0; at + deleted.length <= before.length; at += 1) {
    const fits = before.startsWith(deleted, at) && after.startsWith(inserted, at);
    if (fits && before.slice(0, at) + inserted + before.slice(at + deleted.length) === after) return true;
  }
  return false;
}

/**
 * Whether a comment has the given author. An unsigned comment from another app matches anyone, because word processors
 * invent an author for it.
 */
export const isAuthoredBy = (own: NoteComment | undefined, by: Attribution): boolean =>
  own?.signature === null || own?.signature.name === authorNameOf(by);

const isSameMinute = (own: NoteComment | undefined, by: Attribution): boolean =>
  own?.signature?.time.replace(/..Z$/, '00Z') === utcTimeOf(by);

/** A missing timestamp matches any time, because Word's “Remove personal information” setting strips them. */
const mayBeSameMinute = (own: NoteComment | undefined, by: Attribution): boolean =>
  utcTimeOf(by) === null || isSameMinute(own, by);

/** Compares two comments, allowing for the line that an import may prepend to quote a missing passage. */
export function isSameComment(own: NoteComment, comment: AttributedText): boolean {
  if (!isAuthoredBy(own, comment)) return false;
  return [own.text, own.text.replace(/^“.*”\n?/, '')].map(withoutSpaces).includes(withoutSpaces(comment.text));
}
