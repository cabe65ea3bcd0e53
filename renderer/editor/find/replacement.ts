/** Replaces the text of matches, preserving any marks within them. */
import type { SearchQuery } from '@codemirror/search';
import type { ChangeSet, EditorState } from '@codemirror/state';
import type { SourceRange } from '../../../src/markdown/parsed-note.ts';
import { commonTokenEnds } from '../../../src/notes/text/common-ends.ts';
import { lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { contains } from '../../../src/markdown/typing/nodes.ts';
import { addressOf, pairsAt, textOf } from '../../../src/markdown/typing/pairs.ts';
import { tableOf } from '../../../src/markdown/typing/table-cells.ts';
import { ensureFullyParsed, type FindMatch } from './matches.ts';

interface Substitution extends SourceRange {
  readonly insert: string;
}

/**
 * Returns the change that replaces `hits`, which must be sorted. Anything that could break a mark is typed into a copy of the note,
 * so that the typing rules apply.
 *
 *     '‸**a** b' Find:"a" ReplaceAll:"" → '‸ b'
 *     '‸|a|⏎|-|' Find:"a" ReplaceAll:"b|c" → '‸|b\|c|⏎|-|'
 */
export function replacementOf(start: EditorState, query: SearchQuery, hits: readonly FindMatch[]): ChangeSet {
  const note = ensureFullyParsed(start);
  const substitutions = hits.flatMap((hit) => substitutionsOf(note, hit, newTextOf(query, hit)));
  const harmless = new Set(substitutions.filter((each) => isHarmless(note, each)));
  let changes = note.changes([...harmless]);
  let copy = note.update({ changes, filter: false }).state;
  for (const { from, to, insert } of substitutions.filter((each) => !harmless.has(each)).reverse()) {
    const anchor = changes.mapPos(from, from < to ? 1 : -1);
    const head = Math.max(anchor, changes.mapPos(to, -1));
    const selected = ensureFullyParsed(copy).update({ selection: { anchor, head }, filter: false }).state;
    const typed = selected.update(selected.replaceSelection(insert), { userEvent: 'input' });
    changes = changes.compose(typed.changes);
    copy = typed.state;
  }
  return changes;
}

/** Expands the replacement. In regular expression mode, `$1` is a group, `$&` the match, and `\n` a line break. */
function newTextOf({ regexp, replace }: SearchQuery, { match }: FindMatch): string {
  if (!regexp) return replace;
  const constants: Readonly<Partial<Record<string, string>>> = { '\\n': '\n', '\\t': '\t', '\\\\': '\\', $$: '$' };
  return replace.replace(/\\[nt\\]|\$[$&\d]/g, (code) => {
    const group = code === '$&' ? 0 : Number(code.slice(1));
    return constants[code] ?? (group < match.length ? (match[group] ?? '') : code);
  });
}

/**
 * To preserve styles across marks, keeps unchanged ends, and replaces word by word if the word count is the same.
 *
 *     '‸会议**纪要**' Find:"会议纪要" ReplaceAll:"会议记录" → '‸会议**记录**'
 *     '‸a **b** c' Find:"a b c" ReplaceAll:"d e f" → '‸d **e** f'
 */
function substitutionsOf(state: EditorState, hit: FindMatch, text: string): Substitution[] {
  const [found] = hit.match;
  if (found === text) return [];
  if (hit.piecesOf().length === 1) return intoPieces(state, hit.piecesOf(), text);
  const { start, end } = equalEnds(found, text);
  const oldWords = found.slice(start, found.length - end).split(/( +)/);
  const newWords = text.slice(start, text.length - end).split(/( +)/);
  const isWordByWord = oldWords.length === newWords.length && !oldWords.includes('');
  if (!isWordByWord) return intoPieces(state, hit.piecesOf(start, found.length - end), newWords.join(''));
  let to = start;
  return oldWords.flatMap((word, index) => {
    to += word.length;
    return word === newWords[index] ? [] : intoPieces(state, hit.piecesOf(to - word.length, to), newWords[index] ?? '');
  });
}

/** Returns the lengths of the common prefix and suffix, leaving at least one character of `found` between them. */
function equalEnds(found: string, text: string): { start: number; end: number } {
  const [before, after] = [Array.from(found), Array.from(text)];
  return commonTokenEnds(before, after, Math.min(before.length - 1, after.length));
}

/**
 * Puts the text in the first piece and deletes the rest. A link takes priority, since emptying it would lose its URL.
 *
 *     '‸see [a map](x.org)' Find:"see a map" ReplaceAll:"look" → '‸[look](x.org)'
 */
function intoPieces(state: EditorState, pieces: readonly SourceRange[], text: string): Substitution[] {
  const isLink = (piece: SourceRange): boolean =>
    pairsAt(state, piece).some((pair) => addressOf(pair) !== null && contains(piece, textOf(pair)));
  const target = (pieces.length > 1 ? pieces.find(isLink) : undefined) ?? pieces[0];
  return pieces.map((piece) => ({ from: piece.from, to: piece.to, insert: piece === target ? text : '' }));
}

const words = /^[\p{L}\p{N}](?:[\p{L}\p{N}\p{M} ]*[\p{L}\p{N}\p{M}])?$/u;

/** Whether a substitution can skip the typing rules, which would reparse the note each time. */
function isHarmless(state: EditorState, substitution: Substitution): boolean {
  const { from, to, insert } = substitution;
  const { line, textFrom } = lineMarksAt(state, from);
  if (to > line.to || insert.includes('\n') || (insert.includes('|') && tableOf(state, line) !== null)) return false;
  const pairs = pairsAt(state, substitution);
  if (pairs.some(({ kind, label }) => kind === 'symbol' || label !== undefined)) return false;
  if (words.test(insert) && words.test(state.sliceDoc(from, to))) return true;
  const isAwayFromMarks = pairs.map(textOf).every((text) => text.from < from && to < text.to);
  return isAwayFromMarks && from > textFrom;
}
