import { beforeAll, describe, expect, it } from 'vitest';
import { checkScreen } from './support/appearance.ts';
import type { DesktopApp } from './support/desktop.ts';
import { setUpDesktop } from './support/set-up.ts';

describe('the settings', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;

  beforeAll(async () => {
    app = await desktop.start('Settings', '--no-mdns');
    await app.createCluster('Field team', 'This laptop');
    await app.get('nav-settings').click();
  });

  it('rename this laptop', async () => {
    await app.get('laptop-name').fill('Ana');
    await app.get('save-laptop-name').click();
    await app.get('save-laptop-name').waitFor({ state: 'detached' });
    expect(await app.get('laptop-name').inputValue()).toBe('Ana');
  });

  it('hide technical facts until the person chooses Raft words', async () => {
    await checkScreen(app, 'settings-plain');
    expect(await app.get('own-fingerprint').isVisible()).toBe(false);
    await app.get('words-raft').check();
    await app.get('own-fingerprint').waitFor();
    await checkScreen(app, 'settings-raft');
    await app.get('words-plain').check();
    await app.get('own-fingerprint').waitFor({ state: 'hidden' });
  });
});
