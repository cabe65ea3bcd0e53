import jsQR from 'jsqr';
import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { notesEn } from '../../../renderer/i18n/en/notes.ts';
import { notesZhCN } from '../../../renderer/i18n/zh-CN/notes.ts';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { writeFolder } from '../../support/members/folders.ts';
import type { ControlClient } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { VisitorClient } from '../../support/members/visitor-client.ts';
import { insertion, share } from '../../visitors/support.ts';
import { step, story } from '../../support/story.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { expireLinksSoon } from '../support/visits.ts';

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

  /** Decodes the pixels on screen, as a camera would. */
  async function scan(code: Locator): Promise<string | undefined> {
    const png = await code.screenshot();
    const { width, pixels } = await app.electron.evaluate(({ nativeImage }, content) => {
      const picture = nativeImage.createFromDataURL(`data:image/png;base64,${content}`);
      return { width: picture.getSize().width, pixels: picture.toBitmap().toString('base64') };
    }, png.toString('base64'));
    const bytes = new Uint8ClampedArray(Buffer.from(pixels, 'base64'));
    return jsQR(bytes, width, bytes.length / 4 / width)?.data;
  }

  it('still sees the word “visitor” wherever a long name is truncated', async () => {
    const name = 'Maria Fernanda Gonzalez de la Fuente';
    const time = '2026-03-14T09:00:00Z';
    const signed = [notesEn, notesZhCN].map(({ presence }) =>
      writeComment({ name: presence.visitor(name), time, thread: 'abcdef' }, 'Yes'),
    );
    const note = await writeNote(member, 'Tents', `{==Tents==}${signed.join('')}\n\n\n`);
    const { visit, urls } = await member.call('visits.create', { scope: { type: 'note', note }, access: 'write' });
    await app.openNote('Tents');
    const editor = await (await VisitorClient.enter(urls[0]!, { name })).open(note);
    editor.cursor = editor.text.length;
    await editor.type('Pay today');
    await editor.show();
    await app.page.getByText(/^Edited.*\(visitor\)/).waitFor();
    await app.get('editor').getByText('Tents').click();
    const wholeMarks = `[...document.querySelectorAll(':is(.cm-person, [data-testid=comment]) bdi')]
      .filter((name) => name.scrollWidth > name.clientWidth && name.parentNode.scrollWidth <= name.parentNode.clientWidth)
      .map((name) => name.nextSibling.data.trim()).sort()`;
    await expect.poll(() => app.page.evaluate(wholeMarks)).toEqual(['(visitor)', '(visitor)', '(visitor)']);
    await captureScreen(app, 'visitor-long-name');
    await member.call('visits.end', { visit });
    await member.call('notes.delete', { note });
  });

  it('shares a note, a tag and the lab, and ends each link', story, async () => {
    await step("a note's QR code contains its link, and the dialog says what is not protected", async () => {
      await app.openNote('Minutes');
      await app.get('menu-button').click();
      await app.get('share-note').click();
      await app.get('share-access-write').check();
      await app.get('share-rights').getByText('can read and edit this note').waitFor();
      await checkScreen(app, 'share-new');
      await app.page.keyboard.press('Enter');
      expect(await scan(app.get('qr-code'))).toBe((await links())[0]?.urls[0]);
      expect(await links()).toMatchObject([{ access: 'write', scope: { type: 'note' } }]);
      await checkScreen(app, 'share-code');
      await app.unfold('share-details');
      await app.get('extend-share-day').click();
      await expect
        .poll(async () => (await links()).map((link) => link.expiresAtMs - link.createdAtMs))
        .toEqual([25 * 3_600_000]);
      await app.page.keyboard.press('Escape');
      await app.get('shared-mark').waitFor();
      await marked().toEqual(['Minutes']);
    });

    await step('merging into a shared tag asks for confirmation', async () => {
      await tag('class').click({ button: 'right' });
      await app.get('share-tag').click();
      await app.get('share-rights').getByText('Notes you later tag with #class or a nested tag').waitFor();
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

    await step('the lab has a QR code for the projector', async () => {
      await app.get('nav-raft').click();
      await app.get('view-practice').click();
      await app.get('share-lab').click();
      await app.get('make-share').click();
      await app.unfold('share-details');
      await app.get('project-share').click();
      expect(await scan(app.get('projected-code').getByTestId('qr-code'))).toMatch(/^http:.*\/lab\/$/);
      await app.page.keyboard.press('Escape');
      await app.get('end-share').click();
      await app.get('share-ended').waitFor();
      await app.page.keyboard.press('Escape');
      await app.get('back').click();
    });

    await step('the remaining links can be ended from one list, and their badges disappear', async () => {
      await app.get('nav-shares').click();
      await app.get('share-row').nth(1).waitFor();
      await checkScreen(app, 'share-list');
      for (const subject of ['#class', 'Minutes'])
        await app.get('share-row').filter({ hasText: subject }).getByTestId('end-share').click();
      await marked().toEqual([]);
      expect(await member.call('visits.list', {})).toEqual({ visits: [], port: null });
    });
  });

  it('is warned before a link expires, and extends it', async () => {
    const { urls } = await member.call('visits.create', { scope: { type: 'tag', tag: 'class' } });
    const { dataDirectory } = (await member.call('status', {})).self;
    await app.kill();
    const expiresAtMs = await expireLinksSoon(dataDirectory);
    await app.start();
    await app.get('share-ends').filter({ hasText: 'The link to “#class” expires at' }).waitFor();
    member = await app.connectToMember();
    await checkScreen(app, 'share-ends');
    await app.get('extend-share-hour').click();
    await app.get('share-ends').waitFor({ state: 'detached' });
    expect(await links()).toMatchObject([{ urls, expiresAtMs: expiresAtMs + 3_600_000 }]);
  });
});

