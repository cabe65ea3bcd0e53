import { clipboardContentOf, type ClipboardContent } from '../../../../renderer/editor/copy/clipboard-content.ts';
import { carriedReferences } from '../../../../renderer/editor/paste/references/carried-references.ts';
import { Keyboard } from './keyboard.ts';

/** Copies the selection, and returns what the clipboard gets. Its `text` is what other apps paste as plain text. */
export const copiedFrom = (keys: Keyboard): ClipboardContent =>
  clipboardContentOf(keys.state, keys.press('Copy').clipboard);

/** Returns a note's editor, in which two `‸` mark the selection. Without them, everything is selected. */
export const selecting = (text: string): Keyboard =>
  Keyboard.at(
    text.includes('‸') ? text : `‸${text}‸`,
    carriedReferences({ origin: () => ({ group: 'member', note: 'Source', title: 'Source' }) }),
  );
