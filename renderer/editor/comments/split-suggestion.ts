/** Turns a reworded selection into one suggestion for each difference, so that people can decide them separately. */
import type { EditorState } from '@codemirror/state';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { bareNoteOf } from '../../../src/notes/review/acceptance.ts';
import { typeChanges, widened } from '../../../src/notes/review/typed-changes.ts';
import { finish } from '../../../src/notes/text/finish.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { changeAt, type SuggestedChange } from '../../../src/notes/text/suggestions.ts';
import { hasWords, tokensOf } from '../../../src/notes/text/tokens.ts';
import { wordSplices } from '../../../src/notes/text/word-diff.ts';
import { contains } from '../../../src/notes/typing/nodes.ts';
import { parsedNoteOf } from '../../../src/notes/typing/syntax.ts';
import { suggestedPassageIn, wordsAt } from './suggested-passages.ts';

/** Nobody wants to decide more parts of one selection one by one. */
const maxParts = 100;
/** A selection of up to this many characters with one difference is quoted whole, as context for its card. */
const shortSelection = 30;

/** `whole` replaces a passage with its new wording, and so does each part. */
export function splitSuggestion(note: EditorState, whole: Splice): Splice[] {
  const before = wordsAt(note, whole);
  const differences = wordSplices(before, whole.insert);
  const isShort = differences.length === 1 && before.length <= shortSelection;
  if (isShort || whole.insert === '' || differences.length > maxParts) return [whole];

  const { bare, state } = finish(bareNoteOf(parsedNoteOf(note)));
  const selection = { ...whole, from: bare.positionOf(whole.from), to: bare.positionOf(whole.to) };
  if (state.sliceDoc(selection.from, selection.to) !== before) return [whole];
  const changes = differences.map(({ from, to, insert }) => ({
    from: selection.from + from,
    to: selection.from + to,
    insert,
  }));
  const parts = partsAround(state, changes, selection);
  // Some changes work only together, such as the cells of a new column.
  const wanted = acceptedText(state, [selection]);
  if ([parts, parts.toReversed()].some((order) => acceptedText(state, order) !== wanted)) return [whole];
  return parts.map(({ from, to, insert }) => ({ from: bare.sourceOf(from), to: bare.sourceOf(to - 1) + 1, insert }));
}

/** Changes whose passages overlap form one part. */
function partsAround(state: EditorState, changes: readonly Splice[], selection: SourceRange): Splice[] {
  const edges = [selection.from];
  for (const { length } of tokensOf(wordsAt(state, selection))) edges.push((edges.at(-1) ?? 0) + length);
  const groups: (SourceRange & { readonly members: readonly Splice[] })[] = [];
  for (const change of changes) {
    const own = { ...passageAround(state, change, selection, edges), members: [change] };
    const joined = [...groups.splice(groups.findLastIndex(({ to }) => to <= own.from) + 1), own];
    groups.push({
      from: Math.min(...joined.map(({ from }) => from)),
      to: Math.max(...joined.map(({ to }) => to)),
      members: joined.flatMap(({ members }) => members),
    });
  }
  return groups.map(({ from, to, members }) => {
    const edit = state.changes(members);
    return { from, to, insert: edit.apply(state.doc).sliceString(from, to + edit.newLength - edit.length) };
  });
}

/** Widens a change to the next `edges` of tokens until it has a word, both its ends can take the marks of a thread, and it applies. */
function passageAround(
  state: EditorState,
  change: Splice,
  selection: SourceRange,
  edges: readonly number[],
): SourceRange {
  let { from, to } = change;
  for (;;) {
    const passage = hasWords(state.sliceDoc(from, to)) ? suggestedPassageIn(state, { from, to }) : null;
    const fits = passage !== null && contains(passage, { from, to });
    if (fits && changeOf(state, widened(state, change, passage)) !== null) return passage;
    if (contains({ from, to }, selection)) return selection;
    let prefersLeft = passage === null ? /\S/.test(state.sliceDoc(from - 1, from)) : from < passage.from;
    // An insertion that repeats its neighbour looks accepted already, unless the passage has that neighbour.
    if (fits) prefersLeft = change.from - from <= to - change.to;
    if (to === selection.to || (prefersLeft && from > selection.from))
      from = edges.findLast((edge) => edge < from) ?? selection.from;
    else to = edges.find((edge) => edge > to) ?? selection.to;
  }
}

function changeOf(state: EditorState, part: Splice): SuggestedChange | null {
  return changeAt(part, { before: wordsAt(state, part), after: part.insert }, parsedNoteOf(state));
}

function acceptedText(state: EditorState, parts: readonly Splice[]): string {
  const changes = parts.flatMap((part) => changeOf(state, part) ?? []);
  return finish(typeChanges(state, changes)).state.doc.toString();
}
