/** Generates the NSIS definitions that `windows/installer.nsh` includes. */
import { readdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { AfterPackContext } from 'electron-builder';
import { windowsFirewallRule } from '../../src/system/windows-firewall.ts';

/** electron-builder adds this file after it has packed the app. */
const elevateHelper = path.join('resources', 'elevate.exe');

export async function writeWindowsDefinitions({
  appOutDir,
  outDir,
}: Pick<AfterPackContext, 'appOutDir' | 'outDir'>): Promise<void> {
  const files = [elevateHelper];
  const folders: string[] = [];
  for (const entry of await readdir(appOutDir, { recursive: true, withFileTypes: true })) {
    (entry.isDirectory() ? folders : files).push(path.relative(appOutDir, path.join(entry.parentPath, entry.name)));
  }
  const innermostFirst = folders.toSorted().reverse();
  const lines = [
    `!define RAFTPAD_FIREWALL_RULE "${windowsFirewallRule.name}"`,
    `!define RAFTPAD_FIREWALL_SCOPE "${windowsFirewallRule.remoteAddresses}"`,
    '!macro removePackedFiles',
    ...files.sort().map((file) => `  Delete ${installedPath(file)}`),
    // Without /r, RMDir removes only an empty folder.
    ...innermostFirst.map((folder) => `  RMDir ${installedPath(folder)}`),
    '!macroend',
    '!macro sharePackedFiles',
    ...[...folders.sort(), ...files].map((each) => `  !insertmacro letSandboxRead ${installedPath(each)}`),
    '!macroend',
  ];
  await writeFile(path.join(outDir, 'definitions.nsh'), `${lines.join('\n')}\n`);
}

function installedPath(relative: string): string {
  return `"$INSTDIR\\${path.win32.normalize(relative).replaceAll('$', () => '$$')}"`;
}
