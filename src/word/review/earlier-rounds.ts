/**
 * A reviewer who keeps working in one file sends their earlier changes again with every round. This applies what the note already knows to
 * the file: accepted changes become its text, and other known changes are reverted. The changes that remain are new.
 */
import { shortHash } from '../fingerprints.ts';
import type { WordDocument } from '../reader/document.ts';
import { fileEditOf, editorOf, fileSegmentsOf, fileTextOf, typedTextOf } from './file-text.ts';
import type { FileSegment, FileText, FileEdit, TrackedChange } from './file-text.ts';
import { isAuthoredBy, type KnownThread, type KnownThreads } from './known-threads.ts';
import { changeContextOf } from './quotes.ts';

interface Recognition {
  readonly part: FileEdit;
  readonly thread: KnownThread;
}

/** Trying every prefix and suffix takes quadratic time, so a longer change is only divided by its timestamps. */
const maxDividedSegments = 200;

export class EarlierRounds {
  /** The file with only its new changes. */
  readonly file: FileText;
  /** The threads whose changes were found in the file. */
  readonly threads = new Set<KnownThread>();
  readonly #known: KnownThreads;
  /** The text that the `origin` of a segment refers to. */
  readonly #original: string;
  readonly #newIds = new Set<string>();

  constructor(document: WordDocument, known: KnownThreads) {
    let segments = fileSegmentsOf(document);
    this.#known = known;
    this.#original = typedTextOf(segments.filter(({ origin }) => origin.from < origin.to));
    this.file = fileTextOf(segments);
    // Adjacent changes from several rounds look like one, so each pass can uncover more.
    for (let found = this.#recognise(); found.length > 0; found = this.#recognise()) {
      segments = settled(segments, found);
      this.file = fileTextOf(segments);
    }
  }

  /** Returns the thread ID for a new change. It is derived from the file, so that the next round recognises the thread. */
  newId(change: FileEdit): string {
    for (let occurrence = 1; ; occurrence += 1) {
      const id = this.#idOf(change, occurrence);
      if (this.#newIds.has(id) || (this.#known.withId(id)?.state ?? 'removed') !== 'removed') continue;
      this.#newIds.add(id);
      return id;
    }
  }

  /** Exact matches come first, so that a similar change cannot take their threads. */
  #recognise(): Recognition[] {
    const { changes } = this.file;
    const exact = changes.flatMap((change) => this.#claim(change, change, this.#threadsWithId(change)) ?? []);
    return exact.length > 0 ? exact : changes.flatMap((change) => this.#claimPart(change) ?? []);
  }

  #claimPart(change: TrackedChange): Recognition | null {
    if (!this.#known.hasAuthor(change.by)) return null;
    for (const part of partsOf(change)) {
      const similar = this.#known.decidedLike(part, changeContextOf(part.origin, this.#original));
      const found = this.#claim(change, part, [...this.#threadsWithId(part), ...similar]);
      if (found !== null) return found;
    }
    return null;
  }

  /**
   * Matches part of a change to a known thread. If a reviewer has reworded a suggestion that was never accepted, the
   * whole change counts as new.
   */
  #claim(change: FileEdit, part: FileEdit, candidates: readonly KnownThread[]): Recognition | null {
    const thread = candidates.find((each) => {
      if (each.state === 'removed' || this.threads.has(each)) return false;
      const isAmended = part.segments.some((segment) => isNewDeletion(segment, each));
      return each.state === 'accepted' || (!isAmended && isIndependent(part, change));
    });
    if (thread === undefined) return null;
    this.threads.add(thread);
    return { part, thread };
  }

  #threadsWithId(part: FileEdit): KnownThread[] {
    const threads: KnownThread[] = [];
    for (;;) {
      const thread = this.#known.withId(this.#idOf(part, threads.length + 1));
      if (thread === undefined) return threads;
      threads.push(thread);
    }
  }

  /** Derives a change's thread ID. Notes store these IDs, so the algorithm must never change. */
  #idOf({ by, origin, segments }: FileEdit, occurrence: number): string {
    const words = changeContextOf(origin, this.#original).join(typedTextOf(segments));
    return shortHash([by.author, by.minute, words, occurrence].join(' '));
  }
}

/** Returns what a change may have consisted of in an earlier round, longest first. */
function partsOf(change: FileEdit): FileEdit[] {
  const { segments } = change;
  const minuteOf = (segment: FileSegment): string => editorOf(segment)?.minute ?? '';
  const minutes = [...new Set(segments.map(minuteOf))];
  const cuts = segments.length > maxDividedSegments ? [] : [...segments.keys()];
  const parts = [
    ...minutes.map((minute) => segments.filter((segment) => minuteOf(segment) <= minute)),
    ...cuts.flatMap((cut) => [segments.slice(0, cut), segments.slice(cut)]),
  ];
  const shorter = parts.filter(({ length }) => length < segments.length).sort((a, b) => b.length - a.length);
  return [change, ...shorter.flatMap((part) => fileEditOf(part) ?? [])];
}

/**
 * Whether a part can be separated from the rest of its change. The rest must not interrupt the part, continue its word
 * or replace what it deletes.
 */
function isIndependent({ segments: part }: FileEdit, { segments: all }: FileEdit): boolean {
  if (part.length === all.length) return true;
  const start = all.findIndex((segment) => segment === part[0]);
  const end = start + part.length;
  const isWithinWord = (cut: number): boolean =>
    /^[\p{LC}\p{N}]{2}$/u.test(typedTextOf(all.slice(0, cut)).slice(-1) + typedTextOf(all.slice(cut)).charAt(0));
  const isReplaced = part.every(({ inserted }) => inserted === undefined) && all[end]?.inserted !== undefined;
  return all[end - 1] === part.at(-1) && !isReplaced && !isWithinWord(start) && !isWithinWord(end);
}

/**
 * Whether a second reviewer has deleted inserted text since the thread was imported. If they had done so earlier, the
 * thread would already have a reply crediting them.
 */
function isNewDeletion({ inserted, deleted }: FileSegment, { comments }: KnownThread): boolean {
  return inserted !== undefined && deleted !== undefined && !comments.some((comment) => isAuthoredBy(comment, deleted));
}

function settled(segments: readonly FileSegment[], found: readonly Recognition[]): FileSegment[] {
  const threads = new Map(
    found.flatMap(({ part, thread }) => part.segments.map((segment) => [segment, thread] as const)),
  );
  const restyledLines = new Set(found.map(({ part }) => part.restyledLine));
  return segments.flatMap((original): FileSegment[] => {
    const segment = restyledLines.has(original) ? { ...original, restyled: undefined } : original;
    const thread = threads.get(original);
    if (thread === undefined) return [segment];
    if (isNewDeletion(segment, thread)) return [{ ...segment, inserted: undefined }];
    const isGone = (thread.state === 'accepted' ? segment.deleted : segment.inserted) !== undefined;
    return isGone ? [] : [{ ...segment, inserted: undefined, deleted: undefined }];
  });
}
