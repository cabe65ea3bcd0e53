import type { EditorState } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import type { ClosedThreadLine } from '../../../src/api/contract.ts';
import type { PassageEdge } from '../../../src/api/notes/unsent.ts';
import { readComment } from '../../../src/notes/text/critic-marks.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { commentTransaction, newThread, resolveThread, activateCard } from './commands.ts';
import { contextLength, findAmongMarks } from './kept-drafts.ts';
import { cardsOf, threadsIn } from './threads.ts';

/** Writes a closed thread back into the note and opens its card. Replies that arrived after it was closed move to its end. */
export function reopenThread(view: EditorView, closed: ClosedThreadLine): void {
  const key = closed.thread;
  const late = threadsIn(view.state).find((thread) => thread.key === key)?.comments ?? [];
  const sources = [...new Set([...closed.comments, ...late].map(({ source }) => source))];
  const { state, changes: removal } = view.state.update(resolveThread(view.state, key));
  const draft = {
    ...findClosedPassage(state, closed),
    key,
    earlier: sources.map(readComment),
    text: '',
    replaces: '',
    edit: null,
  };
  view.dispatch(commentTransaction(view.state, removal.compose(state.changes(newThread(state, draft, sources)))));
  const card = cardsOf(view.state).find(({ comments }) => comments.some(({ source }) => source === sources[0]));
  if (card !== undefined) activateCard(view, card, false);
}

function findClosedPassage(state: EditorState, { passage, prefix, suffix, line }: ClosedThreadLine): TextRange {
  const edge = (before: string, after: string): PassageEdge => ({
    before: before.slice(-contextLength),
    after: after.slice(0, contextLength),
    line: Math.max(1, line),
    column: 0,
  });
  return findAmongMarks(state, {
    start: edge(prefix, passage + suffix),
    end: edge(prefix + passage, suffix),
    length: passage.length,
  });
}