describe('a colleague of the host', () => {
  const desktop = setUpDesktop();

  it('can see what is shared, and cannot share a note by accident', story, async () => {
    const ana = await desktop.members.start({ name: 'Ana' });
    await ana.call('create', { clusterName: 'Camp' });
    const notes = { Offer: '#work', Salaries: 'Bo earns 71,000. #staff', Plan: 'Tents', Bid: '#template #work' };
    for (const [title, text] of Object.entries(notes)) await writeNote(ana, title, text);
    const app = await desktop.start('Bo', '--no-mdns');
    await app.join(ana, 'Bo');
    const mia = await VisitorClient.enter((await share(ana, { type: 'tag', tag: 'work' }, 'read')).url);
    const titles = async () => (await mia.call('notes.list', {})).notes.map(({ title }) => title).sort();
    const decline = async (title: string): Promise<void> => {
      const question = app.get('confirm-dialog').filter({ has: app.get('share-more') });
      await question.getByText(`“${title}`).waitFor();
      await question.getByTestId('cancel-button').click();
      await question.waitFor({ state: 'detached' });
    };

    await step('the badge and the list name the host and the reader', async () => {
      await app.openNote('Offer');
      await app.get('shared-mark').getByText('Shared by Ana').click();
      await app.get('share-row').getByText('Link on Ana’s laptop · Mia is here').waitFor();
      expect(await app.get('share-row').getByRole('button').count()).toBe(0);
      await captureScreen(app, 'share-list-colleague');
      await app.page.keyboard.press('Escape');
    });

    await step('typing a shared tag delays sharing the note, and warns who will see it', async () => {
      await app.openNote('Salaries');
      await app.type(' #work');
      await app.get('waiting-share').getByText('Mia is here').waitFor();
      await checkScreen(app, 'share-waiting');
      await app.page.keyboard.type('shop ');
      await app.get('waiting-share').waitFor({ state: 'detached' });
      await app.openNote('Plan');
      await app.type(' #work');
      await app.get('waiting-note').waitFor();
      await app.get('share-now').click();
      await expect.poll(titles).toEqual(['Bid', 'Offer', 'Plan']);
    });

    await step('a note restored from the bin by a late edit is not shared until someone confirms', async () => {
      const note = await writeNote(ana, 'Tender', '#tender');
      const late = insertion(await ana.call('notes.open', { note }), 0, 'Late ');
      await app.openNote('Tender');
      await app.chooseInMenu('delete-note');
      await expect.poll(() => ana.call('bin.list', {})).toMatchObject({ notes: [{ note }] });
      await share(ana, { type: 'tag', tag: 'tender' });
      await ana.call('notes.push', late);
      await app.openNote('Tender');
      await app.get('waiting-share').getByText('until you share it').waitFor();
      await captureScreen(app, 'share-held');
      await app.get('share-now').click();
      await app.get('shared-mark').waitFor();
    });

    await step('merges, templates and imports ask for confirmation', async () => {
      await app.page.locator('[data-tag="staff"]').press('F2');
      await app.get('tag-name').fill('work');
      await app.page.keyboard.press('Enter');
      await app.get('share-more').getByText('Mia is here').waitFor();
      await captureScreen(app, 'share-more-colleague');
      await decline('Salaries');

      for (const testId of ['list-menu', 'from-template']) await app.get(testId).click();
      await app.get('title-from-template').press('Enter');
      await decline('Bid');
      await app.get('cancel-button').click();

      await app.chooseInDialogs(await writeFolder(desktop.file('vault'), { 'Work/Costs.md': 'High' }));
      for (const testId of ['nav-settings', 'import', 'confirm-button']) await app.get(testId).click();
      await decline('Costs');
      expect(await titles()).toEqual(['Bid', 'Offer', 'Plan']);
      expect(JSON.stringify(mia.messages)).not.toMatch(/Salaries|71,000/);
    });
    mia.close();
  });
});
