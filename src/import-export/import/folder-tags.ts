/** Raftpad has no folders, so an import can turn them into nested tags. */
import { inWordPunctuation, tagAt } from '../../markdown/grammar/tag-spelling.ts';
import { tagParagraph } from '../../markdown/tags/tag-edits.ts';
import { runToCompletion } from '../../notes/text/run-to-completion.ts';

const maxTagLength = 99;
const letter = String.raw`\p{L}\p{N}_\p{Extended_Pictographic}`;
const word = new RegExp(String.raw`[${letter}](?:[${letter}\p{M}\u200d]|${inWordPunctuation})*`, 'gu');

/** Converts a name or a path into a tag without `#`: `Work/Q1 plans` becomes `Work/Q1-plans`. Empty if nothing is left. */
export function tagNameOf(path: string): string {
  const names = path
    .normalize('NFC')
    .split('/')
    .map((name) => name.match(word)?.join('-'))
    .filter((name) => name !== undefined);
  const tag = Array.from(names.join('/'))
    .slice(0, maxTagLength)
    .join('')
    .replace(/[/-]+$/, '');
  // `#2024` would be read as a number rather than a tag.
  return tag === '' || tagAt(`#${tag}`, 0) !== null ? tag : `_${tag}`;
}

export function withFolderTag(text: string, tag: string): string {
  if (tag === '') return text;
  const { from, insert } = runToCompletion(tagParagraph(text, tag));
  return text.slice(0, from) + insert + text.slice(from);
}
