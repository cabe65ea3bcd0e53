/** A comment that Ana has typed, but not sent, when something happens to her laptop's place in the group. */
import { expect, it } from 'vitest';
import { BackupOffice } from './backups/support.ts';

const o = new BackupOffice();

async function typeComment(laptops: number) {
  await o.setUp(laptops, { choose: false });
  const edge = { before: '', after: '0', line: 1, column: 0 };
  const comment = {
    thread: 'a',
    text: 'Count again',
    edit: null,
    earlier: [],
    passage: { start: edge, end: edge, length: 0 },
  };
  const notes = [{ note: o.note, knownTitle: 'Plan', typedTitle: null, comments: [comment] }];
  await o.call('unsent.write', { clusterId: o.ana.member.lifecycle.requireCluster().id, notes });
  return notes;
}

it.each(['leaves', 'is removed'])('becomes recovered text if she %s', async (how) => {
  await typeComment(3);
  if (how === 'leaves') await o.call('leave', {});
  else await o.call('remove', { members: [o.ana.member.self] }, o.office.laptops[1]);
  await o.pass(60_000);
  expect(await o.recoveredTextsOn(o.ana)).toEqual(['Count again']);
});

it('is still there after she has rejoined a recovered group', async () => {
  const notes = await typeComment(2);
  o.office.arrange('A', 'B');
  await o.pass(40_000);
  await o.call('recover', { clusterName: 'Office', lost: [] }, o.office.laptops[1]);
  o.office.arrange('AB');
  await o.pass(30_000);
  await o.call('rejoin', { epoch: o.ana.member.status().cluster!.elsewhere[0]!.epoch });
  await o.pass(30_000);
  expect(o.ana.member.status().cluster).toMatchObject({ elsewhere: [], writable: true });
  expect((await o.call('unsent.read', {})).notes).toEqual(notes);
});

it('is still there after an update from release 0.10, which kept it in the outbox', async () => {
  const notes = await typeComment(1);
  await o.quit();
  await o.ana.disk.rename('/data/unsent.json', '/data/outbox/unsent.json');
  await o.start();
  expect((await o.call('unsent.read', {})).notes).toEqual(notes);
});
