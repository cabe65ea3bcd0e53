import { execFileSync } from 'node:child_process';
import { copyFile, readFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { rendererPid } from '../desktop/support/renderer-pid.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { step, story } from '../support/story.ts';
import { Debian, InstalledApp, type Account } from './support/debian.ts';

interface Format {
  readonly name: string;
  /** The account that installs and removes the app. */
  readonly account: Account;
  /** The command that starts the app. */
  readonly command: readonly string[];
  /** The command that opens a link or a file. */
  readonly open: readonly string[];
  /** Shell scripts that install and remove the package, whose path is in `$FILE`. */
  readonly install: string;
  readonly remove: string;
}

const appImage = ['./Raftpad.AppImage', '--appimage-extract-and-run'];

const formats: readonly Format[] = [
  {
    name: '.deb',
    account: 'root',
    command: ['raftpad'],
    open: ['gio', 'open'],
    install: 'apt-get install -q -y $FILE',
    remove: 'apt-get remove -q -y raftpad',
  },
  {
    name: '.rpm',
    account: 'root',
    command: ['raftpad'],
    open: ['gio', 'open'],
    // Debian has the libraries, but they are not in rpm's database. RPM-based distributions refresh the desktop
    // automatically.
    install: 'rpm --upgrade --nodeps $FILE && /usr/lib/raftpad/integrate.sh refresh /usr/share',
    remove: 'rpm --erase raftpad && update-desktop-database && update-mime-database /usr/share/mime',
  },
  {
    name: '.tar.gz',
    account: 'ana',
    command: ['.local/bin/raftpad'],
    open: ['gio', 'open'],
    install:
      'rm -rf unpacked && mkdir unpacked && tar -xzf $FILE -C unpacked && unpacked/*/install.sh && rm -r unpacked',
    remove: '.local/lib/raftpad/uninstall.sh',
  },
  {
    name: 'AppImage',
    account: 'ana',
    command: appImage,
    // An AppImage is not registered with the desktop.
    open: appImage,
    install: 'install --mode=755 $FILE Raftpad.AppImage',
    remove: 'rm Raftpad.AppImage',
  },
];

/** The package paths by format, for the current version and an older one. */
const packages = JSON.parse(process.env['RAFTPAD_PACKAGES'] ?? '{}') as Record<string, { new: string; old: string }>;

describe.each(formats.filter(({ name }) => name in packages))('Raftpad installed from the $name', (format) => {
  const laptops = new Laptops();
  let debian: Debian;
  let app: InstalledApp;
  let bo: MemberProcess;

  beforeAll(async () => {
    [debian, bo] = await Promise.all([Debian.start(), laptops.start({ name: 'Bo' })]);
    await bo.call('create', { clusterName: 'Field team' });
    app = new InstalledApp(debian, format.command);
  });
  afterAll(async () => {
    await app.kill();
    await laptops.close();
  });

  async function install(version: 'new' | 'old'): Promise<string> {
    const source = packages[format.name]?.[version] ?? '';
    // The file name must not matter, apart from its extension.
    await copyFile(source, path.join(debian.root, 'tmp', `package${format.name}`));
    return debian.run(format.account, `FILE=/tmp/package${format.name}; ${format.install}`);
  }

  const open = (target: string): Promise<string> => debian.run('ana', `${format.open.join(' ')} '${target}'`);

  it('works from installation through to uninstallation', story, async () => {
    await step('installs, and adds a firewall rule if installed as root', async () => {
      await install('old');
      const rules = await debian.run('root', 'ufw show added');
      expect(rules.includes('ufw allow Raftpad')).toBe(format.account === 'root');
    });

    await step('starts with its sandbox for an unprivileged user', async () => {
      await app.start();
      await app.get('welcome').waitFor();
      expect(processes()).not.toEqual([]);
      expect(processes().filter((command) => command.includes('--no-sandbox'))).toEqual([]);
      const status = await readFile(`/proc/${await rendererPid(app.page)}/status`, 'utf8');
      // The renderer runs in its own PID namespace, under a seccomp filter.
      expect(/^NSpid:\s+\d+\s+\d+/m.test(status)).toBe(true);
      expect(/^Seccomp:\s+2$/m.test(status)).toBe(true);
    });

    await step('opens an invite link, and joins the cluster', async () => {
      const { link } = await bo.call('createInvite', {});
      await open(link);
      await app.get('invited-laptop-name').fill('Ana');
      await app.get('confirm-button').click();
      await app.get('sidebar').waitFor();
      await app.createNote('Camp');
      await app.openNote('Camp');
      await app.type('two tents');
      await app.untilSaved();
      await bo.until('Ana is a member', ({ cluster }) => cluster?.members.length === 2);
    });

    await step('opens a backup from the file manager', async () => {
      const file = path.join(debian.root, 'tmp', 'my camp.raftpad');
      await bo.call('backup.save', { path: file });
      execFileSync('chmod', ['a+r', file]);
      await open('/tmp/my camp.raftpad');
      const dialog = app.page.getByRole('dialog').or(app.page.getByRole('alertdialog'));
      await dialog.filter({ hasText: 'Field team' }).getByTestId('backup-facts').waitFor();
      await app.get('backup-facts').filter({ hasText: '1 note' }).waitFor();
      await app.get('nothing-to-import').waitFor();
      await app.get('confirm-button').click();
    });

    await step('lists its licences, and can start at login', async () => {
      await app.get('nav-settings').click();
      // An AppImage has no uninstaller to remove the autostart entry.
      if (format.name !== 'AppImage') {
        await app.get('start-at-login').click();
        await expect.poll(() => debian.run('ana', 'cat .config/autostart/Raftpad.desktop')).toContain('--hidden');
      }
      await app.get('show-licences').click();
      await app.get('licence').first().waitFor();
    });

    await step('keeps the notes when it is updated', async () => {
      await app.close();
      await install('new');
      await app.start();
      await app.openNote('Camp');
      await app.untilText('two tents');
      await app.close();
    });

    await step('leaves only the notes behind when uninstalled, and says where they are', async () => {
      const output = await debian.run(format.account, format.remove);
      if (format.name !== 'AppImage') expect(output).toContain('still in /home/ana/.config/Raftpad');
      const left = await debian.newFiles('raftpad');
      expect(left.some((file) => file.startsWith('/home/ana/.config/Raftpad/member/log/'))).toBe(true);
      expect(left.filter((file) => !allowedFiles.some((pattern) => pattern.test(file)))).toEqual([]);
    });
  });
});

/**
 * Files that may remain after uninstalling: the notes, the state that detects a restored stale copy, and files written
 * by other programs.
 */
const allowedFiles: readonly RegExp[] = [
  /^\/home\/ana\/\.config\/Raftpad\//,
  /^\/home\/ana\/\.local\/state\/raftpad\//,
  /^\/home\/ana\/\.cache\/fontconfig\//,
  // rpm's database on Debian.
  /^\/root\/\.rpmdb\//,
  /^\/var\/(?:log|cache|lib\/(?:dpkg|apt|rpm))\//,
];

/**
 * Returns the PID and command line of each app process. Excludes root's, because another test file runs apps as root
 * concurrently.
 */
function processes(): string[] {
  const rows = execFileSync('ps', ['-N', '-u', 'root', '-ww', '-o', 'pid=,args='], { encoding: 'utf8' }).split('\n');
  return rows.map((row) => row.trim()).filter((row) => row.includes('raftpad'));
}
