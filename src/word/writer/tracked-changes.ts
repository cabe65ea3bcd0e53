/** Writes the text of a block with its suggestions as tracked changes. */
import type { SyntaxNode } from '@lezer/common';
import type { VisibleText } from '../../markdown/visible-text.ts';
import type { CommentSignature } from '../../notes/text/critic-marks.ts';
import type { Suggestion } from '../../text/suggestions.ts';
import { wordDifferences, type Difference } from '../../text/word-diff.ts';
import { InlineWriter, type TextContext } from './inline-text.ts';
import type { NoteScope } from './note-scope.ts';
import type { ParagraphPiece } from './pieces.ts';
import type { SuggestedNote } from './suggested-note.ts';

export function piecesOf(
  node: SyntaxNode,
  scope: NoteScope,
  shown: VisibleText,
  setting: TextContext,
): ParagraphPiece[] {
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

/**
 * Returns the positions that split a block into one section per suggestion. Each section starts at its suggestion's
 * passage, unless that passage contains the previous change.
 */
function cutsBetween(suggestions: readonly Suggestion[]): number[] {
  return suggestions
    .slice(1)
    .map(({ thread }, previous) => Math.max(thread.places[0].from, suggestions[previous]?.changes[0]?.to ?? 0));
}

/**
 * Returns the scope for writing the suggested text. It adds no comments, footnotes or losses, since those come from the
 * current text.
 */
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

/** Marks the differences that the editor shows, and the words whose format or link has changed. */
function compared(
  present: readonly ParagraphPiece[],
  suggested: readonly ParagraphPiece[],
  signature: CommentSignature | null,
): ParagraphPiece[] {
  const all = present.flatMap(unitsOf);
  const wanted = suggested.flatMap(unitsOf);
  const old = all.filter(({ type }) => type !== 'anchor');
  const deletion = { type: 'del', signature } as const;
  const insertion = { type: 'ins', signature } as const;
  const deleted = new Set<ParagraphPiece>();
  /** The key is undefined for an insertion at the very start. */
  const insertedAfter = new Map<ParagraphPiece | undefined, ParagraphPiece[]>();
  for (const { fromA, toA, fromB, toB } of differencesOf(old, wanted)) {
    for (const unit of old.slice(fromA, toA)) deleted.add(unit);
    const inserted = wanted.slice(fromB, toB).map((unit) => ({ ...unit, change: insertion }));
    insertedAfter.set(old[toA - 1], inserted);
  }
  const marked = all.flatMap((unit) => [
    deleted.has(unit) ? { ...unit, change: deletion } : unit,
    ...(insertedAfter.get(unit) ?? []),
  ]);
  return joined([...(insertedAfter.get(undefined) ?? []), ...marked]);
}

/** Splits text into one piece per UTF-16 code unit, so that diff offsets can be used as array indexes. */
function unitsOf(piece: ParagraphPiece): ParagraphPiece[] {
  return piece.type === 'text' ? piece.text.split('').map((text) => ({ ...piece, text })) : [piece];
}

function differencesOf(old: readonly ParagraphPiece[], wanted: readonly ParagraphPiece[]): Difference[] {
  const differences: Difference[] = [];
  let a = 0;
  let b = 0;
  const replaceUpTo = (toA: number, toB: number): void => {
    const adjacent = differences.at(-1)?.toA === a ? differences.pop() : undefined;
    differences.push({ fromA: a, fromB: b, ...adjacent, toA, toB });
    a = toA;
    b = toB;
  };
  const compareLooksUpTo = (end: number): void => {
    while (a < end) {
      if (lookOf(old[a]) === lookOf(wanted[b])) {
        a += 1;
        b += 1;
      } else replaceUpTo(a + 1, b + 1);
    }
  };
  for (const { fromA, toA, toB } of wordDifferences(textOf(old), textOf(wanted))) {
    compareLooksUpTo(fromA);
    replaceUpTo(toA, toB);
  }
  compareLooksUpTo(old.length);
  return differences;
}

const objectReplacement = '\ufffc';

const textOf = (units: readonly ParagraphPiece[]): string =>
  units.map((unit) => (unit.type === 'text' ? unit.text : objectReplacement)).join('');

const lookOf = (unit?: ParagraphPiece): string => JSON.stringify({ ...unit, child: undefined });

/** Undoes `unitsOf`, except at the ends of a change. */
function joined(units: readonly ParagraphPiece[]): ParagraphPiece[] {
  const pieces: ParagraphPiece[] = [];
  for (const unit of units) {
    const last = pieces.at(-1);
    const areTexts = last?.type === 'text' && unit.type === 'text';
    if (areTexts && last.format === unit.format && last.link === unit.link && last.change === unit.change)
      pieces[pieces.length - 1] = { ...last, text: last.text + unit.text };
    else pieces.push(unit);
  }
  return pieces;
}
