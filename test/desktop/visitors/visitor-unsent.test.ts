import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import type { MemberProcess } from '../../support/members/harness.ts';
import { step, story } from '../../support/story.ts';
import { lanAddress, type Phone } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { addNote, checkPhone, setUpPhones, share, textOf } from '../support/visits.ts';

describe('what a visitor adds', { tags: ['browser', 'linux'] }, () => {
  const desktop = setUpDesktop();
  const startPhone = setUpPhones();

  /** Opens a note through a link that shares all notes. */
  async function visit(text: string): Promise<{ ana: MemberProcess; mia: Phone; note: string; url: string }> {
    const ana = (await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }]))[0]!;
    const note = await addNote(ana, 'Trip', text);
    const { url } = await share(ana, { scope: { type: 'all' }, access: 'write' });
    const mia = await startPhone();
    await mia.scan(url, 'Mia');
    await mia.get('note-item').tap();
    await mia.get('editor').waitFor();
    return { ana, mia, note, url };
  }

  it('reaches the note as a photo, or is named on the page', story, async () => {
    const { ana: first, mia, note } = await visit('We leave at nine.');
    let ana = first;
    await mia.tapBehind('nine');

    await step('the first photo waits for a host that has quit', async () => {
      await ana.end('SIGTERM');
      await choosePhoto(mia, 'Hut.png');
      await mia.get('photo-pending').waitFor();
      ana = await desktop.members.restart(ana);
      await expect.poll(() => textOf(ana, note)).toContain('![Hut.png](attachments/');
      await mia.get('photo-pending').waitFor({ state: 'detached' });
    });

    await step('a reload during an upload asks first, and then names the missing photo', async () => {
      await dropMessages(mia);
      await choosePhoto(mia, 'Lake.png');
      const asked = mia.page.waitForEvent('dialog').then((dialog) => dialog.accept());
      await Promise.all([asked, mia.page.reload()]);
      expect(await mia.get('photo-problems').innerText()).toMatch(/^“Lake.png” was not inserted/);
      await mia.get('editor').waitFor();
      await checkPhone(mia, 'photo-problems');
    });

    await step('the warning outlasts typing, until it is dismissed', async () => {
      await mia.get('dismiss-photos').tap();
      await mia.tapBehind('nine');
      await choosePhoto(mia, 'Fake.png', Buffer.from('no image'));
      await mia.get('photo-problems').waitFor();
      await mia.type('!');
      await expect.poll(() => textOf(ana, note)).toContain('nine.!');
      expect(await mia.get('photo-problems').innerText()).toContain('Fake.png');
      await mia.get('dismiss-photos').tap();
      await mia.untilSaved('On Ana’s laptop');
      await mia.page.reload();
      await mia.get('editor').waitFor();
      expect(await mia.get('photo-problems').count()).toBe(0);
    });
    expect(mia.errors).toEqual([]);
  });

  it('survives a change of tabs', story, async () => {
    const { ana, mia, note, url } = await visit('Agreed:');
    const older = mia.page;

    await step('text that a tab had not stored is offered in the tab that takes over', async () => {
      await mia.scan(url);
      await mia.get('note-item').tap();
      await mia.tapBehind('Agreed');
      const reconnect = await dropMessages(mia);
      // Edits are only stored after a delay, which this never lets pass.
      await mia.page.evaluate('performance.now = () => 0; null');
      await mia.type(' zebra');
      await older.getByTestId('continue-here').tap();
      await older.getByTestId('show-returned').tap();
      expect(await older.getByTestId('text-to-copy').inputValue()).toBe('Agreed: zebra');
      await reconnect();
    });

    await step('it is still there, once, after changing back', async () => {
      await mia.get('continue-here').tap();
      await mia.get('show-returned').tap();
      expect(await mia.get('text-to-copy').inputValue()).toBe('Agreed: zebra');
      await mia.get('discard-text').tap();
    });

    await step('text is delivered if its window loses the focus first', async () => {
      await mia.tapBehind('Agreed');
      await dropMessages(mia);
      await mia.type(' yak');
      await mia.page.evaluate(`dispatchEvent(new Event('blur'))`);
      await older.getByTestId('continue-here').tap();
      await expect.poll(() => textOf(ana, note)).toBe('Agreed: yak');
    });
  });

  it('is marked in the list while its note is paused', async () => {
    const { ana, mia, note } = await visit('Agreed:');
    const remark = '%%Too dear%%\n\n';
    await mia.tapBehind('Agreed');
    await ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: remark }] });
    await mia.get('paused').waitFor();
    await mia.type(' tea');
    await mia.get('to-list').tap();
    await mia.get('unsent-mark').waitFor();
    await checkPhone(mia, 'list-unsent');
    await ana.call('notes.edit', { note, splices: [{ from: 0, to: remark.length, insert: '' }] });
    // A pause can't be ended while it is new.
    await expect.poll(async () => (await ana.call('visits.shareNow', { notes: [note] })).shared).toEqual([note]);
    await mia.get('unsent-mark').waitFor({ state: 'detached' });
    await expect.poll(() => textOf(ana, note)).toBe('Agreed: tea');
  });

  it('is saved as a text file without the stored form of its comments', async () => {
    const { mia } = await visit('Bring {==tea==}{>>Green?<<} along');
    await mia.get('save-copy').tap();
    await mia.get('copy-format-txt').check();
    const [download] = await Promise.all([mia.page.waitForEvent('download'), mia.get('confirm-copy').tap()]);
    expect(await readFile(await download.path(), 'utf8')).toBe('Bring tea〔Green?〕 along');
  });
});

async function choosePhoto(phone: Phone, name: string, content?: Buffer): Promise<void> {
  const buffer = content ?? (await phone.page.screenshot());
  await phone.get('bar-photo').tap();
  const [chooser] = await Promise.all([phone.page.waitForEvent('filechooser'), phone.get('choose-photo').tap()]);
  await chooser.setFiles({ name, mimeType: 'image/png', buffer });
}

/** Nothing that the page sends reaches the host, until it reloads or the returned function is called. */
async function dropMessages({ page }: Phone): Promise<() => Promise<unknown>> {
  await page.evaluate(`window.working = [WebSocket.prototype.send, fetch];
    WebSocket.prototype.send = () => {};
    window.fetch = (url, options) => (url.endsWith('/send') ? new Promise(() => {}) : working[1].call(window, url, options));
    null`);
  return () => page.evaluate('[WebSocket.prototype.send, window.fetch] = working; null');
}
