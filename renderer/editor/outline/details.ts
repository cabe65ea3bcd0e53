import type { Line, Text } from '@codemirror/state';
import type { Tree } from '@lezer/common';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

/**
 * Returns the range from a `<summary>` line to its `</details>`, or null if this line doesn't end in a summary or the
 * section is unclosed.
 */
export function detailsBelow(tree: Tree, doc: Text, line: Line): TextRange | null {
  const summary = tree.resolveInner(line.from + line.text.trimEnd().length, -1).parent;
  if (summary?.name !== 'Summary') return null;
  let depth = 1;
  for (const cursor = summary.cursor(); cursor.next();) {
    if (cursor.name === 'DetailsStart') depth += 1;
    else if (cursor.name === 'DetailsEnd') depth -= 1;
    if (depth === 0) return { from: line.to, to: doc.lineAt(cursor.to).to };
  }
  return null;
}
