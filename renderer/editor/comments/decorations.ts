/** Highlights passages and open questions, and notifies their cards of editor updates. */
import { Prec, StateField, type EditorState, type Extension, type Range } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet, type ViewUpdate } from '@codemirror/view';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import type { CommentThread } from '../../../src/text/comment-threads.ts';
import { readRewording } from '../../../src/text/suggestions.ts';
import { inlineTexts } from '../../../src/markdown/typing/inline-text.ts';
import { linesBetween } from '../../../src/markdown/typing/line-marks.ts';
import { intersectRanges } from '../../../src/markdown/typing/nodes.ts';
import { shiftedNumbers } from '../suggesting/shifted-numbers.ts';
import { heldTextOf } from '../suggesting/mode-state.ts';
import { warningsField } from './merge-warnings.ts';
import { questionsOf } from './questions.ts';
import { reviewerAttributes, reviewersField } from './reviewer-looks.ts';
import { SuggestedNumbers } from './suggested-numbers.ts';
import { decorateHeldChanges, drawNewWords, spansLines, strikeOldWords } from './suggestion-look.ts';
import {
  setActiveThread,
  activeField,
  draftsField,
  isSuggestion,
  readingsField,
  threadsField,
  threadsIn,
} from './threads.ts';
import { conflictsField } from './conflicts.ts';

const highlight = Decoration.mark({ class: 'cm-highlight' });
const passage = looksOf('passage');
const suggested = looksOf('suggested');
/** Clicking here continues typing, so it opens no card. */
const heldPassage = Decoration.mark({ class: 'cm-held-passage' });
const firstVersion = Decoration.line({ class: 'cm-first-version' });
const secondVersion = Decoration.line({ class: 'cm-second-version' });
const warning = Decoration.mark({ class: 'cm-merge-warning', attributes: { 'data-testid': 'warning-range' } });

function looksOf(name: string, more: Record<string, string> = {}): Readonly<Record<'resting' | 'active', Decoration>> {
  const attributes = { ...more, 'data-testid': name };
  return {
    resting: Decoration.mark({ class: `cm-${name}`, attributes }),
    active: Decoration.mark({ class: `cm-${name} cm-${name}-active`, attributes }),
  };
}

/** A mark that spans a table's pipes would break its grid, so each line and cell gets its own. */
function visibleTexts({ state, viewport }: EditorView, ranges: readonly TextRange[]): TextRange[] {
  return intersectRanges(viewport, ranges).flatMap((range) => inlineTexts(state, range));
}

const markAll = (look: Decoration, texts: readonly TextRange[]): Range<Decoration>[] =>
  texts.map(({ from, to }) => look.range(from, to));

const activityOf = (state: EditorState, key: string): 'active' | 'resting' =>
  key === state.field(activeField) ? 'active' : 'resting';

function visibleThreads({ state, viewport }: EditorView): CommentThread[] {
  return threadsIn(state).filter(({ places }) =>
    places.some(({ from, to }) => from < viewport.to && viewport.from < to),
  );
}

const passages = EditorView.decorations.of((view) => {
  const { state } = view;
  const { threads = [], highlights = [] } = state.field(threadsField) ?? {};
  const commented = visibleThreads(view).filter((thread) => !isSuggestion(thread));
  const drafts = state.field(draftsField).filter((draft) => threads.every(({ key }) => key !== draft.key));
  const marks = [
    markAll(highlight, visibleTexts(view, highlights)),
    ...commented.map(({ key, places }) => markAll(passage[activityOf(state, key)], visibleTexts(view, places))),
    ...drafts.map((draft) => {
      const looks = draft.replaces === '' ? passage : suggested;
      return markAll(looks[activityOf(state, draft.key)], visibleTexts(view, [draft]));
    }),
  ];
  return Decoration.set(marks.flat(), true);
});

/** While suggesting, the user's own suggestions are part of the text, and `decorateHeldChanges` draws them. */
const isHeld = (state: EditorState, { key }: CommentThread): boolean =>
  heldTextOf(state)?.own.some(({ thread }) => thread.key === key) === true;

