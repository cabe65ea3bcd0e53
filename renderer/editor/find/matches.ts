/** Finds text as the editor shows it, so a phrase may cross bold text, links and comments. */
import type { SearchQuery } from '@codemirror/search';
import { Text } from '@codemirror/state';
import type { EditorState } from '@codemirror/state';
import type { NodeNames } from '../../../src/markdown/node-kinds.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import { editableRangesOf, frameAt } from '../../../src/markdown/typing/frames.ts';
import { lineMarksAt, linesBetween } from '../../../src/markdown/typing/line-marks.ts';
import { contains, isParsed, nodeAround } from '../../../src/markdown/typing/nodes.ts';
import { commentMarksOf } from '../../../src/markdown/typing/pairs.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { cellsOf } from '../../../src/markdown/typing/table-cells.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { hiddenTextAt } from '../marks/hidden-text.ts';
import { fullSyntaxTree } from '../syntax/full-syntax-tree.ts';

/** A match. Its range refers to the source, and includes any hidden marks within it. */
export interface FindMatch extends TextRange {
  /** The matched text as rendered, followed by any capture groups. */
  readonly match: readonly [string, ...(string | undefined)[]];
  /** False if the match covers only part of a character, such as the `e` of `é`. */
  readonly isExact: boolean;
  /** Maps part of the match to source ranges, split at any hidden marks. */
  piecesOf(from?: number, to?: number): TextRange[];
}

export interface MatchCount {
  /** The 1-based index of the selected match. */
  readonly current: number | null;
  readonly total: number;
  /** Whether there are more than `total` matches. */
  readonly hasMore: boolean;
}

const maxHits = 9_999;

export function countMatches(state: EditorState, query: SearchQuery): MatchCount {
  const { main } = state.selection;
  let current: number | null = null;
  let total = 0;
  for (const hit of findMatches(state, query)) {
    if (total === maxHits) return { current, total, hasMore: true };
    total += 1;
    if (hit.from === main.from && hit.to === main.to) current = total;
  }
  return { current, total, hasMore: false };
}

/** Yields the matches at or after `from`, including those in folds. */
export function findMatches(state: EditorState, query: SearchQuery, from = 0): Generator<FindMatch> {
  const parsed = ensureFullyParsed(state);
  return hitsIn(parsed, parsedNoteOf(parsed).tree.topNode, query, from);
}

/** How much text to search on either side of the range. Rounding to it lets small scrolls reuse the searched text. */
const nearLength = 2_048;

/** Returns the matches that touch a range. Unlike `findMatches`, this is fast enough to run on every keystroke. */
export function findMatchesNear(state: EditorState, query: SearchQuery, range: TextRange): FindMatch[] {
  const from = Math.max(0, (Math.floor(range.from / nearLength) - 1) * nearLength);
  const to = Math.min(parsedNoteOf(state).tree.length, (Math.ceil(range.to / nearLength) + 1) * nearLength);
  return from < to ? [...hitsIn(state, { from, to }, query, from, range)] : [];
}

/** Returns the shown text of a range within one block. */
export function visibleTextIn(state: EditorState, { from, to }: TextRange): string {
  const { topNode } = parsedNoteOf(state).tree;
  const { shown } = searchedText(state, topNode.childAfter(from) ?? topNode);
  return shown.text.slice(shown.positionOf(from), shown.positionOf(to));
}

/** Returns a fully parsed state. It takes a transaction for a state to pick up the parser's progress. */
export function ensureFullyParsed(state: EditorState): EditorState {
  if (isParsed(state, state.doc.length)) return state;
  fullSyntaxTree(state);
  return state.update({}).state;
}

interface SearchedText {
  readonly shown: VisibleText;
  readonly text: Text;
}

/** Cached by document, then by range. */
const searchedTexts = new WeakMap<Text, Map<string, SearchedText>>();

/** Footnote labels are excluded, because they must keep matching their references. */
const omitted: NodeNames = ['FootnoteLabel'];

function searchedText(state: EditorState, range: TextRange): SearchedText {
  const known = searchedTexts.get(state.doc) ?? new Map<string, SearchedText>();
  searchedTexts.set(state.doc, known);
  const key = `${range.from} ${range.to}`;
  const before = known.get(key);
  if (before !== undefined) return before;
  const shown = new VisibleText(parsedNoteOf(state), range, omitted, lineMarksIn(state, range));
  const searched = { shown, text: Text.of(shown.text.split('\n')) };
  known.set(key, searched);
  return searched;
}

/** `VisibleText` hides a lone bullet or `>` anyway. Skipping these lines saves a third of the time in a 200 kB list. */
const plainLine = /^(?:[-+*>] )?\p{L}|^>?$/u;

/**
 * Returns the indentation and the marks before each line's text. A callout's type is left, because it can be its title.
 *
 *     '‸- a b⏎  c' Find:" " ReplaceAll:"_" → '‸- a_b⏎  c'
 *     '‸1. a⏎   - b' Pattern:"^\w" ReplaceAll:"c" → '‸1. c⏎   - c'
 *     '‸[^1]: a⏎⏎    b' Pattern:".+" ReplaceAll:"c" → '‸[^1]: c⏎⏎    c'
 */
function lineMarksIn(state: EditorState, range: TextRange): TextRange[] {
  return linesBetween(state, range.from, range.to).flatMap(({ from, text }) => {
    if (plainLine.test(text)) return [];
    const { heading, textFrom } = lineMarksAt(state, from);
    const to = heading.startsWith('[!') ? textFrom - heading.length : textFrom;
    return from < to && to <= range.to ? { from, to } : [];
  });
}

