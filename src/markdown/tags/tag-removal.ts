/**
 * Removes tags from a note. A tag in a sentence loses only its `#`. Any other tag is deleted, along with the spaces,
 * commas and blank lines that it would leave behind.
 */
import type { Splice } from '../../notes/text/splices.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { PositionedTag } from './lines-of-tags.ts';

/** How many characters around a tag to search for separators. The whole line could have a million. */
const contextLength = 200;

/** `tags` must be all the tags in the text, in document order. The returned splices may overlap. */
export function removalSplices(
  text: string,
  tags: readonly PositionedTag[],
  goes: (tag: PositionedTag) => boolean,
): Splice[] {
  const hashes: Splice[] = [];
  const runs: PositionedTag[] = [];
  for (const [index, tag] of tags.entries()) {
    if (!goes(tag)) continue;
    if (tag.isWord) {
      // In `#旅行#计划`, the second word would continue the first tag.
      const before = tags[index - 1];
      hashes.push({
        from: tag.from - 1,
        to: tag.from,
        insert: before?.to === tag.from - 1 && !goes(before) ? ' ' : '',
      });
      continue;
    }
    const whole = withOwnMarks(text, tag);
    const last = runs.at(-1);
    const continuesRun = last !== undefined && /^[ \t,，、]*$/.test(text.slice(last.to, whole.from));
    if (continuesRun) runs[runs.length - 1] = { ...last, to: whole.to };
    else runs.push(whole);
  }
  const removals = runs.map((run) => ({ ...(wholeLine(text, run) ?? withSeparator(text, run)), insert: '' }));
  const inProperties = removals.filter((_, index) => runs[index]?.isProperty === true);
  const hyphens = tags
    .filter((tag) => tag.isProperty && !goes(tag))
    .flatMap((tag) => keepingWhole(text, tag, inProperties));
  return [...hashes, ...removals, ...hyphens];
}

/**
 * Hyphenates a multi-word tag if removing the last comma would split it in two: `tags: trip, New York` becomes `tags:
 * New-York`.
 */
function keepingWhole(text: string, tag: PositionedTag, removals: readonly Splice[]): Splice[] {
  if (text.slice(tag.from, tag.to) === tag.name) return [];
  const from = removals.find((removal) => removal.to === tag.from)?.from ?? tag.from;
  const to = removals.find((removal) => removal.from === tag.to)?.to ?? tag.to;
  const { before, after } = lineAround(text, { from, to });
  const isAlone = /[:：]\s*$/.test(before) && !/^\s*[,，、]/.test(after);
  return isAlone ? [{ from: tag.from, to: tag.to, insert: tag.name }] : [];
}

/** Extends a tag's range to include its `#`, and any quotes that enclose only the tag. */
function withOwnMarks(text: string, tag: PositionedTag): PositionedTag {
  const from = text[tag.from - 1] === '#' ? tag.from - 1 : tag.from;
  const isQuoted = /["']/.test(text.charAt(tag.to)) && text[from - 1] === text[tag.to];
  return isQuoted ? { ...tag, from: from - 1, to: tag.to + 1 } : { ...tag, from };
}

/**
 * Returns the whole line if it contains only the tags (and a dash, in front matter). If the line is a paragraph,
 * includes one adjacent blank line.
 */
function wholeLine(text: string, run: TextRange): TextRange | null {
  const { before, after } = lineAround(text, run);
  if (!/^\s*(?:-\s*)?$/.test(before) || !/^[\s,，、]*$/.test(after)) return null;
  const from = run.from - before.length;
  const end = run.to + after.length;
  const to = text[end] === '\n' ? end + 1 : end;
  const followsEmptyLine = from >= 2 && text.startsWith('\n\n', from - 2);
  if (to === end) return { from: Math.max(0, from - (followsEmptyLine ? 2 : 1)), to };
  if (text[to] === '\n') return { from, to: from === 0 || followsEmptyLine ? to + 1 : to };
  return { from: to === text.length && followsEmptyLine ? from - 1 : from, to };
}

/** Extends the range over the following separator, or over the preceding one at the end of a line or list. */
function withSeparator(text: string, run: PositionedTag): TextRange {
  const { before, after } = lineAround(text, run);
  const behind = /^[,，、]?[ \t]*/.exec(after)?.[0] ?? '';
  const isLast = /^(?:$|\])/.test(after.slice(behind.length)) || (run.isProperty && /^["']/.test(after));
  if (!isLast && behind !== '') return { from: run.from, to: run.to + behind.length };
  const inFront = isLast ? (/[,，、]?[ \t]*$/.exec(before)?.[0] ?? '') : '';
  return { from: run.from - inFront.length, to: run.to };
}

function lineAround(text: string, { from, to }: TextRange): { readonly before: string; readonly after: string } {
  const before = text.slice(Math.max(0, from - contextLength), from);
  const [after = ''] = text.slice(to, to + contextLength).split('\n', 1);
  return { before: before.slice(before.lastIndexOf('\n') + 1), after };
}
