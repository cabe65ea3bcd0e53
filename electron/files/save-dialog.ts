import { existsSync } from 'node:fs';
import path from 'node:path';
import { dialog, type BrowserWindow } from 'electron';
import { numbered } from '../../src/api/files/file-names.ts';
import { startingFolder, type UserFolder } from './user-folders.ts';

interface SaveRequest {
  /** The proposed name, with its extension. It must be safe for the file system. */
  readonly fileName: string;
  readonly title: string;
  readonly folder?: UserFolder;
  /** Lists only files with the proposed extension, under this label. */
  readonly typeName?: string;
}

/** Shows the system's save dialog. Returns the chosen path, or null if the user cancels. */
export async function askWhereToSave(window: BrowserWindow, request: SaveRequest): Promise<string | null> {
  const { fileName, title, folder = 'documents', typeName } = request;
  const extension = path.extname(fileName);
  const { canceled, filePath } = await dialog.showSaveDialog(window, {
    title,
    // An existing file with the usual name may belong to another group with the same name.
    defaultPath: unusedPath(path.join(startingFolder(folder), fileName)),
    filters: typeName === undefined ? [] : [{ name: typeName, extensions: [extension.slice(1)] }],
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  });
  if (canceled || filePath === '') return null;
  // GTK adds no extension to a typed name. The user has not agreed to replace a file with the completed name.
  const lacksExtension = !/\.\d*[a-z][a-z\d]*$/i.test(filePath) && !existsSync(filePath);
  return lacksExtension && typeName !== undefined ? unusedPath(filePath + extension) : filePath;
}

function unusedPath(file: string): string {
  const { dir, name, ext } = path.parse(file);
  for (let count = 1; ; count += 1) {
    const candidate = path.join(dir, numbered(name, count) + ext);
    if (!existsSync(candidate)) return candidate;
  }
}
