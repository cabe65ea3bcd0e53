// The state machine depends on this file from feature level 8 on, so changing its results requires a new level.
import { ChangeSet, type Text } from '@codemirror/state';
import { touchesAny } from './deleted-ranges.ts';
import type { Splice } from './splices.ts';
import type { TextRange } from './text-range.ts';

/**
 * Matches the letters of a word in a script with spaces. The ranges are spelled out, because Unicode properties differ
 * between runtimes.
 */
const letters = '[0-9A-Za-z\\u00c0-\\u1fff\\uac00-\\ud7a3]*';
const wordEnd = new RegExp(`${letters}$`);
const wordStart = new RegExp(`^${letters}`);
const maxLetters = 30;

/** Whether `changes` is in or next to a word of `text` that one of the `missed` edits, which led to that text, has changed. */
export function touchesEditedWord(
  changes: ChangeSet,
  missed: readonly { readonly changes: ChangeSet }[],
  text: Text,
): boolean {
  if (missed.length === 0) return false;
  const splices: Splice[] = [];
  changes.desc.iterChangedRanges((from, to) => {
    const before = wordEnd.exec(text.sliceString(Math.max(0, from - maxLetters), from))?.[0] ?? '';
    const after = wordStart.exec(text.sliceString(to, to + maxLetters))?.[0] ?? '';
    splices.push({ from: Math.max(from - before.length, splices.at(-1)?.to ?? 0), to: to + after.length, insert: ' ' });
  });
  // As a change, all the words can be mapped in linear time.
  let words = ChangeSet.of(splices, text.length);
  for (const edit of missed.toReversed()) {
    const written: TextRange[] = [];
    edit.changes.desc.iterChangedRanges((_fromA, _toA, from, to) => void written.push({ from, to }));
    if (touchesAny(words, written)) return true;
    words = words.map(edit.changes.invertedDesc);
  }
  return false;
}
