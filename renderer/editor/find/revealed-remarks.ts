/** New marks can pair up with those of a remark, or turn it into code, in a part of the note that nobody is looking at. */
import type { SearchQuery } from '@codemirror/search';
import type { ChangeSet, EditorState, Text } from '@codemirror/state';
import { mayHaveRemarkLine, mayHaveRemarks } from '../../../src/markdown/remarks.ts';
import { subtractRanges } from '../../../src/markdown/typing/nodes.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { firstIndex, IndexedChanges } from '../../../src/text/indexed-changes.ts';
import { fullSyntaxTree } from '../syntax/full-syntax-tree.ts';

/** Whether a replacement would leave any of a remark's text outside all remarks, although the user has not asked for that. */
export function revealsRemark(state: EditorState, query: SearchQuery, changes: ChangeSet): boolean {
  if (!mayHaveRemarkLine(state.doc)) return false;
  const { state: after } = state.update({ changes, filter: false });
  const moves = IndexedChanges.of(changes, false);
  const hidden = remarksIn(after);
  // Searching for opening marks and leaving none is how to turn many remarks into ordinary text.
  const isUnmarkedOnPurpose = ({ from, to }: TextRange): boolean =>
    mayHaveRemarks(query.search) && !mayHaveRemarks(after.sliceDoc(moves.mapPos(from, -1), moves.mapPos(to, 1)));
  return remarksIn(state).some((remark) => {
    if (isUnmarkedOnPurpose(remark)) return false;
    const text = textAfter(remark, state.doc, after.doc, moves);
    const near = hidden.slice(
      firstIndex(hidden, ({ to }) => to > text.from),
      firstIndex(hidden, ({ from }) => from >= text.to),
    );
    const shown = text.from < text.to ? subtractRanges(text, near) : [];
    // A new line break splits a remark in two, with the marks of a quote in between.
    return shown.some(({ from, to }) => /[^\s>]/.test(after.sliceDoc(from, to)));
  });
}

function remarksIn(state: EditorState): TextRange[] {
  const remarks: TextRange[] = [];
  fullSyntaxTree(state).iterate({
    enter: ({ name, from, to }) => void (name === 'Comment' && remarks.push({ from, to })),
  });
  return remarks;
}

/** Returns where the text between a remark's marks ends up. A match can contain a whole remark, and `$&` puts it back. */
function textAfter(remark: TextRange, before: Text, after: Text, moves: IndexedChanges): TextRange {
  const source = before.sliceString(remark.from, remark.to);
  const [open, close] = source.startsWith('%') ? ['%%', '%%'] : ['<!--', '-->'];
  const around = moves.touching(remark.from, remark.to).find(({ from, to }) => from <= remark.from && remark.to <= to);
  if (around === undefined)
    return { from: moves.mapPos(remark.from + open.length, -1), to: moves.mapPos(remark.to - close.length, 1) };
  const inserted = after.sliceString(around.newFrom, around.newTo);
  const text = source.slice(open.length, -close.length);
  const offset = inserted.indexOf(text, Math.max(0, inserted.indexOf(source)));
  const from = around.newFrom + offset;
  return { from, to: offset === -1 ? from : from + text.length };
}
