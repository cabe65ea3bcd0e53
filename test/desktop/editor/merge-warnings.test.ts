import { beforeAll, describe, expect, it } from 'vitest';
import { everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { longTimeout, writeNote } from '../../support/members/notes.ts';
import { waitForDraft } from '../../support/members/wait-for-draft.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen, expectAccessible, expectToFit } from '../support/appearance.ts';
import { patienceMs, type DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const base = 'We arrive at noon. The gate may be opened. Keep dogs on the lead.\n\n- [ ] Book the bus\n\nNotes: ';

describe('merge warnings', () => {
  const desktop = setUpDesktop({ noOtherNote: 'its edits would be made apart too' });
  let ana: DesktopApp;
  let bo: MemberProcess;
  let note: string;

  const textOfBo = async (): Promise<string> => (await bo.call('notes.read', { note, local: true })).text;
  const focused = () => expect.poll(() => ana.page.evaluate('document.activeElement.dataset.testid'));
  const marked = () => expect.poll(() => ana.get('warning-range').allInnerTexts(), { timeout: patienceMs });
  const press = async (...keys: readonly string[]): Promise<void> => {
    for (const key of keys) await ana.page.keyboard.press(key);
  };
  const replace = async (member: Pick<MemberProcess, 'call'>, old: string, insert: string): Promise<void> => {
    const from = (await member.call('notes.read', { note, local: true })).text.indexOf(old);
    await member.call('notes.edit', { note, splices: [{ from, to: from + old.length, insert }] });
  };

  // Ana and Bo each write while the other laptops are off.
  beforeAll(async () => {
    let chen: MemberProcess;
    [ana, [bo, chen]] = await Promise.all([
      desktop.start('Ana', '--no-mdns'),
      desktop.members.cluster('Bo', 'Chen') as Promise<[MemberProcess, MemberProcess]>,
    ]);
    await ana.join(bo, 'Ana');
    await everyoneVotes([bo, chen], 3);
    await bo.call('setVotes', { votes: 'keep', ...longTimeout });
    note = await writeNote(bo, 'Rules', base);
    await ana.openNote('Rules');
    await ana.untilText(base);
    await Promise.all([bo.end('SIGTERM'), chen.end('SIGTERM')]);
    const client = await ana.connectToMember();
    await replace(client, 'opened', 'kept shut');
    await replace(client, '[ ]', '[x]');
    await waitForDraft(client, note);
    client.close();
    await ana.close();
    bo = await desktop.members.restart(bo);
    await replace(bo, 'may ', 'may not ');
    await replace(bo, 'Book', 'Cancel');
    await waitForDraft(bo, note);
    await ana.start();
    await ana.resize(1280, 800);
    await ana.openNote('Rules');
  });

  it('are shown until someone reviews them', story, async () => {
    await step('they appear, and still have their cards after a reload', async () => {
      await marked().toEqual(['The gate may not be kept shut.', 'Cancel the bus']);
      await ana.untilSaved();
      await ana.screenshot('merge-warnings-arrive');
      await ana.reload();
      await expect.poll(() => ana.get('merge-warning').count()).toBe(2);
      await checkScreen(ana, 'merge-warnings');
    });

    await step('"For me" links to the warning', async () => {
      await ana.get('nav-for-me').click();
      await expect.poll(() => ana.get('my-warning').count()).toBe(2);
      await ana.screenshot('merge-warnings-for-me');
      await ana.get('my-warning').first().getByRole('button').click();
      await focused().toBe('editor');
    });

    await step('moving the note asks to review its merges first', async () => {
      await ana.chooseInMenu('transfer-note');
      await ana.get('transfer-move').click();
      await ana.get('review-first').getByText('Review 2 merges first').waitFor();
      await checkScreen(ana, 'move-with-merges');
      await ana.get('confirm-button').click();
      await focused().toBe('editor');
      expect((await bo.call('bin.list', {})).notes).toEqual([]);
    });

    await step('the card keeps its focus and position while a colleague types', async () => {
      await press('F8');
      await ana.page.locator('[data-testid=merge-warning]:focus', { hasText: 'gate' }).waitFor();
      const sideOfBo = ana
        .get('merge-warning')
        .first()
        .getByTestId('question-side')
        .filter({ hasText: 'may not be opened' });
      await sideOfBo.getByTestId('take-side').focus();
      for (const word of ['all', 'will', 'surely']) await replace(bo, 'arrive', `${word} arrive`);
      await bo.call('notes.append', { note, text: 'More', committed: true, ...longTimeout });
      await ana.untilText(await textOfBo());
      await marked().toContain('The gate may not be kept shut.');
      await focused().toBe('take-side');
    });

    await step('Enter picks one side for everyone, and undo restores the merged text', async () => {
      await press('Enter');
      await expect.poll(textOfBo).toContain('noon. The gate may not be opened. Keep');
      await ana.page.getByText('Replaced.').waitFor();
      await marked().toEqual(['Cancel the bus']);
      await focused().toBe('editor');
      await press('ControlOrMeta+z');
      await expect.poll(textOfBo).toContain('The gate may not be kept shut.');
      expect(await ana.page.getByText('Replaced.').count()).toBe(0);
    });

    await step('a small window shows the card below the text, where the merged result can be accepted', async () => {
      await ana.resize(480, 600);
      await ana.get('question-bubble').click();
      await focused().toBe('merge-warning');
      await ana.screenshot('merge-warnings-small');
      await expectToFit(ana, 'merge-warnings-small');
      await expectAccessible(ana, 'merge-warnings-small');
      await press('Escape');
      await focused().toBe('editor');
      await ana.chooseInReview('next-question');
      await ana.get('keep-result').click();
      await marked().toEqual([]);
      await expect.poll(async () => (await bo.call('doubts.list', {})).total).toBe(0);
      expect(await textOfBo()).toContain('- [x] Cancel the bus');
    });
  });
});
