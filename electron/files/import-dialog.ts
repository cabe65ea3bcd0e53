import type { OpenDialogOptions } from 'electron';
import { importExtensions } from '../../src/api/files/import-extensions.ts';
import type { Messages } from '../messages.ts';

/** Returns what the Import command's dialog accepts. Asked for both files and folders, Windows and Linux would offer only folders. */
export function importableItems(isMac: boolean, messages: Messages): Pick<OpenDialogOptions, 'filters' | 'properties'> {
  return {
    filters: [{ name: messages.importableFiles, extensions: Object.values(importExtensions).flat() }],
    properties: isMac ? ['openFile', 'openDirectory'] : ['openFile'],
  };
}
