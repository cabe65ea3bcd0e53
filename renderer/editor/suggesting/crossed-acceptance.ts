/**
 * Someone may accept a suggestion while its author is still typing it, and while her editor withholds other edits there.
 * Her version then takes the acceptance alone, so what she goes on to suggest is "accepted wording" → "full wording".
 */
import { ChangeSet } from '@codemirror/state';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { marksOfPlace, type CommentThread } from '../../../src/text/comment-threads.ts';
import { differingWords, replacedWords } from '../../../src/text/suggestions.ts';
import { acceptedThreads, type HeldText } from './held-text.ts';
import { removalOf, type PositionedSuggestion, type SharedNote } from './shared-note.ts';
import { meet, overlap, withoutBlanks } from './text-changes.ts';

interface NoteEdit {
  readonly before: SharedNote;
  readonly after: SharedNote;
  readonly changes: ChangeSet;
}

/** Returns the edit of `shared.doc` that accepts those of the user's wordings that `edit` has, or null if there are none. */
export function acceptanceIn(held: HeldText, edit: NoteEdit): ChangeSet | null {
  const { bare, base, doc } = held.shared;
  const accepted = new Set(acceptedThreads({ before: edit.before.doc, after: edit.after.doc, changes: edit.changes }));
  const applied = new Set<Splice>();
  const splices = held.own.flatMap((suggestion) => {
    const wording = accepted.has(suggestion.thread.key) ? suggestion : insertedWording(held, suggestion, edit);
    // One wording can have several successors.
    if (wording === undefined || applied.has(wording)) return [];
    applied.add(wording);
    // A single replacement, because one part of it could be mistaken for an earlier wording.
    const { from, to, insert } = replacedWords({
      before: base.sliceDoc(wording.from, wording.to),
      after: wording.insert,
    });
    return [
      ...bare.splicesFor({ from: wording.from + from, to: wording.from + to, insert }),
      ...removalOf(suggestion.thread),
    ];
  });
  return splices.length === 0 ? null : ChangeSet.of(splices, doc.length);
}

/**
 * Finds the wording that an edit has accepted, by the text that it inserts. A rewording that was on its way survives, but loses its highlight.
 * If it has moved to another passage, the only sign is that the edit inserts exactly what accepting would.
 */
function insertedWording(
  { shared: { base }, earlier }: HeldText,
  suggestion: PositionedSuggestion,
  { before, after }: NoteEdit,
): Splice | undefined {
  const was = before.thread(suggestion.thread.key);
  const is = after.thread(suggestion.thread.key);
  const hasLostMarks = markCount(is) < markCount(was);
  const candidates = [
    ...earlier.filter(({ span }) => overlap(span, suggestion)),
    ...(hasLostMarks ? [suggestion] : []),
  ];
  if (was === undefined || candidates.length === 0) return undefined;
  const passage = before.inBase(was.places[0]);
  const lines = { from: before.base.doc.lineAt(passage.from).from, to: before.base.doc.lineAt(passage.to).to };
  const inserted: string[] = [];
  after.baseChanges.iterChanges((from, to, _fromB, _toB, text) => {
    if (meet(lines, { from, to })) inserted.push(withoutBlanks(text.toString()));
  });
  const isAccepted = ({ from, to, insert }: Splice): boolean => {
    const wording = { before: base.sliceDoc(from, to), after: insert };
    const words = withoutBlanks((hasLostMarks ? differingWords : replacedWords)(wording).insert);
    if (hasLostMarks) return inserted.some((text) => (words === '' ? text === '' : text.includes(words)));
    // A single character may just be the author's keystroke.
    return words.length > 1 && inserted.includes(words);
  };
  const growthOf = ({ from, to, insert }: Splice): number => insert.length - (to - from);
  return candidates.filter(isAccepted).sort((a, b) => growthOf(b) - growthOf(a))[0];
}

const markCount = (thread: CommentThread | undefined): number => thread?.places.flatMap(marksOfPlace).length ?? 0;
