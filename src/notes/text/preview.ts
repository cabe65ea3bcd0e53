import type { Text } from '@codemirror/state';
import { stripTruncatedComment, withoutCriticMarks } from './critic-marks.ts';
import { frontMatterEnd } from './tags-and-links.ts';
import { surrogateSafeLength } from './unicode.ts';

const previewLength = 120;
/**
 * Matches runs of spaces, or unusual whitespace such as a tab. Matching single spaces too would slow down listing all
 * notes.
 */
const spacesToShorten = /[^\S\n]{2,}|[^\S\n ]/g;
const previews = new WeakMap<Text, string>();

/** Returns the first characters of a text, without front matter, comments, empty lines and repeated spaces. */
export function previewOf(text: Text): string {
  const preview = previews.get(text) ?? extractPreview(text);
  previews.set(text, preview);
  return preview;
}

function extractPreview(text: Text): string {
  const start = frontMatterEnd(text);
  // Read extra, because whitespace is collapsed.
  const head = withoutCriticMarks(stripTruncatedComment(text.sliceString(start, start + previewLength * 4)))
    .replace(spacesToShorten, ' ')
    .replace(/ ?\n\s*/g, '\n')
    .trim();
  return head.slice(0, surrogateSafeLength(head, Math.min(previewLength, head.length)));
}
