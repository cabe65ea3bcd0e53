import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { findBar } from '../../editor/find/find-bar.ts';
import { foldControls } from '../../editor/outline/fold-controls.ts';
import { folding } from '../../editor/outline/folding.ts';
import { pausingRemarks } from '../../editor/pausing-remarks.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { DocumentSession } from '../../session/document-session.ts';
import { pendingRanges } from '../../session/pending-ranges.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { noteCopying } from './attachments/note-copying.ts';
import { noteImages } from './attachments/note-images.ts';
import { lastSeenText } from './history/last-seen.svelte.ts';
import { noteSpelling } from './note-spelling.ts';
import { notePresence } from './presence/note-presence.ts';

/** What the app adds to the basic editor. These must not refer to a component, which they may outlive: see `OpenNotes`. */
export function appExtensions(app: AppState, note: string, session: () => DocumentSession): Extension {
  return [
    noteImages(app),
    noteSpelling(app),
    findBar,
    noteCopying(app),
    folding,
    foldControls(() => i18n.messages.outline),
    // Keeps a few lines visible below the cursor.
    EditorView.cursorScrollMargin.of({ x: 5, y: 96 }),
    pendingRanges(() => i18n.messages.notes.pendingMark),
    lastSeenText(app, note),
    pausingRemarks,
    notePresence({
      note,
      session,
      isFocused: () => app.notes.selected === note,
      member: app.connection,
      presence: app.presence,
      shell: app.shell,
    }),
  ];
}
