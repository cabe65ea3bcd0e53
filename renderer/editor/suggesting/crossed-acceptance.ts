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
  const splices = held.own.flatMap((suggestion) => {
    const wording = accepted.has(suggestion.thread.key) ? suggestion : crossedWording(held, suggestion, edit);
    if (wording === undefined) return [];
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

/** Finds the earlier wording that an edit has accepted. The rewording that was on its way survives, but loses its highlight. */
function crossedWording(
  { shared: { base }, earlier }: HeldText,
  suggestion: PositionedSuggestion,
  { before, after }: NoteEdit,
): Splice | undefined {
  const [was, is] = [before.thread(suggestion.thread.key), after.thread(suggestion.thread.key)];
  if (was === undefined || markCount(is) >= markCount(was)) return undefined;
  const passage = before.inBase(was.places[0]);
  const lines = { from: before.base.doc.lineAt(passage.from).from, to: before.base.doc.lineAt(passage.to).to };
  const inserted: string[] = [];
  after.baseChanges.iterChanges((from, to, _fromB, _toB, text) => {
    if (meet(lines, { from, to })) inserted.push(withoutBlanks(text.toString()));
  });
  const newWords = ({ from, to, insert }: Splice): string =>
    withoutBlanks(differingWords({ before: base.sliceDoc(from, to), after: insert }).insert);
  const isInserted = (words: string): boolean =>
    inserted.some((text) => (words === '' ? text === '' : text.includes(words)));
  return earlier
    .filter((wording) => overlap(wording.span, suggestion) && isInserted(newWords(wording)))
    .sort((a, b) => newWords(b).length - newWords(a).length)[0];
}

const markCount = (thread: CommentThread | undefined): number => thread?.places.flatMap(marksOfPlace).length ?? 0;
