/** Saves copies of attached files and diagrams. Raftpad never opens these files, or asks the system to open them. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { lstat, mkdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { dialog, shell, type BrowserWindow } from 'electron';
import { attachmentAddress, savedFileName } from '../../src/api/attachments/attachments.ts';
import { isProgram } from '../../src/api/attachments/file-kinds.ts';
import { safeFileName } from '../../src/api/files/file-names.ts';
import { mayHaveLocation, withoutLocation } from '../../src/api/files/photo-location.ts';
import type { AttachedFile } from '../../src/api/shell/shell.ts';
import { markOrigin } from '../../src/storage/files/origin-mark.ts';
import { replaceFile } from '../../src/storage/files/replace-file.ts';
import type { Messages } from '../messages.ts';
import { askWhereToSave } from './save-dialog.ts';
import { userFolder } from './user-folders.ts';

/** Returns the name of the saved file, or null if the user cancels. Throws system errors. */
export async function saveAttachment(
  window: BrowserWindow,
  { name, label }: AttachedFile,
  dataFolder: string,
  messages: Messages,
): Promise<string | null> {
  const file = await askWhereToSave(window, {
    title: messages.saveAttachment,
    fileName: savedFileName(name, label),
    folder: 'downloads',
  });
  if (file === null) return null;
  await copy(name, dataFolder, file);
  return path.basename(file);
}

/** Like `saveAttachment`, for an image that the window has drawn. `name` has no extension. */
export async function savePng(
  window: BrowserWindow,
  { name, bytes }: { readonly name: string; readonly bytes: Uint8Array },
  messages: Messages,
): Promise<string | null> {
  const fileName = `${safeFileName(name) || 'Raftpad'}.png`;
  const file = await askWhereToSave(window, {
    title: messages.saveImage,
    fileName,
    folder: 'downloads',
    typeName: 'PNG',
  });
  if (file === null) return null;
  await replaceFile(file, bytes, { isFromOthers: true });
  return path.basename(file);
}

/**
 * Reveals a copy in `Downloads/Raftpad`. The original is content-addressed, so a program that saved over it would
 * corrupt it. An earlier copy is reused if it is unchanged, and otherwise left alone. Without that folder, asks where
 * to save the copy. Throws system errors.
 */
export async function showAttachment(
  window: BrowserWindow,
  { name, label }: AttachedFile,
  dataFolder: string,
  messages: Messages,
): Promise<void> {
  const fileName = savedFileName(name, label);
  if (isProgram(fileName) && !(await wantsProgram(window, fileName, messages))) return;
  const folder = await folderForCopies();
  if (folder === null) {
    const file = await askWhereToSave(window, { title: messages.saveAttachment, fileName });
    if (file === null) return;
    await copy(name, dataFolder, file);
    return shell.showItemInFolder(file);
  }
  const { name: stem, ext } = path.parse(fileName);
  for (let count = 1; ; count += 1) {
    const file = path.join(folder, `${stem}${count === 1 ? '' : ` (${count})`}${ext}`);
    const present = await lstat(file).catch(() => null);
    if (present === null) await copy(name, dataFolder, file);
    // Earlier releases did not mark their copies as downloads.
    else if (present.isFile() && (await hashOf(createReadStream(file))) === (await hashOf(contentOf(name, dataFolder))))
      await markOrigin(file);
    else continue;
    return shell.showItemInFolder(file);
  }
}

async function folderForCopies(): Promise<string | null> {
  const downloads = userFolder('downloads');
  if (downloads === null) return null;
  const folder = path.join(downloads, 'Raftpad');
  return await mkdir(folder, { recursive: true }).then(
    () => folder,
    () => null,
  );
}

/** In the file manager, a program is one double click away from running. */
async function wantsProgram(window: BrowserWindow, fileName: string, messages: Messages): Promise<boolean> {
  const buttons = [messages.cancel, messages.showProgram];
  const { response } = await dialog.showMessageBox(window, {
    type: 'warning',
    message: messages.isProgram(fileName),
    detail: messages.isProgramAdvice,
    buttons,
    defaultId: 0,
    cancelId: 0,
  });
  return buttons[response] === messages.showProgram;
}

async function copy(name: string, dataFolder: string, file: string): Promise<void> {
  await replaceFile(file, contentOf(name, dataFolder), { isFromOthers: true });
}

/** A photo that an earlier release has stored may still have its location. Other files are streamed unchanged. */
async function* contentOf(name: string, dataFolder: string): AsyncGenerator<Uint8Array> {
  const file = path.join(dataFolder, attachmentAddress(name));
  if (mayHaveLocation(await buffer(createReadStream(file, { end: 11 })))) yield withoutLocation(await readFile(file));
  else yield* createReadStream(file);
}

async function hashOf(content: AsyncIterable<Uint8Array>): Promise<string> {
  const hash = createHash('sha256');
  for await (const piece of content) hash.update(piece);
  return hash.digest('hex');
}
