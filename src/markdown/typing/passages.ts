/** Finds valid positions for comment marks. */
import type { EditorState } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { NodeNames } from '../node-kinds.ts';
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { inlineTexts, expandToAtomicSpans } from './inline-text.ts';
import { nodeAround, subtractRanges } from './nodes.ts';
import { addressOf, moveOutsidePairs, pairsAround } from './pairs.ts';
import { moveOutsideMarks } from './runs.ts';

/** Trims a range to its first and last commentable text. Returns null if it is empty or contains only code or formulas. */
export function passageIn(state: EditorState, range: TextRange): TextRange | null {
  const texts = inlineTexts(state, range)
    .flatMap((text) => withoutBlockMarks(state, text))
    .filter((text) => takesComments(state, text));
  const first = texts[0];
  const last = texts.at(-1);
  if (first === undefined || last === undefined) return null;
  const from = first.to - state.sliceDoc(first.from, first.to).trimStart().length;
  const to = last.from + state.sliceDoc(last.from, last.to).trimEnd().length;
  return { from: edgeAt(state, from, 'from'), to: edgeAt(state, to, 'to') };
}

/**
 * Removes block syntax from a range. Line markers not yet followed by a space, and a heading's closing `#`s, would
 * otherwise count as text.
 */
function withoutBlockMarks(state: EditorState, text: TextRange): TextRange[] {
  const names: NodeNames = ['CalloutMark', 'FootnoteLabel', 'TaskMarker', 'ListMark', 'HeaderMark'];
  const marks = [nodeAround(state, text.from, 1, names), nodeAround(state, text.to, -1, names)];
  return subtractRanges(
    text,
    marks.flatMap((mark) => mark ?? []),
  );
}

/** Whether comment marks can go here. One before a link definition or a block's `%%` would turn it into a paragraph. */
function takesComments(state: EditorState, { from, to }: TextRange): boolean {
  const node = nodeAround(state, from, 1, ['LinkReference', 'Comment']);
  const isBlock = node !== null && (node.name !== 'Comment' || state.doc.lineAt(node.from).to < node.to);
  return !isBlock && withoutCriticMarks(state.sliceDoc(from, to)).trim() !== '';
}

/** Moves a passage's edge out of any URL, attachment, tag, code or formula, which can only be commented on as a whole. */
function edgeAt(state: EditorState, position: number, side: keyof TextRange): number {
  const pairs = pairsAround(state, position);
  const link = pairs.find(
    (pair) => pair.close.includes('](attachments/') || position >= (addressOf(pair)?.from ?? Infinity),
  );
  const word = nodeAround(state, position, side === 'from' ? 1 : -1, ['URL', 'NoteTag', 'BlockId', 'HTMLTag']);
  const whole = expandToAtomicSpans(link ?? word ?? { from: position, to: position }, pairs);
  return moveOutsideMarks(state, moveOutsidePairs(state, whole[side]));
}

/** Returns the end of the nearest text above a position, or else below it. Returns null if the note has no text. */
export function nearestTextPosition(state: EditorState, position: number): number | null {
  const { doc } = state;
  const start = doc.lineAt(position).number;
  for (let step = 0; step < doc.lines; step += 1) {
    const passage = passageIn(state, doc.line(step < start ? start - step : step + 1));
    if (passage !== null) return passage.to;
  }
  return null;
}
