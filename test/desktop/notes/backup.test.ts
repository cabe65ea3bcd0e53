import { globSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { crc32c } from '../../../src/storage/files/crc32c.ts';
import { writeNote } from '../../support/members/notes.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { confirmKey } from '../support/backups.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('a backup', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the tests count the notes of a backup' });
  let ana: DesktopApp;
  let bo: DesktopApp;
  let file: string;

  beforeAll(async () => {
    [ana, bo] = await Promise.all([desktop.start('Ana', '--no-mdns'), desktop.start('Bo', '--no-mdns')]);
    file = desktop.file('camp.raftpad');
    await ana.createCluster('Field team', 'Ana');
    await ana.createNote('Camp');
    await ana.openNote('Camp');
    await ana.type('two tents');
    await ana.untilCommitted('two tents');
    const member = await ana.connectToMember();
    await member.call('backup.save', { path: file }).finally(() => member.close());
  });

  beforeEach(async () => {
    await ana.reload();
    await ana.get('sidebar').waitFor();
  });

  const outcome = (app: DesktopApp, text: string): Promise<void> =>
    app.get('backup-outcome').filter({ hasText: text }).waitFor();

  it('is saved to the chosen file, and asks before renaming a corrupt one', async () => {
    const chosen = desktop.file('chosen.raftpad');
    await ana.get('nav-settings').click();
    await ana.chooseInDialogs(chosen);
    await ana.get('save-backup').click();
    await outcome(ana, 'Saved 1 note');
    expect((await readFile(chosen)).subarray(0, 8).toString()).toBe('RAFTBKUP');

    await writeFile(chosen, 'RAFTBKUP');
    await ana.get('save-backup').click();
    await ana.get('confirm-dialog').waitFor();
    await checkScreen(ana, 'backup-in-the-way');
    await ana.get('confirm-button').press('Enter');
    await outcome(ana, 'chosen kept.raftpad');
  });

  it('can be restored as a new cluster under a different name', async () => {
    await bo.get('create-laptop-name').fill('Bo');
    await bo.chooseInDialogs(file);
    await bo.get('restore-backup').click();
    await bo.get('backup-facts').filter({ hasText: 'Field team' }).filter({ hasText: '1 note' }).waitFor();
    await bo.get('restored-name').fill('Second camp');
    await bo.get('confirm-button').click();
    await bo.get('note-item').filter({ hasText: 'Camp' }).waitFor();
    await bo.openNote('Camp');
    await bo.untilText('two tents');
    await bo.type(' and pegs');
    await bo.untilCommitted('two tents and pegs');
  });

  it('offers the notes that are missing or different, with a preview', async () => {
    await ana.chooseInDialogs(file);
    const offered = async (state: string): Promise<void> => {
      await ana.get('nav-settings').click();
      await ana.get('import-backup').click();
      await ana.get('backup-note').filter({ hasText: state }).waitFor();
      await ana.get('preview-note').click();
      await ana.get('backup-preview').filter({ hasText: 'two tents' }).waitFor();
    };
    await ana.openNote('Camp');
    await ana.type(' and a stove');
    await ana.get('note-item').filter({ hasText: 'stove' }).waitFor();
    await offered('Different here');
    expect(await ana.get('confirm-button').isDisabled()).toBe(true);
    await checkScreen(ana, 'backup-notes');
    await ana.get('cancel-button').click();

    await ana.openNote('Camp');
    await ana.chooseInMenu('delete-note');
    await ana.get('notes-empty').waitFor();
    await offered('Missing here');
    await ana.get('confirm-button').click();
    await outcome(ana, '1 note was imported.');
    await ana.openNote('Camp');
    await ana.untilText('two tents');
  });

  it('of private notes is restored as private notes, even from within a group', async () => {
    const path = desktop.file('private.raftpad');
    const old = await desktop.members.start({ name: 'Old laptop', listen: 'none' });
    await old.call('create', { clusterName: 'Private' });
    await writeNote(old, 'Appraisals', 'A raise');
    await old.call('backup.save', { path });

    const app = await desktop.start('New', '--no-mdns');
    await app.createCluster('Team', 'Chen');
    await app.chooseInDialogs(path);
    await app.get('nav-settings').click();
    await app.get('import-backup').click();
    await app.get('confirm-dialog').filter({ hasText: 'Restore your private notes?' }).waitFor();
    await checkScreen(app, 'restore-private');
    await app.get('confirm-button').click();
    await app.get('note-item').filter({ hasText: 'Appraisals' }).click();
    await app.page.getByText('by Old laptop').waitFor();
    expect(await app.get('sidebar').innerText()).toContain('Private');
  });

  it('can be opened from the file manager', async () => {
    await ana.electron.evaluate(({ app }, path) => {
      app.emit('second-instance', {}, ['/usr/bin/raftpad', path], '/');
    }, file);
    await ana.get('confirm-dialog').filter({ hasText: 'Field team' }).waitFor();
    await ana.get('nothing-to-import').waitFor();
  });

  it('from a newer version offers the update when the file manager opens it', async () => {
    const newer = desktop.file('newer.raftpad');
    const bytes = await readFile(file);
    bytes.writeUInt32LE(99, 8);
    bytes.writeUInt32LE(crc32c(bytes.subarray(0, 12)), 12);
    await writeFile(newer, bytes);
    await ana.electron.evaluate(({ app }, path) => {
      app.emit('second-instance', {}, ['/usr/bin/raftpad', path], '/');
    }, newer);
    await ana.get('confirm-dialog').getByTestId('update-offer').filter({ hasText: 'for the installer' }).waitFor();
    await checkScreen(ana, 'newer-backup');
    await ana.get('confirm-button').click();
    await ana.get('confirm-dialog').waitFor({ state: 'detached' });
  });

  it('is offered after a few days, and then made of every group in the chosen folder', async () => {
    const folder = desktop.file('backups');
    await mkdir(folder);
    expect(await ana.get('backup-offer').count()).toBe(0);
    await ana.page.evaluate(
      `raftpad.callGroup({ folder: 'member-private', method: 'create', params: { clusterName: 'Private' } })`,
    );
    await ana.close();
    const unprotectedSinceMs = Date.now() - 4 * 24 * 3_600_000;
    await writeFile(join(ana.dataFolder, 'backups.json'), JSON.stringify({ unprotectedSinceMs }));
    await ana.start();
    await ana.get('nav-settings').click();
    await ana.get('backup-offer').waitFor();
    await checkScreen(ana, 'backup-offer');

    await ana.chooseInDialogs(folder);
    await ana.get('accept-backups').press('Enter');
    await confirmKey(ana);
    await ana.get('backup-offer').waitFor({ state: 'detached' });
    await ana.get('group-backup').filter({ hasText: 'Last backed up' }).nth(1).waitFor();
    const backups = (): string[] => globSync('*/*.raftpad', { cwd: folder });
    expect(backups()).toHaveLength(2);
    await ana.get('back-up-now').click();
    await ana.get('group-backup').filter({ hasText: 'Backed up just now' }).nth(1).waitFor();
    expect(backups()).toHaveLength(4);
    await rename(folder, desktop.file('drawer'));
    await mkdir(folder);
    await ana.get('back-up-now').click();
    await ana.get('group-backup').filter({ hasText: 'folder is missing' }).nth(1).waitFor();
    expect(await readdir(folder)).toEqual([]);
    await ana.get('automatic-backups').scrollIntoViewIfNeeded();
    await checkScreen(ana, 'automatic-backups');

    await ana.get('stop-backups').click();
    await ana.get('automatic-backups').filter({ hasText: 'Automatic backups are off' }).waitFor();
    const member = await ana.connectToMember();
    await expect.poll(async () => (await member.call('status', {})).automaticBackups).toBeUndefined();
    member.close();
  });

  it('cannot be saved by the renderer to a path that the user did not choose', async () => {
    const outcome = await ana.page.evaluate<string>(`(async () => {
      const port = await new Promise((resolve) => {
        addEventListener('message', ({ data, ports }) => data === 'raftpad-member-port' && resolve(ports[0]));
        void window.raftpad.connectMember();
      });
      const answer = new Promise((resolve) => {
        port.onmessage = ({ data }) => data.id === 'x' && resolve(data.error?.data.code ?? 'done');
      });
      port.postMessage({ jsonrpc: '2.0', id: 'x', method: 'backup.save', params: { path: ${JSON.stringify(desktop.file('stolen.raftpad'))} } });
      return answer;
    })()`);
    expect(outcome).toBe('file-unreadable');
    expect(await readdir(desktop.file(''))).not.toContain('stolen.raftpad');
  });
});
