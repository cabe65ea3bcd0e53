import { commentedNote } from '../../../src/markdown/only-comments.ts';
import { acceptSuggestions } from '../../../src/markdown/review/acceptance.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { finish } from '../../../src/notes/text/finish.ts';
import { suggestionsAmong } from '../../../src/notes/text/suggestions.ts';
import { withSplices } from '../../../src/word/review/review-edit.ts';

export function afterAcceptingAll(text: string): string {
  const { parsed, threads } = finish(commentedNote(text));
  return withSplices(text, acceptSuggestions(suggestionsAmong(threads, text), parsed));
}

/** Returns the passage of each thread, followed by its comments with their authors. */
export function threadsIn(text: string): string[][] {
  return finish(commentedNote(text)).threads.map(({ places: [{ from, to }], comments }) => [
    withoutCriticMarks(text.slice(from, to)),
    ...comments.map((comment) => `${comment.signature?.name}: ${comment.text}`),
  ]);
}
