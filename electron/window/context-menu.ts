import { Menu, type BrowserWindow, type MenuItemConstructorOptions } from 'electron';
import type { Messages } from '../messages.ts';

const separator = { type: 'separator' } as const;

/**
 * Shows cut, copy and paste at the right mouse button, and in a note the item for a comment. On macOS it also has the
 * spellings of the system. Elsewhere the page checks them, and calls `showEditMenu`.
 */
export function showContextMenus(
  { webContents }: BrowserWindow,
  messages: () => Messages,
  addComment: () => void,
): void {
  webContents.on(
    'context-menu',
    (_event, { isEditable, formControlType, selectionText, editFlags, misspelledWord, dictionarySuggestions }) => {
      if (!isEditable && selectionText === '') return;
      const suggestions = dictionarySuggestions.map((word) => ({
        label: word,
        click: () => webContents.replaceMisspelling(word),
      }));
      if (misspelledWord !== '') {
        const click = (): void => void webContents.session.addWordToSpellCheckerDictionary(misspelledWord);
        suggestions.push({ label: messages().addToDictionary, click });
      }
      const items = editItems(messages(), { isEditable, ...editFlags });
      // Only the editor is editable without being a field.
      if (isEditable && !/^input|^text-area/.test(formControlType))
        items.unshift({ label: messages().addComment, click: addComment }, separator);
      Menu.buildFromTemplate([...suggestions, ...(suggestions.length > 0 ? [separator] : []), ...items]).popup();
    },
  );
}

let answerLastMenu: ((index: null) => void) | undefined;

/**
 * Shows items of the page above cut, copy and paste. Resolves to the index of the chosen one. Some systems report the click
 * after they have closed the menu, so only the next menu proves that none was chosen.
 */
export function showEditMenu(labels: readonly (string | null)[], messages: Messages): Promise<number | null> {
  answerLastMenu?.(null);
  return new Promise((resolve) => {
    answerLastMenu = resolve;
    const items = labels.map((label, index) => (label === null ? separator : { label, click: () => resolve(index) }));
    Menu.buildFromTemplate([...items, separator, ...editItems(messages)]).popup();
  });
}

function editItems(
  { cut, copy, paste, pasteAsText, selectAll }: Messages,
  { isEditable = true, canCut = true, canCopy = true, canPaste = true } = {},
): MenuItemConstructorOptions[] {
  return [
    { role: 'cut', label: cut, enabled: canCut, visible: isEditable },
    { role: 'copy', label: copy, enabled: canCopy },
    { role: 'paste', label: paste, enabled: canPaste, visible: isEditable },
    { role: 'pasteAndMatchStyle', label: pasteAsText, enabled: canPaste, visible: isEditable },
    separator,
    { role: 'selectAll', label: selectAll },
  ];
}
