import { describe, expect, it } from 'vitest';
import type { NoteLine } from '../../../src/api/contract.ts';
import { notesOf } from '../../member/support/notes.ts';
import { step, story } from '../../support/story.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('when a rejoin rescues the open note', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the test compares all notes of the group' });

  it('the user goes on typing in the new note, at the same place', story, async () => {
    const app = await desktop.start('Rescue', '--no-mdns');
    let [ana, chen] = await desktop.members.cluster('Ana', 'Chen').then(([a, c]) => [a!, c!] as const);

    await step('all three have the note', async () => {
      await app.join(ana, 'Bo');
      await app.get('sidebar').waitFor();
      await app.createNote('Field trip');
      await app.type('Bring');
      await chen.until('all vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 3);
      await expect.poll(() => notesOf(chen)).toEqual([['Field trip', 'Bring']]);
    });

    await step('Chen continues alone, and deletes it permanently', async () => {
      await Promise.all([app.kill(), ana.end('SIGKILL')]);
      const { cluster } = await chen.until('the majority is lost', (status) => Boolean(status.cluster?.lostMajority));
      await chen.call('recover', { clusterName: cluster?.name ?? '' });
      await chen.until('Chen leads', (status) => status.cluster?.writable === true);
      const [{ note }] = (await chen.call('notes.list', {})).notes as [NoteLine];
      await chen.call('notes.delete', { note });
      await chen.call('bin.empty', {});
      await chen.end('SIGKILL');
    });

    await step('Bo writes in it', async () => {
      ana = await desktop.members.restart(ana);
      await app.start();
      await app.openNote('Field trip');
      await app.type(' maps');
      await app.untilCommitted('Bring maps');
      for (let count = 0; count < 'maps'.length; count++) await app.page.keyboard.press('ArrowLeft');
    });

    await step('Chen rejoins', async () => {
      chen = await desktop.members.restart(chen);
      const { cluster } = await chen.until('Chen sees the team', (status) => status.cluster?.elsewhere.length === 1);
      await chen.call('rejoin', { epoch: cluster?.elsewhere[0]?.epoch ?? 0, merge: true });
      await app.page.getByText('is now a new note').waitFor();
      await app.page.locator('.cm-focused').waitFor();
      await app.page.keyboard.type('old ');
      await expect.poll(() => notesOf(ana)).toEqual([['Field trip', 'Bring old maps']]);
      expect(await app.get('note-gone').count()).toBe(0);
    });
  });
});
