import { expect } from 'vitest';
import type { DesktopApp } from './desktop.ts';

/** Confirms the key that the open dialog shows, and returns it. */
export async function confirmKey(app: DesktopApp): Promise<string> {
  const key = (await app.get('backup-key').textContent())!.trim();
  await app.get('key-ending').fill(key.slice(-6));
  await app.get('key-ending').press('Enter');
  await app.get('key-ending').waitFor({ state: 'detached' });
  return key;
}

/** Turns on encrypted backups in Settings, and returns their key. */
export async function backUpTo(app: DesktopApp, folder: string): Promise<string> {
  await app.get('nav-settings').click();
  await app.chooseInDialogs(folder);
  await app.get('choose-backup-folder').click();
  return await confirmKey(app);
}

export async function enterKey(app: DesktopApp, key: string): Promise<void> {
  await app.get('entered-key').fill(key);
  await app.get('entered-key').press('Enter');
}

/** From then on, typing goes into a draft, which a restore can merge. Edits on their way to a leader become recovered text. */
export async function untilAlone(app: DesktopApp, folder?: string): Promise<void> {
  const member = await app.connectToMember(folder);
  await expect.poll(async () => (await member.call('status', {})).cluster?.lostMajority).not.toBeNull();
  member.close();
}
