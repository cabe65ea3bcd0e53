import type { EditorState } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { kindOf } from '../../../src/markdown/node-kinds.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import { moveOutsidePairs } from '../../../src/markdown/typing/pairs.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { visiblePosition } from '../marks/folds.ts';

/** Chinese has no spaces, so a whole clause counts as one word. */
const boundary = /[\s，。、；：！？]/;
const restOfWord = /^[^\s，。、；：！？]*[，。、；：！？]*[”’」）]*/;

/** Returns where to insert a dropped file. A drop inside a word moves to after the word and its punctuation. */
export function dropPosition(state: EditorState, pointed: number): number {
  const position = visiblePosition(state, pointed);
  const note = parsedNoteOf(state);
  let block: SyntaxNode = note.tree.resolveInner(position);
  while (block.parent !== null && kindOf(block).place !== 'text' && !block.type.is('Block')) block = block.parent;
  const shown = new VisibleText(note, block);
  const at = shown.positionOf(position);
  const rest = restOfWord.exec(shown.text.slice(at))?.[0] ?? '';
  if (rest === '' || boundary.test(shown.text[at - 1] ?? ' ')) return position;
  return moveOutsidePairs(state, shown.sourceOf(at, at + rest.length).to);
}
