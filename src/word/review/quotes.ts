/** Quotes tracked changes in comments. Curly quotation marks keep such a comment from being read as a suggestion. */
import type { PictureUrls } from '../../markdown/writing/write-runs.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { Attribution } from '../reader/document.ts';
import { replacementOf, type TrackedChange } from './file-text.ts';
import { linePrefixFor, splitIntoLines, writeFragment } from './new-text.ts';
import { objectPlaceholder } from '../plain-text.ts';
import type { Segment } from './segments.ts';

export interface AttributedText extends Attribution {
  readonly text: string;
}

/** Returns the text of the same line on both sides of a change, a few words each. */
export function changeContextOf({ from, to }: TextRange, text: string): [before: string, after: string] {
  const [before = ''] = /(?<![\p{LC}\p{N}])[^\n]{0,24}$/u.exec(text.slice(Math.max(0, from - 60), from)) ?? [];
  const [after = ''] = /^[^\n]{0,24}(?![\p{LC}\p{N}])/u.exec(text.slice(to, to + 60)) ?? [];
  return [before.trimStart(), after.trimEnd()];
}

export const toReadableText = (text: string): string => text.replaceAll(objectPlaceholder, '…').replaceAll('\t', ' | ');

export const quoteText = (text: string): string => `“${toReadableText(text).trim()}”`;

export function quoteChange(change: TrackedChange, text: string, pictures: PictureUrls): string {
  const { segments, role, newRole } = change;
  const [before, after] = changeContextOf(change, text);
  const original = segments.filter(({ inserted }) => inserted === undefined);
  const sides = newRole
    ? [role, newRole].map(linePrefixFor)
    : [original, replacementOf(change)].map((side) => markdownOf(side, pictures));
  return sides.map((side) => quoteText(before + side + after)).join(' → ');
}

/**
 * Returns replies that credit other reviewers' changes within an insertion. Suggestions cannot nest, so those changes
 * are folded into the insertion itself.
 */
export function quoteAmendments({ segments, by }: TrackedChange, pictures: PictureUrls): AttributedText[] {
  const amendments: { by: Attribution; segments: Segment[] }[] = [];
  for (const [index, segment] of segments.entries()) {
    const editor = segment.deleted ?? segment.inserted ?? by;
    if (editor.author === by.author) continue;
    const last = amendments.at(-1);
    if (last?.by.author === editor.author && last.segments.at(-1) === segments[index - 1]) last.segments.push(segment);
    else amendments.push({ by: editor, segments: [segment] });
  }
  return amendments.map((amendment) => {
    const sides = [
      amendment.segments.filter(({ deleted }) => deleted),
      amendment.segments.filter(({ deleted }) => !deleted),
    ];
    return { ...amendment.by, text: sides.map((side) => quoteText(markdownOf(side, pictures))).join(' → ') };
  });
}

function markdownOf(segments: readonly Segment[], pictures: PictureUrls): string {
  const { lines } = splitIntoLines([{ type: 'line', role: { type: 'paragraph' } }, ...segments]);
  return lines
    .map(
      ({ role, cells }) => linePrefixFor(role) + cells.map((cell) => writeFragment(cell, pictures, false)).join('\t'),
    )
    .join('\n');
}
