/** A colleague's change that arrives as a whole version, in a draft or a snapshot, carries no name. Its lines still tell. */
import { ChangeSet } from '@codemirror/state';
import { stampedLinesOf, type DraftWarning, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { EditorId, NoteId } from '../../notes/types.ts';
import type { LaptopParts } from './notes-in-use.ts';

/** The review of a late edit follows within seconds, so the colleague's edit is among the last few. */
const maxSearchedEdits = 500;

/** Names the unknown side of a late edit's warning about `present` after the last other person who changed its line. */
export function withColleagueNamed(
  parts: Pick<LaptopParts, 'self' | 'notes'>,
  note: NoteId,
  present: StampedNote,
  warning: DraftWarning,
): DraftWarning {
  const [theirs, own] = warning.sides;
  if (theirs.editor !== null || warning.from === null) return warning;
  const { number } = present.text.lineAt(warning.from);
  const [line] = stampedLinesOf(present, number - 1, number);
  if (line === undefined) return warning;
  const edits = [...present.earlier.filter(({ id }) => id === line.id), line].flatMap(({ edit }) => edit ?? []);
  const stamped = edits.findLast(({ editor }) => editor !== parts.self)?.editor;
  const editor = stamped ?? lastLoggedEditor(parts, note, line.id) ?? null;
  return { ...warning, sides: [{ ...theirs, editor, atMs: own.atMs }, own] };
}

function lastLoggedEditor(
  { self, notes }: Pick<LaptopParts, 'self' | 'notes'>,
  note: NoteId,
  lineId: number,
): EditorId | undefined {
  const committed = notes.find(note)?.stamped() ?? null;
  const version = notes.document(note)?.version ?? 0;
  const index = committed === null ? -1 : stampedLinesOf(committed).findIndex(({ id }) => id === lineId);
  if (committed === null || index < 0) return undefined;
  let { from, to }: TextRange = committed.text.line(index + 1);
  const edits = notes.find(note)?.history(Math.max(0, version - maxSearchedEdits)) ?? [];
  for (const { editor, changes } of edits.toReversed()) {
    const back = ChangeSet.fromJSON(changes).invertedDesc;
    if (editor !== self && back.touchesRange(from, to) !== false) return editor;
    from = back.mapPos(from, -1);
    to = back.mapPos(to, 1);
  }
  return undefined;
}
