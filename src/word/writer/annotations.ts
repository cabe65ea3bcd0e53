/** In Word, comments and tracked changes are both annotations, with an ID, an author and a time. */
import type { CommentSignature } from '../../notes/text/critic-marks.ts';
import { fingerprintsOf, type AnnotationType } from '../fingerprints.ts';
import { xmlText } from './runs.ts';

export interface Annotation {
  readonly id: number;
  readonly author: string;
  /** Undefined for a comment that another app has written. */
  readonly time: string | undefined;
}

export class DocumentAnnotations {
  readonly fingerprints = new Set<string>();
  /**
   * Starts high to avoid the IDs of bookmarks and footnotes, which count from 1. The standard forbids an annotation
   * from sharing a bookmark's ID, and LibreOffice empties a footnote that shares a comment's.
   */
  #lastId = 10_000_000;

  add(signature: CommentSignature | null, type: AnnotationType, text: string): Annotation {
    this.#lastId += 1;
    const author = xmlText(signature?.name ?? '');
    const time = localTimeOf(signature?.time ?? '');
    for (const fingerprint of fingerprintsOf(type, author, time ?? '', text)) this.fingerprints.add(fingerprint);
    return { id: this.#lastId, author, time };
  }
}

/**
 * Converts to local time, because Word and LibreOffice ignore the `Z` suffix. In Shanghai, 09:30 UTC is written as
 * `17:30:00Z`.
 */
function localTimeOf(utc: string): string | undefined {
  const date = new Date(utc);
  const local = new Date(date.getTime() - date.getTimezoneOffset() * 60_000);
  const isValid = local.getTime() > 0 && local.getUTCFullYear() <= 9999;
  return isValid ? local.toISOString().replace(/\.\d+/, '') : undefined;
}
