/** Computes the effect of a `merge-note` command, without modifying the note. */
import { ChangeSet } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import type { LevelRules } from '../feature-levels.ts';
import type { Revisions } from '../revisions/revisions.ts';
import { refineAcrossLines } from '../stamps/across-lines.ts';
import { covers, firstStamp, hasSeen, isLogWriter, isVouchingLog } from '../stamps/version-vector.ts';
import type { VersionVector, Stamp, Writer } from '../stamps/version-vector.ts';
import { linesOfDelta } from '../stamps/delta.ts';
import type { NoteDelta } from '../stamps/delta.ts';
import { changeBetween, changeBetweenTexts } from '../stamps/difference.ts';
import { unseenClosings } from '../stamps/draft-closings.ts';
import { unseenWarnings } from '../stamps/draft-warnings.ts';
import type { DraftVersion } from '../stamps/draft-versions.ts';
import { allTitlesOf } from '../stamps/former-titles.ts';
import { LineRuns } from '../stamps/line-runs.ts';
import { isMechanical, sameEdit } from '../stamps/lines.ts';
import type { EditRef, Stamped } from '../stamps/lines.ts';
import { keepBoth, mergedVersion } from '../stamps/merge.ts';
import { mergeWithReceipts } from '../stamps/receipts.ts';
import { fromLines, stampedLinesOf } from '../stamps/stamped-note.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import { applyChanges } from '../text/apply-changes.ts';
import { authorId, type Author } from '../text/author-ids.ts';
import { locateWarnings, type MergeWarning, type MergeWarningSide } from '../text/merge-warnings.ts';
import { keepsSurrogatePairs } from '../text/unicode.ts';
import { limits } from '../types.ts';
import type { ApplyContext, EditorId, NoEffectReason, ThreadChanges } from '../types.ts';
import { decodeThreadChanges } from './closed-threads.ts';
import { logStamp } from './note-stamps.ts';
import { sanitizeTime } from './valid-values.ts';
import type { MergeCommand } from './staged-merges.ts';

export interface ProposedDraft {
  /** The last part of the merge, which may span several commands. */
  readonly command: MergeCommand;
  readonly delta: NoteDelta;
  /** The log indexes of all parts. */
  readonly indexes: readonly number[];
  /** True for a current or former member. Unknown IDs must not use up a note's limited editor slots. */
  readonly isKnown: (editor: EditorId) => boolean;
}

export interface AcceptedMerge {
  readonly merged: StampedNote;
  readonly changes: ChangeSet;
  /** Every title that the draft has had, oldest first. */
  readonly draftTitles: readonly string[];
  /** The revisions that lead to the merged text, oldest first. */
  readonly versions: readonly MergedVersion[];
  /** The edits that produced the new lines and revisions, plus the last change. */
  readonly newEdits: readonly EditRef[];
  /** Edits already contained in the draft, which must be ignored if they arrive later. */
  readonly usedUp: readonly EditRef[];
  /** The new merge warnings, located in the merged text. */
  readonly warnings: readonly MergeWarning[];
  /** The threads that the draft's new steps have closed. */
  readonly threadChanges: readonly ThreadChanges[];
  /** False if the draft only renamed or removed tags. Ignored below feature level 4. */
  readonly isWriting: boolean;
  /** The last author. Null if the merge changes neither title nor text. */
  readonly lastChange: (ApplyContext & { readonly atMs: number; readonly visitor: string | null }) | null;
}

interface MergedVersion {
  readonly index: number;
  readonly atMs: number;
  readonly authors: readonly { readonly author: Author; readonly startMs: number }[];
  readonly before: Text;
  readonly changes: ChangeSet;
}

interface MergeTarget {
  readonly note: {
    readonly revisions: Revisions;
    readonly changedBy: string;
    stamped(): StampedNote | null;
    hasRoomFor(editor: EditorId): boolean;
  };
  readonly isNew: boolean;
  readonly writer: Writer;
  readonly rules: LevelRules;
}

