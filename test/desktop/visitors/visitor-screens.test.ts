import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectDirectory } from '../../../build/project.ts';
import { attachmentMarkdown } from '../../../src/api/attachments/attachments.ts';
import { step, story } from '../../support/story.ts';
import { editorView, lanAddress, type Phone } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { addNote, screenshot, setUpPhones, share, textOf } from '../support/visits.ts';

const icon = join(projectDirectory, 'build', 'icons', 'icon.png');

describe('what the visitor page shows', { tags: ['browser', 'linux'] }, () => {
  const desktop = setUpDesktop();
  const startPhone = setUpPhones();

  async function visit(text: string, access: 'read' | 'suggest' | 'write') {
    const ana = (await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }]))[0]!;
    const note = await addNote(ana, 'Trip', text);
    const link = await share(ana, { scope: { type: 'all' }, access });
    const mia = await startPhone();
    await mia.scan(link.url, 'Mia');
    await mia.get('note-item').tap();
    await mia.get('editor').waitFor();
    return { ana, mia, note, link };
  }

  it('stays true for a reviewer whose suggestion is refused', story, async () => {
    const { ana, mia, note } = await visit('We booked the hall', 'suggest');
    const suggested = async (): Promise<string> =>
      (await ana.call('suggestions.list', { note })).suggestions.map(({ after }) => after).join();
    const typeRefused = async (text: string): Promise<void> => {
      await mia.type(text);
      await mia.get('toast').waitFor();
    };

    await step('a corrected suggestion leaves no unsent text', async () => {
      await mia.tapBehind('hall');
      await typeRefused(' for 100%%');
      await mia.page.keyboard.press('Backspace');
      await mia.type(' of us');
      await expect.poll(suggested).toContain('for 100% of us');
      expect(await mia.get('returned').count()).toBe(0);
      await mia.page.reload();
      await mia.untilSaved('On Ana’s laptop');
      expect(await mia.get('returned').count()).toBe(0);
    });

    await step('one that is not corrected is offered after a reload', async () => {
      await cursorAfter(mia, 'We');
      await typeRefused(' all%%');
      await mia.page.reload();
      await mia.get('show-returned').tap();
      expect(await mia.get('text-to-copy').inputValue()).toContain('all%%');
      await mia.get('discard-text').tap();
    });

    await step('a toast does not cover the line being typed', async () => {
      await mia.page.setViewportSize({ width: 640, height: 360 });
      await ana.call('notes.append', { note, text: `${'More\n'.repeat(12)}The bus leaves` });
      await expect.poll(() => mia.text()).toContain('leaves');
      await cursorAfter(mia, 'leaves');
      await typeRefused(' at%%');
      const toast = mia.get('toast');
      const overlap = async (): Promise<number> => {
        const { y, height } = (await toast.boundingBox())!;
        const line = (await mia.line('The bus').boundingBox())!;
        return Math.min(y + height, line.y + line.height) - Math.max(y, line.y);
      };
      await expect.poll(overlap).toBeLessThanOrEqual(0);
      await screenshot(mia, 'toast-above-line');
      for (let left = ' at%%'.length; left > 0; left--) await mia.page.keyboard.press('Backspace');
    });

    await step('a banner leaves room for the line being typed', async () => {
      await cursorAfter(mia, 'booked');
      await ana.call('notes.append', { note, text: '%% for the group %%' });
      await mia.get('paused').waitFor();
      await expectLineInView(mia, 'suggest-paused');
      await ana.end('SIGKILL');
      await mia.get('away').waitFor();
      await expectLineInView(mia, 'suggest-away');
    });
  });

  it('stays true for a writer whose host comes and goes', story, async () => {
    const { ana: first, mia, note } = await visit('At nine.\n\n| A | B | C |\n| - | - | - |\n| tea |\n\nEnd', 'write');
    let ana = first;

    await step('a short row has all its cells, and each can be typed in', async () => {
      const cells = mia.line('tea').getByRole('cell');
      await expect.poll(() => cells.count()).toBe(3);
      await screenshot(mia, 'short-row');
      await cells.last().tap();
      await mia.type('jam');
      await expect.poll(() => textOf(ana, note)).toContain('\n| tea |  | jam |\n');
    });

    await step('a photo waits for the host while its note is left, reopened and left again', async () => {
      await mia.tapBehind('nine');
      await ana.end('SIGTERM');
      await mia.get('bar-photo').tap();
      const [chooser] = await Promise.all([mia.page.waitForEvent('filechooser'), mia.get('choose-photo').tap()]);
      await chooser.setFiles({ name: 'Hut.png', mimeType: 'image/png', buffer: await readFile(icon) });
      await mia.get('to-list').tap();
      await mia.get('note-item').tap();
      await mia.tapBehind('End');
      await mia.type('!');
      expect(await mia.get('note-title').count()).toBe(1);
      await mia.get('to-list').tap();
    });

    await step('once the host is back, the photo is in its place and the search has its answer', async () => {
      await mia.get('search').fill('nine');
      await mia.get('shared-notes').getByText('Not connected').waitFor();
      ana = await desktop.members.restart(ana);
      await expect.poll(() => textOf(ana, note)).toMatch(/^At nine.\n!\[Hut.png\][^]*End!$/);
      await mia.get('shared-notes').getByText('Not connected').waitFor({ state: 'detached' });
      await mia.get('editor').waitFor({ state: 'detached' });
      await mia.get('note-item').tap();
    });

    await step('after a look at the enlarged photo, typing continues at the cursor', async () => {
      await mia.tapBehind('End');
      await mia.get('picture').locator('img').tap();
      await mia.get('enlarged-picture').waitFor();
      await mia.page.evaluate('history.back()');
      await mia.get('enlarged-picture').waitFor({ state: 'detached' });
      await mia.type('x');
      await expect.poll(() => textOf(ana, note)).toMatch(/^At nine.\n!\[Hut.png\][^]*End!x$/);
    });

    await step('a banner leaves room for the line being typed', async () => {
      await mia.tapBehind('End');
      await ana.call('notes.append', { note, text: '%% for the group %%' });
      await mia.get('paused').waitFor();
      await expectLineInView(mia, 'write-paused');
    });
    expect(mia.errors).toEqual([]);
  });

  it('has no dialog after Back, or once its screen has gone', story, async () => {
    const { ana, mia, note, link } = await visit('The way:', 'read');
    const { name } = await ana.call('images.add', { path: icon });
    await ana.call('notes.append', { note, text: attachmentMarkdown(name, 'Map') });
    const dialog = mia.page.locator('dialog[open]');
    const back = (): Promise<unknown> => mia.page.evaluate('history.back()');
    const enlarge = async (): Promise<void> => {
      await mia.get('picture').locator('img').tap();
      await dialog.waitFor();
    };

    await step('Back closes a dialog, and stays in the note', async () => {
      for (const open of [enlarge, () => mia.get('save-copy').tap()]) {
        await open();
        await back();
        await dialog.waitFor({ state: 'detached' });
        expect(await mia.get('editor').count()).toBe(1);
      }
    });

    await step('after a dialog was closed by its button, one Back leaves the note', async () => {
      await mia.get('preferences').tap();
      await mia.get('close-dialog').tap();
      await dialog.waitFor({ state: 'detached' });
      await back();
      await mia.get('note-item').tap();
    });

    await step('an enlarged picture ends with the link', async () => {
      await enlarge();
      await ana.call('visits.end', { visit: link.visit });
      await mia.get('ended').waitFor();
      await expect.poll(() => mia.page.locator('dialog').count()).toBe(0);
    });
    expect(mia.errors).toEqual([]);
  });
});

async function cursorAfter({ page }: Phone, word: string): Promise<void> {
  await page.getByTestId('editor').focus();
  await page.evaluate(`{
    const view = ${editorView};
    view.dispatch({ selection: { anchor: view.state.doc.toString().indexOf('${word}') + ${word.length} } });
  }`);
}

/** Tries the room that a keyboard leaves in each orientation. */
async function expectLineInView(phone: Phone, screen: string): Promise<void> {
  const isInView = `(() => {
    const view = ${editorView};
    const line = view.coordsAtPos(view.state.selection.main.head);
    const room = view.scrollDOM.getBoundingClientRect();
    return line.top >= room.top && line.bottom <= Math.min(room.bottom, innerHeight);
  })()`;
  for (const viewport of [
    { width: 740, height: 140 },
    { width: 640, height: 130 },
    { width: 360, height: 240 },
  ]) {
    await phone.page.setViewportSize(viewport);
    await phone.type('o');
    await expect.poll(() => phone.page.evaluate(isInView), { message: `${screen} ${viewport.width}` }).toBe(true);
    await screenshot(phone, `${screen}-${viewport.width}`);
  }
}
