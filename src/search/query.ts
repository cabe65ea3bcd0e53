import { dayOfTitle } from '../markdown/agenda/written-dates.ts';
import { tagKey } from '../notes/text/tags-and-links.ts';
import { fold } from '../text/fold.ts';
import { searchWords } from './words.ts';

/** A note must meet all conditions. Words are folded, and tags are keys. */
export interface SearchQuery {
  readonly words: readonly string[];
  readonly excludedWords: readonly string[];
  readonly tags: readonly string[];
  readonly excludedTags: readonly string[];
  /** Null to match notes regardless of their tasks. */
  readonly hasOpenTask: boolean | null;
  /** Null to match notes regardless of who edited them, and when. */
  readonly edits: EditConditions | null;
}

/** Names are folded. A day is an ISO date, `today` or `yesterday`. */
export interface EditConditions {
  readonly authors: readonly string[];
  readonly excludedAuthors: readonly string[];
  /** The first day of the period. */
  readonly after: string | null;
  /** The first day after the period. */
  readonly before: string | null;
}

/** Chinese input methods produce different quotation marks and a full-width colon. */
const quote = '"“”„「」';
const phrase = `[${quote}][^${quote}]*[${quote}]?`;
/** No `u` flag: with it, V8 takes 36 ms to compile this, which delays heartbeats. */
const term = new RegExp(`(?:-|(?:tag|by|after|before)[:：])*${phrase}|\\S+`, 'gi');
const tagOperator = /^(-?)tag[:：](.*)$/isu;
const taskOperator = /^(-?)is[:：]task$/iu;
const authorOperator = /^(-?)by[:：](.*)$/isu;
const dayOperator = /^(?:(after)|before)[:：](.*)$/isu;
/** Matches the hyphen that excludes a term. `--force`, `->` and the bullet in `- milk` are searched for literally. */
const exclusion = new RegExp(String.raw`^-(?=[\p{L}\p{N}\p{Extended_Pictographic}#@${quote}])`, 'u');

export function plainQuery(text: string): SearchQuery {
  return { words: searchWords(text), excludedWords: [], tags: [], excludedTags: [], hasOpenTask: null, edits: null };
}

/**
 * Parses `tag:trip`, `is:task`, `by:Ana`, `after:2027-01-04`, `before:2027-02` and `-word`. A leading hyphen also
 * negates a phrase, or any operator without a date. Anything in quotes is literal.
 */
export function parseQuery(text: string): SearchQuery {
  const excludedWords: string[] = [];
  const tags: string[] = [];
  const excludedTags: string[] = [];
  let hasOpenTask: boolean | null = null;
  const authors: string[] = [];
  const excludedAuthors: string[] = [];
  const period: { after: string | null; before: string | null } = { after: null, before: null };
  const words: string[] = [];
  for (const [written] of text.matchAll(term)) {
    const tag = tagOperator.exec(written);
    const task = taskOperator.exec(written);
    const author = authorOperator.exec(written);
    const [, after, date] = dayOperator.exec(written) ?? [];
    const day = date === undefined ? null : dayIn(date);
    if (tag !== null) (tag[1] === '' ? tags : excludedTags).push(...tagIn(tag[2] ?? ''));
    else if (task !== null) hasOpenTask = task[1] === '';
    else if (author !== null) (author[1] === '' ? authors : excludedAuthors).push(...nameIn(author[2] ?? ''));
    else if (day !== null) period[after === undefined ? 'before' : 'after'] = day;
    else if (date === '') continue;
    else if (exclusion.test(written)) excludedWords.push(...searchWords(written.slice(1)));
    else words.push(written);
  }
  const asksForEdits = authors.length + excludedAuthors.length > 0 || (period.after ?? period.before) !== null;
  const edits = asksForEdits ? { authors, excludedAuthors, ...period } : null;
  return { words: searchWords(words.join(' ')), excludedWords, tags, excludedTags, hasOpenTask, edits };
}

export function isEmptyQuery({ words, excludedWords, tags, excludedTags, hasOpenTask, edits }: SearchQuery): boolean {
  const terms = words.length + excludedWords.length + tags.length + excludedTags.length;
  return terms === 0 && hasOpenTask === null && edits === null;
}

/** A bare `tag:` is ignored, since the user is still typing. */
function tagIn(written: string): string[] {
  const name = written.replace(new RegExp(`[#${quote}]|/$`, 'g'), '').trim();
  return name === '' ? [] : [tagKey(name).replace(/\s+/g, '-')];
}

function nameIn(written: string): string[] {
  const name = fold(unquoted(written)).replace(/^@/, '');
  return name === '' ? [] : [name];
}

/** A year or a month stands for its first day. Returns null for anything else, as in `before:lunch`. */
function dayIn(written: string): string | null {
  const date = unquoted(written).toLowerCase().replace('今天', 'today').replace('昨天', 'yesterday');
  if (date === 'today' || date === 'yesterday') return date;
  return dayOfTitle(date) ?? dayOfTitle(`${date}-01`) ?? dayOfTitle(`${date}-01-01`);
}

const unquoted = (written: string): string => written.replace(new RegExp(`[${quote}]`, 'g'), '').trim();