/** Yields the matches in `range` from `start` on, if they touch `wanted`. */
function* hitsIn(
  state: EditorState,
  range: TextRange,
  query: SearchQuery,
  start: number,
  wanted = range,
): Generator<FindMatch> {
  if (!query.valid) return;
  const { shown, text } = searchedText(state, range);
  const first = shown.positionOf(wanted.from);
  const last = shown.positionOf(wanted.to);
  const cursor = query.getCursor(text, Math.min(text.length, shown.positionOf(start)));
  for (let next = cursor.next(); next.done !== true; next = cursor.next()) {
    const found: TextRange & { readonly precise?: boolean; readonly match?: readonly string[] } = next.value;
    if (found.from > last) return;
    if (found.to < first) continue;
    const piecesOf = (from = 0, to = found.to - found.from): TextRange[] =>
      piecesIn(shown, { from: found.from + from, to: found.from + to });
    const pieces = piecesOf();
    if (!pieces.every((piece) => isWritten(state, piece)) || pieces.every((piece) => isPadding(state, piece))) continue;
    yield {
      from: pieces[0]?.from ?? 0,
      to: pieces.at(-1)?.to ?? 0,
      match: [shown.text.slice(found.from, found.to), ...(found.match?.slice(1) ?? [])],
      isExact: found.precise !== false,
      piecesOf,
    };
  }
}

function piecesIn(shown: VisibleText, { from, to }: TextRange): TextRange[] {
  const whole = shown.sourceOf(from, to);
  if (from === to) return [{ from: whole.from, to: whole.from }];
  if (whole.to - whole.from === to - from) return [whole];
  const pieces: { from: number; to: number }[] = [];
  for (let at = from; at < to; at += 1) {
    const letter = shown.sourceOf(at, at + 1);
    const last = pieces.at(-1);
    if (last !== undefined && letter.from <= last.to) last.to = letter.to;
    else pieces.push({ from: letter.from, to: letter.to });
  }
  return pieces;
}

/** Syntax that the editor renders, but that isn't part of the note's wording. */
const signs: NodeNames = ['ListMark', 'TableDelimiter', 'CalloutMark', 'FootnoteReference'];

/**
 * Replacing part of a remark's mark could expose the remark, so only whole marks are found.
 *
 *     '‸5% %%a 6%, b%%' Find:"%" ReplaceAll:"" → '‸5 %%a 6, b%%'
 *     '‸a--b <!--c-->' Find:"--" ReplaceAll:"—" → '‸a—b <!--c-->'
 *     '‸a! <!--b!-->' Find:"!" ReplaceAll:"" → '‸a <!--b-->'
 *     '‸a %%b%%' Find:"%%" ReplaceAll:"" → '‸a b'
 */
function isInRemarkMark(state: EditorState, position: number): boolean {
  const remark = nodeAround(state, position, 0, ['Comment']);
  if (remark === null) return false;
  const { open, close } = commentMarksOf(remark, parsedNoteOf(state));
  return position < remark.from + open.length || position > remark.to - close.length;
}

/**
 * Returns true for spaces that only pad a cell, and for the edges of a line that is only syntax.
 *
 *     '‸| a b  |⏎| ---- |' Find:" " ReplaceAll:"_" → '‸| a_b  |⏎| ---- |'
 *     '‸- a⏎⏎  |b c|⏎  |-|' Find:" " ReplaceAll:"_" → '‸- a⏎⏎  |b_c|⏎  |-|'
 *     '‸|a|⏎|-|⏎|b|' Pattern:"$" ReplaceAll:"." → '‸|a.|⏎|-|⏎|b.|'
 *     '‸a⏎```⏎b⏎```' Pattern:"$" ReplaceAll:";" → '‸a;⏎```⏎b;⏎```'
 */
function isPadding(state: EditorState, range: TextRange): boolean {
  const { from, to } = range;
  if (/[^ \t]/.test(state.sliceDoc(from, to))) return false;
  const line = state.doc.lineAt(from);
  const frame = frameAt(state, from);
  if (frame?.name === 'FencedCode' && line.number === frame.first.number) return true;
  if (frame !== null && editableRangesOf(state, frame, line).length === 0) return true;
  return from < to && frame?.name === 'Table' && !cellsOf(state, line).some((cell) => contains(cell, range));
}

/** Returns false for `signs`, attachment URLs, and parts of remarks' marks and of formula commands such as `\alpha`. */
function isWritten(state: EditorState, { from, to }: TextRange): boolean {
  if (isInRemarkMark(state, from) || isInRemarkMark(state, to)) return false;
  if (from === to) return true;
  const sign = nodeAround(state, from, 1, signs) ?? nodeAround(state, to, -1, signs);
  if (sign !== null && (sign.name !== 'FootnoteReference' || parsedNoteOf(state).definitionOf(sign) !== null))
    return false;
  const hidden = [from, to].flatMap((end) =>
    hiddenTextAt(state, end).filter((each) => each.from < to && from < each.to),
  );
  if (hidden.length === 0) return true;
  const isInCommand =
    /\\[a-z]*$/i.test(state.sliceDoc(Math.max(0, from - 30), from)) && /[a-z]/i.test(state.sliceDoc(from, from + 1));
  return !isInCommand && hidden.every(({ kind }) => kind === 'drawing');
}
