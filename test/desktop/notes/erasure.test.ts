import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import { step, story } from '../../support/story.ts';
import { patienceMs } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const patience = { timeout: patienceMs };
/** The secret has no repeated sequences, so it can still be found in files that Chromium has compressed. */
const secret = 'Qx7Zk2Wj9Vb4';

function filesWithSecret(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const encodings = [Buffer.from(secret), Buffer.from(secret, 'utf16le')];
  return files
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => encodings.some((bytes) => readFileSync(path).includes(bytes)))
    .map((path) => relative(folder, path));
}

describe('a permanently deleted note', { tags: 'electron' }, () => {
  const desktop = setUpDesktop();

  it('leaves no text in the profile or the mirror, even if it was viewed in release 0.7', story, async () => {
    const app = await desktop.start('Ana', '--no-mdns');
    const mirror = desktop.file('mirror');
    mkdirSync(mirror);
    await app.createCluster('Camp', 'Ana');
    await app.createNote('Trip');
    await app.insert('Tents');
    let member = await app.connectToMember();
    await member.call('mirror.start', { path: mirror });
    const { note } = await member.call('notes.create', { title: 'Bank' });
    await member.call('notes.append', { note, text: `${secret} is the new code.`, committed: true });

    await step('the text that 0.7 kept in local storage is migrated', async () => {
      await app.page.evaluate(`localStorage.setItem('unrelated', 'kept')`);
      const key = `raftpad.seenText.${note}`;
      const text = `${secret} is the old code.`;
      for (const entry of Object.entries({ [key]: text, 'raftpad.seenTexts': [[key, text.length]] }))
        await app.page.evaluate(`localStorage.setItem('${entry[0]}', '${JSON.stringify(entry[1])}')`);
      await app.close();
      expect(filesWithSecret(join(app.dataFolder, 'Local Storage'))).not.toEqual([]);
      await app.start();
      await app.openNote('Bank');
      await app.chooseInReview('since-seen');
      await app.get('put-back').first().click();
      await expect.poll(() => app.text(), patience).toContain('old code');
      await app.get('back-to-note').click();
    });

    await step('copy the text, delete the note, empty the bin and quit', async () => {
      await app.get('editor').focus();
      for (const key of ['ControlOrMeta+A', 'ControlOrMeta+C']) await app.page.keyboard.press(key);
      await app.openNote('Trip');
      member = await app.connectToMember();
      await member.call('notes.delete', { note });
      for (const control of ['nav-bin', 'empty-bin', 'confirm-button']) await app.get(control).click();
      await app.get('restore-note').waitFor({ state: 'detached' });
      // Wait for the purge and the mirror. Shutdown would finish both, but only within a time limit.
      await expect.poll(async () => (await member.call('bin.list', {})).notes, patience).toEqual([]);
      await expect.poll(async () => (await member.call('status', {})).cluster!.purge, patience).toBeUndefined();
      await member.call('mirror.check', {});
      await app.close();
      expect([...filesWithSecret(app.dataFolder), ...filesWithSecret(mirror)]).toEqual([]);
    });

    await step('the rest of local storage survives', async () => {
      await app.start();
      expect(await app.page.evaluate('localStorage.unrelated')).toBe('kept');
    });
  });
});
