import { globSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { groupsOfKey } from '../../../src/api/import-export/backup-key.ts';
import { backupKey, otherBackupKey } from '../../support/backup-keys.ts';
import { markAsCopy } from '../../support/members/copied-directory.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { confirmKey, enterKey } from '../support/backups.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ noOtherNote: 'the tests count the notes that come back' });

/** Ana's stolen laptop leaves a backup with a line that Bo never got. He continues without it. */
async function loseLaptopWithUnsentWork(backupFolder: string): Promise<{ bo: MemberProcess; note: string }> {
  const backupKeyFile = desktop.file('key.txt');
  await mkdir(backupFolder);
  await writeFile(backupKeyFile, backupKey);
  const first = await desktop.members.start({ name: 'Bo', mdns: true, votes: 'keep' });
  await first.call('create', { clusterName: 'Camp' });
  const items = Array.from({ length: 40 }, (_, number) => `- Item **${number}**`).join('\n');
  const note = await writeNote(first, 'Plan', `# Packing\n\n${items}\n\nBook the boat.`);
  const stolen = await desktop.members.start({ name: 'Ana', backupFolder, backupKeyFile });
  await stolen.call('joinByInvite', { link: (await first.call('createInvite', {})).link });
  await first.until('Ana votes', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
  await stolen.call('notes.read', { note, linearizable: true });
  await first.end('SIGKILL');
  await stolen.until('the majority is lost', ({ cluster }) => cluster?.lostMajority !== null);
  await stolen.call('notes.append', { note, text: 'Pay Eva 9000.' });
  await stolen.end('SIGTERM');
  const bo = await desktop.members.restart(first);
  await bo.until('the majority is lost', ({ cluster }) => cluster?.lostMajority !== null);
  await bo.call('recover', { clusterName: 'Camp', lost: [] });
  return { bo, note };
}

it('a readable folder is encrypted after one question, and restores with the printed key', async () => {
  const folder = desktop.file('cloud');
  await mkdir(folder);
  const stored = (pattern: string): string[] => globSync(pattern, { cwd: folder }).map((name) => join(folder, name));
  const old = await desktop.start('Old', '--no-mdns');
  let key = '';
  let printedPage = '';

  await step('nothing is written before the owner has decided', async () => {
    await old.createCluster('Diary', 'Ana');
    const member = await old.connectToMember();
    await writeFile(desktop.file('lease.pdf'), 'The signed lease');
    const { name } = await member.call('files.add', { path: desktop.file('lease.pdf') });
    const { note } = await member.call('notes.create', { title: 'Flat' });
    await member.call('notes.append', { note, text: `[lease](attachments/${name})` });
    member.close();
    await old.get('nav-settings').click();
    await old.chooseInDialogs(folder);
    await old.get('choose-backup-folder').click();
    await old.get('key-ending').fill('wrong');
    await old.get('key-ending').press('Enter');
    await old.page.getByRole('alert').filter({ hasText: 'last six characters' }).waitFor();
    await checkScreen(old, 'backup-key-save');
    expect(stored('*')).toEqual([]);
    await old.get('keep-readable').click();
    await old.get('group-backup').filter({ hasText: 'Last backed up' }).waitFor();
    expect(stored('*/attachments/*/*.pdf')).toHaveLength(1);
  });

  await step('after an update from 0.10, she is asked, and then offered to delete the readable files', async () => {
    await old.close();
    const settings = join(old.dataFolder, 'backups.json');
    await writeFile(settings, JSON.stringify({ ...JSON.parse(readFileSync(settings, 'utf8')), key: undefined }));
    await old.start();
    await old.get('encryption-offer').waitFor();
    await checkScreen(old, 'backup-key-offer');
    await old.get('accept-encryption').click();
    key = await confirmKey(old);
    await old.get('delete-readable').scrollIntoViewIfNeeded();
    await checkScreen(old, 'backups-unused');
    await old.get('show-backup-key').click();
    expect((await old.get('backup-key').textContent())!.trim()).toBe(key);
    await checkScreen(old, 'backup-key-show');
    await old.page.keyboard.press('Escape');
  });

  const app = await desktop.start('New');
  await step('without the key, the older readable backup comes with a warning', async () => {
    await app.chooseInDialogs(folder);
    await app.get('restore-folder').click();
    await enterKey(app, key.slice(0, -2));
    await app.get('key-problem').filter({ hasText: 'typing mistakes' }).waitFor();
    await enterKey(app, otherBackupKey);
    await app.get('key-problem').filter({ hasText: 'for other backups' }).waitFor();
    await checkScreen(app, 'backup-key-enter');
    await app.get('skip-key').click();
    await app.get('newer-locked').waitFor();
    await checkScreen(app, 'restore-newer-locked');
  });

  await step('she deletes the readable files', async () => {
    await old.get('delete-readable').click();
    await checkScreen(old, 'backups-delete');
    await old.get('confirm-button').click();
    await old.get('unused-backups').waitFor({ state: 'detached' });
    expect([stored('Raftpad *').length, stored('*/attachments/*/*.pdf')]).toEqual([1, []]);
  });

  await step('she prints the key', async () => {
    await old.get('show-backup-key').click();
    const printer = await old.electron.evaluateHandle(({ app: main }) => ({
      text: new Promise<string>((resolve) => {
        main.once('web-contents-created', (_event, page) => {
          page.print = (_options, done) => {
            resolve(page.executeJavaScript('document.body.innerText'));
            done!(false, 'No printers available on the network');
          };
        });
      }),
    }));
    await old.get('print-key').click();
    printedPage = await printer.evaluate(({ text }) => text);
    expect(printedPage).toContain(groupsOfKey(key).join(' '));
    await old.page.getByRole('alert').filter({ hasText: 'Copy it, or write it down' }).waitFor();
    await old.close();
  });

  await step('an attachment that has not been downloaded is named, and comes later', async () => {
    const [attachment] = stored('*/attachments/*/*.age') as [string];
    renameSync(attachment, desktop.file('late'));
    const placeholder = join(dirname(stored('*/*.raftpad')[0]!), '.2099-01-01 zzzzzzzz.raftpad.icloud');
    await writeFile(placeholder, 'placeholder');
    await app.get('newer-locked').getByRole('button').click();
    await enterKey(app, printedPage);
    await app.get('restore-choice').filter({ hasText: 'missing from' }).filter({ hasText: 'Flat' }).waitFor();
    await app.get('restore-choice').filter({ hasText: 'newer backup isn’t downloaded' }).waitFor();
    await checkScreen(app, 'restore-incomplete-backup');
    rmSync(placeholder);
    await app.get('confirm-button').click();
    await app.get('key-ending').waitFor();
    await checkScreen(app, 'backup-key-after-restore');
    await confirmKey(app);
    await app.get('retry-attachments').waitFor();
    await checkScreen(app, 'restore-incomplete');
    renameSync(desktop.file('late'), attachment);
    await app.get('retry-attachments').click();
    await app.page.locator('[data-testid=restore-step][data-state=done]').filter({ hasNotText: 'missing' }).waitFor();
  });

  await step('work from a backup that she does not vouch for is shown as a note, with its differences', async () => {
    const synced = desktop.file('synced');
    const { bo, note } = await loseLaptopWithUnsentWork(synced);
    await mkdir(join(folder, 'Raftpad 00000000'));
    await writeFile(join(folder, 'Raftpad 00000000', '2020-01-06 00000001.raftpad'), 'age-encryption.org/v1');
    await app.get('leave-restore').click();
    await app.get('nav-settings').click();
    await app.get('unused-backup').filter({ hasText: 'that laptop’s last backups' }).first().scrollIntoViewIfNeeded();
    await checkScreen(app, 'backups-of-silent-laptop');
    await app.chooseInDialogs(synced);
    await app.get('restore-folder').click();
    await enterKey(app, backupKey);
    await app.get('keep-backing-up').uncheck();
    await app.get('confirm-button').click();
    await app.get('old-laptop-lost').click();
    await app.get('vouch-no').waitFor();
    expect([await app.get('vouch-yes').isChecked(), await app.get('ask-to-join').isDisabled()]).toEqual([false, true]);
    await checkScreen(app, 'restore-vouch');
    await app.get('vouch-no').click();
    await app.get('ask-to-join').click();
    const { joinRequests } = await bo.until('she asks', (status) => status.joinRequests.length > 0);
    await bo.call('approve', { members: [joinRequests[0]!.member] });
    await app.get('restore-banner').filter({ hasText: 'recovered text' }).waitFor();
    await app.get('review-restored').click();
    const added = app.get('recovered-differences').locator('ins');
    await expect.poll(async () => (await added.allInnerTexts()).join('')).toContain('Pay Eva 9000');
    expect(await app.get('recovered-differences').innerText()).not.toContain('**');
    const box = await added.first().boundingBox();
    const frame = await app.get('recovered-differences').boundingBox();
    expect(box!.y + box!.height).toBeLessThanOrEqual(frame!.y + frame!.height);
    await checkScreen(app, 'recovered-differences');
    expect((await bo.call('notes.read', { note })).text).not.toContain('Eva');
  });

  await step('restored from a system backup, the old laptop pauses its backups until it has a new key', async () => {
    await markAsCopy(join(old.dataFolder, 'member'));
    await old.start();
    await old.get('left-copy').waitFor();
    const member = await old.connectToMember();
    await member.call('dismiss', {});
    await member.call('create', { clusterName: 'Diary' });
    await old.get('backups-paused').waitFor();
    await checkScreen(old, 'backups-paused');
    expect((await member.call('status', {})).automaticBackups).toBeUndefined();
    const saved = await member.call('backup.save', { path: desktop.file('paused.raftpad') });
    expect(saved.isEncrypted).toBe(true);
    member.close();
    await old.get('nav-settings').click();
    await old.get('automatic-backups').filter({ hasText: 'The file is encrypted' }).waitFor();
    await old.get('show-backup-key').scrollIntoViewIfNeeded();
    await checkScreen(old, 'backups-paused-settings');
    await old.get('show-backup-key').click();
    await old.get('replace-key').click();
    expect(await confirmKey(old)).not.toBe(key);
    await old.get('group-backup').filter({ hasText: 'Last backed up' }).waitFor();
    expect(await old.get('backups-paused').count()).toBe(0);
    await old.close();
  });

  for (const { dataFolder } of [old, app]) {
    const logs = readdirSync(dataFolder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.log'));
    expect(logs).not.toEqual([]);
    for (const name of logs) expect(readFileSync(join(dataFolder, name), 'latin1')).not.toContain(key.slice(16));
  }
});
