/**
 * Every word that a person writes is unique, such as `Kamo12z` from step 12. It starts with its only capital and ends in its only
 * `z`, so a text reveals which words were lost, repeated, torn or glued together.
 */
import { withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import { isConflictHeading } from '../../../../src/text/second-version.ts';
import type { Random } from '../../../../src/simulation/shared/random.ts';

export const wordPattern = /[A-Z][a-y]{3}\d+z/g;

/** Links, tags, mentions and ticks: everything else that actions write. Removing a tag from a sentence leaves its name. */
const markup = /\[\[.*?\]\]|\(attachments\/.*?\)|[#@]\w+|\[x\]|\b(home|trip|work)\b/gm;

export function randomWord(random: Random, step: number): string {
  const letters = ['BDFGKLMNPRST', 'aeiou', 'bdfgklmnprst', 'aeiou'];
  return `${letters.map((choices) => choices.charAt(random.below(choices.length))).join('')}${step}z`;
}

/** Returns the whole words outside comments. */
export function wordsIn(text: string): string[] {
  return withoutCriticMarks(text).match(wordPattern) ?? [];
}

/** Identifies each comment by its last word, as `>Kamo12z`. Skips a suggestion that only quotes that word from its passage. */
export function commentsIn(text: string): string[] {
  const comments = text.matchAll(/\{>>([^{}]*)([A-Z][a-y]{3}\d+z)"?<<\}/g);
  return [...comments].flatMap(([, start, word]) => (start!.includes(word!) ? [] : `>${word}`));
}

export function isComment(item: string): boolean {
  return item.startsWith('>');
}

/** Returns all words and comments in the text. */
export function itemsIn(text: string): string[] {
  return [...wordsIn(text), ...commentsIn(text)];
}

/** Returns the runs of letters that are not exactly one word, such as a half-typed one. */
export function fragmentsIn(text: string): string[] {
  const lines = withoutCriticMarks(text)
    .split('\n')
    .filter((line) => !isConflictHeading(line));
  const runs =
    lines
      .join('\n')
      .replace(markup, ' ')
      .match(/[a-z\d]+/gi) ?? [];
  return runs.filter((run) => run.match(wordPattern)?.[0] !== run);
}

/** Shortens a note's ID for the trace. */
export function shortNoteId(note: string): string {
  return note.slice(0, 4);
}
