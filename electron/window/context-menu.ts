import { Menu, type BrowserWindow, type MenuItemConstructorOptions } from 'electron';
import type { MenuCommand } from '../../src/api/shell/app-commands.ts';
import type { Messages } from '../messages.ts';

const separator = { type: 'separator' } as const;

/**
 * Shows a context menu with Cut, Copy and Paste, plus a note's own commands. On macOS, it includes the
 * system's spelling suggestions. Elsewhere, the page checks spelling itself and calls `showEditMenu`.
 */
export function showContextMenus(
  { webContents }: BrowserWindow,
  messages: () => Messages,
  runCommand: (command: MenuCommand) => void,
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
      // The editor is the only editable element that is not a form control.
      if (isEditable && !/^input|^text-area/.test(formControlType)) {
        const click = (): void => runCommand('copy');
        items.splice(2, 0, { label: messages().copyAsMarkdown, enabled: selectionText !== '', click });
        items.unshift({ label: messages().addComment, click: () => runCommand('comment') }, separator);
      }
      Menu.buildFromTemplate([...suggestions, ...(suggestions.length > 0 ? [separator] : []), ...items]).popup();
    },
  );
}

let answerLastMenu: ((index: null) => void) | undefined;

/**
 * Shows the page's items above Cut, Copy and Paste, and resolves to the index of the chosen one. Some systems report
 * the click after closing the menu, so a dismissed menu only resolves to null when the next one opens.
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
