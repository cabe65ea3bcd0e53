import { readPassage } from './references/copied-passage.ts';
import { withInlineReferences } from './references/inline-references.ts';
import { withLiteralPaths } from './windows-paths.ts';

/** Pastes into the field of a comment, which is plain text, or of a suggestion, which is Markdown. */
export function pasteIntoField(event: ClipboardEvent, isMarkdown: boolean): void {
  if (event.clipboardData === null) return;
  const passage = readPassage(event.clipboardData);
  const text = passage?.text ?? event.clipboardData.getData('text/plain');
  let adjusted = text;
  if (passage !== null) adjusted = withInlineReferences(text, passage.definitions);
  else if (isMarkdown) adjusted = withLiteralPaths(text);
  // eslint-disable-next-line @typescript-eslint/no-deprecated -- no other call keeps the field's undo history and length limit
  if (adjusted !== text && document.execCommand('insertText', false, adjusted)) event.preventDefault();
}
