/** Recognises the replacements that no typing rule would alter. Checking one is about ten times as fast as typing it. */
import type { EditorState } from '@codemirror/state';
import type { Splice } from '../../notes/text/splices.ts';
import { frameAt } from './frames.ts';
import { neighbourReach } from './keep-marks.ts';
import { lineMarksAt } from './line-marks.ts';
import { contains } from './nodes.ts';
import { pairsAt, innerRangeOf } from './pairs.ts';

/** Text that can have an effect on other lines, or on the character after it. */
const farReaching = /[\n\\<]|%%|\$\$|```|~~~|-->/;
/** Text that can be, or become, part of a mark. */
const markup = /[*_~=`$%\\<>[\]{}^&]|www\.|:\/\/|@/i;

export function isHarmless(state: EditorState, splice: Splice): boolean {
  const { from, to, insert } = splice;
  const { line, textFrom } = lineMarksAt(state, from);
  const removed = state.sliceDoc(from, to);
  if (from < textFrom || farReaching.test(removed) || farReaching.test(insert)) return false;
  const edit = { before: state.sliceDoc(textFrom, from), removed, insert, after: line.text.slice(to - line.from) };
  const frame = frameAt(state, from);
  // Text typed after the closing mark of a block goes on a line of its own.
  if (frame?.name === 'Comment' && from >= frame.to) return false;
  const keepsBlock = frame?.name === 'Table' ? keepsCells(edit) : keepsLineKind(edit);
  return keepsBlock && keepsNeighbours(edit) && !completesRemarkMark(edit) && keepsPairs(state, splice, edit);
}

/** A line's text, split at a replacement. */
interface LineEdit {
  readonly before: string;
  readonly removed: string;
  readonly insert: string;
  readonly after: string;
}

/** Starts of a line that are no marker, fence, rule, definition or indentation. */
export const plainStart = /^(?:[*_~=`#("'@]{0,2}[^\s!-@[-`{-~]|\[{1,2}\p{L}{2}(?!.*\]:)|\d+[^\d.)])/u;
const longestStart = 100;
const letters = /^\p{L}[\p{L}\p{M} ]+\p{L}$/u;

function keepsLineKind({ before, removed, insert, after }: LineEdit): boolean {
  if (letters.test(removed) && letters.test(insert)) return true;
  const start = before.slice(0, longestStart);
  return [removed, insert].every((text) => plainStart.test(start + text + after.slice(0, longestStart)));
}

function keepsCells(edit: LineEdit): boolean {
  const { before, removed, insert, after } = edit;
  const isInBody = /[^\s|:-]/.test(before + removed + after) && after !== '' && !(removed + insert).includes('|');
  // The space next to a pipe is a mark.
  const removesPadding = before.endsWith('|') && removed.startsWith(' ');
  return isInBody && !removesPadding && (before.startsWith('|') || keepsLineKind(edit));
}

/**
 * A hyphen is no markup by itself, but can complete a remark's mark.
 *
 *     '‸a <!--b -x-> c-->' Find:"x" ReplaceAll:"" → '‸a <!--b --\> c-->'
 *     '‸a <!--b x-> c-->' Find:"x" ReplaceAll:"-" → '‸a <!--b --\> c-->'
 */
function completesRemarkMark({ before, insert, after }: LineEdit): boolean {
  return /<!--|-->/.test(before.slice(-3) + insert + after.slice(0, 3));
}

/** What a mark means depends on the kind of character next to it. */
function keepsNeighbours({ before, removed, insert, after }: LineEdit): boolean {
  const left = before.slice(-1);
  const right = after.slice(0, 1);
  return (
    left !== '\\' &&
    (!markup.test(left) || areAlike((removed + right).slice(0, 1), (insert + right).slice(0, 1))) &&
    (!markup.test(right) || areAlike((left + removed).slice(-1), (left + insert).slice(-1)))
  );
}

const kinds = [/\p{L}/u, /\p{N}/u, /^\s?$/, /[.,:;?，。：；？]/];

const areAlike = (one: string, other: string): boolean => kinds.some((kind) => kind.test(one) && kind.test(other));

function keepsPairs(state: EditorState, splice: Splice, { removed, insert }: LineEdit): boolean {
  const { from, to } = splice;
  if (markup.test(removed) || markup.test(insert))
    return pairsAt(state, { from: from - neighbourReach, to: to + neighbourReach }).length === 0;
  return pairsAt(state, splice).every((pair) => {
    const text = innerRangeOf(pair);
    if (pair.kind === 'symbol' || pair.label !== undefined || pair.open === '<') return false;
    if (!contains(text, splice)) return from >= pair.to || to <= pair.from;
    return /\S/.test(insert) || /\S/.test(state.sliceDoc(text.from, from)) || /\S/.test(state.sliceDoc(to, text.to));
  });
}
