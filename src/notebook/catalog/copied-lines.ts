import type { Text } from '@codemirror/state';
import { mayHaveMentionsOrComments } from '../../markdown/agenda/note-agenda.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import type { NoteId } from '../../notes/types.ts';
import type { InboxItem } from './agenda.ts';

export interface LineInNote {
  readonly note: NoteId;
  readonly key: string;
}

/** A key that identical lines share, even across notes. */
export const lineContentKey = ({ key, isTicked }: InboxItem): string => `${key.replace(/\.\d+$/, '')} ${isTicked}`;

/**
 * Recognises lines that were copied from another note. Matching text is not enough, because `@Ana please review this`
 * below a second report is a new request. A copy must also share its original's signature, or the line above or below
 * it.
 */
export class OriginalLines {
  /** The key of the line in each note, by context. The note that had it first is the original. */
  readonly #holders = new Map<string, Map<NoteId, string>>();
  readonly #contexts = new Map<NoteId, Set<string>>();

  add({ note, text }: SearchableNote, lines: readonly InboxItem[]): void {
    const contexts = this.#contexts.get(note) ?? new Set<string>();
    for (const line of lines) {
      for (const context of contextsOf(line, text).filter((each) => !contexts.has(each))) {
        contexts.add(context);
        this.#holders.getOrInsertComputed(context, () => new Map()).set(note, line.key);
      }
    }
    if (contexts.size > 0) this.#contexts.set(note, contexts);
  }

  /** Replaces a note's lines. Those that it already had keep their precedence over copies. */
  replace(source: SearchableNote, lines: readonly InboxItem[]): void {
    const { note } = source;
    const earlier = this.#contexts.get(note) ?? [];
    this.#contexts.delete(note);
    this.add(source, lines);
    for (const context of earlier) {
      if (this.#contexts.get(note)?.has(context) === true) continue;
      this.#holders.get(context)?.delete(note);
      if (this.#holders.get(context)?.size === 0) this.#holders.delete(context);
    }
  }

  /** Returns the line in another note that `line` was copied from, if any. */
  originalOf({ note, text }: SearchableNote, line: InboxItem): LineInNote | undefined {
    for (const context of contextsOf(line, text)) {
      const [first] = this.#holders.get(context) ?? [];
      if (first !== undefined && first[0] !== note) return { note: first[0], key: first[1] };
    }
    return undefined;
  }
}

/** For more lines than this, as in an import, searching a note is no cheaper than parsing it. */
const maxSearchedLines = 50;
const maxSearchedWords = 12;

/** Returns a test that rules out, without parsing, most texts that contain no original of any of the lines. */
export function mayContainOriginals(lines: readonly Pick<InboxItem, 'words'>[]): (text: Text) => boolean {
  if (lines.length > maxSearchedLines) return () => true;
  const wordsByLine = lines.map(({ words }) => words.match(/[\p{L}\p{N}]+/gu)?.slice(0, maxSearchedWords) ?? []);
  const hasWordsOfLine = (block: string): boolean => {
    // A comment's marks can split a word.
    const searched = block + withoutCriticMarks(block);
    return wordsByLine.some((words) => words.every((word) => searched.includes(word)));
  };
  return (text) => text.toString().split('\n\n').filter(mayHaveMentionsOrComments).some(hasWordsOfLine);
}

const comparedLength = 200;
const maxEmptyLines = 5;

function contextsOf(line: InboxItem, text: Text): string[] {
  const neighbours =
    line.signature === '' ? [-1, 1].flatMap((step) => neighbourOf(line.line.line, step, text) ?? []) : [];
  return (neighbours.length === 0 ? [''] : neighbours).map((neighbour) => `${lineContentKey(line)} ${neighbour}`);
}

function neighbourOf(number: number, step: number, text: Text): string | null {
  for (let distance = 1; distance <= maxEmptyLines + 1; distance += 1) {
    const other = number + step * distance;
    const words = other < 1 || other > text.lines ? '' : text.line(other).text.slice(0, comparedLength).trim();
    if (words !== '') return words;
  }
  return null;
}