const suggestions = EditorView.decorations.of((view) => {
  const { state } = view;
  const marks = visibleThreads(view).flatMap((thread) => {
    if (isHeld(state, thread)) return markAll(heldPassage, visibleTexts(view, thread.places));
    const reading = state.field(readingsField).of(thread);
    if (reading === null) return [];
    const looks = looksOf('suggested', reviewerAttributes(state, thread));
    const underlines = markAll(looks[activityOf(state, thread.key)], visibleTexts(view, thread.places));
    return spansLines(reading.suggestion) ? underlines : [...underlines, ...drawNewWords(state, reading)];
  });
  const held = heldTextOf(state);
  return Decoration.set(held === null ? marks : [...marks, ...decorateHeldChanges(state, held, view.viewport)], true);
});

/** These marks take precedence over the new words, so that they break around those of an overlapping suggestion. */
const oldWords = EditorView.decorations.of((view) => {
  const { state } = view;
  const marks = visibleThreads(view).flatMap((thread) => {
    const reading = isHeld(state, thread) ? null : state.field(readingsField).of(thread);
    return reading === null ? [] : strikeOldWords(state, reading);
  });
  return Decoration.set(marks, true);
});

/** CodeMirror only accepts decorations that add lines if they don't depend on the viewport. */
const suggestedLines = StateField.define<SuggestedLines>({
  create: suggestedLinesOf,
  update: (lines, { startState, state }) =>
    startState.field(threadsField) === state.field(threadsField) &&
    startState.field(reviewersField) === state.field(reviewersField)
      ? lines
      : suggestedLinesOf(state),
  provide: (field) => [
    EditorView.decorations.from(field, ({ decorations }) => decorations),
    shiftedNumbers.from(field, ({ numbers }) => numbers),
  ],
});

interface SuggestedLines {
  readonly decorations: DecorationSet;
  readonly numbers: ReadonlyMap<number, number>;
}

function suggestedLinesOf(state: EditorState): SuggestedLines {
  const numbers = new SuggestedNumbers(state);
  const marks = threadsIn(state).flatMap((thread) => {
    const wording = readRewording(thread.comments[0]);
    if (wording === null || !spansLines(wording) || isHeld(state, thread)) return [];
    const reading = state.field(readingsField).of(thread);
    return reading === null ? [] : drawNewWords(state, reading, numbers);
  });
  const held = heldTextOf(state);
  const decorations = Decoration.set(
    held === null ? marks : [...marks, ...decorateHeldChanges(state, held, 'deletedLines')],
    true,
  );
  return { decorations, numbers: numbers.shifted };
}

/** Suggested lines have no place for the cursor, so clicking them activates their thread directly. */
const suggestedLineClicks = EditorView.domEventHandlers({
  mousedown({ target }, view) {
    const key =
      target instanceof Element ? target.closest<HTMLElement>('.cm-absent-lines')?.dataset['thread'] : undefined;
    if (key !== undefined) view.dispatch({ effects: setActiveThread.of({ key, wantsFocus: false }) });
    return key !== undefined;
  },
});

const conflicts = EditorView.decorations.of(({ state, viewport }) => {
  const marked = (look: Decoration, from: number, to: number): Range<Decoration>[] =>
    intersectRanges(viewport, [{ from, to }]).flatMap((range) =>
      linesBetween(state, range.from, range.to).map((line) => look.range(line.from)),
    );
  const lines = state
    .field(conflictsField)
    .flatMap(({ from, to, versions: { firstTo, heading } }) => [
      ...marked(firstVersion, from, firstTo),
      ...marked(secondVersion, heading.from, to),
    ]);
  return Decoration.set(lines, true);
});

/** A merge warning can also be in a code block, which has no inline text. */
const warnings = EditorView.decorations.of(({ state, viewport }) => {
  const ranges = intersectRanges(viewport, state.field(warningsField)).flatMap((range) => {
    const texts = inlineTexts(state, range);
    return texts.length > 0 ? texts : [range];
  });
  return Decoration.set(
    ranges.filter(({ from, to }) => from < to).map(({ from, to }) => warning.range(from, to)),
    true,
  );
});

const watchers = new WeakMap<EditorView, (update: ViewUpdate) => void>();

/** Calls `watch` after each update that may change or move a card. Returns a function that unsubscribes. */
export function watchCards(view: EditorView, watch: (update: ViewUpdate) => void): () => void {
  watchers.set(view, watch);
  return () => watchers.delete(view);
}