export function evaluateDraft(
  draft: ProposedDraft,
  { note, isNew, writer, rules }: MergeTarget,
  context: ApplyContext,
): AcceptedMerge | NoEffectReason {
  const { command, delta, isKnown } = draft;
  const committed = note.stamped();
  if (committed === null) return 'bad-command';
  if (stampsOf(delta).some((stamp) => stamp.writer === writer && !hasSeen(committed.vector, stamp)))
    return 'false-clock';
  if (!hasSeen(committed.vector, delta.base)) return 'bad-base';
  if (!isNew && covers(committed.vector, delta.vector)) return 'duplicate-edit';
  const isAhead = covers(delta.vector, committed.vector);
  if (command.onlyIfCovers && !isAhead) return 'note-changed';
  if (!note.hasRoomFor(context.member)) return 'too-many';

  const stamp = logStamp(committed, writer, context);
  const lines = linesOfDelta(delta, stampedLinesOf(committed));
  const own = { ...delta, ...fromLines(lines, firstStamp), earlier: [], warnings: [] };
  const joined = mergedVersion(committed, own, isAhead ? lines : keepBoth(committed, own, stamp), stamp);
  const version = rules.keepsReceipts
    ? { ...joined, repeated: mergeWithReceipts(committed.repeated, own.repeated) }
    : joined;
  const merged = isVouchingLog(writer) ? vouchedFor(version, committed.vector, stamp) : version;
  if (merged.text.length > limits.noteLength) return 'too-large';

  const byLine = changeBetween(committed, merged);
  const changes = rules.followsSplitLines ? refineAcrossLines(byLine, committed.text) : byLine;
  const proposer: EditRef = { editor: context.member, sequence: 0, atMs: sanitizeTime(command.atMs) };
  const authored = delta.versions.map((version) => {
    const edits = version.edits.filter(({ editor }) => isKnown(editor));
    return { ...version, edits: edits.length > 0 ? edits : [proposer] };
  });
  const indexes = draft.indexes.filter((index) => rules.carriesHistory || index > note.revisions.newestIndex);
  const edits = authored.length > 0 ? authored.flatMap((version) => version.edits) : [proposer];
  const versions = (isAhead ? separateVersions(authored, indexes, committed.text, merged.text) : null) ?? [
    { ...authorship(edits), index: context.index, before: committed.text, changes },
  ];
  const isRenamed = merged.title.text !== committed.title.text;
  const renaming = merged.title.edit !== null && isKnown(merged.title.edit.editor) ? merged.title.edit : proposer;
  const last = changes.empty ? (isRenamed || isNew ? renaming : undefined) : edits.at(-1);
  const usedUp = delta.repeated
    .filter(({ edit, wasProposed }) => wasProposed && isKnown(edit.editor))
    .map(({ edit }) => edit)
    .filter((edit) => !committed.repeated.some((known) => sameEdit(known.edit, edit)))
    .sort((a, b) => a.sequence - b.sequence);
  const lastChange =
    last === undefined
      ? null
      : { index: context.index, member: last.editor, visitor: last.visitor ?? null, atMs: last.atMs };
  const warnings = locateWarnings(unseenWarnings(delta.warnings, committed.vector), merged.text)
    .filter(({ from }) => from !== null)
    .map((warning) => storedWarning(warning, note.changedBy));
  const named = delta.versions.flatMap((each) => each.edits);
  const isWriting = isNew || isRenamed || named.length === 0 || !named.every(isMechanical);
  const written = delta.runs.slice().filter((run) => !hasSeen(committed.vector, run.stamp));
  const newEdits = [...written.map(({ edit }) => edit), ...named, last].flatMap((edit) => edit ?? []);
  return {
    merged,
    changes,
    draftTitles: allTitlesOf(delta).map(({ text }) => text),
    versions,
    newEdits,
    usedUp,
    warnings,
    threadChanges: unseenClosings(delta.closings, committed.vector).flatMap(
      ({ changes }) => decodeThreadChanges(changes) ?? [],
    ),
    isWriting,
    lastChange,
  };
}

/** The log doesn't record who deleted a line, so that side is attributed to the note's last author. */
function storedWarning(
  { id, from, text, sides: [first, second], isCut }: MergeWarning,
  lastAuthor: EditorId,
): MergeWarning {
  const named = (side: MergeWarningSide, other: MergeWarningSide): MergeWarningSide =>
    side.editor === null && other.editor !== lastAuthor ? { ...side, editor: lastAuthor } : side;
  return { id, from, text, sides: [named(first, second), named(second, first)], isCut };
}

/**
 * Adds the log step `logged` to every laptop stamp that lacks one.
 *
 * For example, if entry 70 commits a line stamped (k3, 1), the stamp becomes (k3, 1, logged at 70). A draft started at
 * 90 is then known to have seen the line, long after k3 has been pruned from every version vector.
 */
function vouchedFor(version: StampedNote, committed: VersionVector, logged: Stamp): StampedNote {
  const vouch = <Part extends Stamped>(part: Part): Part => {
    const { writer, step, logged: earlier } = part.stamp;
    if (step === 0 || (earlier !== undefined && hasSeen(committed, earlier))) return part;
    return { ...part, stamp: isLogWriter(writer) ? { writer, step } : { writer, step, logged } };
  };
  return { ...version, title: vouch(version.title), runs: LineRuns.of(version.runs.slice().map(vouch)) };
}

function stampsOf({ vector, title, runs }: NoteDelta): Stamp[] {
  return [
    title.stamp,
    ...Array.from(vector, ([writer, step]) => ({ writer, step })),
    ...runs.slice().map(({ stamp }) => stamp),
  ];
}

/**
 * Returns null if the versions don't match the text, or if other people's edits were interleaved with the parts and
 * left too few log indexes.
 */
function separateVersions(
  versions: readonly DraftVersion[],
  indexes: readonly number[],
  committed: Text,
  merged: Text,
): MergedVersion[] | null {
  if (versions.length < 2 || indexes.length < versions.length) return null;
  const result: MergedVersion[] = [];
  let after = merged;
  for (const [age, { edits, back }] of [...versions].reverse().entries()) {
    if ((back.at(-1)?.to ?? 0) > after.length) return null;
    const reverse = ChangeSet.of(back, after.length, '\n');
    if (reverse.newLength > limits.noteLength || !keepsSurrogatePairs(reverse, after)) return null;
    const isOldest = age === versions.length - 1;
    const before = isOldest ? committed : applyChanges(reverse, after);
    const changes = isOldest ? changeBetweenTexts(before, after) : reverse.invert(after);
    result.unshift({ ...authorship(edits), index: indexes.at(-1 - age) ?? 0, before, changes });
    after = before;
  }
  return result;
}

function authorship(edits: readonly EditRef[]): Pick<MergedVersion, 'atMs' | 'authors'> {
  const firsts = new Map<string, EditRef>();
  for (const edit of edits) if (!firsts.has(authorId(edit))) firsts.set(authorId(edit), edit);
  const authors = Array.from(firsts.values(), (edit) => ({ author: edit, startMs: edit.atMs }));
  return { atMs: edits.at(-1)?.atMs ?? 0, authors };
}
