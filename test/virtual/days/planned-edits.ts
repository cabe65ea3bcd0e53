import type { Random } from '../../../src/simulation/shared/random.ts';
import type { Action } from '../stories/story.ts';
import type { WordGenerator } from './word-generator.ts';

/** One logical change to a text, made up of several actions. Each action applies to the result of the previous one. */
export interface PlannedEdit {
  readonly name: string;
  readonly actions: readonly Action[];
  readonly written: readonly string[];
  readonly deleted: readonly string[];
}

/** Weighted towards writing, as in real use. */
const kinds = [
  ...(['add a word', 'add a word', 'add a word', 'add a line', 'add a line', 'replace a word'] as const),
  ...(['delete a word', 'delete a line', 'split a line', 'join two lines', 'move a line'] as const),
];

/**
 * Chooses a change to `text`, or returns null if the chosen kind does not apply. Never touches conflicts, or lines with
 * a half-typed word.
 */
export function planEdit(text: string, words: WordGenerator, random: Random): PlannedEdit | null {
  const lines = text.split('\n');
  const isFinished = (line: string | undefined): boolean => line?.split(' ').every((word) => words.has(word)) === true;
  const finished = [...lines.keys()].filter((number) => number > 0 && isFinished(lines[number]));
  const name = finished.length === 0 ? 'add a line' : random.pick(kinds);
  const number = finished.length === 0 ? 0 : random.pick(finished);
  const upToEndOf = (count: number): string => lines.slice(0, count + 1).join('\n');
  const line = lines[number]!;
  const inLine = line.split(' ');
  const at = random.below(inLine.length);
  const afterWord = `${upToEndOf(number - 1)}\n${inLine.slice(0, at + 1).join(' ')}`;
  const nextWord = inLine[at + 1];
  const intention = (actions: Action[], written: string[] = [], deleted: string[] = []): PlannedEdit => {
    return { name: `${name} at ${inLine[at]}`, actions, written, deleted };
  };
  switch (name) {
    case 'add a word': {
      const word = words.next();
      return intention([{ after: afterWord, type: ` ${word}` }], [word]);
    }
    case 'add a line': {
      const written = [words.next(), words.next()];
      return intention([{ after: upToEndOf(number), type: `\n${written.join(' ')}` }], written);
    }
    case 'replace a word': {
      if (nextWord === undefined) return null;
      const word = words.next();
      return intention([{ after: `${afterWord} `, remove: nextWord, type: word }], [word], [nextWord]);
    }
    case 'delete a word':
      return nextWord === undefined ? null : intention([{ after: afterWord, remove: ` ${nextWord}` }], [], [nextWord]);
    case 'delete a line':
      return intention([{ after: upToEndOf(number - 1), remove: `\n${line}` }], [], inLine);
    case 'split a line':
      return nextWord === undefined ? null : intention([{ after: afterWord, remove: ' ', paste: '\n' }]);
    case 'join two lines':
      return isFinished(lines[number + 1]) ? intention([{ after: upToEndOf(number), remove: '\n', paste: ' ' }]) : null;
    case 'move a line': {
      const target = random.pick([0, ...finished]);
      if (target === number || target === number - 1) return null;
      const above = lines.slice(0, target + 1).filter((_, each) => each !== number);
      const cut = { after: upToEndOf(number - 1), remove: `\n${line}` };
      return intention([cut, { after: above.join('\n'), paste: `\n${line}` }]);
    }
  }
}
