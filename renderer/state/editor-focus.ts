import type { EditorState } from '@codemirror/state';
import { firstBlankIn } from '../../src/markdown/templates.ts';
import { insertPlainText } from '../editor/paste/plain-text.ts';
import { startOfBody } from '../editor/preview/folded-properties.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import type { OpenNotes } from '../session/open-notes.ts';
import { TypeAheadBuffer } from '../ui/input/type-ahead-buffer.ts';
import type { Navigation } from './navigation.svelte.ts';

export interface EditingWindow {
  readonly navigation: Navigation;
  readonly openNotes: OpenNotes;
}

interface FirstKeys {
  /** `blank` is where the user left the cursor, or else the first blank to fill in, or the end. */
  readonly cursor?: number | 'blank' | undefined;
  readonly keys?: TypeAheadBuffer;
}

/** Focuses a note's editor as soon as it opens, and inserts everything typed in the meantime. */
export function focusEditorWhenReady(
  { navigation, openNotes }: EditingWindow,
  note: string,
  { cursor, keys = new TypeAheadBuffer(i18n.messages.notes.text) }: FirstKeys = {},
): void {
  navigation.whenEdited(note, (_edited, view) => {
    // A group's first note opens automatically, before its text has arrived.
    openNotes.sessionOf(note)?.catchUp();
    const typed = keys.end();
    const anchor = cursor === 'blank' ? blankUnlessPlaced(view.state) : cursor;
    if (anchor !== undefined)
      view.dispatch({
        selection: { anchor: Math.min(anchor, view.state.doc.length) },
        scrollIntoView: cursor === 'blank',
      });
    if (typed !== '') insertPlainText(view, typed);
    view.focus();
  });
}

export const firstBlankOrEnd = (text: string): number => firstBlankIn(text) ?? text.length;

function blankUnlessPlaced({ doc, selection }: EditorState): number | undefined {
  return selection.main.head > startOfBody(doc) ? undefined : firstBlankOrEnd(doc.toString());
}
