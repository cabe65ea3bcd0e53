/** Decides which revision an edit belongs to. */
import type { ChangeSet, Text } from '@codemirror/state';
import type { LevelRules } from '../feature-levels.ts';
import { applyChanges } from '../text/apply-changes.ts';
import { mayHaveCriticMarks } from '../text/critic-marks.ts';
import { limits } from '../types.ts';
import { deletesMarks, deletionsOfText, editsOnlyComments, markupSteps } from './comment-markup.ts';
import {
  addsText,
  authorsOfPieces,
  deletesMost,
  endedByDeletion,
  isLargeDeletion,
  joinPieces,
  lastOf,
  separateDeletion,
  sizeOfEdit,
  withRoomForPiece,
} from './deletions.ts';
import type { RevisionPieces, RegroupResult } from './deletions.ts';
import { extendReverse, noChange } from './reverse-change.ts';
import { typistsOf, type Revision } from './revision-record.ts';
import { deletesWordsOfOthers, mapTypedRanges, typedChanges } from './typed-ranges.ts';

/** Who issued a command, and when. Times come from the editor's own clock. */
export interface Authorship {
  /** The log index of the command. */
  readonly index: number;
  /** The editor's index within the note. */
  readonly editor: number;
  readonly atMs: number;
  /** The time of the editor's previous edit of the note, or 0. */
  readonly previousAtMs: number;
}

/** An accepted edit, with the text before and after it. */
export interface AuthoredEdit extends Authorship {
  readonly changes: ChangeSet;
  readonly before: Text;
  readonly after: Text;
  /** The indexes of any other editors who typed part of the edit. */
  readonly coauthors: readonly number[];
  /** Returns the index of the editor who changed a range of `before`. */
  readonly typistAt: (from: number, to: number) => number;
}

/** Adds an edit to the pieces of the newest revision, or begins a revision. */
export function groupEdit(pieces: RevisionPieces | null, edit: AuthoredEdit, rules: LevelRules): RegroupResult {
  if (canAbsorbComments(pieces, rules) && editsOnlyComments(edit)) {
    const followsPause = durationWith({ ...lastOf(pieces), authors: authorsOfPieces(pieces) }, edit) === null;
    return withComments(pieces, edit, followsPause);
  }
  const { editor, coauthors } = edit;
  const isAlone = coauthors.length === 0 && (pieces ?? []).every((piece) => isOnlyBy(editor, piece));
  const grouped = (rules.knowsTypists && !isAlone ? groupByTypists : groupByFirstAuthor)(pieces, edit, rules);
  return coauthors.length === 0 ? grouped : withLast(grouped, withCoauthors(lastOf(grouped.pieces), coauthors));
}

export function canAbsorbComments(pieces: RevisionPieces | null, rules: LevelRules): pieces is RevisionPieces {
  if (!rules.versionsIgnoreComments || pieces === null) return false;
  return pieces[0].kind !== 'before-restore' && placesOf(pieces) <= rules.revisionPlaces;
}

/**
 * Adds a comment-only change to the newest revision, without changing its authors or time. After a pause, the revision
 * is marked as finished, because the commenter's next keystroke would otherwise look like uninterrupted writing.
 */
export function withComments(
  pieces: RevisionPieces,
  { changes, before }: Pick<AuthoredEdit, 'changes' | 'before'>,
  followsPause: boolean,
): RegroupResult {
  const [first, ...later] = pieces;
  const marked: RevisionPieces =
    followsPause && first.kind === 'writing' ? [{ ...first, kind: 'finished' }, ...later] : pieces;
  const last = lastOf(marked);
  const steps = markupSteps({ changes, before, after: applyChanges(changes, before) });
  const typed = last.typed.length === 0 ? [] : steps.reduce((ranges, step) => mapTypedRanges(ranges, step), last.typed);
  return withLast(
    { ended: [], pieces: marked },
    { ...last, reverse: extendReverse(last.reverse, changes, before), typed },
  );
}

/** The first accepted suggestion begins a revision, so that the text as it was reviewed remains a version. Later ones join it. */
function beginsReview(pieces: RevisionPieces, { changes, before }: AuthoredEdit, rules: LevelRules): boolean {
  if (!rules.versionsIgnoreComments || !deletesMarks(changes, before)) return false;
  return !joinPieces(pieces, before).reverse.splices.some(({ insert }) => mayHaveCriticMarks(insert));
}

function placesOf(pieces: RevisionPieces): number {
  return pieces.reduce((sum, { reverse }) => sum + reverse.splices.length, 0);
}

function isOnlyBy(editor: number, { authors, typed }: Revision): boolean {
  return typed.length === 0 && authors.every((author) => author.editor === editor);
}

/**
 * Starts a new revision if Bo deletes words that Ana typed in the current one. All existing text is then saved in a
 * version, so his later deletions don't start another.
 */
function groupByTypists(pieces: RevisionPieces | null, edit: AuthoredEdit, rules: LevelRules): RegroupResult {
  const { before, index, coauthors } = edit;
  const changes = typedChanges(edit.changes.desc, edit.typistAt);
  const typed = pieces === null ? [] : typistsOfPieces(pieces, before);
  const mustBegin = deletesWordsOfOthers(
    typed,
    rules.versionsIgnoreComments ? deletionsOfText(changes, before) : changes,
  );
  const grouped = groupByFirstAuthor(pieces, edit, rules, mustBegin);
  const hasBegun = grouped.pieces[0].index === index;
  if (hasBegun && coauthors.length === 0) return grouped;
  return withLast(grouped, { ...lastOf(grouped.pieces), typed: mapTypedRanges(hasBegun ? [] : typed, changes) });
}

