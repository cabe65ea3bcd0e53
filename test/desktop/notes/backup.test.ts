import { globSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { crc32c } from '../../../src/storage/files/crc32c.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { confirmKey } from '../support/backups.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ noOtherNote: 'the tests count the notes of a backup' });

it('backups are restored, saved, imported, opened and made automatically', async () => {
  const file = desktop.file('camp.raftpad');
  const privateFile = desktop.file('private.raftpad');
  const old = await desktop.members.start({ name: 'Ana' });
  await old.call('create', { clusterName: 'Field team' });
  await writeNote(old, 'Camp', 'two tents');
  await old.call('backup.save', { path: file });
  await old.end('SIGTERM');
  const ana = await desktop.start('Ana', '--no-mdns');
  const outcome = (text: string): Promise<void> => ana.get('backup-outcome').filter({ hasText: text }).waitFor();

  await step('a backup is restored as a new group under a different name', async () => {
    await ana.get('create-laptop-name').fill('Ana');
    await ana.chooseInDialogs(file);
    await ana.get('restore-backup').click();
    await ana.get('backup-facts').filter({ hasText: 'Field team' }).filter({ hasText: '1 note' }).waitFor();
    await ana.get('restored-name').fill('Second camp');
    await ana.get('confirm-button').click();
    await ana.get('note-item').filter({ hasText: 'Camp' }).waitFor();
    await ana.openNote('Camp');
    await ana.untilText('two tents');
  });

  await step('it is saved to the chosen file, and asks before renaming a corrupt one', async () => {
    const chosen = desktop.file('chosen.raftpad');
    await ana.get('nav-settings').click();
    await ana.chooseInDialogs(chosen);
    await ana.get('save-backup').click();
    await outcome('Saved 1 note');
    expect((await readFile(chosen)).subarray(0, 8).toString()).toBe('RAFTBKUP');

    await writeFile(chosen, 'RAFTBKUP');
    await ana.get('save-backup').click();
    await ana.get('confirm-dialog').waitFor();
    await checkScreen(ana, 'backup-in-the-way');
    await ana.get('confirm-button').press('Enter');
    await outcome('chosen kept.raftpad');
  });

  await step('an import offers the notes that are missing or different, with a preview', async () => {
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
    await outcome('1 note was imported.');
    await ana.openNote('Camp');
    await ana.untilText('two tents');
  });

  await step('the file manager opens it', async () => {
    await ana.electron.evaluate(({ app }, path) => {
      app.emit('second-instance', {}, ['/usr/bin/raftpad', path], '/');
    }, file);
    await ana.get('confirm-dialog').filter({ hasText: 'Field team' }).waitFor();
    await ana.get('nothing-to-import').waitFor();
    await ana.get('confirm-button').click();
  });

  await step('one from a newer version offers the update', async () => {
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

  await step('one of private notes is restored as private notes, even from within a group', async () => {
    const diary = await desktop.members.start({ name: 'Old laptop', listen: 'none' });
    await diary.call('create', { clusterName: 'Private' });
    await writeNote(diary, 'Appraisals', 'A raise');
    await diary.call('backup.save', { path: privateFile });
    await diary.end('SIGTERM');
    await ana.chooseInDialogs(privateFile);
    await ana.get('nav-settings').click();
    await ana.get('import-backup').click();
    await ana.get('confirm-dialog').filter({ hasText: 'Restore your private notes?' }).waitFor();
    await checkScreen(ana, 'restore-private');
    await ana.get('confirm-button').click();
    await ana.get('note-item').filter({ hasText: 'Appraisals' }).click();
    await ana.page.getByText('by Old laptop').waitFor();
    expect(await ana.get('sidebar').innerText()).toContain('Private');
  });

  await step('backups are offered after a few days, and then made of every group in the chosen folder', async () => {
    const folder = desktop.file('backups');
    await mkdir(folder);
    expect(await ana.get('backup-offer').count()).toBe(0);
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
    await ana.chooseInDialogs(desktop.file('locked.raftpad'));
    await ana.get('save-backup').click();
    await outcome('encrypted with your backup key');
    expect(await readFile(desktop.file('locked.raftpad'), 'latin1')).toMatch(/^age-encryption/);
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

  await step('the renderer cannot save one to a path that the user did not choose', async () => {
    const code = await ana.page.evaluate<string>(`(async () => {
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
    expect(code).toBe('file-unreadable');
    expect(await readdir(desktop.file(''))).not.toContain('stolen.raftpad');
  });
});
