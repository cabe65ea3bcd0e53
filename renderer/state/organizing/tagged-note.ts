import { isWritableTag } from '../../../src/markdown/tags/tag-names.ts';

/** Returns the initial text of a note created under a tag, leaving the first and last lines blank for typing. */
export function initialTextForTag(tag: string | null): string {
  if (tag === null) return '';
  // Only front matter can hold a tag such as `2024`.
  return isWritableTag(tag) ? `\n\n#${tag}\n` : `---\ntags: [${tag}]\n---\n`;
}
