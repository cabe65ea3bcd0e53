import { beforeAll, describe, expect, it } from 'vitest';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('the window', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;

  beforeAll(async () => {
    app = await desktop.start('Window', '--no-mdns');
    await app.createCluster('Team', 'Ana');
  });

  const chooseInEditMenu = (id: 'undo' | 'redo'): Promise<void> =>
    app.electron.evaluate(({ Menu }, item) => void Menu.getApplicationMenu()!.getMenuItemById(item)!.click(), id);
  const isVisible = (): Promise<boolean | undefined> =>
    app.electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible());

  it("applies the Edit menu's Undo and Redo to the text, not the title", async () => {
    await app.createNote('Minutes');
    await app.insert('Agreed');
    await chooseInEditMenu('undo');
    await app.untilText('');
    await chooseInEditMenu('redo');
    await app.untilText('Agreed');
    expect(await app.get('note-title').inputValue()).toBe('Minutes');
  });

  it("applies the Edit menu's Undo to the title while the title has focus", async () => {
    await app.createNote('Agenda');
    await app.insert('Agreed');
    // Type a single character, since a busy machine can split several into two undo steps.
    await app.get('note-title').press('2');
    expect(await app.get('note-title').inputValue()).toContain('2');
    await chooseInEditMenu('undo');
    await expect.poll(() => app.get('note-title').inputValue()).toBe('Agenda');
    expect(await app.text()).toBe('Agreed');
  });

  it.each([
    ['key', () => app.page.keyboard.press('ControlOrMeta+z')],
    ['menu', () => chooseInEditMenu('undo')],
  ])('leaves the title alone when the %s undoes more than was typed in a comment', async (way, undo) => {
    await app.createNote(`Plan ${way}`);
    await app.insert('Agreed');
    await app.page.keyboard.press('Shift+Home');
    await app.page.keyboard.press('ControlOrMeta+Shift+m');
    const comment = app.page.locator('textarea:focus');
    await comment.press('a');
    await undo();
    await expect.poll(() => comment.inputValue()).toBe('');
    await undo();
    await app.page.keyboard.press('b');
    expect(await comment.inputValue()).toBe('b');
    expect(await app.get('note-title').inputValue()).toBe(`Plan ${way}`);
    await app.page.keyboard.press('Enter');
  });

  it('is revealed by a second launch if it is hidden', async () => {
    await app.electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.hide());
    await app.startAgain();
    await expect.poll(isVisible).toBe(true);
  });

  it('is never created hidden, because Wayland might then never show it', async () => {
    await app.page.evaluate('window.raftpad.setSettings({ keepRunning: true })');
    await Promise.all([app.page.waitForEvent('close'), app.closeWindow()]);
    await app.reopenWindow(async () => {
      const isVisibleAtOnce = await app.electron.evaluate(({ app: electron, BrowserWindow }) => {
        electron.emit('activate');
        return BrowserWindow.getAllWindows()[0]?.isVisible();
      });
      expect(isVisibleAtOnce).toBe(true);
    });
  });

  it('saves its text and quits on --quit, which does nothing if the app is not running', async () => {
    await app.createNote('Decisions');
    await app.type('Agreed by all');
    await Promise.all([app.ended(), app.startAgain('--quit')]);
    await app.startAgain('--quit');
    await app.start();
    await app.untilText('Agreed by all');
  });
});
