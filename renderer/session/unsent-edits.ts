/** An editor's edits that the member may not have. The visitor page stores them when its tab closes. */
import { ChangeSet, Text } from '@codemirror/state';
import type { Change } from '../../src/api/contract.ts';
import { inlineCommentsAsText, readableComment } from '../../src/markdown/readable-comments.ts';
import { criticMarksIn, readComment, withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
import type { Edit } from '../../src/notes/text/rebase.ts';
import type { EditIntent } from '../../src/text/removed-threads.ts';
import type { EditorEdit } from '../editor/synchronization.ts';
import { toChange } from './batches.ts';
import { unreceivedEdits } from './carry-over.ts';
import type { SyncedText } from './synced-text.ts';

export interface UnsentEdits {
  readonly clientId: string;
  /** The number of this editor's earlier edits, which the member has persisted. */
  readonly count: number;
  /** The text that `edits` were made on. */
  readonly text: Text;
  readonly edits: readonly EditorEdit[];
}

export interface UnsentJson extends Pick<UnsentEdits, 'clientId' | 'count'> {
  readonly text: string[];
  readonly edits: readonly StoredEdit[];
}

interface StoredEdit extends Omit<Edit, 'changes'> {
  readonly changes: Change;
  readonly comments?: StoredIntent;
}

/** Release 0.7 stored `changed` or `retracted`, which `notes.push` would reject. */
type StoredIntent = EditIntent | 'changed' | 'retracted';

/** Includes confirmed edits that aren't persisted yet, because the member would lose them in a crash. */
export function unsentEdits(clientId: string, synced: SyncedText, unconfirmed: readonly Edit[]): UnsentEdits | null {
  const reversals = synced.reversals();
  const { text, unconfirmed: edits } = unreceivedEdits({
    synced: synced.text,
    unconfirmed,
    reversals,
    held: -reversals.length,
  });
  return edits.length === 0 ? null : { clientId, count: synced.confirmed - reversals.length, text, edits };
}

export function unsentToJson({ text, edits, ...editor }: UnsentEdits): UnsentJson {
  const listed = edits.map((edit) => ({ ...edit, changes: toChange(edit.changes) }));
  return { ...editor, text: text.toJSON(), edits: listed };
}

export function unsentFromJson({ text, edits, ...editor }: UnsentJson): UnsentEdits {
  const parsed = edits.map(({ changes, comments, ...edit }) => ({
    ...edit,
    changes: ChangeSet.fromJSON(changes),
    ...(comments !== undefined && { comments: migrateIntent(comments) }),
  }));
  return { ...editor, text: Text.of(text), edits: parsed };
}

function migrateIntent(stored: StoredIntent): EditIntent {
  if (stored === 'changed') return 'edit';
  return stored === 'retracted' ? 'retract' : stored;
}

/** Returns the whole lines that have new text, for a person to copy. */
export function unsentLines({ text, edits }: UnsentEdits): string {
  const changes = edits.reduce((all, edit) => all.compose(edit.changes), ChangeSet.empty(text.length));
  const written = changes.apply(text);
  const numbers = new Set<number>();
  changes.iterChanges((_fromA, _toA, from, _toB, inserted) => {
    const first = written.lineAt(from).number;
    for (const [index, line] of inserted.toJSON().entries()) {
      // A line break at either end of the insertion adds nothing to the old line there.
      const isEdge = index === 0 || index === inserted.lines - 1;
      if (line !== '' || !isEdge) numbers.add(first + index);
    }
  });
  const lines = Array.from(numbers, (number) => written.line(number).text);
  return inlineCommentsAsText(lines.join('\n').trim());
}

/**
 * Returns the comments and other text that `changes` insert and that `text` lacks, without comment markup. Leaves out
 * the threads in `heldThreads`.
 */
export function missingInsertions(changes: ChangeSet, text: Text, heldThreads: readonly string[] = []): string[] {
  const present = text.toString();
  const withoutMarks = withoutCriticMarks(present);
  const missing: string[] = [];
  changes.iterChanges((_fromA, _toA, _fromB, _toB, inserted) => {
    const source = inserted.toString();
    const words = withoutCriticMarks(source).trim();
    if (!withoutMarks.includes(words)) missing.push(words);
    for (const mark of criticMarksIn(source)) {
      if (mark.type !== 'comment' || present.includes(mark.source)) continue;
      const { signature, text: comment } = readComment(mark.source);
      if (!heldThreads.some((key) => key === signature?.thread)) missing.push(readableComment(comment));
    }
  });
  return missing;
}
