import { isReplaced } from '../../merge/words/likeness.ts';

export interface ComparedLine {
  /** Equal for lines with the same words and the same signature. */
  readonly key: string;
  readonly words: string;
  /** The author and the time of a comment. Empty for other lines. */
  readonly signature: string;
}

interface OwnLineChanges<Line> {
  readonly added: readonly Line[];
  readonly reworded: readonly (readonly [before: Line, after: Line])[];
  readonly lost: readonly Line[];
}

/** Limits the cost of a note-wide replacement, because each changed line is compared with several removed ones. */
const maxComparedLines = 50;
const maxCandidates = 20;

/**
 * Classifies an edit's changes to the lines that address a person.
 *
 *     @Ana buys milk → @Ana buys milk and tea       reworded
 *     @Ana buys milk → @Ana books the room          lost, and added
 *     @Ana buys milk → @Ana buys milk. @Ana pays    lost, and added: the line has a further mention
 *
 * @param mentionsIn counts how often a line mentions that person
 */
export function changedLines<Line extends ComparedLine>(
  before: readonly Line[],
  after: readonly Line[],
  mentionsIn: (words: string) => number,
): OwnLineChanges<Line> {
  const isRewording = (old: Line, { signature, words }: Line): boolean =>
    old.signature === signature && mentionsIn(words) <= mentionsIn(old.words) && !isReplaced(old.words, words);
  const lost = without(before, after);
  const added: Line[] = [];
  const reworded: [Line, Line][] = [];
  for (const [index, line] of without(after, before).entries()) {
    const candidates = lost.slice(0, maxCandidates);
    const old = index < maxComparedLines ? candidates.find((each) => isRewording(each, line)) : candidates[0];
    if (old === undefined) {
      added.push(line);
      continue;
    }
    reworded.push([old, line]);
    lost.splice(lost.indexOf(old), 1);
  }
  return { added, reworded, lost };
}

function without<Line extends ComparedLine>(lines: readonly Line[], others: readonly Line[]): Line[] {
  const keys = new Set(others.map(({ key }) => key));
  return lines.filter(({ key }) => !keys.has(key));
}
