import { cp, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { chromium } from 'playwright-core';
import { describe, expect, it, onTestFailed, onTestFinished } from 'vitest';
import { attachmentsIn } from '../../../src/api/attachments/attachments.ts';
import { everyoneVotes } from '../../support/members/harness.ts';
import { latitude, withExif } from '../../support/members/photos.ts';
import { step, story } from '../../support/story.ts';
import { captureScreen, expectAccessible } from '../support/appearance.ts';
import { addLanAddress, lanAddress, Phone } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { screenshot } from '../support/visits.ts';

describe('a visitor whose phone has no WebSockets', { tags: ['browser', 'linux'] }, () => {
  const desktop = setUpDesktop();

  it("writes under her own name, adds a photo, and carries on through her host's update", story, async () => {
    addLanAddress();
    const browser = await chromium.launch({ executablePath: process.env['RAFTPAD_BROWSER']! });
    onTestFinished(() => browser.close());
    const release = await copyOfRelease(await desktop.members.folder());
    const host = { name: 'Ana', listen: `${lanAddress}:0`, bundle: join(release, 'member.cjs') };
    let ana = (await desktop.members.clusterOf([host]))[0]!;
    const bo = await desktop.start('bo', '--no-mdns', '--listen', `${lanAddress}:0`);
    await bo.join(ana, 'Bo');
    await everyoneVotes([ana], 2);
    const { note } = await ana.call('notes.create', { title: 'Offer' });
    await ana.call('notes.edit', {
      note,
      splices: [{ from: 0, to: 0, insert: 'Tents\n\nThe price' }],
      committed: true,
    });
    const hostsText = async (): Promise<string> => (await ana.call('notes.read', { note })).text;
    const { urls } = await ana.call('visits.create', { scope: { type: 'note', note }, access: 'write' });
    const mia = await Phone.start(browser);
    onTestFailed(() => void console.log(mia.errors));
    await mia.blockWebSockets();
    await mia.scan(
      urls.find((url) => url.includes(lanAddress))!,
      'Mia',
    );
    await mia.page.setViewportSize({ width: 360, height: 740 });

    async function choose(button: string, name: string, buffer: Buffer): Promise<void> {
      await mia.get('bar-photo').tap();
      const [chooser] = await Promise.all([mia.page.waitForEvent('filechooser'), mia.get(button).tap()]);
      await chooser.setFiles({ name, mimeType: 'image/jpeg', buffer });
    }

    await step("the header, the margin and the history show her name along with her host's", async () => {
      await bo.openNote('Offer');
      await mia.tapBehind('The price');
      await mia.type(' is fair');
      await bo.page.getByText('by Mia (visitor)').waitFor();
      await bo.chooseInMenu('show-authors');
      await bo.get('editor').press('ControlOrMeta+End');
      await bo.get('cursor-author').filter({ hasText: 'Mia (visitor) last changed this line' }).waitFor();
      await captureScreen(bo, 'visitor-authors');
      await bo.get('history-button').click();
      await bo.get('version').filter({ hasText: 'Mia (visitor)' }).first().waitFor();
      await captureScreen(bo, 'visitor-history');
      await bo.get('history-button').click();
    });

    await step('a 12-megapixel photo arrives without its location', async () => {
      await mia.get('bar-photo').tap();
      await screenshot(mia, 'photo-choice');
      await expectAccessible(mia, 'photo-choice');
      expect(await mia.smallTargets()).toEqual([]);
      await mia.get('bar-photo').tap();
      const photo = withExif(await cameraJpeg(mia), 1);
      expect(photo.includes(latitude)).toBe(true);
      await choose('take-photo', 'Lake.jpg', photo);
      await expect.poll(hostsText, { timeout: 45_000 }).toContain('![Lake.jpg](attachments/');
      const [name] = attachmentsIn(await hostsText());
      expect((await ana.call('images.list', {})).images).toMatchObject([
        { name, width: 4_000, height: 3_000, bytes: photo.length },
      ]);
      expect((await readFile(join(ana.dataDirectory, 'attachments', name!))).includes(latitude)).toBe(false);
      for (const { page } of [mia, bo])
        await expect
          .poll(() => page.evaluate(`document.querySelector('[data-testid=picture] img')?.naturalWidth`))
          .toBe(4_000);
    });

    await step('a file that only claims to be an image is rejected with an explanation', async () => {
      await choose('choose-photo', 'Bill.jpg', Buffer.from('%PDF-1.7'));
      await mia.page
        .getByRole('status')
        .getByTestId('photo-problems')
        .filter({ hasText: /Bill.jpg.*isn’t a supported image/ })
        .waitFor();
      await screenshot(mia, 'photo-refused');
    });

    await step(
      'after an update, text typed during the outage arrives exactly once, and the page loads the new assets',
      async () => {
        await ana.end('SIGTERM');
        await mia.tapBehind('Tents');
        await mia.type(' for two');
        await renameAssets(join(release, 'visitor-page'));
        const reloaded = mia.page.waitForEvent('load');
        ana = await desktop.members.restart(ana);
        await reloaded;
        await ana.call('notes.append', { note, text: '$E = mc^2$' });
        await mia.page.locator('.katex').waitFor({ state: 'attached' });
        expect(await hostsText()).toMatch(/^Tents for two\n/);
      },
    );

    await step('the other language loads too', async () => {
      await mia.get('preferences').tap();
      await mia.get('language-zh-CN').tap();
      await mia.get('bar-photo').tap();
      await mia.get('take-photo').filter({ hasText: '拍照' }).waitFor();
      await screenshot(mia, 'photo-choice-zh-CN');
    });
    expect(mia.errors).toEqual([]);
    await bo.kill();
  });
});

/** Copies the member and its page into a folder. */
async function copyOfRelease(folder: string): Promise<string> {
  const built = dirname(process.env['RAFTPAD_MEMBER']!);
  for (const name of ['member.cjs', 'visitor-page'])
    await cp(join(built, name), join(folder, name), { recursive: true });
  return folder;
}

/** Renames every script and stylesheet, as a new release would. */
async function renameAssets(page: string): Promise<void> {
  const names = (await readdir(join(page, 'assets'))).filter((name) => /\.(js|css)$/.test(name));
  const anyName = new RegExp(`(?<=/)(${names.join('|')})`, 'g');
  for (const path of [join(page, 'index.html'), ...names.map((name) => join(page, 'assets', name))])
    await writeFile(path, (await readFile(path, 'utf8')).replace(anyName, 'new-$1'));
  for (const name of names) await rename(join(page, 'assets', name), join(page, 'assets', `new-${name}`));
}

async function cameraJpeg({ page }: Phone): Promise<Buffer> {
  const address = await page.evaluate<string>(`(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 4000, height: 3000 });
    const pen = canvas.getContext('2d');
    for (let stripe = 0; stripe < 100; stripe += 1) {
      pen.fillStyle = 'hsl(' + (150 + stripe) + ' 50% 60%)';
      pen.fillRect(0, 30 * stripe, 4000, 30);
    }
    return canvas.toDataURL('image/jpeg', 1);
  })()`);
  return Buffer.from(address.slice(address.indexOf(',') + 1), 'base64');
}
