/** Alt+Up and Alt+Down on a folded heading swap its section with the adjacent one at the same level. */
import type { EditorState } from '@codemirror/state';
import type { Command, KeyBinding } from '@codemirror/view';
import { isOneOf, underlinedHeadings } from '../../../src/markdown/node-kinds.ts';
import { clamp } from '../../../src/markdown/typing/nodes.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { foldAfter } from '../marks/folds.ts';
import { fullSyntaxTree } from '../syntax/full-syntax-tree.ts';
import { headingsOf, type Heading } from './sections.ts';

/**
 * A section stays below its parent heading.
 *
 *     '# a‸⏎b⏎⏎# c⏎d' Fold Alt-ArrowDown → '# c⏎d⏎⏎# a‸⏎b'
 *     '# a‸⏎b⏎# c⏎d' Fold Shift-ArrowRight Alt-ArrowDown → '# c⏎d⏎# a‸⏎b'
 *     '# a⏎## b‸⏎c' Fold Alt-ArrowUp → '# a⏎## b‸⏎c'
 */
const moveSection =
  (direction: 1 | -1): Command =>
  (view) => {
    const { state } = view;
    const { main } = state.selection;
    const line = state.doc.lineAt(main.from);
    const fold = foldAfter(state, line);
    // A selection across the `…` ends at the start of the next line.
    if (fold === null || main.to > fold.to + 1) return false;
    const all = [...headingsOf(fullSyntaxTree(state))];
    const heading = all.find(({ from, to }) => from <= line.to && line.from <= to);
    if (heading === undefined) return false;
    const peers = all.filter(({ level }) => level <= heading.level);
    const neighbour = peers[peers.indexOf(heading) + direction];
    if (state.readOnly || neighbour?.level !== heading.level) return true;

    const own = sectionOf(state, heading, peers);
    const other = sectionOf(state, neighbour, peers);
    const between = direction === 1 ? state.sliceDoc(own.to, other.from) : state.sliceDoc(other.to, own.from);
    // A Setext heading would absorb the line above it.
    const isUnderlined = [heading, neighbour].some(({ node }) => isOneOf(node.name, underlinedHeadings));
    const gap = isUnderlined && between === '\n' ? '\n\n' : between;
    const text = state.sliceDoc(own.from, own.to);
    const changes = state.changes(
      direction === 1
        ? [
            { from: own.from, to: other.from },
            { from: other.to, insert: gap + text },
          ]
        : [
            { from: other.from, insert: text + gap },
            { from: other.to, to: own.to },
          ],
    );
    const distance = (direction === 1 ? changes.mapPos(other.to, -1) + gap.length : other.from) - own.from;
    const selection = { anchor: clamp(main.anchor, line) + distance, head: clamp(main.head, line) + distance };
    view.dispatch({ changes, selection, userEvent: 'move.line', scrollIntoView: true });
    return true;
  };

export const sectionKeys: readonly KeyBinding[] = [
  { key: editorKeys.moveUp, run: moveSection(-1) },
  { key: editorKeys.moveDown, run: moveSection(1) },
];

/** The whole lines from a heading to the next of `peers`, without the blank lines at their end. */
function sectionOf({ doc }: EditorState, heading: Heading, peers: readonly Heading[]): TextRange {
  const next = peers[peers.indexOf(heading) + 1];
  let last = doc.lineAt(next === undefined ? doc.length : doc.lineAt(next.from).from - 1);
  while (last.text.trim() === '') last = doc.line(last.number - 1);
  return { from: doc.lineAt(heading.from).from, to: last.to };
}
