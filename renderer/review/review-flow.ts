import { runScopeHandlers, type EditorView } from '@codemirror/view';
import { on } from 'svelte/events';
import { isQuestion, isSuggestion, marginCardsOf, type MarginCard } from '../editor/comments/threads.ts';

/**
 * Leads from a decision to the next card, for someone who could not simply point at it: in the sheet, which shows one
 * card at a time, or from a suggestion by keyboard. A button that decides its card has a `data-decides` attribute.
 */
export class ReviewFlow {
  readonly #view: EditorView;
  /** The card being decided, and the keys of the others from there on. */
  #decision: { readonly key: string; readonly following: readonly string[] } | null = null;

  constructor(view: EditorView) {
    this.#view = view;
  }

  /** Watches the element that contains the card with this key. Returns a function that stops. */
  watch(element: HTMLElement, key: string, isSheet: boolean): () => void {
    const stopClicks = on(element, 'click', (event) => this.#noteDecision(event, key, isSheet), { capture: true });
    const stopKeys = on(element, 'keydown', (event) => this.#forwardUndo(event));
    return () => {
      stopClicks();
      stopKeys();
    };
  }

  /** Returns the card to turn to, once, as soon as the decided one has left `cards`. */
  takeNext(cards: readonly MarginCard[]): MarginCard | undefined {
    const decision = this.#decision;
    if (decision === null || cards.some(({ key }) => key === decision.key)) return undefined;
    this.#decision = null;
    const open = new Map(cards.filter(isOpen).map((card) => [card.key, card]));
    return open.get(decision.following.find((key) => open.has(key)) ?? '') ?? open.values().next().value;
  }

  #noteDecision(event: MouseEvent, key: string, isSheet: boolean): void {
    const decides = event.target instanceof Element && event.target.closest('[data-decides]') !== null;
    if (!decides) return;
    const cards = marginCardsOf(this.#view.state);
    const isSuggested = cards.some((card) => card.key === key && !isQuestion(card) && isSuggestion(card));
    const isKeyboard = event.detail === 0;
    if (!isSheet && !(isKeyboard && isSuggested)) return;
    // The second half of a double click would decide the next card unseen.
    if (event.detail > 1) return event.stopPropagation();
    const keys = cards.map((card) => card.key);
    this.#decision = { key, following: keys.slice(keys.indexOf(key) + 1) };
  }

  /** The focus has moved on by the time that the user wants to undo a decision. */
  #forwardUndo(event: KeyboardEvent): void {
    const isUndoOrRedo = (event.ctrlKey || event.metaKey) && (event.code === 'KeyZ' || /^[yz]$/i.test(event.key));
    if (!isUndoOrRedo || event.target instanceof HTMLTextAreaElement) return;
    if (runScopeHandlers(this.#view, event, 'editor')) event.preventDefault();
  }
}

const isOpen = (card: MarginCard): boolean => isQuestion(card) || card.status === 'open';
