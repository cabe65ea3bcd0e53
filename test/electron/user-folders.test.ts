import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { BrowserWindow } from 'electron';
import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { showAttachment } from '../../electron/files/attached-files.ts';
import { askForFile } from '../../electron/files/file-dialogs.ts';
import { RecordingFiles } from '../../electron/files/recording-files.ts';
import { messagesFor } from '../../electron/messages.ts';
import { attachmentAddress } from '../../src/api/attachments/attachments.ts';

const electron = vi.hoisted(() => ({
  app: { getPath: vi.fn<() => string>() },
  dialog: { showOpenDialog: vi.fn(), showSaveDialog: vi.fn() },
  shell: { showItemInFolder: vi.fn() },
}));
vi.mock('electron', () => electron);

const window = {} as BrowserWindow;
const messages = messagesFor('en');
const folder = mkdtempSync(path.join(tmpdir(), 'raftpad-folders-'));
const chosen = path.join(folder, 'Chosen.pdf');
afterAll(() => rmSync(folder, { recursive: true }));

beforeEach(() => {
  vi.resetAllMocks();
  electron.app.getPath.mockImplementation(() => {
    throw new Error('Failed to get path');
  });
  electron.dialog.showOpenDialog.mockResolvedValue({ canceled: false, filePaths: [chosen] });
  electron.dialog.showSaveDialog.mockResolvedValue({ canceled: false, filePath: chosen });
});

it('every file dialog opens without Documents and Downloads', async () => {
  for (const purpose of ['save-backup', 'open-backup', 'import-archive', 'import-word', 'export-notes'] as const)
    expect(await askForFile(window, { purpose, name: 'Camp' }, messages)).toBe(chosen);
  expect(electron.dialog.showSaveDialog.mock.calls[0]?.[1]).toMatchObject({ defaultPath: 'Camp.raftpad' });

  const onOpened = vi.fn();
  await new RecordingFiles(onOpened).choose(window, messages);
  expect(onOpened).toHaveBeenCalledOnce();
});

it.each(['unknown', 'unusable'])('an attachment is shown where the user chooses if Downloads is %s', async (state) => {
  const name = `${'a'.repeat(64)}.pdf`;
  const stored = path.join(folder, attachmentAddress(name));
  mkdirSync(path.dirname(stored), { recursive: true });
  writeFileSync(stored, state);
  if (state === 'unusable') electron.app.getPath.mockReturnValue(stored);

  await showAttachment(window, { name, label: 'Plan.pdf' }, folder, messages);
  expect(electron.shell.showItemInFolder).toHaveBeenCalledWith(chosen);
  expect(readFileSync(chosen, 'utf8')).toBe(state);
});
