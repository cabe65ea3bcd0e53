import { execFile as execFileWithCallback, execFileSync } from 'node:child_process';
import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, describe, expect, it } from 'vitest';
import { readMemberFile, writeMemberFile } from '../../../src/storage/identity/member-file.ts';
import { step, story } from '../../support/story.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { checkScreen } from '../support/appearance.ts';
import { isCopyable } from '../../storage/support/data-files.ts';
import { markAsCopy } from '../../support/members/copied-directory.ts';
import { fill, withNewerApp } from '../../support/members/filled-log.ts';
import { everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';

const execFile = promisify(execFileWithCallback);

describe('the window shows', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;

  afterEach(() => app.close());

  const check = (name: string): Promise<void> => checkScreen(app, `storage-problems-${name}`);

  it('that the data folder is a copy', async () => {
    app = await desktop.start('Original', '--no-mdns');
    await app.get('welcome').waitFor(); // the member is running
    // Both apps belong to the same person, and so share the state directory.
    for (const folder of ['member', '../state']) {
      const [from, to] = ['Original', 'Copy'].map((name) => join(desktop.dataFolder(name), folder)) as [string, string];
      await cp(from, to, { recursive: true, filter: isCopyable });
    }
    const copy = await desktop.start('Copy', '--no-mdns');
    await copy.get('copied').waitFor();
    await checkScreen(copy, 'storage-problems-copied');
    await copy.get('dismiss').click();
    await copy.get('welcome').waitFor();
    await copy.close();
  });

  it('the notes after a move to a new laptop, and the offer to remove the old one', async () => {
    const [ana] = await desktop.members.cluster('Ana', 'Chen');
    app = await desktop.start('Moved', '--no-mdns');
    await app.join(ana!, 'Bo');
    await app.createNote('Interviews');
    await app.close();
    await markAsCopy(join(app.dataFolder, 'member'));
    await app.start();
    await app.get('left-copy').getByText('Interviews').waitFor();
    await check('moved');
    await app.get('put-away').click();
    await app.join(ana!, 'Bo');
    await app.get('previous-laptop').waitFor();
    await check('previous-laptop');
    await app.get('remove-previous').click();
    await app.get('confirm-button').click();
    await app.get('previous-laptop').waitFor({ state: 'detached' });
    await ana!.until('the old laptop is removed', ({ cluster }) => cluster?.members.length === 3);
  });

  it("that the only member's files are corrupt, and asks before starting over", async () => {
    app = await desktop.start('Alone', '--no-mdns');
    await app.createCluster('网络实验室', 'This laptop');
    await app.createNote('Packing list');
    await app.openNote('Packing list');
    await app.type('- two tents\n帐篷钉\nThe long rope');
    await app.untilCommitted('The long rope');
    await app.close();
    const log = join(app.dataFolder, 'member', 'log', '00000001.log');
    const bytes = await readFile(log);
    let at = bytes.length - 1;
    while (bytes[at] === 0) at -= 1;
    bytes[at - 100]! ^= 1;
    await writeFile(log, bytes);
    await app.start();
    await app.get('kept-note').filter({ hasText: 'Packing list' }).click();
    await app.get('read-only-text').filter({ hasText: 'tents' }).waitFor();
    await check('read-only');
    await app.get('start-anew').click();
    await app.get('confirm-dialog').waitFor();
    await check('start-anew');
    await app.get('confirm-button').click();
    await app.get('notice').waitFor();
    await app.openNote('Packing list');
    await check('started-anew');
    await app.get('notice-close').click();
    await app.get('nav-cluster').click();
    await app.get('leave-button').click();
    await app.get('confirm-button').click();
    await app.get('welcome').waitFor();
  });

  it('a member restoring its notes from the others', story, async () => {
    let others: readonly MemberProcess[] = [];

    await step('the repair screen with no other members online, then too few, then enough', async () => {
      app = await desktop.start('Repaired', '--no-mdns');
      const [bo, chen] = await desktop.members.cluster('Bo’s laptop', 'Chen’s laptop');
      if (bo === undefined || chen === undefined) throw new Error('the cluster has two members');
      await app.join(bo, 'This laptop');
      await everyoneVotes([bo, chen], 3);
      await app.close();
      await Promise.all([bo.end('SIGKILL'), chen.end('SIGKILL')]);
      const log = join(app.dataFolder, 'member', 'log', '00000001.log');
      const bytes = await readFile(log);
      bytes.write('damaged', 300);
      await writeFile(log, bytes);

      await app.start();
      await app.page.locator('[data-testid=repairing][data-step=looking]').waitFor();
      await check('repairing');
      await app.get('leave-repair').click();
      await app.get('confirm-dialog').waitFor();
      await check('leave-repair');
      await app.page.keyboard.press('Escape');
      const boAgain = await desktop.members.restart(bo);
      await app.page.locator('[data-testid=repairing][data-step=no-majority]').waitFor();
      await app.page.locator('[data-testid=repairing] summary').click();
      await check('repairing-no-majority');
      const chenAgain = await desktop.members.restart(chen);
      await app.page.locator('[data-testid=notice][data-type=repaired]').waitFor();
      await everyoneVotes([boAgain, chenAgain], 3);
      await check('repaired');
      others = [boAgain, chenAgain];
    });

    await step('that the notes differ from the majority while no other member is available', async () => {
      await app.close();
      await Promise.all(others.map((other) => other.end('SIGTERM')));
      // Simulate the previous run having detected the divergence.
      const record = join(app.dataFolder, 'member', 'member.json');
      const found = await readMemberFile(record);
      if (found === null) throw new Error('a member has a record');
      await writeMemberFile(record, { ...found, diverged: { mark: 1, digest: 'd'.repeat(32) } });
      await app.start();
      await app.get('reloading').waitFor();
      await check('reloading');
      await app.get('nav-cluster').click();
      await app.page.locator('[data-testid=condition][data-type=reloading]').waitFor();
    });
  });

  it('that the cluster needs a newer version of Raftpad', async () => {
    app = await desktop.start('Outdated', '--no-mdns');
    await app.createCluster('Field team', 'This laptop');
    await app.close();
    const dataDirectory = join(desktop.dataFolder('Outdated'), 'member');
    // The member first encounters the entries while running, and later again on startup.
    await fill({ dataDirectory }, withNewerApp, { committed: false });
    await app.start();
    await app.get('outdated').filter({ hasText: 'Update Raftpad' }).waitFor();
    await expect.poll(() => app.memberPid()).toBe(null);
    await app.get('outdated').waitFor();
    expect(await app.get('process-banner').count()).toBe(0);
    await app.close();
    await fill({ dataDirectory }, []);
    await app.start();
    await app.get('outdated').filter({ hasText: 'Update Raftpad' }).waitFor();
    expect(await app.get('process-banner').count()).toBe(0);
    await check('outdated');
  });

  it('low disk space and a full disk', { tags: 'linux' }, async () => {
    const folder = join(desktop.dataFolder('SmallDisk'), 'member');
    await mkdir(folder, { recursive: true });
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=16m,mode=700', 'tmpfs', folder]);
    try {
      app = await desktop.start('SmallDisk', '--no-mdns');
      await app.createCluster('Field team', 'This laptop');
      await app.page.locator('[data-testid=condition][data-type=disk-low]').waitFor();
      await app.get('nav-settings').click();
      await app.get('settings-details').locator('summary').click();
      await app.get('free-space').waitFor();
      await check('disk-low');
      await app.createNote('Camp');
      await app.openNote('Camp');
      await app.type('Tents and pegs');
      await app.untilCommitted('Tents and pegs');
      await execFile('dd', ['if=/dev/zero', `of=${join(folder, 'filler')}`, 'bs=64k']).catch(() => undefined);
      await execFile('dd', ['if=/dev/zero', `of=${join(folder, 'filler-2')}`, 'bs=512']).catch(() => undefined);
      await app.page.locator('[data-testid=condition][data-type=disk-full]').waitFor();
      await app.type(', not kept');
      await app.get('unkept').waitFor();
      await app.get('saved').filter({ hasText: 'not saved' }).waitFor();
      await check('disk-full');
      // The window keeps the text when the user switches screens or tries to close it.
      await app.get('nav-cluster').click();
      await app.closeWindow();
      await app.get('unkept-note').filter({ hasText: 'Camp' }).waitFor();
      await check('close-unsaved');
      await app.get('cancel-button').click();
      await app.openNote('Camp');
      await app.untilText('Tents and pegs, not kept');
      await Promise.all(['filler', 'filler-2'].map((name) => rm(join(folder, name))));
      await app.get('unkept').waitFor({ state: 'detached' });
      await app.page.locator('[data-testid=condition][data-type=disk-low]').waitFor();
      await app.page.locator('[data-testid=saved][data-waiting="0"]').waitFor();
      await app.untilText('Tents and pegs, not kept');
    } finally {
      await app.close();
      execFileSync('umount', [folder]);
    }
  });
});
