import { EditorState, MapMode } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { linesBetween } from './line-marks.ts';
import { isParsed, isTextKey, nodeAround } from './nodes.ts';
import { isJustTyped } from './typing-state.ts';

/**
 * Other apps mark a hard break with a trailing backslash, which is only hidden while the paragraph continues. If an
 * edit would reveal it, we remove it, since Raftpad shows every line break anyway.
 *
 *     'a\⏎b‸' Backspace → 'a⏎‸'
 */
export const dropHardBreaks: Extension = EditorState.transactionFilter.of((transaction) => {
  const { startState, changes } = transaction;
  if (!isTextKey(transaction)) return transaction;
  const revealed = new Set<number>();
  changes.iterChangedRanges((from, to) => {
    const endOfPreviousLine = Math.max(0, startState.doc.lineAt(from).from - 1);
    for (const line of linesBetween(startState, endOfPreviousLine, to)) {
      if (!endsWithHardBreak(startState, line.to) || isJustTyped(startState, line.to)) continue;
      const end = changes.mapPos(line.to, -1, MapMode.TrackBefore);
      if (end !== null && isParsed(transaction.state, end) && !endsWithHardBreak(transaction.state, end))
        revealed.add(end);
    }
  });
  if (revealed.size === 0) return transaction;
  return [transaction, { changes: [...revealed].map((to) => ({ from: to - 1, to })), sequential: true }];
});

export const endsWithHardBreak = (state: EditorState, end: number): boolean =>
  state.sliceDoc(end - 1, end) === '\\' && nodeAround(state, end, -1, ['HardBreak']) !== null;
