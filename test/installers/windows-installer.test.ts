import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeWindowsDefinitions } from '../../build/installers/windows-definitions.ts';
import { projectDirectory } from '../../build/project.ts';

async function definitionsOfPackedApp(): Promise<string> {
  const outDir = await mkdtemp(join(tmpdir(), 'raftpad-installer-'));
  onTestFinished(() => rm(outDir, { recursive: true }));
  const appOutDir = join(outDir, 'win-unpacked');
  for (const file of ['Raftpad.exe', 'resources/deep/$1.pak']) {
    await mkdir(dirname(join(appOutDir, file)), { recursive: true });
    await writeFile(join(appOutDir, file), '');
  }
  await writeWindowsDefinitions({ appOutDir, outDir });
  return readFile(join(outDir, 'definitions.nsh'), 'utf8');
}

it('the Windows installer lets the sandbox read the packed files, and no others in their folder', async () => {
  const shared = (await definitionsOfPackedApp()).match(/(?<=letSandboxRead ).*/g);
  expect(shared).toEqual([
    String.raw`"$INSTDIR\resources"`,
    String.raw`"$INSTDIR\resources\deep"`,
    String.raw`"$INSTDIR\Raftpad.exe"`,
    String.raw`"$INSTDIR\resources\deep\$$1.pak"`,
    String.raw`"$INSTDIR\resources\elevate.exe"`,
  ]);
  const script = await readFile(join(projectDirectory, 'build/installers/windows/installer.nsh'), 'utf8');
  expect(/!macro customInstall\n[^]*?!macroend/.exec(script)?.[0]).toContain('!insertmacro sharePackedFiles');
  // Neither `/T` nor `(OI)(CI)`, which would reach the user's files.
  expect(script.match(/(?<=icacls\.exe" ).*(?=')/g)).toEqual(['"${PATH}" /grant *S-1-15-2-1:(RX)']);
});

it('the Windows uninstaller deletes the packed files by name, and then only empty folders', async () => {
  const definitions = await definitionsOfPackedApp();
  expect(definitions.match(/(Delete|RMDir) .*/g)).toEqual([
    String.raw`Delete "$INSTDIR\Raftpad.exe"`,
    String.raw`Delete "$INSTDIR\resources\deep\$$1.pak"`,
    String.raw`Delete "$INSTDIR\resources\elevate.exe"`,
    String.raw`RMDir "$INSTDIR\resources\deep"`,
    String.raw`RMDir "$INSTDIR\resources"`,
  ]);
});

it('electron-builder calls the hooks that keep it from deleting the whole folder', async () => {
  const script = await readFile(join(projectDirectory, 'build/installers/windows/installer.nsh'), 'utf8');
  const templates = join(projectDirectory, 'node_modules/app-builder-lib/templates/nsis');
  const hooks = { customRemoveFiles: 'uninstaller.nsh', customHeader: 'installer.nsi' };
  for (const [hook, template] of Object.entries(hooks)) {
    expect(script).toContain(`!macro ${hook}`);
    expect(await readFile(join(templates, template), 'utf8')).toContain(`!insertmacro ${hook}`);
  }
  expect(script).not.toMatch(/RMDir \/r/i);
});
