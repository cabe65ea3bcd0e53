import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { attachmentAddress } from '../../src/api/attachments/attachments.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'raftpad-folders-'));
const chosen = path.join(folder, 'Chosen.pdf');
afterAll(() => rmSync(folder, { recursive: true }));

/**
 * Runs `code` with a stand-in for Electron, in its own process because test files share their modules. Returns the lines
 * that it prints. Without `userFolder`, the system cannot locate any folder.
 */
function runWithDialogs(code: string, userFolder: string | null = null): string[] {
  const electron = `
    const [chosen, userFolder] = ${JSON.stringify([chosen, userFolder])};
    export const app = { getPath() { if (userFolder === null) throw new Error('Failed to get path'); return userFolder; } };
    const answer = ({ defaultPath = '' }) => (/^(\\w:)?[\\\\/]/.test(defaultPath) ? chosen : 'no first folder');
    export const dialog = { showOpenDialog: (_, options) => ({ filePaths: [answer(options)] }), showSaveDialog: (_, options) => ({ filePath: answer(options) }) };
    export const shell = { showItemInFolder: console.log };`;
  const program = `
    const url = ${JSON.stringify(`data:text/javascript,${encodeURIComponent(electron)}`)};
    (await import('node:module')).registerHooks({
      resolve: (name, context, next) => (name === 'electron' ? { url, shortCircuit: true } : next(name, context)),
    });
    const load = (file) => import(${JSON.stringify(new URL('../../electron/files/', import.meta.url).href)} + file);
    ${code}`;
  return execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' })
    .trim()
    .split('\n');
}

it('every file dialog names its first folder, even without Documents and Downloads', () => {
  const purposes = [
    'save-backup',
    'open-backup',
    'open-backup-folder',
    'import-notes',
    'import-folder',
    'import-word',
    'export-notes',
  ];
  const lines = runWithDialogs(`
    const { askForFile, askForBackupFolder } = await load('file-dialogs.ts');
    for (const purpose of ${JSON.stringify(purposes)}) console.log(await askForFile(null, { purpose, name: 'Camp' }, {}));
    console.log(await askForBackupFolder(null, {}));
    const { RecordingFiles } = await load('recording-files.ts');
    await new RecordingFiles(() => console.log('opened')).choose(null, {});`);
  expect(lines).toEqual([...purposes.map(() => chosen), chosen, 'opened']);
});

it.each(['unknown', 'unusable'])('an attachment is shown where the user chooses if Downloads is %s', (state) => {
  const name = `${'a'.repeat(64)}.pdf`;
  const stored = path.join(folder, attachmentAddress(name));
  mkdirSync(path.dirname(stored), { recursive: true });
  writeFileSync(stored, state);
  const show = `
    const { showAttachment } = await load('attached-files.ts');
    await showAttachment(null, { name: '${name}', label: 'Plan.pdf' }, ${JSON.stringify(folder)}, {});`;
  expect(runWithDialogs(show, state === 'unusable' ? stored : null)).toEqual([chosen]);
  expect(readFileSync(chosen, 'utf8')).toBe(state);
});
