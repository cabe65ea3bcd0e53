/** File dialogs of the system. The member gets the chosen path. The page gets only the file name. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { app, dialog, type BrowserWindow, type FileFilter } from 'electron';
import { proposedFileName } from '../../src/api/files/file-names.ts';
import type { FileChoice, PageExport } from '../../src/api/shell/shell.ts';
import type { Messages } from '../messages.ts';

export const backupExtension = 'raftpad';

/** Asks the user for a file or a folder. Returns null if the user cancels. */
export async function askForFile(
  window: BrowserWindow,
  { purpose, name }: FileChoice,
  messages: Messages,
): Promise<string | null> {
  const documents = app.getPath('documents');
  const backups: FileFilter = { name: messages.backupFiles, extensions: [backupExtension] };
  switch (purpose) {
    case 'save-backup': {
      const { canceled, filePath } = await dialog.showSaveDialog(window, {
        title: messages.saveBackup,
        defaultPath: unusedDocument(name, backupExtension),
        filters: [backups],
        properties: ['createDirectory', 'showOverwriteConfirmation'],
      });
      return canceled || filePath === '' ? null : filePath;
    }
    case 'open-backup':
      return firstOf(
        await dialog.showOpenDialog(window, {
          title: messages.openBackup,
          defaultPath: documents,
          filters: [backups, { name: messages.allFiles, extensions: ['*'] }],
          properties: ['openFile'],
        }),
      );
    // Windows and Linux have no dialog for both files and folders.
    case 'import-archive':
      return firstOf(
        await dialog.showOpenDialog(window, {
          title: messages.importArchive,
          defaultPath: app.getPath('downloads'),
          filters: [{ name: 'ZIP', extensions: ['zip', 'bear2bk', 'textpack'] }],
          properties: ['openFile'],
        }),
      );
    case 'import-notes':
    case 'mirror-notes':
    case 'export-notes':
      return firstOf(
        await dialog.showOpenDialog(window, {
          title: purpose === 'import-notes' ? messages.importNotes : messages.exportNotes,
          defaultPath: documents,
          properties: ['openDirectory', 'createDirectory'],
        }),
      );
    default:
      purpose satisfies never;
      return null;
  }
}

/** Asks where to save exported notes. Returns null if the user cancels. */
export async function askForExportFile(
  window: BrowserWindow,
  name: string,
  format: PageExport['format'] | 'docx',
): Promise<string | null> {
  const { canceled, filePath } = await dialog.showSaveDialog(window, {
    defaultPath: unusedDocument(name, format),
    filters: [{ name: format.toUpperCase(), extensions: [format] }],
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  });
  return canceled || filePath === '' ? null : filePath;
}

/** Asks where to save an attached file. Returns null if the user cancels. */
export async function askWhereToSave(window: BrowserWindow, fileName: string): Promise<string | null> {
  const { canceled, filePath } = await dialog.showSaveDialog(window, {
    defaultPath: path.join(app.getPath('downloads'), fileName),
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  });
  return canceled || filePath === '' ? null : filePath;
}

/** A file with the usual name may come from another group with the same name, so a dialog never proposes to replace it. */
function unusedDocument(name: string, extension: string): string {
  for (let count = 1; ; count += 1) {
    const file = path.join(app.getPath('documents'), proposedFileName(name, extension, count));
    if (!existsSync(file)) return file;
  }
}

function firstOf({ canceled, filePaths }: { canceled: boolean; filePaths: string[] }): string | null {
  return canceled ? null : (filePaths[0] ?? null);
}
