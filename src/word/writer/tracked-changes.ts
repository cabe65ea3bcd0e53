/** Writes the text of a block with its suggestions as tracked changes. */
import type { SyntaxNode } from '@lezer/common';
import type { ShownText } from '../../notes/markdown/shown-text.ts';
import type { CommentSignature } from '../../notes/text/critic-marks.ts';
import type { Suggestion } from '../../notes/text/suggestions.ts';
import { InlineWriter, type TextSetting } from './inline-text.ts';
import type { NoteScope } from './note-scope.ts';
import type { ParagraphPiece } from './pieces.ts';
import type { SuggestedNote } from './suggested-note.ts';

export function piecesOf(node: SyntaxNode, scope: NoteScope, shown: ShownText, setting: TextSetting): ParagraphPiece[] {
  const { suggested } = scope;
  const block = suggested?.blocks.get(node.from);
  if (suggested === null || block === undefined) return new InlineWriter(scope, shown, setting).write(node).flat();

  const cuts = cutsBetween(block.suggestions);
  const present = new InlineWriter(scope, shown, setting, cuts).write(node);
  const movedCuts = cuts.map((cut) => suggested.changes.mapPos(cut, -1));
  const writer = new InlineWriter(scopeOf(suggested, scope), suggested.shown, setting, movedCuts);
  const wanted = block.node === null ? [] : writer.write(block.node);
  return block.suggestions.flatMap(({ thread }, index) =>
    compared(present[index] ?? [], wanted[index] ?? [], thread.comments[0]?.signature ?? null),
  );
}

/** Divides a block into one stretch for each suggestion. A stretch begins with its passage, unless that contains the previous change. */
function cutsBetween(suggestions: readonly Suggestion[]): number[] {
  return suggestions
    .slice(1)
    .map(({ thread }, previous) => Math.max(thread.places[0].from, suggestions[previous]?.changes[0]?.to ?? 0));
}

/** The comments, footnotes and losses of the file are those of the present wording. */
function scopeOf({ note, changes }: SuggestedNote, present: NoteScope): NoteScope {
  const before = (position: number): number => changes.invertedDesc.mapPos(position + 1, -1) - 1;
  const footnotes = {
    ...present.footnotes,
    madeAt: (position: number) => present.footnotes.madeAt(before(position)),
    definedAt: (position: number) => present.footnotes.definedAt(before(position)),
    fill: () => undefined,
  };
  return { ...present, note, footnotes, comments: null, lose: () => undefined };
}

/** Keeps the equal words at both ends. So a suggestion is one deletion and one insertion, as in the editor. */
function compared(
  present: readonly ParagraphPiece[],
  suggested: readonly ParagraphPiece[],
  signature: CommentSignature | null,
): ParagraphPiece[] {
  const [all, wanted] = [present.flatMap(wordsOf), suggested.flatMap(wordsOf)];
  const old = all.filter(({ type }) => type !== 'anchor');
  const start = countEqual(old, wanted);
  const end = countEqual(old.slice(start).reverse(), wanted.slice(start).reverse());

  const [deletion, insertion] = [{ type: 'del', signature } as const, { type: 'ins', signature } as const];
  const deleted = new Set(old.slice(start, old.length - end));
  const marked = all.map((word) => (deleted.has(word) ? { ...word, change: deletion } : word));
  const inserted = wanted.slice(start, wanted.length - end).map((word) => ({ ...word, change: insertion }));
  const place = all.findIndex((word) => word === old.at(-end - 1)) + 1;
  return joined([...marked.slice(0, place), ...inserted, ...marked.slice(place)]);
}

function wordsOf(piece: ParagraphPiece): ParagraphPiece[] {
  if (piece.type !== 'text') return [piece];
  return (piece.text.match(wordOrSign) ?? []).map((text) => ({ ...piece, text }));
}

/** A letter of a script without case, such as Chinese, counts as a word. */
const wordOrSign = /[\p{LC}\p{M}\p{N}]+|[^](?:\p{M}|\p{EMod}|\u200d[^])*/gu;

/** Counts from the start. A word with another format or link is another word. */
function countEqual(old: readonly ParagraphPiece[], wanted: readonly ParagraphPiece[]): number {
  const lookOf = (word?: ParagraphPiece): string => JSON.stringify({ ...word, child: undefined });
  const first = old.findIndex((word, index) => lookOf(word) !== lookOf(wanted[index]));
  return first === -1 ? old.length : first;
}

/** Undoes `wordsOf`, except at the ends of a change. */
function joined(words: readonly ParagraphPiece[]): ParagraphPiece[] {
  const pieces: ParagraphPiece[] = [];
  for (const word of words) {
    const last = pieces.at(-1);
    const areTexts = last?.type === 'text' && word.type === 'text';
    if (areTexts && last.format === word.format && last.link === word.link && last.change === word.change)
      pieces[pieces.length - 1] = { ...last, text: last.text + word.text };
    else pieces.push(word);
  }
  return pieces;
}
