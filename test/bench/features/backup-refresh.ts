import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { everyoneVotes, joinAt, type MemberProcess } from '../../support/members/harness.ts';
import { sleep } from '../usage.ts';
import { edit, longNoteId, probed, shortNoteId, startWithNotebook, timeoutMs, type Feature } from './trial.ts';
import { WrittenBytes } from './written-bytes.ts';

const fileBytes = 5e6;
/** Makes 1 GB at ten times the usual size. */
const usualFileCount = 20;

/** Refreshes the day's automatic backup on the leader of three. That must write no attachment, and cause no election. */
export const backupRefresh: Feature = async (laptops, inputs) => {
  const folder = await laptops.folder();
  const file = join(await laptops.folder(), 'scan.pdf');
  const { member: alone } = await startWithNotebook(laptops, inputs);
  for (let number = 0; number < usualFileCount * inputs.scale; number += 1) {
    await writeFile(file, randomBytes(fileBytes));
    const { name } = await alone.call('files.add', { path: file });
    await edit(alone, shortNoteId(number), [{ from: 0, to: 0, insert: `[Scan](attachments/${name})\n` }]);
  }
  await alone.end('SIGTERM');
  const member = await laptops.startIn(alone.dataDirectory, {
    ...alone.options,
    backupFolder: folder,
    backupKeyFile: 'none',
  });
  await member.call('notes.list', { linearizable: true, timeoutMs });
  await member.call('backup.now', {});
  const followers = await Promise.all(['Bo', 'Chen'].map((name) => laptops.start(probed(name))));
  await joinAt(member, ...followers);
  await everyoneVotes([member, ...followers], 3, timeoutMs);
  await Promise.all(followers.map(untilAttachmentsArrived));
  await edit(member, longNoteId, [{ from: 0, to: 0, insert: 'Later. ' }]);
  const termOf = async (): Promise<number> => (await member.call('status', {})).cluster!.term;
  const term = await termOf();
  const written = new WrittenBytes(folder);
  await written.sinceLast();

  const run = async (): Promise<void> => {
    assert.equal((await member.call('backup.now', {})).failure, null);
    assert.ok((await written.sinceLast()) < 2 * fileBytes, 'It was rewritten.');
    assert.equal(await termOf(), term);
  };
  return { members: [member], run };
};

async function untilAttachmentsArrived(member: MemberProcess): Promise<void> {
  while (!(await member.call('files.list', {})).files.every(({ here }) => here)) await sleep(1);
}
