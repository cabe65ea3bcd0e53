/** Creates the files that all Linux packages install, in the folders `bin`, `lib` and `share`. */
import { chmod, copyFile, cp, mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { InstalledRelease } from '../../src/system/installers.ts';
import { projectDirectory } from '../project.ts';
import { fileTypes, inviteScheme, writeReleaseFile } from './configuration.ts';

export const templates = path.join(projectDirectory, 'build', 'installers', 'linux');

/** All installed files outside `lib/raftpad/`. */
export const sharedFiles = {
  command: 'bin/raftpad',
  menuEntry: 'share/applications/raftpad.desktop',
  mimeTypes: 'share/mime/packages/raftpad.xml',
  icon: 'share/icons/hicolor/512x512/apps/raftpad.png',
  scalableIcon: 'share/icons/hicolor/scalable/apps/raftpad.svg',
  licence: 'share/doc/raftpad/copyright',
} as const;

/** @param unpacked the folder that electron-builder created */
export async function createLinuxTree(unpacked: string, prefix: string, release: InstalledRelease): Promise<void> {
  await rm(prefix, { recursive: true, force: true });
  const app = path.join(prefix, 'lib', 'raftpad');
  await cp(unpacked, app, { recursive: true, verbatimSymlinks: true });
  await writeReleaseFile(path.join(app, 'resources'), release);
  for (const script of ['command.sh', 'integrate.sh']) {
    await copyFile(path.join(templates, script), path.join(app, script));
    await chmod(path.join(app, script), 0o755);
  }

  const place = (file: keyof typeof sharedFiles): string => path.join(prefix, sharedFiles[file]);
  for (const file of Object.values(sharedFiles))
    await mkdir(path.dirname(path.join(prefix, file)), { recursive: true });
  await symlink('../lib/raftpad/command.sh', place('command'));
  const icons = path.join(projectDirectory, 'build', 'icons');
  await copyFile(path.join(icons, 'icon.png'), place('icon'));
  await copyFile(path.join(icons, 'icon.svg'), place('scalableIcon'));
  await copyFile(path.join(projectDirectory, 'LICENSE'), place('licence'));
  const types = [`x-scheme-handler/${inviteScheme}`, ...fileTypes.map(({ mimeType }) => mimeType)];
  await writeFile(place('menuEntry'), await fillTemplate('raftpad.desktop', { MIME_TYPES: `${types.join(';')};` }));
  await writeFile(place('mimeTypes'), mimeDatabase());
}

/** Reads a template and fills in its `@NAME@` placeholders. */
export async function fillTemplate(template: string, values: Readonly<Record<string, string>>): Promise<string> {
  const text = await readFile(path.join(templates, template), 'utf8');
  return text.replace(/@([A-Z_]+)@/g, (whole, name: string) => values[name] ?? whole);
}

function mimeDatabase(): string {
  const types = fileTypes.map(
    ({ extension, mimeType, name }) =>
      `  <mime-type type="${mimeType}">\n` +
      `    <comment>${name}</comment>\n` +
      `    <icon name="raftpad"/>\n` +
      `    <glob pattern="*.${extension}"/>\n` +
      `  </mime-type>\n`,
  );
  return (
    '<?xml version="1.0" encoding="UTF-8"?>\n' +
    `<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">\n${types.join('')}</mime-info>\n`
  );
}
