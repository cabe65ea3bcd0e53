/**
 * Decides what copying, cutting and dragging hand to other apps: the passage as its note shows it, in plain text and in
 * HTML. Its Markdown goes into an entry that only Raftpad reads.
 */
import type { EditorState, Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView, type PluginValue } from '@codemirror/view';
import { balancedClipboardMarks } from '../marks/clipboard.ts';
import { claimClipboard } from './clipboard-claim.ts';
import type * as Writer from './clipboard-writer.ts';

let writer: typeof Writer | undefined;

/** The clipboard must be written during its event, so this is called in advance. The visitor page has no room for the writer. */
export async function loadClipboardWriter(): Promise<typeof Writer> {
  return (writer ??= await import('./clipboard-writer.ts'));
}

/** The visitor page can't load anything while its host is offline. Its copies then remain Markdown. */
const whenLoaded = (use?: (loaded: typeof Writer) => unknown): void => void loadClipboardWriter().then(use, () => null);

/** Needs `carriedReferences`, which records the Markdown. */
export function copying(host: Writer.CopyHost): Extension {
  return [balancedClipboardMarks, ViewPlugin.define((view) => listen(view, host))];
}

function listen(view: EditorView, host: Writer.CopyHost): PluginValue {
  const listening = new AbortController();
  const { signal } = listening;
  let before: EditorState = view.state;
  const write = (event: ClipboardEvent | DragEvent): void => {
    const isDrag = event instanceof DragEvent;
    const data = isDrag ? event.dataTransfer : event.clipboardData;
    const isInText = event.target instanceof Node && view.contentDOM.contains(event.target);
    if (data === null || !isInText || !(isDrag || event.defaultPrevented)) return;
    const copy = { state: before, markdown: data.getData('text/plain'), host };
    const claim = isDrag ? null : claimClipboard(host.mayCopyAgain);
    if (writer !== undefined) writer.writeCopy(copy, data, claim);
    else if (claim !== null) whenLoaded((loaded) => loaded.writeCopyLate(copy, claim));
  };
  for (const type of ['copy', 'cut', 'dragstart'] as const) {
    // CodeMirror's handler runs between these two. It writes the Markdown, and deletes the selection on a cut.
    view.dom.addEventListener(type, () => (before = view.state), { signal, capture: true });
    view.dom.addEventListener(type, write, { signal });
  }
  return {
    update({ selectionSet }) {
      if (writer === undefined && selectionSet && (view.hasFocus || !view.state.selection.main.empty)) whenLoaded();
    },
    destroy: () => listening.abort(),
  };
}
