import { hash } from 'node:crypto';
import { cp, mkdir, readdir, readFile, readlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Notification } from 'electron';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { attachmentAddress, attachmentMarkdown } from '../../../src/api/attachments/attachments.ts';
import { withoutLocation } from '../../../src/api/files/photo-location.ts';
import type { Notice } from '../../../src/api/contract.ts';
import type { GroupFolder } from '../../../src/api/shell/groups.ts';
import { readExpected, fixturePath } from '../../compatibility/support/fixtures.ts';
import { markAsCopy } from '../../support/members/copied-directory.ts';
import { writeFolder } from '../../support/members/folders.ts';
import {
  addressOf,
  requestJoinAt,
  ControlClient,
  everyoneVotes,
  type MemberProcess,
} from '../../support/members/harness.ts';
import { addImage, png } from '../../support/members/images.ts';
import { appendText, notesOf, writeNote } from '../../support/members/notes.ts';
import { withExif } from '../../support/members/photos.ts';
import { checkScreen } from '../support/appearance.ts';
import { patienceMs, type Desktop, type DesktopApp } from '../support/desktop.ts';
import { createDesktop } from '../support/set-up.ts';
import { descendantsOf } from '../../support/processes.ts';

const patiently = { timeout: patienceMs };
let desktop: Desktop;

/** Gives each test of the enclosing `describe` a new desktop, or all of them the same one. */
function setUpDesktopFor(scope: 'each' | 'all'): void {
  const open = (): (() => Promise<void>) => {
    desktop = createDesktop({ noOtherNote: 'the tests check that no note leaks into another group' });
    return () => desktop.close();
  };
  if (scope === 'each') beforeEach(open);
  else beforeAll(open);
  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail') await desktop.saveFailure();
  });
}

/** Starts a headless member, alone in a group with one note. */
async function hostOf(clusterName: string, title: string, text: string, mdns = false): Promise<MemberProcess> {
  const host = await desktop.members.start({
    name: `Host of ${clusterName}`,
    ...(mdns && { mdns, listen: '0.0.0.0:0' }),
  });
  await host.call('create', { clusterName, votes: 'keep' });
  await writeNote(host, title, text);
  return host;
}

async function openLink(app: DesktopApp, link: string): Promise<void> {
  await app.electron.evaluate(
    ({ app: electron }, opened) => void electron.emit('second-instance', {}, ['raftpad', opened], '/'),
    link,
  );
}

async function openInvite(app: DesktopApp, host: MemberProcess): Promise<void> {
  await openLink(app, (await host.call('createInvite', {})).link);
}

/** Injects notices as if they came from the window's member. They are delivered on the window's next call. */
async function tellAtNextCall(app: DesktopApp, notices: readonly Notice[]): Promise<void> {
  await app.page.evaluate(`{
    const post = MessagePort.prototype.postMessage;
    MessagePort.prototype.postMessage = function (...message) {
      MessagePort.prototype.postMessage = post;
      post.apply(this, message);
      for (const params of ${JSON.stringify(notices)})
        setTimeout(() => this.dispatchEvent(new MessageEvent('message', { data: { method: 'notice', params } })));
    };
  }`);
}

const untilShown = (app: DesktopApp, group: string): Promise<void> =>
  app.get('nav-people').filter({ hasText: group }).waitFor();

async function acceptInvite(app: DesktopApp, host: MemberProcess): Promise<void> {
  await openInvite(app, host);
  await app.get('confirm-button').click();
  await untilShown(app, host.status.cluster!.name);
  await app.get('editor').waitFor();
  await everyoneVotes([host], 2);
}

/** Starts an app that joins the team and then the class, and is left showing the class. */
async function studentOfTwo(mdns = false): Promise<Record<'team' | 'lecture', MemberProcess> & { app: DesktopApp }> {
  const [app, team, lecture] = await Promise.all([
    desktop.start('Mira', ...(mdns ? [] : ['--no-mdns'])),
    hostOf('Team', 'Design', 'Our plan', mdns),
    hostOf('Class', 'Week 1', 'Words of the class'),
  ]);
  await acceptInvite(app, team);
  await acceptInvite(app, lecture);
  return { app, team, lecture };
}

const connect = (app: DesktopApp, folder: GroupFolder): Promise<ControlClient> =>
  ControlClient.connect(join(app.dataFolder, folder));

