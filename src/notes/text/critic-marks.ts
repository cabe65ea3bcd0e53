// The state machine depends on this file, so changing its results requires a new feature level.
/**
 * Comments are stored inline as CriticMarkup, in the format described in `docs/development/notes.md`:
 *
 *     We meet at {==nine==}{>>Ana · 2026-03-14T09:30:00Z · k3f9x2: Too early?<<}{>>Bo · … · k3f9x2: No.<<}.
 *
 * Each mark is self-contained and immutable, so edits and merges only ever add or remove whole marks.
 */

export interface CriticMark {
  /** `start` and `end` enclose a passage. */
  readonly type: 'start' | 'end' | 'comment';
  readonly from: number;
  readonly to: number;
  readonly source: string;
}

export interface CommentSignature {
  readonly name: string;
  /** In UTC, as `2026-03-14T09:30:00Z`. */
  readonly time: string;
  /** The ID of the thread. */
  readonly thread: string;
}

export interface NoteComment {
  readonly source: string;
  /** Null if the comment was written in another app. */
  readonly signature: CommentSignature | null;
  readonly text: string;
}

const threadId = '[a-z\\d]{6}';
const separator = ' · ';
/**
 * In `{==}{>>`, the first brace is the last character of a passage. A comment cannot contain `{>>`, so an unterminated
 * one hides nothing, and matching takes linear time.
 */
export const criticPattern = String.raw`(?:\{>>#${threadId}<<\})?\{==(?!=?\}\{>>)|==\}|\{>>(?:(?!\{>>)[^])*?<<\}`;
export const signaturePattern = String.raw`\{>>([^{}\n]{0,400}?)${separator}(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)${separator}(${threadId}): `;
const anyMark = new RegExp(criticPattern, 'g');
const signed = new RegExp(`^${signaturePattern}`);

export const passageEnd = '==}';

/** Returns the mark that opens a passage. The optional label distinguishes overlapping passages. */
export const passageStart = (label: string | null): string => (label === null ? '{==' : `{>>#${label}<<}{==`);
export const labelOf = (start: CriticMark): string | null =>
  start.source === '{==' ? null : start.source.slice(4, 10);

/** `random` returns a number in [0, 1). */
export function newThreadId(random: () => number): string {
  return Math.floor(random() * 36 ** 6)
    .toString(36)
    .padStart(6, '0');
}

export const mayHaveCriticMarks = (text: string): boolean => /\{==|==\}|\{>>/.test(text);

export function criticMarkAt(from: number, source: string): CriticMark {
  const type = source.endsWith('{==') ? 'start' : source === passageEnd ? 'end' : 'comment';
  return { type, from, to: from + source.length, source };
}

/** Also matches marks inside code, which only the parser can exclude. */
export function criticMarksIn(text: string): CriticMark[] {
  return Array.from(text.matchAll(anyMark), ({ 0: source, index }) => criticMarkAt(index, source));
}

export const withoutCriticMarks = (text: string): string => text.replace(anyMark, '');

/** Removes a truncated comment from the end of an excerpt. */
export const stripTruncatedComment = (excerpt: string): string => excerpt.replace(/\{>>(?:(?!\{>>|<<\})[^])*$/, '');

/** Serialises a comment as a single-line mark, whatever its text contains. */
export function writeComment({ name, time, thread }: CommentSignature, text: string): string {
  return `{>>${escaped(name).replaceAll('·', '&#183;')} · ${time} · ${thread}: ${escaped(text)}<<}`;
}

export function readComment(source: string): NoteComment {
  const [head, name = '', time = '', thread = ''] = signed.exec(source) ?? [];
  if (head === undefined) return { source, signature: null, text: source.slice(3, -3).trim() };
  const signature = { name: unescaped(name), time, thread };
  return { source, signature, text: unescaped(source.slice(head.length, -3)) };
}

/**
 * Tables, code, `%%` and note links are parsed before comments, so their syntax is escaped as entities, which they all
 * ignore.
 */
const escaped = (text: string): string =>
  text.replace(/[{}|`\n\r]|%(?=%)|\[(?=\[)|&(?=#)/g, (character) => `&#${character.charCodeAt(0)};`);

const unescaped = (text: string): string =>
  text.replace(/&#(\d{1,3});/g, (_entity, code: string) => String.fromCharCode(Number(code)));
