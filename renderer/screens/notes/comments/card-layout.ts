/** Places the cards of comments in the margin, beside their passages. */
import type { EditorView } from '@codemirror/view';
import type { CommentCard } from '../../../editor/comments/threads.ts';

export interface MeasuredCard {
  readonly card: CommentCard;
  /** In pixels, with the space to the next card. */
  readonly height: number;
}

/** Returns the distance of each card from the top of the note. The active card stays at its passage, and the others give way. */
export function topsInMargin(view: EditorView, cards: readonly MeasuredCard[], active: string | null): number[] {
  const offset = topOfText(view);
  const tops = cards.map(({ card: { from } }) => {
    const letter = view.coordsAtPos(from);
    return offset + (letter === null ? view.lineBlockAt(from).top : letter.top - view.documentTop) - 12;
  });
  for (let i = cards.findIndex(({ card }) => card.key === active) - 1; i >= 0; i -= 1)
    tops[i] = Math.min(tops[i] ?? 0, (tops[i + 1] ?? 0) - (cards[i]?.height ?? 0));
  let free = 0;
  return cards.map(({ height }, i) => {
    const top = Math.max(free, tops[i] ?? 0);
    free = top + height;
    return top;
  });
}

/**
 * Keeps the order of the elements while a card has the focus, because a moved element loses it. Others can swap two passages at any
 * time. New cards keep their positions.
 */
export function inFormerOrder(cards: readonly CommentCard[], former: readonly CommentCard[]): CommentCard[] {
  const known = former.flatMap(({ key }) => cards.find((card) => card.key === key) ?? []);
  const next = known.values();
  return cards.map((card) => (known.includes(card) ? (next.next().value ?? card) : card));
}

function topOfText({ documentTop, scrollDOM }: EditorView): number {
  return documentTop - scrollDOM.getBoundingClientRect().top + scrollDOM.scrollTop;
}
