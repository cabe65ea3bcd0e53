import { describe, expect, it, onTestFinished } from 'vitest';
import { foldersWith } from './support/decoded-files.ts';
import { Office } from './support/office.ts';

it('a purge erases what an interrupted snapshot transfer left behind', async () => {
  const office = await Office.open({ laptops: 1 });
  onTestFinished(() => office.close());
  const ana = office.laptops[0]!;
  const note = await office.createNote('Bo earns 71,000.');
  const leftover = await ana.disk.open('/data/snapshots/2-1.partial', 'create');
  await leftover.write(Buffer.from('Bo earns 71,000.'), 0);

  await office.time.finish(ana.call('notes.delete', { note }));
  await office.time.finish(ana.call('bin.empty', {}));
  await office.time.pass(10_000);
  expect(await foldersWith('71,000', ana.disk)).toEqual([]);
});

describe('a command that is committed after its note was purged', () => {
  async function commitLateCommand() {
    const office = await Office.open({ laptops: 1 });
    onTestFinished(() => office.close());
    const { time } = office;
    const ana = office.laptops[0]!;
    const note = await office.createNote('Salaries');
    await time.finish(ana.call('notes.delete', { note }));
    await time.finish(ana.call('bin.empty', {}));
    await time.pass(10_000);
    ana.hardware.syncMs = () => 10;
    const cluster = ana.member.lifecycle.requireCluster();
    const late = { type: 'rename-note', note, title: 'Bo earns 71,000', sequence: 9, atMs: 0 } as const;
    await time.finish(cluster.run(late, 'A rename', cluster.parts.commitProgress.stallLimit()));
    expect(await foldersWith('71,000', ana.disk)).toEqual(['/data/log']);
    return { time, ana };
  }

  it('is erased too', async () => {
    const { time, ana } = await commitLateCommand();
    await time.pass(10_000);
    expect(await foldersWith('71,000', ana.disk)).toEqual([]);
  });

  it.each([0, 5, 15, 25, 35, 45, 1_000])('is erased even if the power is cut %i ms later', async (delayMs) => {
    const { time, ana } = await commitLateCommand();
    if (delayMs > 0) await time.pass(delayMs);
    ana.cutPower();
    await time.finish(ana.start());
    await time.pass(10_000);
    expect(await foldersWith('71,000', ana.disk)).toEqual([]);
  });
});
