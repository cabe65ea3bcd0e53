import type { EditorState } from '@codemirror/state';
import { boxNodes, isOneOf } from '../../../src/markdown/node-kinds.ts';
import { lastPassage, passageEntry, type CopiedPassage } from '../paste/references/copied-passage.ts';
import { ClipboardHtml, type CopiedPicture, type EmbeddedImage } from './clipboard-html.ts';
import { plainTextOf } from './plain-text.ts';
import { SelectedPart } from './selected-part.ts';

/** The clipboard's data by media type. */
export type ClipboardEntries = Readonly<Record<string, string>>;

export interface ClipboardContent {
  readonly text: string;
  /** Null if the text is not Markdown, so that it is pasted like that of any other app. */
  readonly passage: CopiedPassage | null;
  readonly pictures: readonly CopiedPicture[];
  /** `images` correspond to `pictures`. The HTML names the pictures that have none. */
  entries(images?: readonly (EmbeddedImage | null)[]): ClipboardEntries;
}

/** The longest text to write as HTML, in characters. More would block the window for a second. */
const maxFormattedLength = 500_000;

/** `markdown` is what the editor's output filters have made of the selection. */
export function clipboardContentOf(state: EditorState, markdown: string): ClipboardContent {
  const part = SelectedPart.of(state);
  const text = plainTextOf(part);
  const isCode = isWithinCode(part);
  const recorded = lastPassage();
  const passage = isCode || recorded?.text !== markdown.replaceAll('\r\n', '\n') ? null : recorded;
  const html = isCode || markdown.length > maxFormattedLength ? null : new ClipboardHtml(part);
  return {
    text,
    passage,
    pictures: html?.pictures ?? [],
    entries: (images) => ({
      'text/plain': text,
      ...(html !== null && !html.isEmpty && { 'text/html': html.write(images) }),
      ...(passage !== null && passageEntry(passage)),
    }),
  };
}

function isWithinCode(part: SelectedPart): boolean {
  return part.nodes.some(
    (node) =>
      isOneOf(node.name, [...boxNodes, 'InlineCode', 'InlineFormula']) &&
      node.from < part.content.from &&
      part.isWithin(node),
  );
}
