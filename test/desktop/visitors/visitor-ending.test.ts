import { readFile, writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { attachmentMarkdown } from '../../../src/api/attachments/attachments.ts';
import { withExif } from '../../support/members/photos.ts';
import { step, story } from '../../support/story.ts';
import { lanAddress, type Phone } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import {
  addNote,
  checkPhone,
  expireLinksSoon,
  screenshot,
  setUpPhones,
  share,
  textOf,
  typeWhileOffline,
} from '../support/visits.ts';

const upright = { width: 360, height: 740 };

describe('the end of a visit', { tags: ['browser', 'linux'] }, () => {
  const desktop = setUpDesktop();
  const startPhone = setUpPhones();

  it('leaves the visitor with a copy whose photos are upright, as they were on the page', async () => {
    const ana = (await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }]))[0]!;
    const mia = await startPhone();
    // Black in the top left corner. Browsers ignore a WebP image's own orientation.
    const webp = await (
      await mia.context.newPage()
    ).evaluate<string>(`{
      const canvas = Object.assign(document.createElement('canvas'), { width: 80, height: 40 });
      canvas.getContext('2d').fillRect(0, 0, 20, 20);
      canvas.toDataURL('image/webp').split(',')[1];
    }`);
    const photos: string[] = [];
    for (const orientation of [2, 5, 6, 7]) {
      const path = desktop.file(`${orientation}.webp`);
      await writeFile(path, withExif(Buffer.from(webp, 'base64'), orientation));
      photos.push(attachmentMarkdown((await ana.call('images.add', { path })).name, ''));
    }
    const note = await addNote(ana, 'Photos', `Look\n\n${photos.join('\n')}`);
    await mia.scan((await share(ana, { scope: { type: 'note', note }, access: 'write' })).url, 'Mia');
    const blackCorners = (images: string) =>
      mia.page.evaluate(`[...document.querySelectorAll('${images}')].map((image) => {
        const { naturalWidth: width, naturalHeight: height } = image;
        const context = new OffscreenCanvas(80, 80).getContext('2d');
        context.drawImage(image, 0, 0);
        const corners = { topLeft: [5, 5], topRight: [width - 5, 5], bottomRight: [width - 5, height - 5] };
        return width + ' ' + Object.keys(corners).filter((name) => context.getImageData(...corners[name], 1, 1).data[3] > 200);
      })`);
    const shown = ['80 topRight', '40 topLeft', '40 topRight', '40 bottomRight'];
    await expect.poll(() => blackCorners('[data-testid=picture] img')).toEqual(shown);
    await mia.get('save-copy').tap();
    await mia.get('copy-format-html').tap();
    const [download] = await Promise.all([mia.page.waitForEvent('download'), mia.get('confirm-copy').tap()]);
    await mia.page.goto('about:blank');
    await mia.page.setContent(await readFile(await download.path(), 'utf8'));
    await expect.poll(() => blackCorners('img')).toEqual(shown);
  });

  it('is announced, can be postponed, and loses no typed text', story, async () => {
    let ana = (await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }]))[0]!;
    const picture = await ana.call('images.add', { path: `${process.cwd()}/build/icons/icon.png` });
    const logo = attachmentMarkdown(picture.name, 'Logo').replace(']', '|96]');
    const note = await addNote(ana, 'Minutes', `Agreed:\n\nCosts: $x^2$ <script>\n\n${logo}`);
    const link = { scope: { type: 'note', note }, access: 'write' } as const;
    const { url, visit } = await share(ana, link);
    const mia = await startPhone();
    const unsentText = (): Promise<string> => mia.get('text-to-copy').inputValue();

    await step('the page warns five minutes before the link expires', async () => {
      await ana.end('SIGTERM');
      await expireLinksSoon(ana.dataDirectory);
      ana = await desktop.members.restart(ana);
      await mia.scan(url);
      await mia.get('name-form').waitFor();
      await photograph(mia, 'name');
      await mia.giveName('Mia');
      await mia.get('ends-soon').waitFor();
      await mia.tapBehind('Agreed');
      await photograph(mia, 'ends-soon');
    });

    await step('a copy can be saved as Markdown, or as a single web page with its images', async () => {
      const page = await saveCopy(mia, 'html');
      expect(page.name).toBe('Minutes.html');
      expect(page.text).toMatch(
        /default-src 'none'[^]*class="katex"[^]*&lt;script[^]*<img src="data:image\/png;base64,iVBOR/,
      );
      await photograph(mia, 'saved');
      expect(await saveCopy(mia, 'md')).toEqual({ name: 'Minutes.md', text: await textOf(ana, note) });
      expect(await saveCopy(mia, 'txt')).toEqual({ name: 'Minutes.txt', text: await textOf(ana, note) });
    });

    await step('the warning disappears when the host extends the link', async () => {
      await ana.call('visits.extend', { visit });
      await mia.get('ends-soon').waitFor({ state: 'detached' });
    });

    await step('unsent text for a deleted note is offered to the visitor, and comes back with the note', async () => {
      await mia.tapBehind('Costs');
      await mia.get('bar-comment').tap();
      await mia.type('Too much');
      expect(await mia.get('toast').count()).toBe(0);
      await mia.get('close-comments').tap();
      await mia.tapBehind('Agreed');
      await typeWhileOffline(mia, ' Monday', () => ana.call('notes.delete', { note }));
      await expect.poll(unsentText).toMatch(/^Agreed: Monday[^#]*Too much$/);
      await photograph(mia, 'closed');
      await ana.call('bin.restore', { note });
      await expect.poll(() => textOf(ana, note)).toMatch(/^Agreed: Monday\n/);
      await mia.get('comment-bubble').tap();
      expect(await mia.get('comment-field').inputValue()).toBe('Too much');
      await mia.get('close-comments').tap();
      expect(await mia.get('returned').count()).toBe(0);
    });

    await step('if the host does not respond, the page says that the link may have expired', async () => {
      await mia.tapBehind('Agreed');
      await ana.end('SIGTERM');
      await mia.type(' noon');
      await mia.get('away').filter({ hasText: 'may have expired' }).waitFor();
      await photograph(mia, 'may-have-ended');
      await mia.page.clock.setFixedTime(Date.now() + 2 * 3_600_000);
      await mia.get('overdue').waitFor();
      expect(await unsentText()).toMatch(/Agreed: Monday noon[^]*Too much/);
      await photograph(mia, 'overdue');
      await mia.page.clock.setFixedTime(Date.now());
      await mia.page.close({ runBeforeUnload: true });
    });

    await step('the page for a new link offers that text until it is discarded', async () => {
      ana = await desktop.members.restart(ana);
      await ana.call('visits.end', { visit });
      await mia.scan((await share(ana, link)).url);
      await mia.get('show-returned').tap();
      expect(await unsentText()).toMatch(/Agreed: Monday noon[^]*Too much/);
      const stored = await mia.page.evaluate<string[]>(`Object.entries(localStorage).map(([key, value]) =>
        key.includes('.') ? atob(value) : value)`);
      expect(stored.join()).not.toMatch(/noon|Too much|Minutes/);
      await mia.get('copy-text').tap();
      await mia.get('copy-text').filter({ hasText: 'Copied' }).waitFor();
      await checkPhone(mia, 'returned');
      await mia.get('discard-text').tap();
      await mia.page.reload();
      await mia.get('editor').waitFor();
      expect(await mia.get('returned').count()).toBe(0);
    });
    expect(mia.errors).toEqual([]);
  });
});

/** Saves screenshots of a small phone: landscape with and without the keyboard, and portrait. */
async function photograph(phone: Phone, screen: string): Promise<void> {
  const sizes = { typing: { width: 740, height: 130 }, sideways: { width: 740, height: 300 }, upright };
  for (const [name, size] of Object.entries(sizes)) {
    await phone.page.setViewportSize(size);
    await screenshot(phone, `ending-${screen}-${name}`);
  }
}

async function saveCopy(phone: Phone, format: 'html' | 'md' | 'txt'): Promise<{ name: string; text: string }> {
  await phone.get('save-copy').tap();
  await phone.get(`copy-format-${format}`).tap();
  await phone.get('held-download').waitFor();
  await (format === 'html' ? checkPhone(phone, 'save-copy') : photograph(phone, 'save-copy'));
  const [download] = await Promise.all([phone.page.waitForEvent('download'), phone.get('confirm-copy').tap()]);
  return { name: download.suggestedFilename(), text: await readFile(await download.path(), 'utf8') };
}
