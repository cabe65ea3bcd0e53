import { tagKey } from '../notes/text/tags-and-links.ts';
import { searchWords } from './words.ts';

/** A note must meet all conditions. Words are folded, and tags are keys. */
export interface SearchQuery {
  readonly words: readonly string[];
  readonly excludedWords: readonly string[];
  readonly tags: readonly string[];
  readonly excludedTags: readonly string[];
  /** Null to match notes regardless of their tasks. */
  readonly hasOpenTask: boolean | null;
}

/** Chinese input methods produce different quotation marks and a full-width colon. */
const quote = '"“”„「」';
const phrase = `[${quote}][^${quote}]*[${quote}]?`;
/** No `u` flag: with it, V8 takes 36 ms to compile this, which delays heartbeats. */
const term = new RegExp(`(?:-|tag[:：])*${phrase}|\\S+`, 'gi');
const tagOperator = /^(-?)tag[:：](.*)$/isu;
const taskOperator = /^(-?)is[:：]task$/iu;
/** Matches the hyphen that excludes a term. `--force`, `->` and the bullet in `- milk` are searched for literally. */
const exclusion = new RegExp(String.raw`^-(?=[\p{L}\p{N}\p{Extended_Pictographic}#@${quote}])`, 'u');

export function plainQuery(text: string): SearchQuery {
  return { words: searchWords(text), excludedWords: [], tags: [], excludedTags: [], hasOpenTask: null };
}

/**
 * Parses `tag:trip`, `is:task` and `-word`. A leading hyphen also negates a phrase or an operator. Anything in quotes
 * is literal.
 */
export function parseQuery(text: string): SearchQuery {
  const excludedWords: string[] = [];
  const tags: string[] = [];
  const excludedTags: string[] = [];
  let hasOpenTask: boolean | null = null;
  const words: string[] = [];
  for (const [written] of text.matchAll(term)) {
    const tag = tagOperator.exec(written);
    const task = taskOperator.exec(written);
    if (tag !== null) (tag[1] === '' ? tags : excludedTags).push(...tagIn(tag[2] ?? ''));
    else if (task !== null) hasOpenTask = task[1] === '';
    else if (exclusion.test(written)) excludedWords.push(...searchWords(written.slice(1)));
    else words.push(written);
  }
  return { words: searchWords(words.join(' ')), excludedWords, tags, excludedTags, hasOpenTask };
}

export function isEmptyQuery({ words, excludedWords, tags, excludedTags, hasOpenTask }: SearchQuery): boolean {
  return words.length + excludedWords.length + tags.length + excludedTags.length === 0 && hasOpenTask === null;
}

/** A bare `tag:` is ignored, since the user is still typing. */
function tagIn(written: string): string[] {
  const name = written.replace(new RegExp(`[#${quote}]|/$`, 'g'), '').trim();
  return name === '' ? [] : [tagKey(name).replace(/\s+/g, '-')];
}
