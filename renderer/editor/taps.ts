/**
 * Makes a tap place the cursor as a click would.
 *
 * CodeMirror leaves taps to the browser, which also opens the keyboard and shows the selection handles. It skips the
 * `mouseSelectionStyle` corrections, and later reports the new cursor as if an arrow key had moved it. We therefore read
 * the browser's choice as soon as the tap ends, and then correct it.
 */
import { EditorSelection, Prec, type Extension, type Text } from '@codemirror/state';
import { EditorView, ViewPlugin, type PluginValue } from '@codemirror/view';
import { flushInput } from './composed-word.ts';

/** CodeMirror's private input state. `test/desktop/visitors/visitor-touch.test.ts` fails if it changes. */
interface WithInputState {
  readonly inputState: { setSelectionOrigin(userEvent: string): void };
}

interface Tap {
  readonly event: MouseEvent;
  readonly doc: Text;
  /** What a click would have selected, or null if the browser's choice needs no correction. */
  readonly selection: EditorSelection | null;
}

class Taps implements PluginValue {
  isTouch = false;
  readonly #view: EditorView;
  readonly #listening = new AbortController();
  #tap: Tap | null = null;

  constructor(view: EditorView) {
    this.#view = view;
    // Capturing gives the other listeners the new cursor. An update before it is read would put the old one back.
    window.addEventListener('mouseup', () => this.#end(), { capture: true, signal: this.#listening.signal });
  }

  /** Browsers send `mousedown` and `mouseup` together, after the finger has lifted. */
  begin(event: MouseEvent): void {
    const view = this.#view;
    const styles = view.state.facet(EditorView.mouseSelectionStyle).map((styleOf) => styleOf(view, event));
    const selection = styles.find((style) => style !== null)?.get(event, false, false) ?? lineEdgeAt(view, event);
    this.#tap = { event, doc: view.state.doc, selection };
  }

  destroy(): void {
    this.#listening.abort();
  }

  #end(): void {
    const view = this.#view;
    const tap = this.#tap;
    this.#tap = null;
    if (tap === null || tap.event.defaultPrevented) return;
    readTouchedSelection(view);
    const { doc, selection } = tap;
    if (selection !== null && doc === view.state.doc && !selection.eq(view.state.selection))
      view.dispatch({ selection, userEvent: 'select.pointer' });
  }
}

/** Beside a line's text, the browser stops short of hidden marks, such as the `**` at its end. */
function lineEdgeAt(view: EditorView, event: MouseEvent): EditorSelection | null {
  const position = view.posAtCoords(event, false);
  const { from, to } = view.state.doc.lineAt(position);
  const isAtEdge = event.detail === 1 && !event.shiftKey && (position === from || position === to);
  return isAtEdge ? EditorSelection.single(position) : null;
}

function readTouchedSelection(view: EditorView): void {
  (view as unknown as WithInputState).inputState.setSelectionOrigin('select.pointer');
  flushInput(view);
}

/** Has the lowest precedence, so that it leaves out the taps that links and widgets handle. */
export const taps: Extension = Prec.lowest(
  ViewPlugin.fromClass(Taps, {
    eventObservers: {
      pointerdown({ pointerType }) {
        this.isTouch = pointerType !== 'mouse';
      },
      // A long press sends no mouse events.
      contextmenu(_event, view) {
        if (this.isTouch) readTouchedSelection(view);
      },
    },
    eventHandlers: {
      mousedown(event) {
        if (this.isTouch) this.begin(event);
      },
    },
  }),
);
