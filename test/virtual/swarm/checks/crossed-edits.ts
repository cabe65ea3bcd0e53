/** Recognises the documented results of two people changing the same text without seeing each other's change. */
import type { Attempt, Item, Ledger } from '../model/ledger.ts';
import { isComment, wordsIn } from '../model/words.ts';

/** True if `word` replaced a word that another edit also replaced or deleted, so that a rebase can attach it to its neighbour. */
export function isContestedReplacement(ledger: Ledger, word: string): boolean {
  const item = ledger.items.get(word);
  if (item === undefined) return false;
  return [item.written, ...item.revivals].some((writing) =>
    erasedWords(ledger, writing).some(({ erasures }) => erasures.some((other) => other !== writing)),
  );
}

/**
 * A tick never moves to a different task, so a merge keeps both the ticked task and its rewritten version. True if `word` is
 * in exactly these two lines, and someone else erased a word that only the ticked line has, or finished typing it.
 */
export function isInTickedAndRewrittenTask(ledger: Ledger, word: string, text: string): boolean {
  const lines = text.split('\n').flatMap((line) =>
    wordsIn(line)
      .filter((each) => each === word)
      .map(() => line),
  );
  if (lines.length !== 2 || !lines.every((line) => line.startsWith('- ['))) return false;
  return lines.some((ticked, i) => {
    const items = ledger.itemsOf(ticked);
    const isRewritten = ({ key, erasures, touchedBy }: Item): boolean =>
      erasures.length > 0 && touchedBy.size > 1 && !lines[1 - i]!.includes(key);
    const isCompleted = (fragment: string): boolean =>
      ledger.typedWordsStartingWith(fragment).some(({ key }) => key !== fragment && lines[1 - i]!.includes(key));
    return ticked.startsWith('- [x]') && (items.some(isRewritten) || ticked.split(' ').some(isCompleted));
  });
}

/**
 * True if `erasure` deleted a line that someone else changed in the same round. A concurrent edit keeps the line with its comments, and a
 * concurrent reply keeps its whole thread.
 */
export function deletesContestedLine(ledger: Ledger, erasure: Attempt): boolean {
  return erasedWords(ledger, erasure).some(({ touchedBy }) =>
    [...touchedBy].some(([laptop, round]) => laptop !== erasure.by && round >= erasure.round),
  );
}

/** True if a comment's line was later deleted in a way that a concurrent edit overrules, which keeps the line as its editor saw it. */
export function isOnContestedLine(ledger: Ledger, { passage = '' }: Item, closing: Attempt): boolean {
  const { erasures = [] } = ledger.items.get(passage) ?? {};
  // An offline deletion that predates the comment can still reach the log after the thread was closed.
  const mayFollow = ({ round, atMs, by }: Attempt): boolean =>
    round === closing.round && (atMs >= closing.atMs || by !== closing.by);
  return erasures.some((each) => each.deletesLine === true && mayFollow(each) && deletesContestedLine(ledger, each));
}

/** True if a word appeared twice, and two people each deleted a copy in the same round. */
export function wereBothCopiesErased({ copyErasures }: Item): boolean {
  return copyErasures.some((a) => copyErasures.some((b) => a.by !== b.by && a.round === b.round));
}

function erasedWords(ledger: Ledger, attempt: Attempt): Item[] {
  return [...ledger.items.values()].filter(({ key, erasures }) => !isComment(key) && erasures.includes(attempt));
}
