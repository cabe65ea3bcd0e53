import { attachmentsIn } from '../../../src/api/attachments/attachments.ts';
import { readPassage } from './references/copied-passage.ts';
import { withInlineReferences } from './references/inline-references.ts';

/** A comment field is plain text, so a passage is pasted as its note shows it, unless that would lose a footnote or a file. */
export function pasteIntoField(event: ClipboardEvent): void {
  const passage = event.clipboardData && readPassage(event.clipboardData);
  if (passage === null) return;
  const { text, definitions } = passage;
  if (definitions === '' && attachmentsIn(text).length === 0) return;
  const adjusted = withInlineReferences(text, definitions);
  // eslint-disable-next-line @typescript-eslint/no-deprecated -- no other call keeps the field's undo history and length limit
  if (document.execCommand('insertText', false, adjusted)) event.preventDefault();
}