/** Returns the inode numbers of a process's TCP and UDP sockets. */
async function networkSocketsOf(pid: number): Promise<string[]> {
  const files = await readdir(`/proc/${pid}/fd`);
  const targets = await Promise.all(files.map((file) => readlink(`/proc/${pid}/fd/${file}`).catch(() => '')));
  const tables = await Promise.all(
    ['tcp', 'tcp6', 'udp', 'udp6'].map((table) => readFile(`/proc/${pid}/net/${table}`, 'utf8')),
  );
  const inodes = tables.flatMap((table) => table.split('\n').map((row) => row.trim().split(/\s+/)[9] ?? ''));
  return inodes.filter((inode) => targets.includes(`socket:[${inode}]`));
}

describe('private notes', () => {
  setUpDesktopFor('each');

  it(
    'are ready for typing at once, open no port, and can be restored on a new laptop in one click',
    { tags: 'linux' },
    async () => {
      const app = await desktop.start('Alone');
      await app.get('just-write').click();
      await app.page.locator('[data-testid=editor]:focus').waitFor();
      await app.page.keyboard.type('Dear diary');
      await app.get('nav-cluster').filter({ hasText: 'Only on this laptop' }).click();
      await app.get('private-notes').waitFor();
      await checkScreen(app, 'groups-private');
      await app.close();

      await markAsCopy(join(app.dataFolder, 'member-private'));
      await app.start();
      await app.get('private-copied').waitFor();
      await checkScreen(app, 'groups-private-copied');
      await app.get('restore-private').click();
      await app.untilText('Dear diary');
      const members = descendantsOf(app.electron.process().pid!, 'node.mojom.NodeService');
      expect(await Promise.all(members.map(networkSocketsOf))).toEqual([[]]);
    },
  );
});

describe('a laptop in two groups', () => {
  setUpDesktopFor('each');

  it(
    'keeps voting in the background group, loses no keystrokes when switching, and never joins a group twice',
    { tags: 'linux' },
    async () => {
      const { app, team, lecture } = await studentOfTwo(true);
      // The team has two voters, so this only commits if the app's background member stores it.
      await writeNote(team, 'Minutes', 'Written while hidden');
      await app.type(' and mine');
      await app.page.evaluate(`document.execCommand('insertText', false, '!');
      document.querySelector('[data-testid=group-item][data-folder=member]').click()`);
      await untilShown(app, 'Team');
      await expect.poll(() => notesOf(lecture), patiently).toEqual([['Week 1', 'Words of the class and mine!']]);
      await app.untilText('Our plan');
      await app.get('note-item').filter({ hasText: 'Written while hidden' }).waitFor();
      expect(await app.get('note-item').count()).toBe(2);

      await openInvite(app, lecture);
      await untilShown(app, 'Class');
      await app.get('group-menu').click();
      expect(await app.get('group-item').allInnerTexts()).toEqual(['Team', 'Class', 'Private']);
      await checkScreen(app, 'groups-menu');

      await app.get('another-group').dispatchEvent('click');
      await app.get('welcome').waitFor();
      await checkScreen(app, 'groups-further');
      const third = await connect(app, 'member-3');
      const { link } = await team.call('createInvite', {});
      await expect(third.call('joinByInvite', { link })).rejects.toThrow('already-joined');
      await expect(third.call('requestJoin', { address: addressOf(lecture) })).rejects.toThrow('already-joined');
      const clusterId = team.status.cluster!.id;
      const ask = (): Promise<unknown> => third.call('requestJoin', { clusterId }).catch(String);
      await expect.poll(ask, patiently).toContain('already-joined');
      expect((await third.call('nearby', {})).clusters).toEqual([]);
      expect((await third.call('network', {})).port).toEqual({ number: 47103, choice: 'usual' });
    },
  );

  it(
    "flags a join request in the background group, survives that group's member exiting, and prompts about its guests",
    { tags: 'linux' },
    async () => {
      const { app, team, lecture } = await studentOfTwo();
      const notifications = await app.electron.evaluateHandle((electron) => {
        const shown: Notification[] = [];
        electron.Notification.prototype.show = function (this: Notification) {
          shown.push(this);
        };
        return shown;
      });
      const { link } = await (
        await connect(app, 'member-2')
      ).call('createInvite', { room: true, guestsVote: true, sharePast: true });
      const [chen, guest] = await Promise.all(['Chen', 'Gus'].map((name) => desktop.members.start({ name })));
      await guest!.call('joinByInvite', { link });

      app.killMember();
      await app.type(', still here');
      await expect.poll(() => notesOf(lecture), patiently).toEqual([['Week 1', 'Words of the class, still here']]);
      expect(await app.get('process-banner').count()).toBe(0);
      await writeNote(team, 'Minutes', 'The member is back');

      await requestJoinAt(team, chen!);
      const titles = (): Promise<string[]> => notifications.evaluate((all) => all.map(({ title }) => title));
      await expect.poll(titles, patiently).toEqual(['Chen wants to join · Team']);
      await app.page.locator('[data-testid=groups][data-needs-person=true]').waitFor();
      await notifications.evaluate(([first]) => first?.emit('click'));
      await app.get('join-request').filter({ hasText: 'Chen' }).waitFor();

      await everyoneVotes([lecture], 3);
      await app.closeWindow();
      await app.get('guests-dialog').filter({ hasText: 'These guests are in Class' }).waitFor();
      await app.get('confirm-button').click();
      await guest!.until('it is removed', ({ phase }) => phase.type === 'removed');
    },
  );
});

