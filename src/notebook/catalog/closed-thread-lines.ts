/** Presents closed threads to clients, in a note's list and in the inbox. */
import type { Text } from '@codemirror/state';
import crc32 from 'crc-32';
import type { AddressedLine, ClosedThreadLine } from '../../api/contract.ts';
import type { AgendaReader } from '../../markdown/agenda/note-agenda.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import { lengthOfThreads } from '../../notes/state/closed-threads.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { readComment } from '../../notes/text/critic-marks.ts';
import { describeSuggestion } from '../../text/describe.ts';
import { commentSources } from '../../text/removed-threads.ts';
import { surrogateSafeLength } from '../../notes/text/unicode.ts';
import type { ClosedThread, NoteId } from '../../notes/types.ts';
import type { Documents } from '../editing/documents.ts';
import { localClosedThreads } from '../editing/thread-records.ts';
import { visibleThreads, type PastReader } from './visible-past.ts';

const maxInboxLength = 400;

/** Implements `threads.closed`. Throws ApiError. */
export function listClosedThreads(
  parts: PastReader & { readonly notes: NotesState; readonly documents: Pick<Documents, 'use'> },
  note: NoteId,
): ClosedThreadLine[] {
  const session = parts.documents.use(note);
  const threads = visibleThreads(parts, note, localClosedThreads(parts.notes, note, session));
  return stillClosed(threads, session.text).reverse();
}

/** Hashing the last thread and the total length is enough: closing a thread always moves it to the end or adds comments. */
export function hashOfClosedThreads(threads: readonly ClosedThread[]): number {
  return crc32.str(`${threads.at(-1)?.id} ${threads.at(-1)?.atMs} ${lengthOfThreads(threads)}`);
}

/** Returns an inbox line for each thread that the reader took part in and someone else closed. */
export function outcomeLines(
  { note, title, text }: SearchableNote,
  threads: readonly ClosedThread[],
  reader: AgendaReader,
): AddressedLine[] {
  const isReader = (name: string | null): boolean => name !== null && reader.group.presentName(name) === reader.name;
  const ownThreads = threads.filter(
    ({ by, comments }) => !isReader(by) && comments.some((source) => isReader(commentLine(source).by)),
  );
  return stillClosed(ownThreads, text).map(({ thread, outcome, by, atMs, comments }) => {
    const lastOwn = comments.map((comment) => isReader(comment.by)).lastIndexOf(true);
    const news = comments.slice(Math.min(lastOwn + 1, comments.length - 1));
    const words = news.map((comment) => comment.text.replace(/\s+/g, ' ')).join(' · ');
    const excerpt = words.slice(0, surrogateSafeLength(words, maxInboxLength));
    return {
      note,
      title,
      place: [0, 0],
      line: 1,
      type: 'reply',
      text: excerpt,
      by,
      atMs,
      closed: { thread, outcome },
      ...(comments.length === 1 && describeSuggestion(comments[0]?.text ?? '')),
    };
  });
}

/** A thread is open again once all its comments are back in the text, whether by Reopen, undo, paste or a merge. */
function stillClosed(threads: readonly ClosedThread[], text: Text): ClosedThreadLine[] {
  if (threads.length === 0) return [];
  const open = commentSources(text);
  return threads
    .filter(({ comments }) => comments.some((source) => !open.has(source)))
    .map(({ id, comments, ...closing }) => ({ thread: id, ...closing, comments: comments.map(commentLine) }));
}

function commentLine(source: string): ClosedThreadLine['comments'][number] {
  const { signature, text } = readComment(source);
  return { by: signature?.name ?? null, atMs: Date.parse(signature?.time ?? '') || null, text, source };
}
