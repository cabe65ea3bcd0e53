/** Finds text as the editor shows it, so a phrase may cross bold text, links and comments. */
import type { SearchQuery } from '@codemirror/search';
import { Text } from '@codemirror/state';
import type { EditorState } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import type { NodeNames } from '../../../src/notes/markdown/node-kinds.ts';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { ShownText } from '../../../src/notes/markdown/shown-text.ts';
import { isParsed, nodeAround } from '../../../src/notes/typing/nodes.ts';
import { parsedNoteOf } from '../../../src/notes/typing/syntax.ts';
import { hiddenTextAt } from '../marks/hidden-text.ts';
import { wholeTree } from '../syntax/whole-tree.ts';

/** The range is that of the note, with the hidden marks between the letters. */
export interface FindHit extends SourceRange {
  /** The shown text, and then the groups of a regular expression. */
  readonly match: readonly [string, ...(string | undefined)[]];
  /** False if the hit is only a part of a letter, such as the `e` of `é`. */
  readonly isExact: boolean;
  /** Returns the ranges of the note that show a part of the hit. Without hidden marks, there is one. */
  piecesOf(from?: number, to?: number): SourceRange[];
}

export interface HitCount {
  /** The number of the selected hit, from 1. */
  readonly current: number | null;
  readonly total: number;
  /** The note has more than `total` hits. */
  readonly hasMore: boolean;
}

const maxHits = 9_999;

export function countHits(state: EditorState, query: SearchQuery): HitCount {
  const { main } = state.selection;
  let current: number | null = null;
  let total = 0;
  for (const hit of hitsOf(state, query)) {
    if (total === maxHits) return { current, total, hasMore: true };
    total += 1;
    if (hit.from === main.from && hit.to === main.to) current = total;
  }
  return { current, total, hasMore: false };
}

/** Yields the hits of the note from a position on, also those in folds. */
export function hitsOf(state: EditorState, query: SearchQuery, from = 0): Generator<FindHit> {
  const parsed = whollyParsed(state);
  return hitsIn(parsed, parsedNoteOf(parsed).tree.topNode, query, from);
}

/** Returns the hits in the sections of the syntax tree around a range. Unlike `hitsOf`, this is fast enough for each key. */
export function hitsNear(state: EditorState, query: SearchQuery, { from, to }: SourceRange): FindHit[] {
  const sections: SyntaxNode[] = [];
  const { topNode } = parsedNoteOf(state).tree;
  for (let node = topNode.childAfter(from); node !== null && node.from <= to; node = node.nextSibling)
    sections.push(node);
  return sections.flatMap((section) => [...hitsIn(state, section, query, section.from)]);
}

/** Returns the shown text of a range within one block. */
export function shownTextIn(state: EditorState, { from, to }: SourceRange): string {
  const { topNode } = parsedNoteOf(state).tree;
  const { shown } = searchedText(state, topNode.childAfter(from) ?? topNode);
  return shown.text.slice(shown.positionOf(from), shown.positionOf(to));
}

/** A state gets the parser's progress only with its next transaction. */
export function whollyParsed(state: EditorState): EditorState {
  if (isParsed(state, state.doc.length)) return state;
  wholeTree(state);
  return state.update({}).state;
}

interface SearchedText {
  readonly shown: ShownText;
  readonly text: Text;
}

/** The keys are the text of the note, and the range of a node. */
const searchedTexts = new WeakMap<Text, Map<string, SearchedText>>();

/** The label of a footnote must stay equal to its references. */
const omitted: NodeNames = ['FootnoteLabel'];

function searchedText(state: EditorState, node: SyntaxNode): SearchedText {
  const known = searchedTexts.get(state.doc) ?? new Map<string, SearchedText>();
  searchedTexts.set(state.doc, known);
  const key = `${node.from} ${node.to}`;
  const before = known.get(key);
  if (before !== undefined) return before;
  const shown = new ShownText(parsedNoteOf(state), node, omitted);
  const searched = { shown, text: Text.of(shown.text.split('\n')) };
  known.set(key, searched);
  return searched;
}

function* hitsIn(state: EditorState, node: SyntaxNode, query: SearchQuery, start: number): Generator<FindHit> {
  if (!query.valid) return;
  const { shown, text } = searchedText(state, node);
  const cursor = query.getCursor(text, Math.min(text.length, shown.positionOf(start)));
  for (let next = cursor.next(); next.done !== true; next = cursor.next()) {
    const found: SourceRange & { readonly precise?: boolean; readonly match?: readonly string[] } = next.value;
    const piecesOf = (from = 0, to = found.to - found.from): SourceRange[] =>
      piecesIn(shown, { from: found.from + from, to: found.from + to });
    const pieces = piecesOf();
    if (!pieces.every((piece) => isWritten(state, piece))) continue;
    yield {
      from: pieces[0]?.from ?? 0,
      to: pieces.at(-1)?.to ?? 0,
      match: [shown.text.slice(found.from, found.to), ...(found.match?.slice(1) ?? [])],
      isExact: found.precise !== false,
      piecesOf,
    };
  }
}

function piecesIn(shown: ShownText, { from, to }: SourceRange): SourceRange[] {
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

/** The editor draws these for their meaning, so they are no words of the note. */
const signs: NodeNames = ['ListMark', 'TableDelimiter', 'CalloutMark', 'FootnoteReference'];

/** Returns false for signs, for the address of a file, and for a part of a command such as `\alpha` in a formula. */
function isWritten(state: EditorState, { from, to }: SourceRange): boolean {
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
