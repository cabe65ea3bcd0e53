/**
 * Reads and writes recordings of the live view, and reads runs of `raftpad check`. Only the sandboxed page interprets their
 * bytes, and it sees no path.
 */
import { readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { dialog, type BrowserWindow } from 'electron';
import { runFileExtension } from '../../src/api/checked-run/run-link.ts';
import { proposedFileName } from '../../src/api/files/file-names.ts';
import type { RecordingFile, ShellParams } from '../../src/api/shell/shell.ts';
import { maxRecordingBytes } from '../../src/api/cluster/trace.ts';
import { replaceFile } from '../../src/storage/files/replace-file.ts';
import type { Messages } from '../messages.ts';
import { askWhereToSave } from './save-dialog.ts';
import { startingFolder } from './user-folders.ts';

export const recordingExtension = 'raftrec';

export class RecordingFiles {
  readonly #onOpened: () => void;
  #opened: string | null = null;

  constructor(onOpened: () => void) {
    this.#onOpened = onOpened;
  }

  open(file: string): void {
    this.#opened = file;
    this.#onOpened();
  }

  async choose(window: BrowserWindow, messages: Messages): Promise<void> {
    const { filePaths } = await dialog.showOpenDialog(window, {
      title: messages.openRecording,
      defaultPath: startingFolder('documents'),
      filters: [
        { name: messages.recordingFiles, extensions: [recordingExtension, runFileExtension] },
        { name: messages.allFiles, extensions: ['*'] },
      ],
      properties: ['openFile'],
    });
    if (filePaths[0] !== undefined) this.open(filePaths[0]);
  }

  async take(): Promise<RecordingFile | null> {
    const file = this.#opened;
    if (file === null) return null;
    this.#opened = null;
    return { name: path.parse(file).name, bytes: await read(file).catch(() => null) };
  }

  /** Returns false if the user cancels. Rejects if the file cannot be written. */
  async save(
    window: BrowserWindow,
    { name, bytes }: ShellParams<'saveRecording'>,
    messages: Messages,
  ): Promise<boolean> {
    const file = await askWhereToSave(window, {
      title: messages.saveRecording,
      fileName: proposedFileName(name, recordingExtension),
      typeName: messages.recordingFiles,
    });
    if (file === null) return false;
    await replaceFile(file, new Uint8Array(bytes));
    return true;
  }
}

async function read(file: string): Promise<ArrayBuffer | null> {
  const found = await stat(file);
  // Reading a pipe or a device might never finish.
  if (!found.isFile() || found.size > maxRecordingBytes) return null;
  return new Uint8Array(await readFile(file)).buffer;
}