function typistsOfPieces(pieces: RevisionPieces, text: Text): Revision['typed'] {
  const { typed } = lastOf(pieces);
  return typed.length > 0 ? typed : typistsOf(joinPieces(pieces, text));
}

function withLast({ ended, pieces: [first, ...later] }: RegroupResult, last: Revision): RegroupResult {
  return { ended, pieces: later.length === 0 ? [last] : [first, ...later.slice(0, -1), last] };
}

function withCoauthors(piece: Revision, coauthors: readonly number[]): Revision {
  const startMs = Math.max(0, piece.atMs - piece.durationMs);
  const added = coauthors.filter((editor) => !piece.authors.some((each) => each.editor === editor));
  return { ...piece, authors: [...piece.authors, ...added.map((editor) => ({ editor, startMs }))] };
}

function groupByFirstAuthor(
  pieces: RevisionPieces | null,
  edit: AuthoredEdit,
  rules: LevelRules,
  mustBegin = false,
): RegroupResult {
  if (pieces === null) return beginAfter([], 'writing', edit);
  const [first] = pieces;
  const last = lastOf(pieces);
  const authors = authorsOfPieces(pieces);
  const durationMs = durationWith({ ...last, authors }, edit);
  const endAll = (): RegroupResult => beginAfter([joinPieces(pieces, edit.before)], 'writing', edit);
  const size = sizeOfEdit(edit.changes.desc, edit.before, rules);

  if (first.kind === 'before-restore' && first.authors[0]?.editor === edit.editor) {
    const meanwhile = joinPieces(pieces, edit.before);
    return beginAfter([{ ...meanwhile, kind: 'writing', authors: meanwhile.authors.slice(1) }], 'restore', edit);
  }
  if (mustBegin || first.kind === 'finished' || durationMs === null || placesOf(pieces) > rules.revisionPlaces)
    return endAll();
  const { editor, atMs } = edit;
  const author = authors.find((each) => each.editor === editor) ?? { editor, startMs: Math.max(0, atMs - durationMs) };
  const extend = (piece: Revision): Revision => ({
    ...piece,
    atMs,
    durationMs,
    authors: piece.authors.some((each) => each.editor === editor) ? piece.authors : [...piece.authors, author],
    reverse: extendReverse(piece.reverse, edit.changes, edit.before),
  });
  const extendLast = ([head, ...tail]: RevisionPieces): RevisionPieces =>
    tail.length === 0 ? [extend(head)] : [head, ...tail.slice(0, -1), extend(last)];
  if (!rules.separatesDeletions) return { ended: [], pieces: extendLast(pieces) };

  if (first.kind === 'restore') {
    // A large restore is split into several edits, which share one timestamp.
    const isPart = first.authors[0]?.editor === editor && first.atMs === atMs && !deletesMost(size);
    return isPart ? { ended: [], pieces: extendLast(pieces) } : endAll();
  }
  if (beginsReview(pieces, edit, rules)) return endAll();
  if (size.deleted === 0) return { ended: [], pieces: extendLast(pieces) };
  if (isLargeDeletion(size)) return beginAfter(endedByDeletion(pieces, edit.before), 'writing', edit);
  // If the last piece added nothing, the text before it already contains everything that this edit deletes.
  if (!addsText(last)) return separateDeletion(extendLast(pieces), edit.after, rules);
  const piece = extend({ ...emptyRevision('piece', edit), authors: [] });
  return separateDeletion([...withRoomForPiece(pieces, edit.before, rules), piece], edit.after, rules);
}

export function emptyRevision(kind: Revision['kind'], { index, editor, atMs }: Authorship): Revision {
  return { index, atMs, durationMs: 0, kind, authors: [{ editor, startMs: atMs }], reverse: noChange, typed: [] };
}

function beginAfter(ended: readonly Revision[], kind: Revision['kind'], edit: AuthoredEdit): RegroupResult {
  const reverse = extendReverse(noChange, edit.changes, edit.before);
  return { ended, pieces: [{ ...emptyRevision(kind, edit), reverse }] };
}

/** Whether two times are less than a pause apart. A clock that jumps backwards also counts as a pause. */
export function isWithinPause(aMs: number, bMs: number): boolean {
  return Math.abs(aMs - bMs) < limits.revisionPauseMs;
}

/**
 * Returns a revision's duration after adding an edit, or null if the edit starts a new revision.
 *
 * Two collaborators' clocks can differ by hours, which would make every keystroke a new revision. Durations and pauses
 * are therefore measured on each author's own clock. An edit that was queued on a laptop looks like one from a slow
 * clock and must not backdate later writing, so only an author with a faster clock can join one with a slower clock.
 */
function durationWith(revision: Revision, { editor, atMs, previousAtMs }: Authorship): number | null {
  const { authors, durationMs } = revision;
  const author = authors.find((each) => each.editor === editor);
  const followsLastEdit = isWithinPause(atMs, revision.atMs);
  const endMs = ((author ?? authors[0])?.startMs ?? 0) + durationMs;
  const continuesOwnWriting = isWithinPause(atMs, previousAtMs) && atMs > endMs - limits.revisionPauseMs;
  if (!followsLastEdit && !continuesOwnWriting) return null;
  const startMs = author?.startMs ?? (followsLastEdit ? revision.atMs : atMs) - durationMs;
  return atMs - startMs > limits.revisionMs ? null : Math.max(0, atMs - startMs);
}
