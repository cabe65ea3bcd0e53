import type { Extension } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';
import { remoteCursorLayer } from '../../editor/people/people-layer.ts';
import { showCursors } from '../../screens/notes/presence/show-cursors.ts';
import type { VisitState } from '../state/visit-state.svelte.ts';

/** Leaves most of a visitor's rate limit of 20 calls per second for edits. */
const reportMs = 200;
/** The host maps cursors through edits, so only occasional corrections are needed while typing. */
const whileTypingMs = 2_000;

/** Shows other people's cursors, and reports the visitor's own if they are a writer or reviewer. */
export function cursors(visit: VisitState, note: string): Extension {
  const { presence, text } = visit;
  const plugin = ViewPlugin.define((view) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let reported = '';
    /** Reset to 0 when the user moves the cursor. */
    let nextReportAtMs = 0;
    const showOthers = (): void => {
      const session = text.openNotes.sessionOf(note);
      if (session !== undefined) showCursors(view, note, session, presence);
    };
    const report = (): void => {
      const selection = text.openNotes.sessionOf(note)?.selection ?? null;
      if (JSON.stringify(selection) === reported) return;
      if (reported !== '' && performance.now() < nextReportAtMs) return update();
      nextReportAtMs = performance.now() + whileTypingMs;
      reported = JSON.stringify(selection);
      if (selection === null) nextReportAtMs = 0;
      else presence.show(selection).catch(() => (reported = ''));
    };
    const update = (): void => {
      timer ??= setTimeout(() => {
        timer = undefined;
        showOthers();
        if (visit.canComment) report();
      }, reportMs);
    };
    const stopListening = [presence.onMoved(showOthers), visit.connection.onConnected(() => (reported = ''))];
    update();
    return {
      update({ selectionSet, docChanged }) {
        if (selectionSet && !docChanged) nextReportAtMs = 0;
        update();
      },
      destroy() {
        clearTimeout(timer);
        for (const stop of stopListening) stop();
        if (visit.canComment) presence.leave();
      },
    };
  });
  return [remoteCursorLayer, plugin];
}
