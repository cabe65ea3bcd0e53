/**
 * Conflicts: lines that two people changed while offline. Both versions stay in the text until someone picks one on the
 * card.
 */
import { isolateHistory } from '@codemirror/commands';
import { StateField, type Text } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { openConflictsIn } from '../../../src/markdown/open-versions.ts';
import { resolvePropertyConflict, propertyConflictAt } from '../../../src/markdown/property-versions.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { createUniqueNamer } from '../../../src/text/comment-threads.ts';
import { keepVersion, conflictAt, type TextConflict, type VersionChoice } from '../../../src/text/second-version.ts';

/** The range covers both versions. */
export interface ConflictCard extends TextRange {
  /** Unique among all cards. */
  readonly key: string;
  readonly versions: TextConflict;
  /** The text of the first version. */
  readonly first: string;
}

export const conflictsField = StateField.define<readonly ConflictCard[]>({
  create: ({ doc }) => versionsCardsIn(doc),
  update: (cards, transaction) => (transaction.docChanged ? versionsCardsIn(transaction.newDoc) : cards),
});

function versionsCardsIn(doc: Text): ConflictCard[] {
  const numbered = createUniqueNamer();
  return openConflictsIn(doc).map((versions) => {
    const { from, firstTo, heading, second } = versions;
    const { to } = doc.line(heading.number + second.length);
    return { key: numbered(heading.text), from, to, versions, first: doc.sliceString(from, firstTo) };
  });
}

export function resolveConflictAt(view: EditorView, position: number, choice: VersionChoice): void {
  const { doc, readOnly } = view.state;
  const ofProperty = propertyConflictAt(doc, doc.lineAt(position));
  const versions = ofProperty ?? conflictAt(doc, doc.lineAt(position));
  if (versions === null || readOnly) return;
  const changes = view.state.changes((ofProperty === null ? keepVersion : resolvePropertyConflict)(versions, choice));
  const selection = { anchor: changes.mapPos(versions.to, 1) };
  view.dispatch({ changes, selection, annotations: isolateHistory.of('full') });
  view.focus();
}
