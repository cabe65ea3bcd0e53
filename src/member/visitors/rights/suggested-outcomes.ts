/** The texts to which the suggestions of a visitor can lead. A host reviews them like edits, because one click accepts them all. */
import { ChangeSet, Text } from '@codemirror/state';
import { visitLimits, visitorMarks } from '../../../api/visits/visitor.ts';
import { commentedNote } from '../../../notes/markdown/only-comments.ts';
import { applyChanges } from '../../../notes/text/apply-changes.ts';
import { mayHaveCriticMarks } from '../../../notes/text/critic-marks.ts';
import {
  acceptSuggestions,
  mayHaveSuggestions,
  suggestionsInSteps,
  type Suggestion,
} from '../../../notes/text/suggestions.ts';

interface SuggestedOutcome {
  readonly rejected: Text;
  readonly accepted: Text;
}

/** Returns the outcomes of the suggestions that an edit has added, moved or made acceptable. Null: they are too many. */
export function* suggestedOutcomes(before: Text, after: Text): Generator<void, Iterable<SuggestedOutcome> | null> {
  const source = after.toString();
  // Most keystrokes of a writer need no parser.
  if (!mayHaveSuggestions(source) || markedLines(before) === markedLines(after)) return [];
  const known = new Set((yield* suggestionsIn(before.toString())).values());
  const present = yield* suggestionsIn(source);
  const added = [...present].flatMap(([suggestion, name]) => (known.has(name) ? [] : suggestion));
  if (added.length > visitLimits.updates) return null;
  const all = [...present.keys()];
  // A suggestion that is gone may have kept two others from forming a tag.
  const hasLostOne = all.length - added.length < known.size;
  return outcomesOf(added, hasLostOne ? [...added, ...all.filter(isByVisitor)] : added, all, after);
}

function* outcomesOf(
  added: readonly Suggestion[],
  suspects: readonly Suggestion[],
  all: readonly Suggestion[],
  note: Text,
): Iterable<SuggestedOutcome> {
  const source = note.toString();
  const accepting = (suggestions: readonly Suggestion[]): Text =>
    applyChanges(ChangeSet.of(acceptSuggestions(suggestions, source), note.length), note);
  for (const suggestion of added) {
    const { before, after, changes } = suggestion;
    // A changed passage may get its words back.
    if (changes.length === 0) yield { rejected: Text.of(before.split('\n')), accepted: Text.of(after.split('\n')) };
    else yield { rejected: note, accepted: accepting([suggestion]) };
  }
  // Two harmless suggestions can form a tag together.
  if (suspects.length > 0)
    yield { rejected: accepting(all.filter((each) => !suspects.includes(each))), accepted: accepting(all) };
}

function isByVisitor({ thread }: Suggestion): boolean {
  return visitorMarks.some((mark) => thread.comments[0]?.signature?.name.endsWith(mark) ?? true);
}

const markedLines = (text: Text): string => text.toJSON().filter(mayHaveCriticMarks).join('\n');

/** The characters on each side of a change that tell whether it stands at another place. */
const surroundingLength = 40;

/** Names each suggestion by all that decides about its outcome. */
function* suggestionsIn(source: string): Generator<void, Map<Suggestion, string>> {
  const { threads, bare } = yield* commentedNote(source);
  const around = (position: number): string => {
    const at = bare.positionOf(position);
    return bare.text.slice(Math.max(0, at - surroundingLength), at + surroundingLength);
  };
  const named = new Map<Suggestion, string>();
  for (const suggestion of yield* suggestionsInSteps(threads, source)) {
    const { thread, changes } = suggestion;
    const [first] = thread.comments;
    // A member may suggest a shared tag, and that must not keep a visitor from typing beside it.
    const places = isByVisitor(suggestion) ? changes : [];
    named.set(suggestion, JSON.stringify([first?.source, places.map(({ from }) => around(from))]));
  }
  return named;
}
