/** The colour of passages and doubts, and the updates that their cards follow. */
import type { EditorState, Extension } from '@codemirror/state';
import { Decoration, EditorView, type ViewUpdate } from '@codemirror/view';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { inlineTexts } from '../marks/inline-text.ts';
import { within } from '../marks/nodes.ts';
import { doubtsField } from './doubts.ts';
import { activeField, draftsField, threadsField } from './threads.ts';

const highlight = Decoration.mark({ class: 'cm-highlight' });
const passage = Decoration.mark({ class: 'cm-passage', attributes: { 'data-testid': 'passage' } });
const activePassage = Decoration.mark({
  class: 'cm-passage cm-passage-active',
  attributes: { 'data-testid': 'passage' },
});
const doubt = Decoration.mark({ class: 'cm-doubt', attributes: { 'data-testid': 'doubted-place' } });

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

/** Code has no inline texts, but can have a doubt. */
const doubts = EditorView.decorations.of(({ state, viewport }) => {
  const ranges = within(viewport, state.field(doubtsField)).flatMap((range) => {
    const texts = inlineTexts(state, range);
    return texts.length > 0 ? texts : [range];
  });
  return Decoration.set(
    ranges.filter(({ from, to }) => from < to).map(({ from, to }) => doubt.range(from, to)),
    true,
  );
});

const watchers = new WeakMap<EditorView, (update: ViewUpdate) => void>();

/** Calls `watch` after each update that may change or move a card. Returns a function that ends this. */
export function watchCards(view: EditorView, watch: (update: ViewUpdate) => void): () => void {
  watchers.set(view, watch);
  return () => watchers.delete(view);
}

const cardUpdates = EditorView.updateListener.of((update) => {
  const hasCards = (state: EditorState): boolean =>
    state.field(threadsField) !== null || state.field(draftsField).length > 0 || state.field(doubtsField).length > 0;
  const isChanged = update.transactions.length > 0 || update.geometryChanged || update.viewportChanged;
  if (isChanged && (hasCards(update.state) || hasCards(update.startState))) watchers.get(update.view)?.(update);
});

const style = EditorView.theme({
  '.cm-passage': {
    background: 'color-mix(in srgb, var(--gold) 14%, transparent)',
    borderBottom: '2px solid var(--gold)',
  },
  '.cm-passage-active': { background: 'color-mix(in srgb, var(--gold) 28%, transparent)', '--ink-3': 'var(--ink-2)' },
  '.cm-doubt': { background: 'var(--warn-soft)', borderBottom: '2px dashed var(--warn)', '--ink-3': 'var(--ink-2)' },
});

export const commentLook: Extension = [passages, doubts, cardUpdates, style];
