/** Builds `.deb`, `.rpm` and `.tar.gz` packages with system tools, so nothing has to be downloaded. */
import { chmod, mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { architectureIn, installerName, type InstalledRelease } from '../../src/system/installers.ts';
import { run, ScriptError } from '../project.ts';
import { packagesByLibrary } from '../runtime/system-packages.ts';
import { createLinuxTree, fillTemplate, sharedFiles } from './linux-tree.ts';

export interface PackageSource {
  /** The folder that electron-builder created. */
  readonly unpacked: string;
  readonly version: string;
  /** `x64` or `arm64`. */
  readonly arch: string;
  /** The folder for the package. */
  readonly output: string;
  /** From 0 (none) to 9. Default: 6. */
  readonly compression?: number;
}

/** Up to this level, packages use gzip, which is several times faster than xz and makes a 30% larger file. */
const quickCompression = 1;
const summary = 'A notepad that the laptops on one local network share';
const description =
  'Every laptop has all notes. Several people can write in the same note at the same time, also without a server.';

/** Returns the `Depends` field. It lists alternatives, because Debian 13 and Ubuntu 24.04 renamed some packages. */
export function debianDependencies(): string {
  const libraries = new Set(Object.values(packagesByLibrary).map((names) => names.join(' | ')));
  return [...libraries, 'xdg-utils'].sort().join(', ');
}

/**
 * dpkg and rpm sort `1.0.0~beta` before `1.0.0`. With a hyphen, the release would count as a downgrade. File names keep
 * the hyphen, because GitHub renames files with a `~`, and the release's checksums would then list a missing file.
 */
export function packageVersion(version: string): string {
  return version.replaceAll('-', '~');
}

/** Returns the path of the package, as do the functions below. */
export async function buildDeb({ unpacked, version, arch, output, compression = 6 }: PackageSource): Promise<string> {
  const architecture = architectureIn('deb', arch);
  return inStaging(output, async (root) => {
    await createPackageTree(unpacked, root, { version, format: 'deb' });
    const control = [
      'Package: raftpad',
      `Version: ${packageVersion(version)}`,
      `Architecture: ${architecture}`,
      'Maintainer: The Raftpad authors <raftpad@localhost>',
      'Section: editors',
      'Priority: optional',
      `Depends: ${debianDependencies()}`,
      `Description: ${summary}`,
      ` ${description}`,
    ];
    const scripts = {
      postinst: 'if [ "$1" = configure ]; then /usr/lib/raftpad/integrate.sh installed; fi',
      prerm:
        'if [ "$1" = remove ]; then\n  /usr/lib/raftpad/integrate.sh removing\n  /usr/lib/raftpad/integrate.sh leave-accounts\nfi',
    };
    const folder = path.join(root, 'DEBIAN');
    await mkdir(folder, { mode: 0o755 });
    await writeFile(path.join(folder, 'control'), `${control.join('\n')}\n`);
    for (const [name, script] of Object.entries(scripts)) {
      await writeFile(path.join(folder, name), `#!/bin/sh\nset -e\n${script}\n`, { mode: 0o755 });
    }
    const file = path.join(output, installerName('deb', version, arch));
    const method = compression <= quickCompression ? 'gzip' : 'xz';
    await execute('dpkg-deb', ['--root-owner-group', `-Z${method}`, `-z${compression}`, '--build', root, file]);
    return file;
  });
}

export async function buildRpm({ unpacked, version, arch, output, compression = 6 }: PackageSource): Promise<string> {
  const architecture = architectureIn('rpm', arch);
  return inStaging(output, async (staging) => {
    const root = path.join(staging, 'root');
    await createPackageTree(unpacked, root, { version, format: 'rpm' });
    // Library names, unlike package names, are the same in every distribution.
    const libraries = Object.keys(packagesByLibrary).map((library) => `${library}()(64bit)`);
    const specification = [
      'Name: raftpad',
      `Version: ${packageVersion(version)}`,
      'Release: 1',
      `Summary: ${summary}`,
      'License: MIT',
      'AutoReqProv: no',
      `Requires: ${[...libraries, 'xdg-utils'].join(', ')}`,
      // The files need no post-processing.
      '%define __os_install_post %{nil}',
      '%define _build_id_links none',
      `%define _binary_payload w${compression}.${compression <= quickCompression ? 'gzdio' : 'xzdio'}`,
      '%description',
      description,
      '%post',
      '/usr/lib/raftpad/integrate.sh installed',
      '%preun',
      'if [ "$1" = 0 ]; then',
      '  /usr/lib/raftpad/integrate.sh removing',
      '  /usr/lib/raftpad/integrate.sh leave-accounts',
      'fi',
      '%files',
      '%defattr(-,root,root)',
      '/usr/lib/raftpad',
      ...Object.values(sharedFiles).map((file) => `/usr/${file}`),
    ];
    const file = path.join(staging, 'raftpad.spec');
    await writeFile(file, `${specification.join('\n')}\n`);
    const fileName = installerName('rpm', version, arch);
    const defines = {
      _topdir: path.join(staging, 'work'),
      _rpmdir: output,
      _rpmfilename: fileName,
    };
    const options = Object.entries(defines).flatMap(([name, value]) => ['--define', `${name} ${value}`]);
    await execute('rpmbuild', ['-bb', '--quiet', '--target', architecture, '--buildroot', root, ...options, file]);
    return path.join(output, fileName);
  });
}

/** An archive with the scripts `install.sh` and `lib/raftpad/uninstall.sh`, for all other distributions. */
export async function buildTarGz({ unpacked, version, arch, output, compression = 6 }: PackageSource): Promise<string> {
  const fileName = installerName('tar.gz', version, arch);
  const name = path.basename(fileName, '.tar.gz');
  return inStaging(output, async (staging) => {
    const root = path.join(staging, name);
    await createLinuxTree(unpacked, root, { version, format: 'tar.gz' });
    const files = Object.values(sharedFiles);
    const folders = [...new Set(files.map((file) => path.dirname(file)))];
    const uninstall = await fillTemplate('uninstall.sh', { FILES: files.join(' '), FOLDERS: folders.join(' ') });
    await writeFile(path.join(root, 'lib/raftpad/uninstall.sh'), uninstall, { mode: 0o755 });
    await writeFile(path.join(root, 'install.sh'), await fillTemplate('install.sh', {}), { mode: 0o755 });
    const file = path.join(output, fileName);
    await execute('tar', ['--owner=0', '--group=0', '-I', `gzip -${compression}`, '-cf', file, '-C', staging, name]);
    return file;
  });
}

async function createPackageTree(unpacked: string, root: string, release: InstalledRelease): Promise<void> {
  await createLinuxTree(unpacked, path.join(root, 'usr'), release);
  // The sandbox helper is setuid root, so that it can create the namespaces in which Chromium runs web pages.
  await chmod(path.join(root, 'usr/lib/raftpad/chrome-sandbox'), 0o4755);
}

async function inStaging(output: string, build: (folder: string) => Promise<string>): Promise<string> {
  const staging = path.join(output, '.staging');
  await rm(staging, { recursive: true, force: true });
  await mkdir(staging, { recursive: true, mode: 0o755 });
  try {
    return await build(staging);
  } finally {
    await rm(staging, { recursive: true, force: true });
  }
}

async function execute(program: string, args: readonly string[]): Promise<void> {
  const status = await run(program, args, { stdio: ['ignore', 'ignore', 'inherit'] });
  if (status !== 0) throw new ScriptError(`${program} failed with status ${status}`);
}
