/**
 * A prefilter that rules out most notes without parsing them, which takes seconds for 50 MB. It allows false positives
 * but no false negatives, even if Markdown syntax interrupts a word.
 */
import { decodeHTMLStrict } from 'entities/decode';
import { hiddenTagPattern } from '../markdown/grammar/html-tags.ts';
import { fold } from '../text/fold.ts';

/** Marks that contain letters: the address or title in a link, the size of an image, an HTML tag, an entity, a comment. */
const letteredMarks = new RegExp(
  String.raw`\]\((?:[^()\n]|\([^()\n]*\))*\)|\[\[[^[\]|]*\||\|\d+(?:x\d+)?(?=\])|${hiddenTagPattern}|&#?\w+;|\{>>(?:(?!\{>>)[^])*?<<\}`,
  'g',
);
/**
 * Matches `[a][b]` in the middle of a word. Only the parser can tell whether the second bracket pair is a hidden link
 * label.
 */
const labelInWord = /\]\[[^[\]]*\][^\s.,;:()]/;
const otherMarks = /[*_~=`[\]\\$^<>!{}]+/g;
const anyMark = /[*_~=`[\]\\$^<>!&]/;
const spaceOrPunctuation = /[\s!-/:-@[-`{-~]+/;

export class WordPrefilter {
  /** The text without anything that may be a mark. */
  readonly #joined: string;
  /** The removed marks that contain letters. They can still be visible, for example in code. */
  readonly #removed: string;
  readonly #passesAll: boolean;

  /** `folded` is the folded Markdown. */
  constructor(folded: string) {
    const removed: string[] = [];
    const remove = (mark: string): string => {
      removed.push(mark);
      return mark.startsWith('&') ? fold(decodeHTMLStrict(mark)) : '';
    };
    const hasMarks = anyMark.test(folded);
    this.#passesAll = hasMarks && labelInWord.test(folded);
    this.#joined = hasMarks ? folded.replace(letteredMarks, remove).replace(otherMarks, '') : folded;
    this.#removed = removed.join('\n').replace(otherMarks, '');
  }

  get length(): number {
    return this.#joined.length + this.#removed.length;
  }

  /** Whether the note might contain all the `parts`, which come from `prefilterTerms`. */
  mayContain(parts: readonly string[]): boolean {
    return this.#passesAll || parts.every((part) => this.#joined.includes(part) || this.#removed.includes(part));
  }
}

/** Returns the parts of folded words or phrases that a sieve can look for. */
export function prefilterTerms(words: readonly string[]): string[] {
  return words.flatMap((word) => word.split(spaceOrPunctuation));
}
