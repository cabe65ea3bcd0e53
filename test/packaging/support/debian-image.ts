/** Creates a fresh Debian 12 in a folder. Needs root and the package registry of Debian, but only once. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chmod, copyFile, mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { debianDependencies } from '../../../build/installers/linux-packages.ts';
import { cacheDirectory, run, ScriptError } from '../../../build/project.ts';

/** A desktop has these programs. The tests of the `.rpm` need `rpm`. */
const desktopPackages = ['desktop-file-utils', 'libglib2.0-bin', 'ufw', 'rpm'];

/**
 * Returns the folder of a Debian 12 with the dependencies of the `.deb`, and with the ordinary account `ana`. The package itself
 * is not installed.
 */
export async function debianImage(): Promise<string> {
  const depends = debianDependencies();
  const key = createHash('sha256')
    .update([depends, ...desktopPackages].join('\n'))
    .digest('hex');
  const image = path.join(cacheDirectory(), `debian-12-${key.slice(0, 12)}`);
  if (existsSync(image)) return image;
  console.log('Creating a fresh Debian 12, once …');
  await mkdir(cacheDirectory(), { recursive: true });
  const temporary = await mkdtemp(`${image}-`);
  try {
    await chmod(temporary, 0o755);
    await execute('debootstrap', ['--variant=minbase', 'bookworm', temporary]);
    await copyFile('/etc/resolv.conf', path.join(temporary, 'etc/resolv.conf'));
    // An incomplete image is never used, so dpkg need not wait for the disk after each file.
    await writeFile(path.join(temporary, 'etc/dpkg/dpkg.cfg.d/no-sync'), 'force-unsafe-io\n');
    await inside(temporary, 'apt-get update -q');
    await inside(temporary, `apt-get satisfy -q -y --no-install-recommends '${depends}' ${desktopPackages.join(' ')}`);
    await inside(temporary, 'apt-get clean && useradd --create-home --shell /bin/sh ana');
    await rename(temporary, image);
    return image;
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}

/** Runs a command in the image. The file systems that it mounts, and all its processes, end with the command. */
function inside(image: string, command: string): Promise<void> {
  const script = 'mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && exec chroot "$0" sh -ec "$1"';
  const env = { ...process.env, PATH: '/usr/sbin:/usr/bin:/sbin:/bin', DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C' };
  return execute('unshare', ['--mount', '--pid', '--fork', '--kill-child', 'sh', '-ec', script, image, command], env);
}

async function execute(program: string, args: readonly string[], env = process.env): Promise<void> {
  const status = await run(program, args, { stdio: ['ignore', 'ignore', 'inherit'], env });
  if (status !== 0) throw new ScriptError(`${program} failed with status ${status}, so no fresh Debian 12 is here.`);
}
