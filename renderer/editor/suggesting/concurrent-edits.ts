/** Finds the user's suggestions that an incoming edit has invalidated, but whose words should stay in the editor and be published again. */
import { ChangeSet, Text } from '@codemirror/state';
import type { SourceRange } from '../../../src/markdown/parsed-note.ts';
import type { CommentThread } from '../../../src/notes/text/comment-threads.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { wordsOf } from '../../../src/notes/text/tokens.ts';
import { wordSplices } from '../../../src/notes/text/word-diff.ts';
import type { PositionedSuggestion, SharedNote } from './shared-note.ts';
import { mapInwards, mapOutwards, overlap, spanOf, withoutBlanks } from './text-changes.ts';

/** A wording that the user has since replaced. Someone who hasn't received its successors yet may still accept it. */
export interface SupersededWording extends Splice {
  /** Covers its passage and those of its successors. */
  readonly span: SourceRange;
}

export interface OwnSuggestions {
  /** The member's text with this editor's unconfirmed edits. */
  readonly shared: SharedNote;
  /** The user's suggestions that appear as editable text, in document order. */
  readonly own: readonly PositionedSuggestion[];
  readonly earlier: readonly SupersededWording[];
}

/** A replacement in the new base text that takes the place of some suggestions. */
interface Retyping extends Splice {
  readonly supersedes: readonly PositionedSuggestion[];
}

export function supersededAfterPublishing(
  { own, earlier }: OwnSuggestions,
  next: readonly Splice[],
): SupersededWording[] {
  const missingFrom = (others: readonly Splice[]) => (a: Splice) =>
    !others.some((b) => a.from === b.from && a.to === b.to && a.insert === b.insert);
  const replaced = own.filter(missingFrom(next));
  const span = spanOf([...replaced, ...next.filter(missingFrom(own))]);
  return [
    ...earlier.map((each) =>
      replaced.some((other) => overlap(each.span, other)) ? { ...each, span: spanOf([each.span, span]) } : each,
    ),
    ...replaced.map(({ from, to, insert }) => ({ from, to, insert, span })),
  ];
}

/** Keeps the wordings that could still be accepted, and that still have a successor. */
export function supersededAfterIncoming(
  { shared, own, earlier }: OwnSuggestions,
  next: SharedNote,
): SupersededWording[] {
  return earlier.flatMap((wording) => {
    const { from, to } = mapInwards(wording, next.baseChanges);
    const isIntact = next.base.sliceDoc(from, to) === shared.base.sliceDoc(wording.from, wording.to);
    const hasSuccessor = own.some((suggestion) => overlap(suggestion, wording.span));
    return isIntact && hasSuccessor ? { ...wording, from, to, span: mapOutwards(wording.span, next.baseChanges) } : [];
  });
}

export function retypingsFor(before: OwnSuggestions, next: SharedNote): Retyping[] {
  const crossed = afterLateAcceptance(before, next);
  const rest = before.own.filter((each) => !crossed.some(({ supersedes }) => supersedes.includes(each)));
  return [...crossed, ...rest.flatMap((each) => afterEditOfPassage(each, before.shared, next) ?? [])];
}

/** Where an earlier wording has been accepted, the user's text already accounts for it, and so stays as it is. */
function afterLateAcceptance({ shared: { base }, own, earlier }: OwnSuggestions, next: SharedNote): Retyping[] {
  let spans: SourceRange[] = [];
  for (const wording of earlier) {
    const { from, to } = mapOutwards(wording, next.baseChanges);
    const [was, is] = [base.sliceDoc(wording.from, wording.to), next.base.sliceDoc(from, to)];
    if (is === was || withoutBlanks(is) !== withoutBlanks(wording.insert)) continue;
    const span = spanOf([wording.span, ...own.filter((each) => overlap(each, wording.span))]);
    spans = [
      ...spans.filter((each) => !overlap(each, span)),
      spanOf([span, ...spans.filter((each) => overlap(each, span))]),
    ];
  }
  return spans.flatMap((span) => {
    const supersedes = own.filter((each) => overlap(each, span));
    const text = base.changes(supersedes).apply(base.doc);
    const insert = text.sliceString(span.from, span.to + text.length - base.doc.length);
    return supersedes.length === 0 ? [] : { ...mapOutwards(span, next.baseChanges), insert, supersedes };
  });
}

/** Any edit of its passage makes a suggestion outdated, even if it only corrects the word that a new paragraph is attached to. */
function afterEditOfPassage(suggestion: PositionedSuggestion, { base }: SharedNote, next: SharedNote): Retyping | null {
  if (next.baseChanges.touchesRange(suggestion.from, suggestion.to) === false) return null;
  const isSame = ({ key }: CommentThread): boolean => key === suggestion.thread.key;
  const thread = next.comments.threads.find(isSame);
  // Withdrawing a thread would lose its replies, and one without a passage has been decided in an earlier wording.
  if (thread?.comments.length !== 1 || thread.places[0].start === null) return null;
  if (next.suggestions(isSame).length > 0) return null;
  const { from, to } = mapOutwards(suggestion, next.baseChanges);
  const insert = mergedWording(
    base.sliceDoc(suggestion.from, suggestion.to),
    suggestion.insert,
    next.base.sliceDoc(from, to),
  );
  return insert === null || insert === suggestion.insert ? null : { from, to, insert, supersedes: [suggestion] };
}

/** Returns null if both sides change the same words, or add the same word. */
function mergedWording(base: string, mine: string, theirs: string): string | null {
  const [myChanges, theirChanges] = [wordSplices(base, mine), wordSplices(base, theirs)];
  const conflict = (a: Splice, b: Splice): boolean =>
    overlap(a, b) || wordsOf(b.insert).some((word) => a.insert.includes(word));
  if (myChanges.some((a) => theirChanges.some((b) => conflict(a, b)))) return null;
  return ChangeSet.of([theirChanges, myChanges], base.length)
    .apply(Text.of(base.split('\n')))
    .toString();
}
