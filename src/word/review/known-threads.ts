import type { SourceRange } from '../../notes/markdown/parsed-note.ts';
import type { BareText } from '../../notes/text/bare-text.ts';
import type { CommentThread } from '../../notes/text/comment-threads.ts';
import type { NoteComment } from '../../notes/text/critic-marks.ts';
import { readRewording } from '../../notes/text/suggestions.ts';
import { fingerprintsOf } from '../fingerprints.ts';
import type { Attribution } from '../reader/document.ts';
import { textOfSegment, type TrackedChange } from './file-text.ts';
import { NoteText } from './note-text.ts';
import { withoutSpaces } from './plain-text.ts';
import type { AttributedText } from './quotes.ts';
import { nameOf, utcTimeOf } from './signatures.ts';

/**
 * Recognises what a review would repeat. An imported thread has an ID that is derived from the file, and an exported one has
 * fingerprints. Exports of release 0.6 lack those, so the threads of the note are also compared by author, words and place.
 */
export class KnownThreads {
  readonly #threads: readonly CommentThread[];
  readonly #bare: BareText;
  readonly #exported: ReadonlySet<string>;

  constructor(threads: readonly CommentThread[], bare: BareText, exported: ReadonlySet<string>) {
    this.#threads = threads;
    this.#bare = bare;
    this.#exported = exported;
  }

  withId(id: string): CommentThread | undefined {
    return this.#threads.find(({ key }) => key === id);
  }

  /** `place`: the range in the note's source without comments, or null if the passage is gone. */
  withComment(comment: AttributedText, place: SourceRange | null): CommentThread | undefined {
    return this.#threads.find((thread) =>
      thread.comments.some(
        (own) => isSameComment(own, comment) && (isSameMinute(own, comment) || this.#touches(thread, place)),
      ),
    );
  }

  hasComment(thread: CommentThread | undefined, comment: AttributedText): boolean {
    const isExported = this.#hasAll(fingerprintsOf('comment', comment.author, comment.minute, comment.text));
    return isExported || thread?.comments.some((own) => isSameComment(own, comment)) === true;
  }

  hasChange({ segments, by, newRole }: TrackedChange, place: SourceRange | null): boolean {
    const isAmended = segments.some(({ inserted, deleted }) => (deleted ?? inserted ?? by).author !== by.author);
    if (newRole !== undefined || isAmended) return false;
    const [deleted = '', inserted = ''] = (['deleted', 'inserted'] as const).map((side) =>
      segments
        .map((segment) => (segment[side] ? textOfSegment(segment) : (segment.inserted ?? segment.deleted) ? '' : ' '))
        .join(''),
    );
    const fingerprints = (type: 'del' | 'ins', text: string): string[] =>
      text.trim() === '' ? [] : fingerprintsOf(type, by.author, by.minute, text);
    if (this.#hasAll([...fingerprints('del', deleted), ...fingerprints('ins', inserted)])) return true;

    const rewordings = this.#threads.flatMap((thread) => {
      const [first] = thread.comments;
      const isHere = place === null ? isSameMinute(first, by) : this.#touches(thread, place);
      return isHere && isBy(first, by) ? (readRewording(first) ?? []) : [];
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

  #touches({ places }: CommentThread, range: SourceRange | null): boolean {
    const bare = this.#bare;
    return (
      range !== null &&
      places.some(({ from, to }) => bare.positionOf(from) <= range.to && range.from <= bare.positionOf(to))
    );
  }
}

/** A comment from another app has no author, and word processors invent one. */
const isBy = (own: NoteComment | undefined, by: Attribution): boolean =>
  own?.signature === null || own?.signature.name === nameOf(by);

const isSameMinute = (own: NoteComment | undefined, by: Attribution): boolean =>
  own?.signature?.time.replace(/..Z$/, '00Z') === utcTimeOf(by);

/** An imported comment may begin with a line that quotes its lost passage. */
function isSameComment(own: NoteComment, comment: AttributedText): boolean {
  if (!isBy(own, comment)) return false;
  return [own.text, own.text.replace(/^“.*”\n?/, '')].map(withoutSpaces).includes(withoutSpaces(comment.text));
}
