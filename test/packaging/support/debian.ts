import { execFile, type ExecException } from 'node:child_process';
import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { mkdir, mkdtemp, readdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DesktopApp, patienceMs } from '../../desktop/support/desktop.ts';
import { launchPackaged, type RunningApp } from '../../desktop/support/launch.ts';

export type Account = 'root' | 'ana';

/**
 * A fresh Debian 12 container. All changes go to an overlay folder, and the mounts disappear with the test run's
 * namespaces (see `runIsolated`).
 */
export class Debian {
  readonly root: string;
  readonly #image: string;
  readonly #changes: string;

  private constructor(image: string, folder: string) {
    this.#image = image;
    this.root = path.join(folder, 'root');
    this.#changes = path.join(folder, 'changes');
  }

  static async start(): Promise<Debian> {
    const image = process.env['RAFTPAD_DEBIAN'] ?? '';
    const folder = await mkdtemp(path.join(tmpdir(), 'debian-'));
    const debian = new Debian(image, folder);
    const work = path.join(folder, 'work');
    for (const each of [debian.root, debian.#changes, work]) await mkdir(each, { mode: 0o755 });
    const layers = `lowerdir=${image},upperdir=${debian.#changes},workdir=${work}`;
    await execute('mount', ['-t', 'overlay', 'overlay', '-o', layers, debian.root]);
    const mounts = [
      ['-t', 'proc', 'proc', 'proc'],
      ['-t', 'sysfs', '-o', 'ro', 'sysfs', 'sys'],
      ['--rbind', '/dev', 'dev'],
      ['-t', 'tmpfs', 'tmpfs', 'dev/shm'],
      ['-t', 'tmpfs', 'tmpfs', 'tmp'],
      ['-t', 'tmpfs', 'tmpfs', 'run'],
    ];
    for (const mount of mounts) {
      const place = path.join(debian.root, mount.pop() ?? '');
      await execute('mount', [...mount, place]);
    }
    return debian;
  }

  /** Wraps `command` to run inside this container. The process keeps its PID. */
  command(account: Account, ...command: readonly string[]): string[] {
    const home = account === 'root' ? '/root' : `/home/${account}`;
    // Use `pivot_root`, because the kernel forbids user namespaces inside a `chroot`, and Chromium's sandbox needs
    // them.
    const enter = 'cd "$0" && pivot_root . mnt && cd / && umount -l /mnt && exec "$@"';
    return [
      ...['unshare', '--mount', 'sh', '-ec', enter, this.root],
      ...['setpriv', `--reuid=${account}`, `--regid=${account}`, '--init-groups'],
      ...['env', '--ignore-environment', `--chdir=${home}`, `HOME=${home}`, `USER=${account}`, 'LANG=C.UTF-8'],
      ...['PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', 'DEBIAN_FRONTEND=noninteractive'],
      `DISPLAY=${process.env['DISPLAY'] ?? ''}`,
      ...command,
    ];
  }

  /** Runs a shell script and returns its output. Rejects if the script fails. */
  run(account: Account, script: string): Promise<string> {
    const [program = '', ...args] = this.command(account, 'sh', '-ec', script);
    return execute(program, args);
  }

  /**
   * Returns the files that do not exist in the image, and changed files whose text contains `word`. The result does not
   * include folders.
   */
  async newFiles(word: string): Promise<string[]> {
    const names = await readdir(this.#changes, { recursive: true });
    return names
      .filter((name) => {
        const file = lstatSync(path.join(this.#changes, name));
        // Overlayfs represents a deleted file as a character device.
        if (file.isDirectory() || file.isCharacterDevice()) return false;
        if (!existsSync(path.join(this.#image, name))) return true;
        return file.isFile() && readFileSync(path.join(this.#changes, name), 'latin1').toLowerCase().includes(word);
      })
      .map((name) => `/${name}`)
      .sort();
  }
}

/** The installed app, as started by an unprivileged user. */
export class InstalledApp extends DesktopApp {
  readonly #debian: Debian;
  readonly #command: readonly string[];

  constructor(debian: Debian, command: readonly string[]) {
    super(debian.root, 'Installed', []);
    this.#debian = debian;
    this.#command = command;
  }

  override get dataFolder(): string {
    return path.join(this.#debian.root, 'home/ana/.config/Raftpad');
  }

  protected override launch(): Promise<RunningApp> {
    const [program = '', ...args] = this.#debian.command('ana', ...this.#command);
    return launchPackaged(program, args, process.env, patienceMs);
  }
}

function execute(program: string, args: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(program, [...args], { maxBuffer: 64 * 1024 * 1024 }, (error: ExecException | null, stdout, stderr) => {
      if (error === null) resolve(stdout);
      else reject(new Error(`${args.at(-1)} failed with status ${error.code}:\n${stdout}${stderr}`));
    });
  });
}
