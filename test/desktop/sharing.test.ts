import jsQR from 'jsqr';
import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ControlClient } from '../member/support/harness.ts';
import { step, story } from '../story.ts';
import { captureScreen, checkScreen } from './support/appearance.ts';
import type { DesktopApp } from './support/desktop.ts';
import { setUpDesktop } from './support/set-up.ts';

describe('a host who shares with browsers', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let member: ControlClient;

  beforeAll(async () => {
    app = await desktop.start('Ana', '--no-mdns', '--listen', '127.0.0.1:0');
    await app.createCluster('Camp', 'Ana');
    member = await app.connectToMember();
    for (const [title, insert] of Object.entries({ Handout: '#class/week1', Marks: '#staff', Minutes: 'Monday' })) {
      const { note } = await member.call('notes.create', { title });
      await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }], committed: true });
    }
  });
  afterAll(() => member.close());

  const links = async () => (await member.call('visits.list', {})).visits;
  const tag = (key: string) => app.page.locator(`[data-tag="${key}"]`);
  const marked = () =>
    expect.poll(async () =>
      (
        await app
          .get('note-item')
          .filter({ has: app.get('shared-note') })
          .locator('strong')
          .allInnerTexts()
      ).sort(),
    );

  /** Reads the pixels of the screen, as a camera does. */
  async function scan(code: Locator): Promise<string | undefined> {
    const png = await code.screenshot();
    const { width, pixels } = await app.electron.evaluate(({ nativeImage }, content) => {
      const picture = nativeImage.createFromDataURL(`data:image/png;base64,${content}`);
      return { width: picture.getSize().width, pixels: picture.toBitmap().toString('base64') };
    }, png.toString('base64'));
    const bytes = new Uint8ClampedArray(Buffer.from(pixels, 'base64'));
    return jsQR(bytes, width, bytes.length / 4 / width)?.data;
  }

  it('shares a note, a tag and the lab, and ends each link', story, async () => {
    await step('the code of a note has its link, and the dialog says what is not protected', async () => {
      await app.openNote('Minutes');
      await app.get('menu-button').click();
      await app.get('share-note').click();
      await app.get('share-access-write').check();
      await app.get('share-rights').getByText('can read and change this note').waitFor();
      await checkScreen(app, 'share-new');
      await app.page.keyboard.press('Enter');
      expect(await scan(app.get('qr-code'))).toBe((await links())[0]?.urls[0]);
      expect(await links()).toMatchObject([{ access: 'write', scope: { type: 'note' } }]);
      await checkScreen(app, 'share-code');
      await app.page.keyboard.press('Escape');
      await app.get('shared-mark').waitFor();
      await marked().toEqual(['Minutes']);
    });

    await step('a merge into a shared tag asks first', async () => {
      await tag('class').click({ button: 'right' });
      await app.get('share-tag').click();
      await app.get('share-rights').getByText('Every note that gets #class, or a tag below it').waitFor();
      await app.get('make-share').click();
      await app.get('close-button').click();
      await marked().toEqual(['Handout', 'Minutes']);

      await tag('staff').press('F2');
      await app.get('tag-name').fill('class');
      await app.page.keyboard.press('Enter');
      await app.get('share-more').getByText('“Marks”').waitFor();
      await captureScreen(app, 'share-more');
      expect((await links())[0]?.notes).toHaveLength(1);
      await app.get('confirm-button').click();
      await marked().toEqual(['Handout', 'Marks', 'Minutes']);
    });

    await step('the lab has a code for the projector', async () => {
      await app.get('nav-cluster').click();
      await app.get('view-practice').click();
      await app.get('share-lab').click();
      await app.get('make-share').click();
      await app.get('project-share').click();
      expect(await scan(app.get('projected-code').getByTestId('qr-code'))).toMatch(/^http:.*\/lab\/$/);
      await app.page.keyboard.press('Escape');
      await app.get('end-share').click();
      await app.get('share-ended').waitFor();
      await app.page.keyboard.press('Escape');
      await app.get('back').click();
    });

    await step('one list ends the others, and the marks go', async () => {
      await app.get('nav-shares').click();
      await app.get('share-row').nth(1).waitFor();
      await checkScreen(app, 'share-list');
      for (const subject of ['#class', 'Minutes'])
        await app.get('share-row').filter({ hasText: subject }).getByTestId('end-share').click();
      await marked().toEqual([]);
      expect(await member.call('visits.list', {})).toEqual({ visits: [], port: null });
    });
  });
});
