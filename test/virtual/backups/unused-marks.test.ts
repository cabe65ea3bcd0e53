import { expect, it } from 'vitest';
import { BackupOffice } from './support.ts';

const o = new BackupOffice();
/** A power cut spares half of the unsynced files, so one attachment would prove little. */
const attachmentCount = 12;

it('the marks on attachments that backups no longer need survive a power cut', async () => {
  const marks = (): string[] => o.attachmentFiles().filter((path) => path.includes('unused-'));
  await o.setUp(1, { choose: false });
  const notes: string[] = [];
  while (notes.length < attachmentCount) notes.push((await o.attach('Scan', 100)).note);
  await o.choose();
  await o.call('bin.erase', { notes });
  await o.backUp();
  expect(marks()).toHaveLength(attachmentCount);

  o.ana.cutPower();
  expect(marks()).toHaveLength(attachmentCount);
});
