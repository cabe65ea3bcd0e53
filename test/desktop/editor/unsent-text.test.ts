import { describe, expect, it } from 'vitest';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { patienceMs } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const patience = { timeout: patienceMs };

describe('unsent text', () => {
  const desktop = setUpDesktop();

  it('is kept until the user sends or discards it', story, async () => {
    const app = await desktop.start('Ana', '--no-mdns');
    await app.createCluster('Camp', 'Ana');
    await app.createNote('Trip');
    const signed = '{>>Bo · 2026-03-14T09:30:00Z · k3f9x2: Too early?<<}';
    const hall = 'The hall costs 800';
    const meeting = `We meet at {==nine==}${signed}`;
    let client = await app.connectToMember();
    const { note } = (await client.call('notes.list', {})).notes.find(({ title }) => title === 'Trip')!;
    await client.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: `${hall}\n${meeting}` }] });
    const unsent = (): Promise<string[]> => app.get('unsent-comment').allInnerTexts();
    const focused = (): Promise<unknown> =>
      app.page.evaluate('((field) => [field.value, field.selectionStart, field.selectionEnd])(document.activeElement)');
    const switchTo = async (name: string): Promise<void> => {
      await app.get('group-menu').click();
      await app.get('group-item').filter({ hasText: name }).click();
      await app.get('nav-people').filter({ hasText: name }).waitFor();
    };

    await step('a field keeps its focus while someone swaps the passages, or renames the note', async () => {
      await app.get('passage').waitFor();
      await app.get('editor').focus();
      for (const key of ['ControlOrMeta+Home', 'End', 'ControlOrMeta+Shift+M']) await app.page.keyboard.press(key);
      await app.page.locator('[data-testid=comment-field]:focus').waitFor();
      await app.page.keyboard.type('With tax?');
      const splices = [
        { from: 0, to: 0, insert: `${meeting}\n` },
        { from: hall.length, to: (await app.text()).length, insert: '' },
      ];
      await client.call('notes.edit', { note, splices });
      await app.untilText(`${meeting}\n${hall}`);
      expect(await focused()).toEqual(['With tax?', 9, 9]);

      // The moved line is now the one with the unsent comment.
      const moves = [
        { from: 0, to: 0, insert: `${hall}\n` },
        { from: meeting.length, to: (await app.text()).length, insert: '' },
      ];
      await client.call('notes.edit', { note, splices: moves });
      await app.untilText(`${hall}\n${meeting}`);
      expect(await app.get('passage').allInnerTexts()).toEqual(['800', 'nine']);
      await client.call('notes.edit', { note, splices });
      await app.untilText(`${meeting}\n${hall}`);

      await app.page.keyboard.press('F2');
      await expect.poll(focused, patience).toEqual(['Trip', 0, 4]);
      await client.call('notes.rename', { note, title: 'Outing' });
      await app.get('note-item').filter({ hasText: 'Outing' }).waitFor();
      expect(await focused()).toEqual(['Trip', 0, 4]);
    });

    const words = ['Not sent yet: Or ten', 'Not sent yet: With tax?'];

    await step('a comment and a reply survive switching to another group', async () => {
      await app.get('comment').click();
      await app.get('comment-field').fill('Or ten');
      await switchTo('Private');
      await switchTo('Camp');
      await expect.poll(unsent, patience).toEqual(words);
    });

    await step('unsent comments and a half-typed title survive a crash', async () => {
      await app.get('note-title').fill('Trip to the');
      await expect
        .poll(async () => (await client.call('unsent.read', {})).notes[0]?.typedTitle, patience)
        .toBe('Trip to the');
      client.close();
      await app.kill();
      await app.start();
      // After a crash, the app may not remember which note was open.
      await app.openNote('Outing');
      await expect.poll(unsent, patience).toEqual(words);
      expect(await app.get('passage').allInnerTexts()).toEqual(['nine', '800']);
      expect(await app.get('note-title').inputValue()).toBe('Trip to the');
      expect(await app.get('unsent-title').innerText()).toContain('still called “Outing”');
      client = await app.connectToMember();
    });

    await step(
      'sending a comment clears its draft, and deleting the note offers the remaining drafts in a notice',
      async () => {
        await app.get('unsent-comment').last().click();
        await app.get('send-comment').click();
        await app.createNote('Packing');
        await app.get('unsent-words').waitFor();
        await client.call('notes.delete', { note });
        expect(await app.get('notice').locator('blockquote').innerText()).toBe('Trip to the\n\nOr ten');
        await checkScreen(app, 'unsent-words');
        await app.get('nav-cluster').click();
        await app.get('notice').waitFor({ state: 'detached' });
        await app.openNote('Packing');
        await app.get('discard-unsent').click();
        await expect.poll(async () => (await client.call('unsent.read', {})).notes, patience).toEqual([]);
        client.close();
      },
    );
  });
});
