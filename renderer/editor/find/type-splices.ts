import type { ChangeSet, EditorState } from '@codemirror/state';
import { ExcerptEditor } from '../../../src/markdown/typing/excerpt-editor.ts';
import { isHarmless } from '../../../src/markdown/typing/harmless-splices.ts';
import { headlessEditor } from '../../../src/markdown/typing/headless-editor.ts';
import { asDeletedWord, withEscapedPipes } from '../../../src/markdown/typing/predicted-splices.ts';
import { typingFilters } from '../../../src/markdown/typing/syntax.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { IndexedChanges } from '../../../src/text/indexed-changes.ts';
import { keepComments } from '../comments/keep-comments.ts';
import { threadsField } from '../comments/threads.ts';

/**
 * Returns the change that comes from selecting each range and typing its text, from the last to the first. `note` must
 * be fully parsed, and `splices` sorted.
 */
export function typeSplices(note: EditorState, splices: readonly Splice[]): ChangeSet {
  const runs = adjoiningRuns(splices);
  const outcomes = runs.map((run, index) => outcomeOf(note, run, runs[index - 1]?.at(-1), runs[index + 1]?.[0]));
  const typed = runs.filter((_, index) => outcomes[index] === null).flat();
  const known = note.changes(outcomes.flatMap((outcome) => outcome ?? []));
  if (typed.length === 0) return known;
  const rest = known.empty ? note : headlessEditor(known.apply(note.doc).toString());
  const editor = new ExcerptEditor(
    rest,
    headlessEditor('', null, [note.facet(typingFilters), threadsField, keepComments]),
  );
  const moved = IndexedChanges.of(known);
  for (const { insert, ...range } of typed.toReversed()) {
    const from = moved.mapPos(range.from);
    const to = moved.mapPos(range.to);
    editor.edit({ from, to }, (excerpt, original) => {
      const anchor = original.mapPos(from, from < to ? 1 : -1);
      const { state } = excerpt.update({
        selection: { anchor, head: Math.max(anchor, original.mapPos(to, -1)) },
        filter: false,
      });
      return state.update(state.replaceSelection(insert), { userEvent: 'input' });
    });
  }
  return known.compose(editor.changes.toChangeSet());
}

/** Returns what typing a run would change, or null if only typing it can tell. */
function outcomeOf(note: EditorState, run: Splice[], previous?: Splice, next?: Splice): Splice[] | Splice | null {
  const splice = joined(run);
  if (isHarmless(note, splice)) return run;
  if (run.length > 1) return null;
  const line = note.doc.lineAt(splice.from);
  const isAloneInLine = (previous?.to ?? -1) < line.from && (next?.from ?? Infinity) > line.to;
  return withEscapedPipes(note, splice) ?? (isAloneInLine ? asDeletedWord(note, splice) : null);
}

/** Splices without a gap change each other's neighbours, so they can only be checked together. */
function adjoiningRuns(splices: readonly Splice[]): Splice[][] {
  const runs: Splice[][] = [];
  for (const splice of splices) {
    const run = runs.at(-1);
    if (run?.at(-1)?.to === splice.from) run.push(splice);
    else runs.push([splice]);
  }
  return runs;
}

const joined = (run: readonly Splice[]): Splice =>
  run.reduce(({ from, insert }, next) => ({ from, to: next.to, insert: insert + next.insert }));
