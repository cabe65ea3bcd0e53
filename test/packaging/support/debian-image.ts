/** Bootstraps a Debian 12 root file system. The first run needs root and access to Debian's package archive. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chmod, copyFile, mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { debianDependencies } from '../../../build/installers/linux-packages.ts';
import { cacheDirectory, run, ScriptError } from '../../../build/project.ts';

/** Programs found on a typical desktop, plus `rpm` for testing the `.rpm`. */
const desktopPackages = ['desktop-file-utils', 'libglib2.0-bin', 'ufw', 'rpm'];

/**
 * Returns the path of a Debian 12 image with the `.deb`'s dependencies and an unprivileged user, `ana`. The package
 * itself is not installed.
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
    // An incomplete image is never used, so dpkg can skip syncing each file.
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

/** Runs a command inside the image. Its mounts and child processes are cleaned up when it exits. */
function inside(image: string, command: string): Promise<void> {
  const script = 'mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && exec chroot "$0" sh -ec "$1"';
  const env = { ...process.env, PATH: '/usr/sbin:/usr/bin:/sbin:/bin', DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C' };
  return execute('unshare', ['--mount', '--pid', '--fork', '--kill-child', 'sh', '-ec', script, image, command], env);
}

async function execute(program: string, args: readonly string[], env = process.env): Promise<void> {
  const status = await run(program, args, { stdio: ['ignore', 'ignore', 'inherit'], env });
  if (status !== 0) throw new ScriptError(`${program} failed with status ${status}, so no fresh Debian 12 is here.`);
}
