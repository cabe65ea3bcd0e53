import type { EditorView } from '@codemirror/view';
import { hasPendingInput } from '../../../editor/composed-word.ts';
import { remoteCursorsOf, setRemoteCursors, type PersonCursor } from '../../../editor/people/people.ts';
import type { PresenceState } from '../../../state/notes/presence-state.svelte.ts';
import type { DocumentSession } from '../../../session/document-session.ts';

/**
 * Forces a catch-up this often. With many people typing, an editor that defers edits would never match the cursors'
 * version.
 */
const longestGapMs = 500;
const shownAtMs = new WeakMap<EditorView, number>();

/**
 * Shows and returns the remote cursors in a note. Returns null if the editor is busy or at a different version, in
 * which case the caller should retry.
 */
export function showCursors(
  view: EditorView,
  note: string,
  session: Pick<DocumentSession, 'toEditor' | 'catchUp'>,
  presence: PresenceState,
): readonly PersonCursor[] | null {
  if (hasPendingInput(view)) return null;
  if (performance.now() - (shownAtMs.get(view) ?? 0) > longestGapMs) session.catchUp();
  const cursors: PersonCursor[] = [];
  for (const { member, selection, ...line } of presence.lines) {
    if (line.note !== note || selection === null) continue;
    const shown = session.toEditor(selection);
    if (shown === null) return null;
    cursors.push({ ...presence.person(member), ...shown });
  }
  shownAtMs.set(view, performance.now());
  if (!isSame(cursors, remoteCursorsOf(view.state))) view.dispatch({ effects: setRemoteCursors.of(cursors) });
  return cursors;
}

function isSame(a: readonly PersonCursor[], b: readonly PersonCursor[]): boolean {
  return (
    a.length === b.length &&
    a.every(({ member, name, color, initials, anchor, head }, i) => {
      const other = b[i];
      return (
        member === other?.member &&
        name === other.name &&
        color === other.color &&
        initials === other.initials &&
        anchor === other.anchor &&
        head === other.head
      );
    })
  );
}
