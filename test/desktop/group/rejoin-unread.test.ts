import { expect, it, onTestFinished } from 'vitest';
import { everyoneVotes, joinAt } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { untilAlone } from '../support/backups.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ calm: 'the traveller’s log must stay longer than the team’s' });

it('the team’s new note is unread after a rejoin, even if the traveller has read further in his own log', async () => {
  const [ana, bo] = await Promise.all([desktop.members.start({ name: 'Ana' }), desktop.members.start({ name: 'Bo' })]);
  await bo.call('create', { clusterName: 'Camp', votes: 'keep' });
  await joinAt(bo, ana);
  await everyoneVotes([ana, bo]);
  const chen = await desktop.start('Chen', '--no-mdns');
  await chen.join(bo, 'Chen');
  await bo.until('all vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 3);
  await chen.untilHere(3, 3);

  await Promise.all([ana.end('SIGKILL'), bo.end('SIGKILL')]);
  await untilAlone(chen);
  const member = await chen.connectToMember();
  onTestFinished(() => member.close());
  await member.call('recover', { clusterName: 'Camp', lost: [] });
  await writeNote(member, 'Diary', ...Array.from({ length: 40 }, () => 'Rain. '), 'Home. ');
  await chen.get('note-item').filter({ hasText: 'Home.' }).waitFor();
  await chen.get('list-menu').click();
  await chen.get('mark-read').click();

  const [back] = await Promise.all([desktop.members.restart(bo), desktop.members.restart(ana)]);
  await writeNote(back, 'Minutes', 'Signed');
  await chen.get('rejoin-button').click();
  await chen.get('note-item').filter({ hasText: 'Signed' }).waitFor();
  await expect.poll(() => chen.get('unread').locator('..').allTextContents()).toContain('Minutes');
});
