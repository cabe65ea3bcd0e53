/**
 * Live preview: renders Markdown in place while keeping it editable as text. Formatting marks are only visible at the
 * cursor.
 *
 * All decorations are derived from the syntax tree, for the viewport only. Block widgets would have to be computed for
 * the whole document, at 25 ms per keystroke in a 1 MB note.
 */
import { syntaxTree } from '@codemirror/language';
import { RangeSet, Transaction } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView, logException, ViewPlugin } from '@codemirror/view';
import type { BlockWrapper, DecorationSet, ViewUpdate } from '@codemirror/view';
import type { SyntaxNodeRef, Tree } from '@lezer/common';
import { isOneOf, referenceNodes } from '../../../src/markdown/node-kinds.ts';
import { hiddenTextAt } from '../marks/hidden-text.ts';
import { decorate } from './decorations.ts';
import { Nesting } from './nesting.ts';
import { shiftedNumbers } from '../suggesting/shifted-numbers.ts';
import { Preview, refreshPreview, type BlockDecorations } from './preview.ts';

/** Cached decorations, keyed by subtree. The parser reuses a block's subtree until its text changes. */
type KnownBlocks = WeakMap<Tree, BlockDecorations>;

class LivePreview {
  decorations: DecorationSet;
  /** Hidden text, which the cursor skips as atomic ranges. */
  hidden: DecorationSet;
  tables: RangeSet<BlockWrapper>;
  readonly #view: EditorView;
  readonly #pressed: (event: PointerEvent) => void;
  readonly #released: () => void;
  /** Whether a mouse button is down. Revealing marks then would shift the text under the pointer and select some of it. */
  #isPressed = false;
  /** Whether the decorations need rebuilding, which may have to wait until the mouse button is released. */
  #isOutdated = false;
  /**
   * Whether the selection was just formatted. Its marks would only be distracting, so they stay hidden until it
   * changes.
   */
  #isFormatted = false;
  #known: KnownBlocks = new WeakMap();

  constructor(view: EditorView) {
    this.#view = view;
    ({ decorations: this.decorations, hidden: this.hidden, tables: this.tables } = previewOrText(view, this.#known));
    // After a tap, the browser places the cursor itself. An update at the end of the tap would put the old cursor back.
    this.#pressed = ({ pointerType }) => {
      this.#isPressed = pointerType === 'mouse';
    };
    this.#released = () => {
      if (!this.#isPressed) return;
      this.#isPressed = false;
      view.dispatch({});
    };
    view.contentDOM.addEventListener('pointerdown', this.#pressed, true);
    window.addEventListener('mouseup', this.#released);
  }

  update({ docChanged, viewportChanged, selectionSet, startState, state, transactions }: ViewUpdate): void {
    for (const each of transactions) {
      const isLocal = each.annotation(Transaction.remote) !== true;
      if (isLocal && (each.docChanged || each.selection !== undefined))
        this.#isFormatted = each.isUserEvent('input.format');
      if (!each.effects.some((effect) => effect.is(refreshPreview))) continue;
      this.#isOutdated = true;
      this.#known = new WeakMap();
    }
    this.#isOutdated ||= startState.facet(shiftedNumbers) !== state.facet(shiftedNumbers);
    const mustShowText = docChanged || viewportChanged || syntaxTree(startState) !== syntaxTree(state);
    this.#isOutdated = !mustShowText && (selectionSet || this.#isOutdated);
    // Other updates, such as the cursors of other people, do not change the formatting.
    if (!mustShowText && (this.#isPressed || !this.#isOutdated)) return;
    this.#isOutdated = false;
    ({
      decorations: this.decorations,
      hidden: this.hidden,
      tables: this.tables,
    } = previewOrText(this.#view, this.#known, this.#isFormatted));
  }

  destroy(): void {
    this.#view.contentDOM.removeEventListener('pointerdown', this.#pressed, true);
    window.removeEventListener('mouseup', this.#released);
  }
}

export const livePreview: Extension = ViewPlugin.fromClass(LivePreview, {
  decorations: (plugin) => plugin.decorations,
  provide: (plugin) => [
    EditorView.atomicRanges.of((view) => view.plugin(plugin)?.hidden ?? RangeSet.empty),
    EditorView.blockWrappers.of((view) => view.plugin(plugin)?.tables ?? RangeSet.empty),
  ],
});

/** On an error, shows unformatted text until the next change. CodeMirror would permanently disable a plugin that throws. */
function previewOrText(view: EditorView, known: KnownBlocks, isFormatted = false): ReturnType<Preview['finish']> {
  try {
    return previewOf(view, known, isFormatted);
  } catch (error) {
    logException(view.state, error, 'live preview');
    return { decorations: Decoration.none, hidden: Decoration.none, tables: RangeSet.of<BlockWrapper>([]) };
  }
}

/** Needs only the state and the visible ranges of a view. */
export function previewOf(
  view: EditorView,
  known: KnownBlocks = new WeakMap(),
  isFormatted = false,
): ReturnType<Preview['finish']> {
  // Never reveal marks in read-only text.
  const ranges = view.state.readOnly ? [] : view.state.selection.ranges;
  // Rendering a formula would hide a selection in its source, which the next keystroke replaces.
  const isInDrawing = (at: number): boolean => hiddenTextAt(view.state, at).some(({ kind }) => kind === 'drawing');
  const preview = new Preview(
    view,
    isFormatted ? ranges.filter(({ empty, from }) => empty || isInDrawing(from)) : ranges,
  );
  const nesting = new Nesting(preview);
  for (const { from, to } of view.visibleRanges) {
    const enter = (node: SyntaxNodeRef): boolean | undefined => {
      const isWholeBlock = node.from >= from && node.to <= to && node.matchContext(['Section']);
      return isWholeBlock ? decorateBlock(node, preview, known) : decorate(node, preview, nesting);
    };
    syntaxTree(view.state).iterate({ from, to, enter });
    preview.markDirection(from, to);
  }
  nesting.finish();
  return preview.finish();
}

function hasShiftedNumber(preview: Preview, from: number, to: number): boolean {
  for (const item of preview.shiftedNumbers.keys()) if (from <= item && item < to) return true;
  return false;
}

/**
 * Reuses a block's decorations unless it contains the cursor or depends on definitions or suggestions, so each keystroke
 * redecorates only a few blocks.
 */
function decorateBlock({ node, tree, from, to }: SyntaxNodeRef, preview: Preview, known: KnownBlocks): false {
  const isRenumbered = hasShiftedNumber(preview, from, to);
  let key = isRenumbered || preview.isTouched(preview.doc.lineAt(from).from, preview.doc.lineAt(to).to) ? null : tree;
  const before = key === null ? undefined : known.get(key);
  if (before !== undefined) {
    preview.replay(from, before);
    return false;
  }
  const look = preview.record(from, () => {
    const nesting = new Nesting(preview);
    node.cursor().iterate((inner) => {
      if (isOneOf(inner.name, referenceNodes)) key = null;
      return decorate(inner, preview, nesting);
    });
    nesting.finish();
  });
  if (key !== null) known.set(key, look);
  return false;
}
