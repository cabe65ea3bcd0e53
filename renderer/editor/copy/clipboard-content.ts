import type { EditorState } from '@codemirror/state';
import { boxNodes, isOneOf } from '../../../src/markdown/node-kinds.ts';
import { lastPassage, passageEntry, type CopiedPassage } from '../paste/references/copied-passage.ts';
import { picturePlaceholder } from './clipboard-claim.ts';
import { ClipboardHtml, type CopiedPicture, type EmbeddedImage } from './clipboard-html.ts';
import { plainTextOf } from './plain-text.ts';
import { SelectedPart } from './selected-part.ts';
import { withShownNumbers } from './shown-numbers.ts';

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
  const isCode = isWithinCode(part);
  const recorded = lastPassage();
  const passage = isCode || recorded?.text !== markdown.replaceAll('\r\n', '\n') ? null : pastable(recorded, part);
  const html = isCode || markdown.length > maxFormattedLength ? null : new ClipboardHtml(part);
  const pictures = html?.pictures ?? [];
  const shown = plainTextOf(part);
  // Without any text, CodeMirror ignores a drop, and a later copy of an image in another app looks like this one.
  const text = pictures.length > 0 && shown.trim() === '' ? picturePlaceholder : shown;
  return {
    text,
    passage,
    pictures,
    entries: (images) => ({
      'text/plain': text,
      ...(html !== null && !html.isEmpty && { 'text/html': html.write(images) }),
      ...(passage !== null && passageEntry(passage)),
    }),
  };
}

/** A list counts up from its first item, so one that has lost that item needs the numbers that it had in the note. */
function pastable(passage: CopiedPassage, part: SelectedPart): CopiedPassage {
  // CodeMirror pastes the cursor's line as a whole line only if it is unchanged.
  if (part.state.selection.main.empty) return passage;
  const items = part.nodes.filter((node) => node.name === 'ListItem' && (node.parent ?? node).from < part.range.from);
  return { ...passage, text: withShownNumbers(passage.text, part, items) };
}

function isWithinCode(part: SelectedPart): boolean {
  return part.nodes.some(
    (node) =>
      isOneOf(node.name, [...boxNodes, 'InlineCode', 'InlineFormula']) &&
      node.from < part.content.from &&
      part.isWithin(node),
  );
}
