import { expect, it, onTestFinished } from 'vitest';
import { writeNote } from '../../support/members/notes.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ calm: 'each edit would renew the times' });

it('the list, history, tasks and bin update when midnight passes with the window open', async () => {
  const ana = await desktop.start('Ana', '--no-mdns');
  await ana.createCluster('Camp', 'Ana');
  const member = await ana.connectToMember();
  onTestFinished(() => member.close());
  const inDays = (days: number, fromMs: number): number => new Date(fromMs).setHours(24 * days, 5);
  const dueMs = inDays(3, Date.now());
  await writeNote(member, 'Plan', `- [ ] Tents @Ana ${new Date(dueMs).toLocaleDateString('sv')}`);
  await member.call('notes.delete', { note: await writeNote(member, 'Old') });
  const { changedAtMs } = (await member.call('notes.list', {})).notes[0]!;
  const { deletedAtMs } = (await member.call('bin.list', {})).notes[0]!;
  await ana.page.clock.install();
  await ana.reload();

  async function expectChange(testId: string, fromMs: number, before: RegExp, after: RegExp): Promise<void> {
    for (const [atMs, words] of [
      [fromMs, before],
      [inDays(1, fromMs), after],
    ] as const) {
      await ana.page.clock.setFixedTime(atMs);
      await ana.page.clock.fastForward(30_000);
      await expect.poll(() => ana.get(testId).first().innerText()).toMatch(words);
    }
  }
  await ana.openNote('Plan');
  await expectChange('sidebar', changedAtMs, /for me.*today/is, /earlier/i);
  await ana.get('history-button').click();
  await expectChange('history', changedAtMs, /today/i, /yesterday/i);
  await ana.get('nav-for-me').click();
  await expectChange('open-line', dueMs, /\d{4}$/, /overdue/i);
  await ana.get('nav-bin').click();
  await expectChange('bin-item', deletedAtMs, /just now/, /\d{4}/);
});