describe('a laptop that carries text between two groups', () => {
  setUpDesktopFor('all');
  let app: DesktopApp;
  let team: MemberProcess;
  let lecture: MemberProcess;

  beforeAll(async () => {
    ({ app, team, lecture } = await studentOfTwo());
  });
  beforeEach(() => switchTo('Class'));

  async function switchTo(group: string): Promise<void> {
    await app.get('group-menu').click();
    await app.get('group-item').filter({ hasText: group }).click();
    await untilShown(app, group);
  }

  /** Pastes over the text of a new note of the team. */
  async function pasteInTeam(title: string): Promise<void> {
    await writeNote(team, title, 'Replace this');
    await switchTo('Team');
    await app.openNote(title);
    await app.untilText('Replace this');
    for (const key of ['ControlOrMeta+a', 'ControlOrMeta+v']) await app.get('editor').press(key);
  }

  it('pastes a passage cut from the other group, along with its image, footnote and comment', async () => {
    const image = await addImage(lecture, png(100, 120));
    const text = `See {==this==}{>>Why?<<} map.[^1]\n\n[^1]: ${image.markdown}`;
    await writeNote(lecture, 'Map', text);
    await app.openNote('Map');
    await app.untilText(text);
    for (const key of ['ControlOrMeta+Home', 'Shift+End', 'ControlOrMeta+x']) await app.get('editor').press(key);
    await pasteInTeam('Route');
    await app.untilText(text);
    await expect.poll(() => team.call('images.check', { name: image.name }), patiently).toEqual({ intact: true });
  });

  it('pastes an old photo from the other group without its location', async () => {
    const photo = withExif(png(200, 120).content, 1);
    const name = `${hash('sha256', photo)}.png`;
    await lecture.end('SIGKILL');
    await mkdir(join(lecture.dataDirectory, 'attachments'), { recursive: true });
    await writeFile(join(lecture.dataDirectory, attachmentAddress(name)), photo);
    const text = `Lake ${attachmentMarkdown(name, '')} again`;
    lecture = await desktop.members.restart(lecture);
    await writeNote(lecture, 'Lake', text);
    await app.openNote('Lake');
    await app.untilText(text);
    await app.get('picture').locator('img').waitFor();
    for (const key of ['ControlOrMeta+a', 'ControlOrMeta+c']) await app.get('editor').press(key);
    const names = async () => (await team.call('images.list', {})).images.map((image) => image.name).sort();
    const before = await names();
    await pasteInTeam('Photos');
    const stripped = `${hash('sha256', withoutLocation(photo))}.png`;
    expect(stripped).not.toBe(name);
    await app.untilText(text.replace(name, stripped));
    await expect.poll(names, patiently).toEqual([...before, stripped].sort());
  });

  it('moves a note with its picture, and searches the other groups only on request', async () => {
    const image = await addImage(lecture, png(300, 120));
    const note = await writeNote(lecture, 'Plan: week 3/4?', 'A secret');
    await lecture.call('notes.edit', { note, splices: [{ from: 0, to: 8, insert: 'Harbour\n\n' }] });
    await appendText(lecture, note, `${image.markdown}\n`);
    await app.openNote('Plan: week 3/4?');
    await app.page.locator('[data-testid=editor] img[src^=attachments]').waitFor();

    await app.chooseInMenu('transfer-note');
    await app.get('transfer').waitFor();
    await app.get('confirm-button').click();
    await app.page.getByText('Copied to Private.').waitFor();
    await app.chooseInMenu('transfer-note');
    await app.get('transfer-move').click();
    await app.get('target-member').check();
    await checkScreen(app, 'groups-move');
    await app.get('confirm-button').click();
    await expect
      .poll(() => notesOf(team), patiently)
      .toContainEqual(['Plan: week 3/4?', `Harbour\n\n${image.markdown}\n`]);
    await expect.poll(() => team.call('images.check', { name: image.name }), patiently).toEqual({ intact: true });
    await expect
      .poll(async () => (await lecture.call('bin.list', {})).notes, patiently)
      .toMatchObject([{ note, moved: true }]);

    await app.get('open-search').click();
    await app.get('search-input').fill('harbour');
    await app.get('search-elsewhere').waitFor();
    expect(await app.get('search-hit').count()).toBe(0);
    await app.get('search-elsewhere').click();
    await app.get('search-hit').nth(1).waitFor();
    await checkScreen(app, 'groups-search');
    await app.get('hits-elsewhere').filter({ hasText: 'Private' }).getByTestId('search-hit').click();
    await untilShown(app, 'Private');
    const widthOfPicture = `document.querySelector('[data-testid=editor] img[src^=attachments]')?.naturalWidth`;
    await expect.poll(() => app.page.evaluate(widthOfPicture), patiently).toBe(300);
  });
});

