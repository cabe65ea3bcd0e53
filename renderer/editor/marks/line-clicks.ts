import { EditorSelection } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { foldAfter, visiblePosition } from './folds.ts';

/**
 * Triple-clicking a heading or folded item selects only its text. CodeMirror would include the marks, folded text and
 * line break.
 */
export const tripleClick: Extension = EditorView.mouseSelectionStyle.of((view, start) => {
  if (start.button !== 0 || start.detail < 3) return null;
  const positionOf = (point: { x: number; y: number }): number =>
    visiblePosition(view.state, view.posAtCoords(point, false));
  let clicked = positionOf(start);
  const { line, heading } = lineMarksAt(view.state, clicked);
  if (heading === '' && foldAfter(view.state, line) === null) return null;
  return {
    update({ changes }) {
      clicked = changes.mapPos(clicked);
    },
    get(event) {
      const first = lineMarksAt(view.state, clicked);
      const last = lineMarksAt(view.state, event === start ? clicked : positionOf(event));
      return last.line.from < first.line.from
        ? EditorSelection.single(first.line.to, last.textFrom)
        : EditorSelection.single(first.textFrom, last.line.to);
    },
  };
});
