/** Takes tags out of a text, with the spaces, commas and empty lines that they would leave behind. */
import { mayHaveCriticMarks } from '../../text/critic-marks.ts';
import type { SourceRange } from '../parsed-note.ts';

export interface PlacedTag extends SourceRange {
  readonly isProperty: boolean;
}

/** Enough of a line to judge a tag. A line may have a million characters. */
const contextLength = 200;
/** The marks of quotes, list items and tasks. */
const lineMarks = /^(?:\s*(?:>|(?:[-+*]|\d+[.)])\s|\[.\]\s))*/;
const punctuation = /^[*=~]*[.,;:!?)，。、；：！？）]/;
/** At the start of a line, these would begin a list, a quote, a heading or code. */
const blockMark = /^\s+(?:(?:[-+*]|#+|\d+[.)])\s|>|```|~~~|\$\$)/;

/**
 * Returns true if the name must stay as a word when its tag goes: `Go to #Lisbon, then home` becomes `Go to Lisbon, then home`.
 * It also stays in `#trip - our plans`, which would become a list, and below a comment, which needs its passage.
 */
export function staysAsWord(text: string, { from, to, isProperty }: PlacedTag): boolean {
  if (isProperty) return false;
  if (mayHaveCriticMarks(text.slice(Math.max(0, from - '{==#'.length), to + '==}'.length))) return true;
  const { before, after } = lineAround(text, { from: from - 1, to });
  if (/^[,，]\s*#/.test(after)) return false;
  const followsWord = /[\p{L}\p{N}]/u.test(before.replace(lineMarks, '').replace(/#\S+/g, ''));
  return punctuation.test(after) || (followsWord ? /^[*=~]*\s*\p{L}/u : blockMark).test(after);
}

/** Returns the ranges to delete. They may overlap. `tags` are in the order of the text. */
export function removalRanges(text: string, tags: readonly PlacedTag[]): SourceRange[] {
  const hashes: SourceRange[] = [];
  const runs: PlacedTag[] = [];
  for (const tag of tags) {
    if (staysAsWord(text, tag)) {
      hashes.push({ from: tag.from - 1, to: tag.from });
      continue;
    }
    const whole = withOwnMarks(text, tag);
    const last = runs.at(-1);
    const continuesRun = last !== undefined && /^[ \t,，]*$/.test(text.slice(last.to, whole.from));
    if (continuesRun) runs[runs.length - 1] = { ...last, to: whole.to };
    else runs.push(whole);
  }
  return [...hashes, ...runs.map((run) => wholeLine(text, run) ?? withSeparator(text, run))];
}

/** Adds the `#`, and the marks that enclose nothing else: `**#trip**` or `"trip"`. */
function withOwnMarks(text: string, tag: PlacedTag): PlacedTag {
  const enclosing = tag.isProperty ? /["']/ : /[*=~]/;
  let { from, to } = tag;
  if (text[from - 1] === '#') from -= 1;
  while (enclosing.test(text.charAt(to)) && text[from - 1] === text[to]) [from, to] = [from - 1, to + 1];
  return { ...tag, from, to };
}

/** Returns the line if it has nothing but the tags and a bullet. A paragraph takes one of its empty lines along. */
function wholeLine(text: string, run: SourceRange): SourceRange | null {
  const { before, after } = lineAround(text, run);
  if (!/^\s*(?:[-+*]\s+)?$/.test(before) || !/^[\s,]*$/.test(after)) return null;
  const [from, end] = [run.from - before.length, run.to + after.length];
  const to = text[end] === '\n' ? end + 1 : end;
  const followsEmptyLine = from >= 2 && text.startsWith('\n\n', from - 2);
  if (to === end) return { from: Math.max(0, from - (followsEmptyLine ? 2 : 1)), to };
  if (text[to] === '\n') return { from, to: from === 0 || followsEmptyLine ? to + 1 : to };
  return { from: to === text.length && followsEmptyLine ? from - 1 : from, to };
}

/** Adds the separator behind the tags. The last tags of a line or a list take the one before them. */
function withSeparator(text: string, run: PlacedTag): SourceRange {
  const { before, after } = lineAround(text, run);
  const behind = /^[,，]?[ \t]*/.exec(after)?.[0] ?? '';
  const isLast = /^(?:$|\])/.test(after.slice(behind.length)) || (run.isProperty && /^["']/.test(after));
  if (!isLast && behind !== '') return { from: run.from, to: run.to + behind.length };
  // An empty task needs the space behind its box.
  const words = run.isProperty ? before : before.replace(lineMarks, '');
  const inFront = isLast ? (/[,，]?[ \t]*$/.exec(words)?.[0] ?? '') : '';
  return { from: run.from - inFront.length, to: run.to };
}

function lineAround(text: string, { from, to }: SourceRange): { readonly before: string; readonly after: string } {
  const before = text.slice(Math.max(0, from - contextLength), from);
  const [after = ''] = text.slice(to, to + contextLength).split('\n', 1);
  return { before: before.slice(before.lastIndexOf('\n') + 1), after };
}
