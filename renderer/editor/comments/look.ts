/** The colour of passages, and the room for the cards below them. */
import { StateEffect, StateField } from '@codemirror/state';
import type { EditorState, Extension } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type ViewUpdate } from '@codemirror/view';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { inlineTexts } from '../marks/inline-text.ts';
import { frameAt } from '../marks/frames.ts';
import { within } from '../marks/nodes.ts';
import { activeField, cardsOf, draftsField, threadsField } from './threads.ts';

const highlight = Decoration.mark({ class: 'cm-highlight' });
const passage = Decoration.mark({ class: 'cm-passage', attributes: { 'data-testid': 'passage' } });
const activePassage = Decoration.mark({
  class: 'cm-passage cm-passage-active',
  attributes: { 'data-testid': 'passage' },
});

/** A mark around the bars of a table would break its grid, so each line and cell gets its own. */
const passages = EditorView.decorations.of(({ state, viewport }) => {
  const { threads = [], highlights = [] } = state.field(threadsField) ?? {};
  const marked = (mark: Decoration, ranges: readonly SourceRange[]): ReturnType<Decoration['range']>[] =>
    within(viewport, ranges)
      .flatMap((range) => inlineTexts(state, range))
      .map(({ from, to }) => mark.range(from, to));
  const lookOf = (key: string): Decoration => (key === state.field(activeField) ? activePassage : passage);
  const drafts = state.field(draftsField).filter((draft) => threads.every(({ key }) => key !== draft.key));
  return Decoration.set(
    [
      marked(highlight, highlights),
      ...threads.map(({ key, places }) => marked(lookOf(key), places)),
      ...drafts.map((draft) => marked(lookOf(draft.key), [draft])),
    ].flat(),
    true,
  );
});

/** The heights of the cards in pixels, by key. Null: the cards are in the margin. */
export type CardHeights = ReadonlyMap<string, number> | null;

export const setCardHeights = StateEffect.define<CardHeights>();
/** The height of a card that has not been on the screen yet. */
const usualHeight = 110;

export const cardHeights = StateField.define<CardHeights>({
  create: () => null,
  update: (heights, { effects }) =>
    effects.reduce((last, effect) => (effect.is(setCardHeights) ? effect.value : last), heights),
});

/** Returns the end of the line or table below which the card of a passage stands. */
export function roomPosition(state: EditorState, { to }: SourceRange): number {
  return (frameAt(state, to)?.last ?? state.doc.lineAt(to)).to;
}

const rooms = EditorView.decorations.compute([threadsField, draftsField, cardHeights], (state) => {
  const heights = state.field(cardHeights);
  if (heights === null) return Decoration.none;
  const sums = new Map<number, number>();
  for (const card of cardsOf(state)) {
    const at = roomPosition(state, card);
    sums.set(at, (sums.get(at) ?? 0) + (heights.get(card.key) ?? usualHeight));
  }
  const room = ([at, height]: readonly [number, number]): ReturnType<Decoration['range']> =>
    Decoration.widget({ widget: new Room(height), block: true, side: 1 }).range(at);
  return Decoration.set(Array.from(sums, room), true);
});

/** The cards lie above the editor's elements, so that the editor never redraws a field in which someone types. */
class Room extends WidgetType {
  readonly #height: number;

  constructor(height: number) {
    super();
    this.#height = height;
  }

  override eq(other: Room): boolean {
    return other.#height === this.#height;
  }

  override get estimatedHeight(): number {
    return this.#height;
  }

  toDOM(): HTMLElement {
    const element = document.createElement('div');
    element.style.height = `${this.#height}px`;
    return element;
  }
}

const watchers = new WeakMap<EditorView, (update: ViewUpdate) => void>();

/** Calls `watch` after each update that may change or move a card. Returns a function that ends this. */
export function watchCards(view: EditorView, watch: (update: ViewUpdate) => void): () => void {
  watchers.set(view, watch);
  return () => watchers.delete(view);
}

const cardUpdates = EditorView.updateListener.of((update) => {
  const hasCards = (state: EditorState): boolean =>
    state.field(threadsField) !== null || state.field(draftsField).length > 0;
  const isChanged = update.transactions.length > 0 || update.geometryChanged || update.viewportChanged;
  if (isChanged && (hasCards(update.state) || hasCards(update.startState))) watchers.get(update.view)?.(update);
});

const style = EditorView.theme({
  '.cm-passage': {
    background: 'color-mix(in srgb, var(--gold) 14%, transparent)',
    borderBottom: '2px solid var(--gold)',
  },
  '.cm-passage-active': { background: 'color-mix(in srgb, var(--gold) 28%, transparent)', '--ink-3': 'var(--ink-2)' },
});

export const commentLook: Extension = [passages, cardHeights, rooms, cardUpdates, style];
