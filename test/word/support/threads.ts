import { commentedNote } from '../../../src/markdown/only-comments.ts';
import { acceptSuggestions } from '../../../src/markdown/review/acceptance.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';
import { suggestionsAmong } from '../../../src/text/suggestions.ts';
import { applySplices } from '../../../src/word/review/review-edit.ts';

export function afterAcceptingAll(text: string): string {
  const { parsed, threads } = runToCompletion(commentedNote(text));
  return applySplices(text, acceptSuggestions(suggestionsAmong(threads, text), parsed));
}

/** Returns the passage of each thread, followed by its comments with their authors. */
export function threadsIn(text: string): string[][] {
  return runToCompletion(commentedNote(text)).threads.map(({ places: [{ from, to }], comments }) => [
    withoutCriticMarks(text.slice(from, to)),
    ...comments.map((comment) => `${comment.signature?.name}: ${comment.text}`),
  ]);
}
