/**
 * The texts that a visitor's suggestions could produce. The host checks them like edits, because one click can accept
 * them all.
 */
import { ChangeSet, Text } from '@codemirror/state';
import { visitLimits, visitorMarks } from '../../api/visits/visitor.ts';
import { commentedNote, type CommentedNote } from '../../markdown/only-comments.ts';
import type { ParsedNote } from '../../markdown/parsed-note.ts';
import { acceptIncrementally, commentFreeNoteOf } from '../../markdown/review/acceptance.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { mayHaveCriticMarks } from '../../notes/text/critic-marks.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { suggestedInsertionOf } from '../../text/suggested-insertions.ts';
import {
  differingWords,
  mayHaveSuggestions,
  findSuggestionsIncrementally,
  type Suggestion,
} from '../../text/suggestions.ts';
import { wholeSentences } from '../../text/whole-sentences.ts';

interface SuggestedOutcome {
  readonly rejected: Text;
  readonly accepted: Text;
}

/**
 * Returns the outcomes of the suggestions that an edit has added, moved or made acceptable, or null if there are too
 * many.
 */
export function* suggestedOutcomes(before: Text, after: Text): Generator<void, SuggestedOutcome[] | null> {
  const source = after.toString();
  // Most keystrokes need no parsing.
  if (!mayHaveSuggestions(source) || markedLines(before) === markedLines(after)) return [];
  const known = new Set((yield* suggestionsIn(yield* commentedNote(before.toString()))).values());
  const note = yield* commentedNote(source);
  const present = yield* suggestionsIn(note);
  const added = [...present].flatMap(([suggestion, name]) => (known.has(name) ? [] : suggestion));
  if (added.length > visitLimits.updates) return null;
  const all = [...present.keys()];
  // A removed suggestion may have been keeping two others from forming a tag.
  const hasLostOne = all.length - added.length < known.size;
  const suspects = hasLostOne ? [...added, ...all.filter(isByVisitor)] : added;
  return suspects.length === 0 ? [] : yield* outcomesOf(added, suspects, all, after, note.parsed);
}

function* outcomesOf(
  added: readonly Suggestion[],
  suspects: readonly Suggestion[],
  all: readonly Suggestion[],
  note: Text,
  parsed: ParsedNote,
): Generator<void, SuggestedOutcome[]> {
  const bareNote = yield* commentFreeNoteOf(parsed);
  const outcomes: SuggestedOutcome[] = [];
  const textAfter = (splices: readonly Splice[]): Text => applyChanges(ChangeSet.of(splices, note.length), note);
  function* compare(without: readonly Suggestion[], including: readonly Suggestion[]): Generator<void, void> {
    const rejected = without.length === 0 ? note : textAfter(yield* acceptIncrementally(without, bareNote));
    const accepted = textAfter(yield* acceptIncrementally(including, bareNote));
    outcomes.push({ rejected, accepted });
  }
  for (const suggestion of added) {
    const { before, after, changes } = suggestion;
    // An insertion also applies without its neighbours.
    for (const { text } of suggestedInsertionOf(before, after)?.parts ?? []) outcomes.push(outcomeOf('', text.trim()));
    if (changes.length > 0) yield* compare([], [suggestion]);
    // An outdated suggestion applies again if its passage is restored, and its new words may also apply without it.
    else outcomes.push(outcomeOf(before, after), outcomeOf('', after.slice(differingWords(suggestion).from)));
  }
  // Two harmless suggestions can form a tag together.
  const unsuspected = (some: readonly Suggestion[]): Suggestion[] => some.filter((each) => !suspects.includes(each));
  yield* compare(unsuspected(all), all);
  // Accept all may skip the one that keeps them apart.
  const { accepted, leftAlone } = wholeSentences(all, note.toString());
  if (leftAlone > 0) yield* compare(unsuspected(accepted), accepted);
  return outcomes;
}

const outcomeOf = (rejected: string, accepted: string): SuggestedOutcome => ({
  rejected: Text.of(rejected.split('\n')),
  accepted: Text.of(accepted.split('\n')),
});

function isByVisitor({ thread }: Suggestion): boolean {
  return visitorMarks.some((mark) => thread.comments[0]?.signature?.name.endsWith(mark) ?? true);
}

const markedLines = (text: Text): string => text.toJSON().filter(mayHaveCriticMarks).join('\n');

/** How much context on each side of a change is used to detect that it has moved. */
const surroundingLength = 40;

/** Keys each suggestion by everything that determines its outcome. */
function* suggestionsIn({ threads, bare, parsed }: CommentedNote): Generator<void, Map<Suggestion, string>> {
  const around = (position: number): string => {
    const at = bare.positionOf(position);
    return bare.text.slice(Math.max(0, at - surroundingLength), at + surroundingLength);
  };
  const named = new Map<Suggestion, string>();
  for (const suggestion of yield* findSuggestionsIncrementally(threads, parsed)) {
    const { thread, changes } = suggestion;
    const [first] = thread.comments;
    // A member may suggest a shared tag, and that must not keep a visitor from typing beside it.
    const places = isByVisitor(suggestion) ? changes : [];
    named.set(suggestion, JSON.stringify([first?.source, places.map(({ from }) => around(from))]));
  }
  return named;
}
