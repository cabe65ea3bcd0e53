/** Decides which words of a note are checked. A word is what a reader sees: `**b**old` is one. */
import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common';
import { attachmentAt } from '../../../src/api/attachments/attachments.ts';
import { kindOf, permits } from '../../../src/markdown/node-kinds.ts';
import type { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

export interface WordOccurrence extends TextRange {
  readonly text: string;
}

/** A run of Latin letters with any adjacent punctuation and digits. Spaces and other scripts, such as Chinese, end it. */
const run = /[\p{Script=Latin}\p{M}!-~’]+/gu;
/** Addresses, paths, file names, identifiers and markup: `a.org`, `bo@a`, `/usr`, `a/b/c`, `x2`, `a_b`, `<div>`, `--force`. */
const technicalRun = /\w[.:]\w|[\d@\\_<>={}]|^\W*\/|\/.*\/|^--?\w/;
const latinWord = /[\p{Script=Latin}\p{M}]+(?:['’]\p{Script=Latin}+)*/gu;
/** Abbreviations and names such as `NASA` and `iPad`. */
const innerCapital = /.\p{Lu}/u;
const longestRun = 60;
const longestWord = 40;

/** A block with at least this many words, most of them unknown, is assumed to be in another language. */
const wordsToJudgeLanguage = 8;

/** Returns the unknown words within `range`, in the order of the text. */
export function misspellingsIn(note: ParsedNote, range: TextRange, knows: (word: string) => boolean): WordOccurrence[] {
  const found: WordOccurrence[] = [];
  const enter = ({ node }: SyntaxNodeRef): boolean => {
    if (kindOf(node).place !== 'text') return true;
    const words = wordsIn(node, note, range);
    const unknown = words.filter(({ text }) => !knows(text));
    if (words.length < wordsToJudgeLanguage || unknown.length <= words.length / 2) found.push(...unknown);
    return false;
  };
  note.tree.iterate({ from: range.from, to: range.to, enter });
  return found;
}

/** Returns the code, addresses and names that touch `range`. */
export function uncheckedParts(note: ParsedNote, { from, to }: TextRange): TextRange[] {
  const parts: TextRange[] = [];
  const enter = (node: SyntaxNodeRef): boolean => {
    const isFile = node.name === 'Link' && attachmentAt(note.destinationOf(node.node)?.address ?? '') !== null;
    const isKey = node.name === 'TaggedText' && /^<(?:kbd|code)/i.test(note.textOf(node));
    if (permits(node, 'spelling') && !isFile && !isKey) return true;
    parts.push({ from: node.from, to: node.to });
    return false;
  };
  note.tree.iterate({ from, to, enter });
  return parts;
}

function wordsIn(block: SyntaxNode, note: ParsedNote, range: TextRange): WordOccurrence[] {
  // Pad the range, so that the words at its ends are complete.
  const from = Math.max(block.from, range.from - longestRun);
  const to = Math.min(block.to, range.to + longestRun);
  const shown = new VisibleText(note, block);
  const start = shown.positionOf(from);
  const unchecked = uncheckedParts(note, { from, to });
  const words: WordOccurrence[] = [];
  for (const { 0: letters, index: runAt } of shown.text.slice(start, shown.positionOf(to)).matchAll(run)) {
    if (letters.length > longestRun || technicalRun.test(letters)) continue;
    for (const { 0: text, index } of letters.matchAll(latinWord)) {
      if (text.length < 2 || text.length > longestWord || innerCapital.test(text)) continue;
      const place = shown.sourceOf(start + runAt + index, start + runAt + index + text.length);
      if (overlap(place, range) && !unchecked.some((part) => overlap(part, place))) words.push({ ...place, text });
    }
  }
  return words;
}

const overlap = (a: TextRange, b: TextRange): boolean => a.from < b.to && b.from < a.to;
