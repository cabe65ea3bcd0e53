import type { UnsentInNote } from './unsent.ts';

/** Joins the words that were typed into a note's title and comment fields, without their places. */
export function joinUnsentText({ typedTitle, comments }: UnsentInNote): string {
  const texts = [typedTitle, ...comments.flatMap(({ edit, text }) => [edit?.text, text])];
  return texts.filter(Boolean).join('\n\n');
}
