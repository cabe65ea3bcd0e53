/**
 * Shows Markdown formatted while it stays text. Formatting marks are visible only where the cursor is.
 *
 * All decorations come from the syntax tree, for the visible part of the text only. Block widgets would need the whole text
 * and cost 25 ms for each letter in a note of 1 MB.
 */
import { syntaxTree } from '@codemirror/language';
import { RangeSet, Transaction } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView, logException, ViewPlugin } from '@codemirror/view';
import type { BlockWrapper, DecorationSet, ViewUpdate } from '@codemirror/view';
import type { SyntaxNodeRef, Tree } from '@lezer/common';
import { isAmong, referenceNodes } from '../../../src/notes/markdown/node-kinds.ts';
import { hiddenTextAt } from '../marks/hidden-text.ts';
import { decorate } from './decorations.ts';
import { Nesting } from './nesting.ts';
import { Preview, repeatPreview, type BlockLook } from './preview.ts';

/** The parser keeps the tree of a block until the text of the block changes. */
type KnownBlocks = WeakMap<Tree, BlockLook>;

class LivePreview {
  decorations: DecorationSet;
  /** Hidden text, which the cursor passes in one step. */
  hidden: DecorationSet;
  tables: RangeSet<BlockWrapper>;
  readonly #view: EditorView;
  readonly #pressed: (event: PointerEvent) => void;
  readonly #released: () => void;
  /** Marks that appear under a pressed mouse button would move the text and select some of it. */
  #isPressed = false;
  /** The decorations must change, but a mouse button may be pressed. */
  #isOutdated = false;
  /** A button has just formatted the selected text. Its marks would only disturb, until the selection changes. */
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
      if (!each.effects.some((effect) => effect.is(repeatPreview))) continue;
      this.#isOutdated = true;
      this.#known = new WeakMap();
    }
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

/** An error costs the formatting until the next change. CodeMirror would remove a plugin that throws. */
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
  // Marks appear only for editing.
  const ranges = view.state.readOnly ? [] : view.state.selection.ranges;
  // A drawn formula would hide the selection in its source, which the next key replaces.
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

/** A block looks the same as before, unless the cursor is in it or it depends on definitions. So a key decorates few blocks. */
function decorateBlock({ node, tree, from, to }: SyntaxNodeRef, preview: Preview, known: KnownBlocks): false {
  let key = preview.isTouched(preview.doc.lineAt(from).from, preview.doc.lineAt(to).to) ? null : tree;
  const before = key === null ? undefined : known.get(key);
  if (before !== undefined) {
    preview.replay(from, before);
    return false;
  }
  const look = preview.record(from, () => {
    const nesting = new Nesting(preview);
    node.cursor().iterate((inner) => {
      if (isAmong(inner.name, referenceNodes)) key = null;
      return decorate(inner, preview, nesting);
    });
    nesting.finish();
  });
  if (key !== null) known.set(key, look);
  return false;
}