describe('leaving one of two groups', () => {
  setUpDesktopFor('each');

  it('tells laptops with the same name apart before that, and opens the other group afterwards', async () => {
    const { app, lecture } = await studentOfTwo();
    const namesake = await desktop.members.start({ name: lecture.status.self.name });
    await namesake.call('joinByInvite', { link: (await lecture.call('createInvite', {})).link });
    await everyoneVotes([lecture], 3);
    await namesake.call('setLabel', { label: 'Spare' });
    const { name } = namesake.status.self;
    await (await app.memberCard(`${name} (Spare)`)).getByTestId('remove-member').click();
    await app
      .get('confirm-dialog')
      .filter({ hasText: `Remove ${name} (Spare)?` })
      .waitFor();
    await app.get('cancel-button').click();

    await app.get('leave-button').click();
    await app.get('confirm-button').click();
    await app.page.getByText('You left Class.').waitFor();
    await untilShown(app, 'Team');
    await app.untilText('Our plan');
  });
});

describe('a background group that recovered without this laptop', () => {
  setUpDesktopFor('each');

  it('is flagged with a dot, and readmits the laptop with an invite opened before they reconnect', async () => {
    const { app, team } = await studentOfTwo();
    await app.kill();
    await team.until('the majority is lost', ({ cluster }) => (cluster?.lostMajority ?? null) !== null, patienceMs);
    await team.call('recover', { clusterName: 'Team', lost: [] });
    await writeNote(team, 'Later', 'Written without Mira');
    const { link } = await team.call('createInvite', {});
    await app.start();
    await app.page.locator('[data-testid=groups][data-needs-person=true]').waitFor();
    await openLink(app, link);
    await app.get('invitation').filter({ hasText: 'has invited it back' }).waitFor();
    await app.get('cancel-button').click();

    await Promise.all([app.kill(), team.end('SIGKILL')]);
    await app.start();
    await openLink(app, link);
    await app.page.getByRole('dialog').filter({ hasText: 'Team' }).waitFor();
    await desktop.members.restart(team);
    await app.get('invitation').filter({ hasText: 'has invited it back' }).waitFor();
    await app.get('confirm-button').click();
    await app.get('note-item').filter({ hasText: 'Later' }).waitFor();
  });
});

