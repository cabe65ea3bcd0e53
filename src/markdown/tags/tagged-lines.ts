/** A note's tags, line by line, for merging. It takes the whole note to tell whether a `#word` or a property is a tag. */
import { runToCompletion } from '../../notes/text/run-to-completion.ts';
import { Text } from '@codemirror/state';
import { splicesOf } from '../../text/allowed-part.ts';
import { tagChanges, type TagEdit } from './tag-edits.ts';
import { findTagOccurrences } from './tag-occurrences.ts';

const maxChangedTags = 64;

export interface TaggedLine {
  readonly text: string;
  readonly tags: readonly string[];
}

export function taggedLines(texts: readonly string[]): TaggedLine[] {
  const lines = texts.map((text) => ({ text, tags: [] as string[] }));
  const note = Text.of(texts.length === 0 ? [''] : texts);
  for (const { name, range } of runToCompletion(findTagOccurrences(note.toString())))
    lines[note.lineAt(range?.from ?? 0).number - 1]?.tags.push(name);
  return lines;
}

/** Returns the distinct tags that are in `line` but not in `other`. */
export function tagsOnlyIn(line: TaggedLine, other: TaggedLine): string[] {
  const others = new Set(other.tags);
  return [...new Set(line.tags)].filter((tag) => !others.has(tag));
}

/**
 * Whether two lines differ only in tags and their separators. A tag in a sentence may lose its `#` and remain as a
 * word.
 */
export function differOnlyInTags(before: TaggedLine, after: TaggedLine): boolean {
  const changed = [...tagsOnlyIn(before, after), ...tagsOnlyIn(after, before)];
  if (changed.length === 0 || changed.length > maxChangedTags) return before.text === after.text;
  // Merging two tags can leave the same tag twice in a sentence.
  const twice = after.tags.slice(0, maxChangedTags).filter((name, i) => after.tags.indexOf(name) < i);
  const names = [...changed, ...twice].sort((a, b) => b.length - a.length);
  // Tag names contain no regex metacharacters.
  const tag = new RegExp(`[,，、]?["']?#?(?:${names.join('|')})["']?[,，、]?`, 'g');
  const rest = ({ text }: TaggedLine): string =>
    text
      .replace(/(?<=\S)\s+/g, '')
      .replace(tag, '')
      .replace(/^\s*[-+*]?$|[,，、](?=#)/g, '');
  return rest(before) === rest(after);
}

/**
 * Returns the lines after an edit, with null for any that it empties. If the edit cannot be applied, they are
 * unchanged.
 */
export function applyTagEditToLines(texts: readonly string[], edit: TagEdit): (string | null)[] {
  const note = Text.of(texts.length === 0 ? [''] : texts);
  const changes = runToCompletion(tagChanges(note, edit));
  const lines: (string | null)[] = [...texts];
  for (const { from, to, insert } of changes === null ? [] : splicesOf(changes).reverse()) {
    for (let number = note.lineAt(from).number; number <= note.lineAt(to).number; number += 1) {
      const line = note.line(number);
      const text = lines[number - 1] ?? '';
      const rest = text.slice(0, Math.max(0, from - line.from)) + insert + text.slice(to - line.from);
      lines[number - 1] = rest === '' && line.length > 0 ? null : rest;
    }
  }
  return lines;
}
