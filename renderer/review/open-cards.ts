import { isOpenSuggestion } from '../editor/comments/decisions.ts';
import { isQuestion, type MarginCard } from '../editor/comments/threads.ts';

/** The cards that need someone's attention, each kind in the order of the text. */
export type OpenCards = Readonly<Record<'merges' | 'suggestions' | 'comments', readonly MarginCard[]>>;

export function openCardsAmong(cards: readonly MarginCard[]): OpenCards {
  const open: Record<keyof OpenCards, MarginCard[]> = { merges: [], suggestions: [], comments: [] };
  for (const card of cards) {
    if (isQuestion(card)) open.merges.push(card);
    else if (isOpenSuggestion(card)) open.suggestions.push(card);
    else if (card.status === 'open' || card.draft !== card.replaces || card.edit !== null) open.comments.push(card);
  }
  return open;
}