describe('switching groups', () => {
  setUpDesktopFor('each');

  it('asks for confirmation during an import, waits for copying to finish, and keeps the laptop name entered at first launch', async () => {
    const [app, team] = await Promise.all([desktop.start('Mira', '--no-mdns'), hostOf('Team', 'Design', 'Our plan')]);
    await app.get('create-laptop-name').fill('Mira’s Air');
    await app.get('just-write').click();
    await app.page.locator('[data-testid=editor]:focus').waitFor();
    await app.page.keyboard.type('Dear diary');
    await app.get('nav-settings').click();
    await expect.poll(() => app.get('laptop-name').inputValue(), patiently).toBe('Mira’s Air');
    expect(await app.get('check-network').count()).toBe(0);

    await app.chooseInDialogs(await writeFolder(desktop.file('Vault'), { 'Map.md': 'North' }));
    await app.get('import').click();
    await app.get('import-preview').waitFor();
    const startImport = await app.holdCalls('notes.import');
    await app.get('confirm-button').click();
    await openInvite(app, team);
    await app.get('confirm-button').click();
    await app.get('import-question').waitFor();
    await checkScreen(app, 'groups-import');
    await startImport();
    await app.get('confirm-button').click();
    await untilShown(app, 'Team');
    await team.until(
      'the name arrives',
      ({ cluster }) => cluster?.members.some(({ name }) => name === 'Mira’s Air') === true,
    );

    await app.untilText('Our plan');
    const continueCopy = await app.holdCalls('notes.read');
    await app.chooseInMenu('transfer-note');
    await app.get('confirm-button').click();
    await app.get('cancel-button').click();
    await app.get('group-menu').click();
    await app.get('group-item').filter({ hasText: 'Private' }).click();
    await continueCopy();
    await untilShown(app, 'Private');
    for (const text of ['Our plan', 'North']) await app.get('note-item').filter({ hasText: text }).waitFor();
    // Private notes have no others to be safe with.
    await app.page.locator('[data-testid=saved][data-standing=safe]').filter({ hasText: 'Saved here' }).waitFor();
  });
});

describe('a data folder that is reused for another group', () => {
  setUpDesktopFor('each');

  it('shows no state from its former group, and lists the archived notes immediately', async () => {
    const [app, team, lecture] = await Promise.all([
      desktop.start('Mira', '--no-mdns'),
      hostOf('Team', 'Design', 'Our plan'),
      hostOf('Class', 'Week 1', 'Words of the class'),
    ]);
    await acceptInvite(app, lecture);
    await app.untilText('Words of the class');
    const merged = { type: 'check-merge', note: 'a'.repeat(32), title: 'Week 1', at: 0 } as const;
    await tellAtNextCall(app, [merged, merged, merged, merged, merged]);
    await app.type('!');
    await app.get('notices-waiting').getByText('4 more').waitFor();
    expect(await app.get('notice').count()).toBe(1);
    await app.get('notice-close').click();
    await app.get('notices-waiting').getByText('3 more').waitFor();

    const client = await app.connectToMember();
    await lecture.call('remove', { members: [(await client.call('status', {})).self.member] });
    await app.get('put-away').click();
    expect(await app.get('notice').count()).toBe(0);
    await acceptInvite(app, team);
    await app.untilText('Our plan');

    await client.call('leave', {});
    await app.get('kept-copies').filter({ hasText: 'Team' }).filter({ hasText: 'Class' }).waitFor();
    await client.call('copies.delete', { copy: (await client.call('copies.list', {})).copies[0]!.copy });
    await app.get('kept-copies').filter({ hasNotText: 'Team' }).waitFor();
    await app.get('just-write').click();
    await untilShown(app, 'Private');
    await app.get('group-menu').click();
    await app.get('group-item').filter({ hasText: 'Class' }).click();
    await app.get('kept-note').filter({ hasText: 'Week 1' }).waitFor();
  });
});

describe('a profile from release 0.3', () => {
  setUpDesktopFor('each');

  it('opens without prompting, with its drafts, settings and control socket', async () => {
    const profile = desktop.dataFolder('Updated');
    await cp(fixturePath('0.3', 'chen'), join(profile, 'member'), { recursive: true });
    await cp(fixturePath('0.3', 'settings.json'), join(profile, 'settings.json'));
    const { chen, settings } = readExpected('0.3');
    const app = await desktop.start('Updated', '--no-mdns');
    await app.get('editor').waitFor();
    expect(await app.page.locator('dialog[open]').count()).toBe(0);
    expect(await app.page.evaluate('raftpad.getSettings()')).toMatchObject(settings);
    const client = await app.connectToMember();
    const { notes } = await client.call('notes.list', {});
    expect(notes).toHaveLength(chen.notes.length);
    const drafted = chen.notes.find(({ waiting }) => waiting)!;
    await app.openNote(drafted.title);
    await app.untilText(drafted.localText);
  });
});
