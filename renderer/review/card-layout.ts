/** Lays out comment cards in the margin, beside their passages. */
import type { EditorState } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import type { MarginCard } from '../editor/comments/threads.ts';

export interface MeasuredCard {
  readonly card: MarginCard;
  /** In pixels, including the gap to the next card. */
  readonly height: number;
}

/** Returns the distance of each card from the top of the note. The pinned card stays at its passage, and the others give way. */
export function layOutCards(view: EditorView, cards: readonly MeasuredCard[], pinned: string | null): number[] {
  const offset = topOfText(view);
  let free = 0;
  const tops = cards.map(({ card: { key, from }, height }) => {
    const letter = view.coordsAtPos(from);
    const beside = offset + (letter === null ? view.lineBlockAt(from).top : letter.top - view.documentTop) - 12;
    const top = key === pinned ? beside : Math.max(free, beside);
    free = top + height;
    return top;
  });
  // The cards above the pinned one may be pushed past the top of the note. They return when it is no longer pinned.
  for (let i = cards.findIndex(({ card }) => card.key === pinned) - 1; i >= 0; i -= 1)
    tops[i] = Math.min(tops[i] ?? 0, (tops[i + 1] ?? 0) - (cards[i]?.height ?? 0));
  return tops;
}

/** Returns the key of the card that is nearest to the cursor, among those of its line. */
export function cardNearCursor({ doc, selection }: EditorState, cards: readonly MarginCard[]): string | null {
  const { head } = selection.main;
  const line = doc.lineAt(head);
  const distanceTo = ({ from, to }: MarginCard): number => Math.max(from - head, head - to, 0);
  const inLine = cards.filter(({ from, to }) => from <= line.to && line.from <= to);
  return inLine.sort((a, b) => distanceTo(a) - distanceTo(b))[0]?.key ?? null;
}

function topOfText({ documentTop, scrollDOM }: EditorView): number {
  return documentTop - scrollDOM.getBoundingClientRect().top + scrollDOM.scrollTop;
}