const cardUpdates = EditorView.updateListener.of((update) => {
  const hasCards = (state: EditorState): boolean =>
    state.field(threadsField) !== null || state.field(draftsField).length > 0 || questionsOf(state).length > 0;
  const isChanged = update.transactions.length > 0 || update.geometryChanged || update.viewportChanged;
  if (isChanged && (hasCards(update.state) || hasCards(update.startState))) watchers.get(update.view)?.(update);
});

const reviewerInk = 'color-mix(in srgb, var(--reviewer) 85%, var(--ink))';
/** Opaque, because the words would lack contrast on top of another highlight, such as a conflict's. */
const reviewerTint = 'color-mix(in srgb, var(--reviewer) 13%, var(--paper))';

/** Comments are gold, open questions purple, and suggestions have their author's colour. Their underline styles differ too. */
const style = EditorView.theme({
  '.cm-passage': {
    background: 'color-mix(in srgb, var(--gold) 14%, transparent)',
    borderBottom: '2px solid var(--gold)',
  },
  '.cm-passage-active': { background: 'color-mix(in srgb, var(--gold) 28%, transparent)', '--ink-3': 'var(--ink-2)' },
  '.cm-suggested, .cm-held-passage': { borderBottom: '1px dotted var(--reviewer)' },
  '.cm-suggested-active': {
    background: 'var(--paper-3)',
    borderBottom: '2px solid var(--reviewer)',
    '--ink-3': 'var(--ink-2)',
  },
  '.cm-struck': { color: reviewerInk },
  // The gap and the outline keep competing suggestions for the same words apart.
  '.cm-new-words': {
    marginInline: '3px',
    paddingInline: '3px',
    boxShadow: 'inset 0 0 0 1px color-mix(in srgb, var(--reviewer) 35%, transparent)',
    borderRadius: '3px',
    background: reviewerTint,
    color: reviewerInk,
    textDecoration: 'none',
  },
  // Tells reviewers apart without colour. As an inline block, the initial is not struck through.
  '.cm-new-words[data-initials]::after, .cm-signed[data-initials]::after, .cm-absent-lines[data-initials]::after': {
    content: 'attr(data-initials)',
    display: 'inline-block',
    marginInline: '2px 1px',
    color: reviewerInk,
    font: '700 9.5px / 1 var(--sans)',
    textIndent: '0',
    verticalAlign: '0.55em',
  },
  '.cm-absent-lines': { position: 'relative' },
  '.cm-absent-lines[data-initials]:not(:empty)::after': { position: 'absolute', inset: '0.9em auto auto -18px' },
  '.cm-absent-lines .cm-new-words': { marginInline: '-3px' },
  '.cm-absent-lines[data-thread]': { cursor: 'pointer' },
  '.cm-held': {
    background: reviewerTint,
    color: reviewerInk,
    textDecoration: 'none',
  },
  '.cm-merge-warning': {
    background: 'var(--candidate-soft)',
    borderBottom: '2px dashed var(--candidate)',
    '--ink-3': 'var(--ink-2)',
  },
  '.cm-line.cm-first-version': {
    background: 'var(--paper-2)',
    boxShadow: '-14px 0 var(--paper-2), -17px 0 var(--candidate)',
  },
  '.cm-line.cm-second-version': {
    background: 'var(--candidate-soft)',
    boxShadow: '-14px 0 var(--candidate-soft), -17px 0 var(--candidate)',
    color: 'var(--ink)',
    '--ink-3': 'var(--ink-2)',
  },
  // The box replaces the quote's usual indentation and border.
  '.cm-line.cm-second-version.cm-nested': { margin: '0', paddingInlineStart: 'calc(var(--indent) - 17px)' },
  '.cm-line.cm-second-version::before': { display: 'none' },
});

/** A selector for the editor elements that have a card. */
export const cardAnchorSelector =
  '.cm-passage, .cm-suggested, .cm-new-words, .cm-merge-warning, .cm-first-version, .cm-second-version';

/** Higher-precedence marks nest inside the others, so words suggested within bold text are bold. */
export const commentDecorations: Extension = [
  reviewersField,
  passages,
  Prec.highest([oldWords, suggestions, suggestedLines]),
  suggestedLineClicks,
  warnings,
  conflicts,
  cardUpdates,
  style,
];
