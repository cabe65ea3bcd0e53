/** Records the threads that an edit on this laptop closes. The records wait in the outbox with the edit, so this works offline. */
import { ChangeSet, type Text } from '@codemirror/state';
import { Hasher, hashToHex } from '../../notes/encoding/hash128.ts';
import type { DocumentChange } from '../../sync/session/document-change.ts';
import type { NoteSession } from '../../sync/session/note-session.ts';
import { maxCommandLength } from '../../sync/session/listed-commands.ts';
import { applyThreadChanges, lengthOfThreads, noClosedThreads } from '../../notes/state/closed-threads.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { CommentFreeText } from '../../text/comment-free-text.ts';
import { onlyInserts } from '../../notes/text/change-json.ts';
import type { NoteComment } from '../../notes/text/critic-marks.ts';
import { threadRemovals, type EditIntent, type ThreadRemoval } from '../../text/removed-threads.ts';
import { surrogateSafeLength } from '../../notes/text/unicode.ts';
import type { ClosedThread, NoteId } from '../../notes/types.ts';

/** The person who makes an edit. */
export interface Commenter {
  /** The name that their comments are signed with. */
  readonly name: string;
  owns(comment: NoteComment): boolean;
}

interface ClosingEdit {
  readonly before: Text;
  readonly updates: DocumentChange['updates'];
  readonly atMs: number;
  /** Defaults to the local user. */
  readonly by?: Commenter | undefined;
  readonly intent?: EditIntent | undefined;
}

const contextLength = 48;
const maxPassageLength = 2_000;
/** Longer comments are truncated, because a record with a single comment must fit in a log entry. */
const maxCommentLength = 100_000;

/** Returns the closed threads of a note, with the uncommitted changes of its session. */
export function localClosedThreads(
  notes: Pick<NotesState, 'find'>,
  note: NoteId,
  session: Pick<NoteSession, 'threadChanges'> | null,
): readonly ClosedThread[] {
  return (session?.threadChanges ?? []).reduce(
    (threads, changes) => applyThreadChanges(threads, changes),
    notes.find(note)?.closedThreads ?? noClosedThreads,
  );
}

/** Call this right after the session has accepted the edit, so that both are saved in one write. */
export function recordClosedThreads(notes: NotesState, session: NoteSession, edit: ClosingEdit): void {
  const { before, updates, atMs, intent } = edit;
  if (updates.length === 0) return;
  if (intent !== 'undo' && updates.every(({ changes }) => onlyInserts(changes))) return;
  const changes = updates
    .map((update) => ChangeSet.fromJSON(update.changes).desc)
    .reduce((all, next) => all.composeDesc(next));
  const after = session.text;
  const removals = threadRemovals({ before, after, changes }, intent);
  const returned =
    intent === 'undo' ? threadRemovals({ before: after, after: before, changes: changes.invertedDesc }, intent) : [];
  if (removals.length === 0 && returned.length === 0) return;

  const by = edit.by ?? memberAsCommenter(notes, session.editor);
  const recorded = new Set(localClosedThreads(notes, session.note, session).flatMap(({ comments }) => comments));
  const isRetraction = ({ removed, isPartial }: ThreadRemoval): boolean =>
    (isPartial || (intent === 'retract' && removed.length === 1)) && removed.every((comment) => by.owns(comment));
  // The local user may remove other people's comments without a record, as when undoing an import. A visitor may not.
  const mayTakeBack = (comment: NoteComment): boolean =>
    edit.by === undefined || by.owns(comment) || recorded.has(storedSource(comment));
  const isTakenBack = ({ removed }: ThreadRemoval): boolean => intent === 'undo' && removed.every(mayTakeBack);

  const obsolete = [...returned, ...removals.filter(isRetraction)]
    .flatMap(({ removed }) => removed.map(storedSource))
    .filter((source) => recorded.has(source));
  queueRetractions(session, obsolete, atMs);

  const bare = new CommentFreeText(before.toString());
  const closed = removals
    .filter((removal) => !isRetraction(removal) && !isTakenBack(removal))
    .map((removal) => ({ ...describeThread(removal, before, bare), by: by.name, atMs }));
  queueClosedThreads(session, closed, atMs);
}

/** Splits the threads into commands that are small enough for a slow network. The state machine rejoins the parts of a thread. */
export function queueClosedThreads(session: NoteSession, threads: readonly ClosedThread[], atMs: number): void {
  const fitting = applyThreadChanges(noClosedThreads, { closed: threads, retracted: [] });
  // Clone the threads, because their substrings would keep the whole note in memory.
  const parts = structuredClone(fitting).flatMap((thread) =>
    lengthOfThreads([thread]) <= maxCommandLength
      ? thread
      : thread.comments.map((source) => ({ ...thread, comments: [source] })),
  );
  for (const closed of inBatches(parts, (part) => lengthOfThreads([part])))
    session.recordThreads({ closed, retracted: [] }, atMs);
}

function queueRetractions(session: NoteSession, sources: readonly string[], atMs: number): void {
  for (const retracted of inBatches(sources, ({ length }) => length))
    session.recordThreads({ closed: [], retracted }, atMs);
}

function* inBatches<Item>(items: readonly Item[], lengthOf: (item: Item) => number): Generator<Item[]> {
  let batch: Item[] = [];
  let length = 0;
  for (const item of items) {
    batch.push(item);
    length += lengthOf(item);
    if (length < maxCommandLength) continue;
    yield batch;
    batch = [];
    length = 0;
  }
  if (batch.length > 0) yield batch;
}

function memberAsCommenter(notes: NotesState, member: string): Commenter {
  const { name = '?', formerNames = [] } = notes.member(member) ?? {};
  return { name, owns: ({ signature }) => signature !== null && [name, ...formerNames].includes(signature.name) };
}

function describeThread(
  { thread, outcome }: ThreadRemoval,
  text: Text,
  bare: CommentFreeText,
): Omit<ClosedThread, 'by' | 'atMs'> {
  const [place] = thread.places;
  const from = bare.positionOf(place.from);
  const to = Math.min(bare.positionOf(place.to), from + maxPassageLength);
  return {
    // An unsigned thread's key is its entire first comment, so hash it to get a short ID.
    id: thread.comments[0]?.signature?.thread ?? hashToHex(new Hasher().text(thread.key).finish()),
    outcome,
    passage: sliceWholePairs(bare.text, from, to),
    prefix: sliceWholePairs(bare.text, Math.max(0, from - contextLength), from),
    suffix: sliceWholePairs(bare.text, to, to + contextLength),
    line: text.lineAt(place.from).number,
    comments: thread.comments.map(storedSource),
  };
}

function storedSource({ source }: NoteComment): string {
  const ending = '…<<}';
  return source.length <= maxCommentLength
    ? source
    : sliceWholePairs(source, 0, maxCommentLength - ending.length) + ending;
}

function sliceWholePairs(text: string, from: number, to: number): string {
  return text.slice(surrogateSafeLength(text, from), surrogateSafeLength(text, to));
}
